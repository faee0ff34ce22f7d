// The playbook and `--set` accept the variables of the previous release, and the playbook refuses no harmless run.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { variablesOf } from "../../src/operations/rollout/variables.ts";
import { tryTo } from "../../src/support/try-to.ts";
import { analysisOf } from "../helpers/analyze.ts";
import { mesosc } from "../helpers/cli.ts";
import { temporaryFolder } from "../helpers/folder.ts";
import { run } from "../helpers/installed.ts";
import { lacks } from "../helpers/needs.ts";
import { good } from "./record/projects.ts";
import { previous, root } from "./releases.ts";

/** Returns the lines that the code prints. `given` is its input, and `refusal` calls a function of the executor. */
function python(code: string, given: unknown): readonly string[] {
  const prelude = `import json, sys
sys.path.insert(0, sys.argv[1])
from mesosc_rollout.base.errors import RolloutError
given = json.load(sys.stdin)
def refusal(function, *values):
    try: function(*values)
    except RolloutError as error: return str(error)
`;
  const words = ["-B", "-c", prelude + code, join(root, "src/runtime/executor")];
  const { status, stdout, stderr } = run("python3", words, JSON.stringify(given));
  expect(status, stderr).toBe(0);
  return stdout.split("\n").filter(Boolean);
}

describe.skipIf(lacks("python3"))("the playbook", () => {
  test("accepts the variables of the previous release, and similar ones of the user", () => {
    const { playbook, set } = previous.json("variables.json") as Readonly<Record<"playbook" | "set", string[]>>;
    expect(playbook.length).toBeGreaterThan(0);
    const code = `from mesosc_rollout.base.options import PREFIX, VARIABLES, check_names
for name in given:
    short = name.removeprefix(PREFIX)
    if short == name or short not in VARIABLES: print(name, "is ignored")
    for own in (f"{PREFIX}{short}s", f"{PREFIX}{short[:-1]}", f"{PREFIX}{short.upper()}", f"{PREFIX}my_{short}"):
        if refusal(check_names, [own]): print(own, "is refused")`;
    const { checked } = analysisOf(good);
    const refused = set.filter((name) => !tryTo(() => checked && variablesOf([`${name}=1`], checked)));
    previous.expectOnlyExceptions("variables", [
      ...python(code, playbook),
      ...refused.map((name) => `--set ${name} is refused`),
    ]);
  });

  const cluster = `\uFEFF# Größe
cluster c {os=debian12 firewall=none}
include "nodes.mesos"
let url = zk://a:1/b
let text = """
  # kept
  """
ensemble main on z1 { # mesosc: allow ensemble-single a test
  tickTime = 2000# glued
  dataDir = /data/zk /* block */
  environment { A = "ä # // b"  B = $url  C = $text }
}
`;
  const nodes = "node z1 at 10.0.0.1";

  /** Whether the playbook refuses to run after each edit. */
  async function refusals(file: string, edits: readonly ((text: string) => string)[]): Promise<readonly boolean[]> {
    const folder = temporaryFolder({ "c.mesos": cluster, "nodes.mesos": nodes });
    const { exitCode, messages } = await mesosc(["compile", "c.mesos", "--format", "ansible"], { folder });
    expect(exitCode, messages).toBe(0);
    const text = readFileSync(join(folder, file), "utf8");
    const texts = edits.map((edit) => edit(text));
    expect(texts).not.toContain(text);
    const code = `from pathlib import Path
from mesosc_rollout.inputs.checkout import Checkout
for text in given["texts"]:
    Path(given["folder"], given["file"]).write_bytes(text.encode())
    print(bool(refusal(Checkout(Path(given["folder"], "out")).require_compiled)))`;
    return python(code, { folder, file, texts }).map((line) => line === "True");
  }

  const replacing = (from: string | RegExp, to: string) => (text: string) => text.replace(from, to);

  test("runs after an edit of comments or spacing", async () => {
    const edits = [
      replacing(/$/, "# a note"),
      replacing("\uFEFF# Größe\n", ""),
      replacing("include", "\n// one\n/* two\n three */\n\tinclude"),
      replacing(" /* block */", "# tickTime = 3000"),
      replacing("zk://a:1/b", "$& # a note"),
      replacing(/\n/g, "\r\n"),
      replacing("{os=debian12 firewall=none}", "{ os = debian12  firewall = none }"),
    ];
    expect(await refusals("c.mesos", edits)).toEqual(edits.map(() => false));
    expect(await refusals("nodes.mesos", [replacing(/^/, "# a note\n")])).toEqual([false]);
  });

  test("refuses to run after any other edit", async () => {
    const edits = [
      replacing("2000", "3000"),
      replacing("2000", "20000"),
      replacing("dataDir", "# dataDir"),
      replacing(/$/, "client app"),
      replacing("zk://a:1/b", "$&#c"),
      replacing("/data/zk", "$&//c"),
      replacing("# // b", "# // c"),
      replacing("# kept", "# changed"),
      replacing("on z1", "onz1"),
      replacing("/* block */", "/* block"),
      replacing("# mesosc: allow", "# allow"),
      replacing("include", "# mesosc: allow java-missing a test\ninclude"),
      replacing(/[^]*/, ""),
    ];
    expect(await refusals("c.mesos", edits)).toEqual(edits.map(() => true));
  });
});
