// Puts a secret into every setting of every daemon, and checks that it only ends up in private files.
import { expect, test } from "vitest";
import { formats } from "../../../src/compiler/diagnostics/formats.generated.ts";
import { nodeEntry } from "../../../src/compiler/emit/manifest.ts";
import { generate } from "../../../src/compiler/generate/generate.ts";
import { clusterPage } from "../../../src/surfaces/graph/cluster-page.ts";
import { optionIn, type OptionFacts } from "../../../src/compiler/catalog/option.ts";
import language from "../../../src/compiler/targets/language.generated.json" with { type: "json" };
import { sectionOptions } from "../../../src/compiler/link/values/language-settings.ts";
import { firstOfEach } from "../../../src/support/group-by.ts";
import { reveal, Secret } from "../../../src/support/secret.ts";
import type { DaemonTarget } from "../../../src/compiler/targets/target.ts";
import { linkedBuiltinTargets } from "../../../src/compiler/workspace/workspace.ts";
import { analysisOf } from "../../helpers/analyze.ts";
import { packagingSettings, requiredSettings } from "../../helpers/init.ts";
import { isFull, someOf } from "../../helpers/fuzz.ts";

const MARK = "never-to-be-seen";

const printers = await Promise.all([...formats.values()].map((load) => load()));

/** The ways to put a secret into a value. */
const values = ["$s", '"/srv/${s}"', "[$s]", "{ key: $s }", '"${s}:1"', "{ principal: p, secret: $s }"];

const keyword = { ensemble: "ensemble main", masters: "masters", agents: "agents", framework: "framework" };

function clusterWith(target: DaemonTarget, packaging: string, block: string): string {
  const head = target.role === "framework" ? `framework ${target.name}` : keyword[target.role];
  const roles = ["ensemble main on m1", "masters on m1", "agents on m1"].filter((role) => !role.startsWith(head));
  return `cluster c { os = debian11 }
let s = secret("env:S")
node m1 at 10.0.0.1
${roles.join("\n")}
${head} on m1 { ${packagingSettings(target, packaging)}  ${requiredSettings(target, block)}  ${block} }
`;
}

/** Everything that a command prints, or writes to a file that other users can read. */
function visibleText(clusterFile: string): string {
  const analysis = analysisOf(clusterFile, { environment: { S: MARK } });
  const { diagnostics, checked } = analysis;
  const printed = [...printers.map((print) => print(diagnostics)), clusterPage(analysis)];
  if (checked === undefined) return printed.join("\n");
  const trees = [...generate(checked).nodes()];
  const files = trees.flatMap((tree) => tree.files);
  const readable = files.filter(({ content, mode }) => !(content instanceof Secret) || (mode & 0o077) !== 0);
  return [
    ...printed,
    JSON.stringify(trees),
    ...trees.map((tree) => nodeEntry(tree, () => "")),
    ...readable.map(({ content }) => reveal(content)),
  ].join("\n");
}

/** The properties that determine how an option's value is read and where it is written. */
function kindOf({ type, values, sensitive, file, managed, environment, systemProperty }: OptionFacts): string {
  return JSON.stringify([type, sensitive, file, ...[values, managed, environment, systemProperty].map(Boolean)]);
}

const places = [...linkedBuiltinTargets().daemons.values()].flatMap((target) =>
  Object.keys(target.packagings).flatMap((packaging) => {
    const all = [...target.options.values()].filter((facts) => optionIn(facts, target.defaultRelease));
    const options = isFull ? all : firstOfEach(all, kindOf);
    const sections = [...language.service.map(({ name }) => name), "SyslogIdentifier", "ExecStartPost"].map(
      (key) => (value: string) => `service { ${key} = ${value} }`,
    );
    const blocks = [
      ...options.map(
        ({ name }) =>
          (value: string) =>
            `${name} = ${value}`,
      ),
      ...sections,
      ...[...sectionOptions.jvm.keys()].map((key) => (value: string) => `jvm { ${key} = ${value} }`),
      ...["user", "prefix", "version", "init", "zk", "master"].map((key) => (value: string) => `${key} = ${value}`),
      (value: string) => `environment { TOKEN = ${value} }`,
      (value: string) => `environment { ${value} = 1 }`,
    ];
    // With the loops swapped, every tenth entry would never include half of the values.
    return values.flatMap((value) =>
      blocks.map((block) => clusterWith(target, packaging, block(value).replaceAll("\n", " "))),
    );
  }),
);

test("a secret appears in no message, path, manifest or file that other users can read", () => {
  expect(places.length).toBeGreaterThan(1000);
  expect(someOf(places).filter((clusterFile) => visibleText(clusterFile).includes(MARK))).toEqual([]);
});
