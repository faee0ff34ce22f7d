// The package that `npm pack` writes installs and runs offline, and includes the licenses of its bundled code.
import { cpSync, existsSync, globSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import manifest from "../../../package.json" with { type: "json" };
import { validComponents } from "../../helpers/bill-of-materials.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { runAsync } from "../../helpers/installed.ts";

const root = join(import.meta.dirname, "../../..");

test("the package runs offline, has its licenses, and supports code written for earlier versions", async () => {
  const folder = temporaryFolder({
    "package.json": '{ "type": "module" }',
    "cluster.mesos": "cluster c { os = debian12 }\n",
  });
  const ran = async (program: string, ...words: readonly string[]): Promise<string> => {
    const { status, stdout, stderr } = await runAsync(program, words);
    expect(status, stdout + stderr).toBe(0);
    return stdout.trim();
  };
  // Packing edits package.json for a moment, while other tests read it.
  const copy = temporaryFolder();
  for (const path of ["package.json", "scripts/prepare.mjs", ...manifest.files.filter((each) => !each.startsWith("!"))])
    cpSync(join(root, path), join(copy, path), { recursive: true });
  const archive = await ran("npm", "pack", copy, "--silent", "--pack-destination", folder);
  expect(readFileSync(join(copy, "package.json"), "utf8")).toBe(readFileSync(join(root, "package.json"), "utf8"));
  const install = ["install", "--offline", "--no-audit", "--prefix", folder, join(folder, archive)];
  expect(await runAsync("npm", install)).toMatchObject({ status: 0, stderr: expect.not.stringContaining("warn") });
  const installed = join(folder, "node_modules/mesosc");
  expect(await ran(join(folder, "node_modules/.bin/mesosc"), "check", join(folder, "cluster.mesos"))).toBe("");
  // Users copy built-in targets from the package, and refer to its schemas.
  cpSync(join(installed, "targets/marathon"), join(folder, "own/marathon"), { recursive: true });
  expect(readdirSync(join(folder, "own/marathon")).filter((name) => name.startsWith("target."))).toEqual([
    "target.json",
  ]);
  const withCopy = ["check", join(folder, "cluster.mesos"), "--targets", join(folder, "own")];
  expect(await ran(join(folder, "node_modules/.bin/mesosc"), ...withCopy)).toBe("");
  expect(readdirSync(join(installed, "targets/schemas"))).toContain("program.json");
  // Deploying needs the Python and shell code, which isn't in the bundles.
  const playbook = ["compile", join(root, "fixtures/walkthrough/cluster.mesos"), "--format", "ansible"];
  await ran(join(folder, "node_modules/.bin/mesosc"), ...playbook, "-o", join(folder, "playbook"));
  expect(existsSync(join(folder, "playbook/action_plugins/mesosc_rollout/session.py"))).toBe(true);
  expect(existsSync(join(installed, "src/runtime/adapters/ssh/__main__.py"))).toBe(true);
  const licenses = readFileSync(join(installed, "dist/LICENSES.txt"), "utf8");
  expect(licenses).toMatch(/^chevrotain \d.*\n\n[^]+Apache License/m);
  expect(licenses).toMatch(/^ajv \d.*\n\n[^]+MIT/m);
  const libraries = validComponents(readFileSync(join(installed, "dist/bom.cdx.json"), "utf8"));
  for (const name of ["chevrotain", "ajv", "handlebars", "fast-glob"])
    expect(libraries.get(name)).toContain("dist/program.cjs");
  // This bundle isn't minified, so a comment names the source of each module.
  const modules = readFileSync(join(installed, "dist/api.mjs"), "utf8").match(
    /(?<=^\/\/ (?:\S*\/)?node_modules\/)(?!\S*node_modules)(?:@[^/]+\/)?[^/]+/gm,
  );
  const listed = [...libraries].filter(([, bundles]) => bundles.includes("dist/api.mjs")).map(([name]) => name);
  expect(new Set(listed)).toEqual(new Set(modules));
  if (existsSync(join(root, ".git"))) await ran("git", "-C", root, "check-ignore", archive);

  const pages = globSync("**/*.md", { cwd: installed });
  expect(pages).toEqual(expect.arrayContaining(["README.md", "SECURITY.md", "docs/editors.md"]));
  const deadLinks = pages.flatMap((page) =>
    [...readFileSync(join(installed, page), "utf8").matchAll(/\]\((?!https?:)([^)#]+)/g)]
      .map(([, path = ""]) => join(dirname(page), path))
      .filter((path) => path.startsWith("..") || !existsSync(join(installed, path)))
      .map((path) => `${page}: ${path}`),
  );
  expect(deadLinks).toEqual([]);
  const editorFiles = (directory: string) => globSync("editors/{emacs,helix,vim}/**", { cwd: directory }).sort();
  expect(editorFiles(installed)).toEqual(editorFiles(root));

  const source = join(folder, "library-user.ts");
  writeFileSync(source, readFileSync(join(root, "fixtures/library-user.ts.txt")));
  const flags = ["--ignoreConfig", "--strict", "--module", "nodenext", "--target", "es2022", "--lib", "es2022"];
  // TypeScript checks mesosc's declarations, but not its default library.
  flags.push("--skipDefaultLibCheck");
  await ran("node", "--no-turbo-inlining", join(root, "node_modules/typescript/lib/tsc.js"), ...flags, source);
  const printed = await ran("sh", "-c", 'cd "$0" && node library-user.js', folder);
  expect(printed).toBe(`ensemble-single a test
m1 10.0.0.1 debian12 1.11.0 [ '/etc/default/mesos-master' ] /etc/mesos-master
1 true
true
true 1`);
});
