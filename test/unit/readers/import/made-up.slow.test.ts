// Tests that import accounts for every word that it reads, by inserting made-up words into each file of each packaging.
import { expect, test } from "vitest";
import { storeOf } from "../../../../src/readers/hosts/files/node-files.ts";
import { inVersionRange } from "../../../../src/compiler/catalog/version.ts";
import { generate } from "../../../../src/compiler/generate/generate.ts";
import type { NodeTree, TreeFile } from "../../../../src/compiler/generate/tree.ts";
import { importCluster } from "../../../../src/readers/import/import-cluster.ts";
import { reveal } from "../../../../src/support/secret.ts";
import type { LayoutFacts, DaemonTarget } from "../../../../src/compiler/targets/target.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { fewOf, isFull } from "../../../helpers/fuzz.ts";
import { packagingSettings, platformNamed, requiredSettings, targets } from "../../../helpers/init.ts";
import { listExceptions } from "../../../helpers/exceptions.ts";

const layouts = ["debian12", "debian7", "ubuntu14.04", "centos6"].flatMap((os) =>
  [...targets.daemons.values()].flatMap((program) =>
    Object.entries(program.packagings).flatMap(([packaging, eras]) =>
      eras.flatMap((layout) => {
        const name = `${program.title} (${packaging}) on ${os}`;
        const tree = treeOf(program, packaging, layout, os);
        return tree === undefined ? [] : [{ name, tree }];
      }),
    ),
  ),
);

/** Compiles a node with this daemon. Returns undefined if the operating system doesn't have the package. */
function treeOf(program: DaemonTarget, packaging: string, layout: LayoutFacts, os: string): NodeTree | undefined {
  if (layout.families?.includes(platformNamed(os).family) === false) return undefined;
  const version = program.releases.findLast((each) => inVersionRange(layout, each)) ?? "";
  const head = {
    ensemble: "ensemble main",
    masters: "masters",
    agents: "agents",
    framework: `framework ${program.name}`,
  };
  const master = program.options.has("MESOS_MASTER") ? 'MESOS_MASTER = "10.0.0.9:5050"' : "";
  const { checked } = analysisOf(`
    cluster c { os = ${os}  cgroups = ${version === "1.11.0-0.9.0" ? "v2" : "v1"} }
    node m1 at 10.0.0.1
    ${program.role === "ensemble" ? "" : 'ensemble main { servers = ["10.0.0.9:2181"] }'}
    ${head[program.role]} on m1 {
      ${packagingSettings(program, packaging)}
      ${requiredSettings(program)}
      ${layout.ofPlatform === true ? "" : `version = ${version}`}
      ${master}
      ${program.options.has("master") ? "master = main/mesos" : ""}
    }
  `);
  return checked && [...generate(checked).nodes()][0];
}

const unread = listExceptions<TreeFile>({
  "a library has no settings": ({ isLibrary }) => isLibrary === true,
  "the unit that creates the user has no settings": ({ path }) => /\/mesosc-.+-user\.service$/.test(path),
});

test.each(fewOf(layouts))("$name", async ({ tree }) => {
  const names: string[] = [];
  const add = (): string => {
    const name = `madeup${String.fromCharCode(97 + names.length)}`;
    names.push(name);
    return name;
  };
  const files = tree.files.map((file) =>
    file.kind === "link" || unread.excuse(file)
      ? file
      : { ...file, content: withMadeUp(file.path, reveal(file.content), add) },
  );
  const options = tree.optionFolders.map(
    ({ path }) => ({ kind: "file", path: `${path}/${add()}`, content: "1\n" }) as const,
  );
  const sources = [{ ...tree, name: tree.node, files: storeOf([...files, ...options]) }];
  const { text, skipped } = await importCluster(sources, { name: "c", targets });
  const said = [text, ...skipped.map(({ reason }) => reason)].join("\n").toLowerCase();
  expect(names.length).toBeGreaterThan(2);
  expect(names.filter((name) => !said.includes(name))).toEqual([]);
});

if (isFull) unread.testAllAreNeeded();

/** Inserts words from `add` wherever the file's format allows them. */
function withMadeUp(path: string, text: string, add: () => string): string {
  const command = /^(ExecStart=| +exec (?!>)(?:setsid )?)((?:\\\n|.)*)/m;
  if (command.test(text)) {
    const variable = text.includes("ExecStart=") ? `Environment=${add().toUpperCase()}=1\n` : "";
    return text.replace(command, `${variable}$1/usr/bin/${add()} $2 ${add()} --${add()}=1 -${add()}`);
  }
  if (/(?:zoo\.cfg|zookeeper\.properties)$/.test(path)) return `${text}${add()}=1\n ${add()} 2\n`;
  if (/(?:\/default\/[\w-]+|\/environment|env\.sh|env|start(?:-\w+)?)$/.test(path))
    return text.replace(/^(?!#)/m, `${add().toUpperCase()}=1\nexport ${add().toUpperCase()}=2\n`);
  return path.endsWith(".json") ? text.replace("{", `{ "${add()}": 1,`) : text;
}
