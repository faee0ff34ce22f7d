// A secret in a backup's `after` command stays text for the shell.
import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { messageOf } from "../../../../../src/compiler/diagnostics/describe.ts";
import { generate } from "../../../../../src/compiler/generate/generate.ts";
import { reveal } from "../../../../../src/support/secret.ts";
import { analysisOf } from "../../../../helpers/analyze.ts";

const password = "a'b\"c  $HOME; echo $(echo d) `echo e` \\ * #\nEND\nf";

/** `§` stands for the secret. */
function analysisWith(command: string, secret = password) {
  const after = JSON.stringify(command).replaceAll("§", "${password}");
  const source = `cluster c { os = debian12 }
let password = secret("env:PASSWORD")
let login = "zk:\${password}"
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { backup { to = "/backup"  after = ${after} } }`;
  return analysisOf(source, { environment: { PASSWORD: secret } });
}

function outputOf(shell: string, command: string, secret?: string): string {
  const { checked, diagnostics } = analysisWith(command, secret);
  if (checked === undefined) throw new Error(diagnostics.map(messageOf).join("\n"));
  const [node] = generate(checked).nodes();
  const script = reveal(node?.files.find(({ path }) => path.endsWith(".after"))?.content ?? "");
  const { stdout, stderr } = spawnSync(shell, ["-c", script, "after", "a.tar"], { encoding: "utf8" });
  return stdout + stderr;
}

test.each([
  [`printf '<%s>' § x§y "$1"`, "<§><x§y><a.tar>"],
  [`printf '<%s>' '§' 'x"§' "§" "it's §"`, `<§><x"§><§><it's §>`],
  ["printf '<%s>' ${login}", "<zk:§>"],
  [`WORD=§ sh -c 'printf %s "$WORD"'`, "§"],
  [`printf %s "$( (printf '<%s>' §); printf '<%s>' '§' "§") §"`, "<§><§><§> §"],
  ["printf %s \"`printf '<%s>' § '§'` §\"", "<§><§> §"],
  [String.raw`printf '<%s>' \'§ "\"§" "domain\§" '\§'`, String.raw`<'§><"§><domain\§><\§>`],
  ["# it's §\nprintf '<%s>' a#'§'", "<a#§>"],
  [`cat <<END && printf %s §\nit's "§\nEND\nprintf %s '§'`, `it's "§\n§§`],
  [`sh -c "printf '<%s>' § x§ '§' \\"§\\""`, "<§><x§><§><§>"],
  [`env A=b /bin/bash -o pipefail -ec 'printf "<%s>" "$(printf %s §)" §' name`, "<§><§>"],
  [`sh -c 'printf "<%s>" "\`printf %s § "§"\`"'`, "<§§>"],
  [`sh -c "bash -c 'printf %s §'"`, "§"],
  [`sh -c 'printf %s "$1"' name §`, "§"],
  [`eval printf %s § && trap "printf %s '§'" EXIT`, "§§"],
  [`sh <<END\nprintf %s § '§'\nEND\nprintf %s §`, "§§§"],
  [`cat <<END | bash -s\nprintf %s "§"\nEND`, "§"],
  [`flock -w 9 /dev/null -c "printf %s §"`, "§"],
  [`ssh() { shift 3; sh -c "$*"; }; ssh -p 22 host printf %s § "'§'"`, "§§"],
  [`printf '<%s>' --service ssh host §`, "<--service><ssh><host><§>"],
  [`printf %s § | sh -c cat`, "§"],
])("a secret stays text in %j", (command, output) => {
  for (const shell of ["sh", "bash"]) expect(outputOf(shell, command)).toBe(output.split("§").join(password));
});

test("a secret can be the whole command, or part of a single word", () => {
  expect(outputOf("sh", "§", 'echo saved "$1"')).toBe("saved a.tar\n");
  expect(outputOf("sh", "ec§", "ho")).toBe("a.tar\n");
});

test("a secret in a quoted here-document is an error", () => {
  const { diagnostics } = analysisWith("cat <<'END'\n§\nEND");
  expect(diagnostics.map(messageOf)).toContain("`after` has a secret in a quoted here-document");
});
