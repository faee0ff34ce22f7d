// package.json declares every package that the code imports, and the lock files work with any registry.
import { readFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { join } from "node:path";
import fastGlob from "fast-glob";
import ts from "typescript";
import { expect, test } from "vitest";
import manifest from "../../../package.json" with { type: "json" };

const root = join(import.meta.dirname, "../../..");
const read = (file: string): string => readFileSync(join(root, file), "utf8");
const find = (glob: string): readonly string[] =>
  fastGlob.sync(glob, { cwd: root, dot: true, followSymbolicLinks: false, ignore: ["**/{node_modules,dist,.git}/**"] });

function packagesImportedBy(file: string): readonly string[] {
  const { importedFiles } = ts.preProcessFile(read(file), true, true);
  return importedFiles.flatMap(({ fileName }) =>
    isBuiltin(fileName) ? [] : (/^(?:@[^/]+\/)?\w[^/]*/.exec(fileName)?.[0] ?? []),
  );
}

test("every imported package is declared", () => {
  // VS Code provides its API to the extension.
  const declared = new Set([manifest.name, "vscode", ...Object.keys(manifest.devDependencies)]);
  const files = find("{bench,docs,editors,fixtures,grammar,scripts,site,src,test}/**/*.{,c,m}{j,t}s");
  const imports = files.flatMap((file) => packagesImportedBy(file).map((name) => ({ file, name })));
  expect(imports).toContainEqual({ file: "scripts/build.ts", name: "esbuild" });
  expect(imports.filter(({ name }) => !declared.has(name))).toEqual([]);
});

test.each(["package-lock.json", ...find("test/**/package-lock.json")])("%s names no registry", (file) => {
  expect(read(file).match(/"resolved": "http.*/g), "run npm with --omit-lockfile-registry-resolved").toBeNull();
});
