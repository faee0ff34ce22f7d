// The built library works as users get it: imported by name, with no other package installed.
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../helpers/folder.ts";
import { invalidCluster, currentCluster } from "./cli/cluster-files.ts";

const root = join(import.meta.dirname, "../../..");

/** Creates a project with mesosc as its only package. */
function project(files: Readonly<Record<string, string>>): string {
  const folder = temporaryFolder({ "package.json": '{ "type": "module" }', ...files });
  const installed = join(folder, "node_modules/mesosc");
  mkdirSync(installed, { recursive: true });
  cpSync(join(root, "package.json"), join(installed, "package.json"));
  for (const part of ["dist", "targets"]) cpSync(join(root, part), join(installed, part), { recursive: true });
  return folder;
}

const use = `import { check, compile, format } from "mesosc";
const { ok, diagnostics } = await check({ source: { text: ${JSON.stringify(invalidCluster.replace("debian12", "debian12  versions { mesos = 1.11.0 }").replace("main on m[1..3]", "$& { packaging = tarball  version = 3.9.7 }"))} } });
const { nodes } = await compile({ source: { text: ${JSON.stringify(currentCluster)} } });
console.log(ok, diagnostics.map((each) => each.code), [...nodes()].length, format("let a=1"));
`;

test("the library runs without other packages", () => {
  const { stdout, stderr } = spawnSync(process.execPath, ["use.js"], {
    cwd: project({ "use.js": use }),
    encoding: "utf8",
  });
  expect({ stdout, stderr }).toEqual({ stdout: "false [ 'quorum-wrong' ] 3 { text: 'let a = 1\\n' }\n", stderr: "" });
});

test("the library includes the JSON Schemas of its input and output", () => {
  const text = `import { createRequire } from "node:module";
const require = createRequire(import.meta.url);
for (const name of ["diagnostics", "settings"]) console.log(require("mesosc/schemas/" + name + ".json").$id);
`;
  const { stdout, stderr } = spawnSync(process.execPath, ["use.js"], {
    cwd: project({ "use.js": text }),
    encoding: "utf8",
  });
  expect({ stdout, stderr }).toEqual({ stdout: "mesosc:diagnostics\nmesosc:settings\n", stderr: "" });
});

test("the type declarations do not need other packages", () => {
  const folder = project({
    "use.ts": `${use}declare const console: { log(...values: unknown[]): void };\nconst wrong: string = ok;\n`,
  });
  const flags = ["--noEmit", "--strict", "--module", "nodenext", "--target", "es2022", "--skipDefaultLibCheck"];
  const { stdout } = spawnSync(
    process.execPath,
    [join(root, "node_modules/native-typescript/bin/tsc"), ...flags, "use.ts"],
    { cwd: folder, encoding: "utf8" },
  );
  // The expected error shows that the types were checked.
  expect(stdout).toBe("use.ts(6,7): error TS2322: Type 'boolean' is not assignable to type 'string'.\n");
});

/** Simulates a web page whose content security policy forbids `eval`. */
const likeBrowsers = ["--disallow-code-generation-from-strings", "use.js"];

test("the browser entry point compiles files in memory, with the same result", () => {
  const files = {
    "cluster.mesos": `include "*/nodes.mesos"\n${currentCluster.replace(/^node.*\n/m, "")}`,
    "rack/nodes.mesos": /^node.*\n/m.exec(currentCluster)?.[0] ?? "",
  };
  const text = `${use.replace('"mesosc"', '"mesosc/browser"')}
const trees = await compile({ source: { file: "cluster.mesos" }, files: ${JSON.stringify(files)} });
const same = await (await import("mesosc")).compile({ source: { text: ${JSON.stringify(currentCluster)} } });
const texts = ({ nodes }) => JSON.stringify([...nodes()].map(({ files }) => files.map(({ path, content }) => [path, content])));
console.log(trees.diagnostics, texts(trees) === texts(same), trees.picture() === same.picture());
`;
  const { stdout, stderr } = spawnSync(process.execPath, likeBrowsers, {
    cwd: project({ "use.js": text }),
    encoding: "utf8",
  });
  expect({ stdout, stderr }).toEqual({
    stdout: "false [ 'quorum-wrong' ] 3 { text: 'let a = 1\\n' }\n[] true true\n",
    stderr: "",
  });
});

test("the browser entry point imports nothing", async () => {
  const { metafile } = await build({
    entryPoints: [join(root, "dist/browser.mjs")],
    bundle: true,
    platform: "browser",
    format: "esm",
    write: false,
    metafile: true,
  });
  expect(Object.keys(metafile.inputs)).toEqual(["dist/browser.mjs"]);
});
