// The package runs on every supported Node, and refuses an older one.
import { cpSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { temporaryFolder } from "../../helpers/folder.ts";
import { runAsync } from "../../helpers/installed.ts";
import { startEditor } from "../../unit/surfaces/lsp/editor.ts";
import { fromConda } from "../compiler/clients/products.ts";

const root = join(import.meta.dirname, "../../..");
const cluster = `cluster c { os = debian12  firewall = none }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { packaging = tarball  version = 3.9.7 }
`;

/** The last version selects the newest Node. */
const [old, ofVsCode, newest] = ["20.12", "24", "'*'"].map((version) => {
  const home = fromConda("nodejs", version);
  return home && join(home, "bin/node");
});

async function succeed(program: string, ...words: readonly string[]): Promise<string> {
  const { status, stdout, stderr } = await runAsync(program, words);
  expect(status, `${program} ${words.join(" ")}\n${stderr}`).toBe(0);
  return stdout.trim();
}

describe.skipIf(!old || !ofVsCode || !newest)("the installed package", () => {
  const folder = temporaryFolder({ "package.json": "{}", "cluster.mesos": cluster }, afterAll);
  const [mesosc, file] = [join(folder, "node_modules/.bin/mesosc"), join(folder, "cluster.mesos")];

  beforeAll(async () => {
    const archive = await succeed("npm", "pack", root, "--ignore-scripts", "--silent", "--pack-destination", folder);
    await succeed("npm", "install", "--silent", "--offline", "--prefix", folder, join(folder, archive));
    await succeed(process.execPath, mesosc, "compile", file, "-o", join(folder, "expected"));
  });

  test.each([process.execPath, newest ?? ""])("runs on a supported Node: %#", async (node) => {
    // The second run uses the code cache, whose directory all of these Nodes share.
    expect(await succeed(node, mesosc, "check", file)).toBe(await succeed(node, mesosc, "check", file));
    await succeed(node, mesosc, "compile", file, "-o", join(folder, "expected"), "--check");
    const library = JSON.stringify(join(folder, "node_modules/mesosc/dist/api.mjs"));
    expect(await succeed(node, "-e", `import(${library}).then((api) => console.log(typeof api.compile))`)).toBe(
      "function",
    );
  });

  test("runs on the Node of VS Code, if it is laid out like the extension", async () => {
    const server = join(folder, "node_modules/mesosc/server");
    cpSync(join(server, "../dist"), server, { recursive: true });
    await succeed(
      ofVsCode ?? "",
      join(server, "mesosc.js"),
      "compile",
      file,
      "-o",
      join(folder, "expected"),
      "--check",
    );
    const editor = await startEditor({}, { command: [ofVsCode ?? "", join(server, "mesosc.js")] });
    await editor.open("cluster.mesos", cluster.replace("z*", "z1, z2"));
    expect((await editor.diagnostics("cluster.mesos")).map(({ code }) => code)).toContain("ensemble-even");
    expect(await editor.quit()).toBe(0);
  });

  test.each([old ?? "", ofVsCode ?? ""])("names the required version on an older Node: %#", async (node) => {
    for (const script of [mesosc, join(root, "scripts/prepare.mjs")]) {
      const { status, stderr } = await runAsync(node, [script, "check", file]);
      expect([status, stderr]).toEqual([
        2,
        expect.stringMatching(/^error: mesosc requires Node.js 26 or newer, .*\n$/),
      ]);
    }
  });
});
