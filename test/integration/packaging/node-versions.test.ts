// The package runs on every supported Node, whichever release built it.
import { cpSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { temporaryFolder } from "../../helpers/folder.ts";
import { runAsync } from "../../helpers/installed.ts";
import { startEditor } from "../../unit/surfaces/lsp/editor.ts";
import { fromConda } from "../compiler/clients/products.ts";

const root = join(import.meta.dirname, "../../..");
const cluster = "cluster c { os = debian12 }\nnode z[1..3] at 10.0.0.[1..3]\nensemble main on z*\n";

/** conda-forge has no 20.11. The last version selects the newest Node. */
const homes = ["20.12", "20.18", "22", "24", "'*'"].flatMap((version) => fromConda("nodejs", version) ?? []);
const nodes = [...homes.map((home) => join(home, "bin/node")), process.execPath];

async function succeed(program: string, ...words: readonly string[]): Promise<string> {
  const { status, stdout, stderr } = await runAsync(program, words);
  expect(status, `${program} ${words.join(" ")}\n${stderr}`).toBe(0);
  return stdout.trim();
}

async function buildWith(node: string): Promise<string> {
  const copy = temporaryFolder();
  for (const path of ["scripts", "grammar", "src", "targets", "package.json", "tsconfig.json"])
    cpSync(join(root, path), join(copy, path), { recursive: true });
  symlinkSync(join(root, "node_modules"), join(copy, "node_modules"));
  await succeed(node, join(copy, "scripts/build.mjs"));
  return copy;
}

async function expectEveryNodeToRun(checkout: string): Promise<void> {
  const folder = temporaryFolder({ "package.json": "{}", "cluster.mesos": cluster });
  const archive = await succeed("npm", "pack", checkout, "--silent", "--pack-destination", folder);
  await succeed("npm", "install", "--silent", "--offline", "--prefix", folder, join(folder, archive));
  const [mesosc, file] = [join(folder, "node_modules/.bin/mesosc"), join(folder, "cluster.mesos")];
  await succeed(process.execPath, mesosc, "compile", file, "-o", join(folder, "expected"));
  for (const [index, node] of nodes.entries()) {
    // The second run uses the code cache, whose directory all of these Nodes share.
    expect(await succeed(node, mesosc, "check", file)).toBe(await succeed(node, mesosc, "check", file));
    expect(await succeed(node, mesosc, "compile", file, "-o", join(folder, `out${index}`))).toContain("3 nodes");
    await succeed(node, mesosc, "compile", file, "-o", join(folder, "expected"), "--check");
    const library = JSON.stringify(join(folder, "node_modules/mesosc/dist/api.mjs"));
    expect(await succeed(node, "-e", `import(${library}).then((api) => console.log(typeof api.compile))`)).toBe(
      "function",
    );

    const editor = await startEditor({}, { command: [node, mesosc] });
    await editor.open("cluster.mesos", cluster.replace("z*", "z1, z2"));
    expect((await editor.diagnostics("cluster.mesos")).map(({ code }) => code)).toContain("ensemble-even");
    expect(await editor.quit()).toBe(0);
  }
}

describe.skipIf(homes.length < 5)("the command line, the library and the language server run on every Node", () => {
  test("after a build with the Node of the tests", () => expectEveryNodeToRun(root));

  test("after a build with the oldest Node", async () => expectEveryNodeToRun(await buildWith(nodes[0] ?? "")));
});
