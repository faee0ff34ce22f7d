// Checks the example output, generated tables and links in the documentation. `npm run docs` updates the first two.
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import fastGlob from "fast-glob";
import { expect, test } from "vitest";
import { formatted } from "../../../scripts/format.ts";
import { groups } from "../../../site/guides.ts";
import { guides, manualPages, pages, withCurrentOutput } from "../../helpers/doc-pages.ts";
import { mesosc } from "../../helpers/cli.ts";
import { contractsTable, uniformOptions } from "../../helpers/contracts-table.ts";
import { anchorOf } from "../../helpers/manual.ts";
import { readmeFigures } from "../../helpers/readme-figures.ts";
import { settingsTable } from "../../helpers/settings-table.ts";
import { transitionRules, upgradeNotes } from "../../helpers/transition-pages.ts";
import { variablesTable } from "../../helpers/variables-table.ts";
import { javaDefaultsTable, javaRangesTable } from "../../helpers/java-tables.ts";
import { linkedBuiltinTargets } from "../../../src/compiler/workspace/workspace.ts";

const root = join(import.meta.dirname, "../../..");
const read = (page: string): string => readFileSync(join(root, page), "utf8");

const daemons = [...linkedBuiltinTargets().daemons.values()];
const tables = {
  figures: readmeFigures(daemons, read("docs/reference/performance.md")),
  settings: settingsTable(),
  variables: variablesTable(),
  contracts: contractsTable(daemons),
  uniform: uniformOptions(daemons),
  transitions: transitionRules(daemons),
  upgrades: upgradeNotes(daemons),
  "java-ranges": javaRangesTable(daemons),
  "java-defaults": javaDefaultsTable([...linkedBuiltinTargets().platforms.values()]),
};

/** Replaces the tables that are made from the checks and the data of the daemons. */
async function withTables(text: string, page: string): Promise<string> {
  let updated = text;
  for (const [name, table] of Object.entries(tables)) {
    const place = new RegExp(`(?<=<!-- ${name} -->\\n)[^]*(?=<!-- /${name} -->)`);
    updated = updated.replace(place, () => `\n${table}\n\n`);
  }
  return updated === text ? text : formatted(page, updated);
}

test.each(manualPages)("%s shows what mesosc prints", async (page) => {
  const updated = await withCurrentOutput(page);
  await expect(await withTables(updated, page)).toMatchFileSnapshot(join(root, page));
});

test("no command in a guide needs this repository, or discards its output", () => {
  const blocks = ["README.md", ...guides].flatMap((page) => read(page).match(/```\w[^]*?```/g) ?? []);
  expect(blocks.filter((block) => /docs\/examples|fixtures\/|\/dev\/null/.test(block))).toEqual([]);
});

// Most of these commands need hosts, so they don't run as examples.
test("the commands and flags in the guides exist", async () => {
  const text = ["README.md", ...guides].map(read).join("\n");
  const scripts = (text.match(/```(?:sh|yaml)\n[^]*?```|`mesosc [^`]*`/g) ?? []).join("\n");
  const helpOf = async (command: string): Promise<string> => (await mesosc([command, "--help"])).results;
  const unknown: string[] = [];
  for (const [line, command = "", rest = ""] of scripts.matchAll(/(?<!#.*)\bmesosc ([a-z][a-z-]*)([^`|#\n]*)/g)) {
    const help = await helpOf(command);
    const flags = rest.replaceAll(/'[^']*'|"[^"]*"/g, "").match(/--[a-z][\w-]*/g) ?? [];
    const known = new Set(help.match(/--[a-z][\w-]*/g));
    if (!help.startsWith(`Usage: mesosc ${command}`) || flags.some((flag) => !known.has(flag))) unknown.push(line);
  }
  expect(unknown).toEqual([]);
});

test("the pages that messages name exist", () => {
  const files = fastGlob.sync(["src/**/*.ts", "targets/texts/*"], { cwd: root });
  const named = files.flatMap((file) => read(file).match(/\bdocs\/[\w/-]+\.md(?:#[\w-]+)?/g) ?? []);
  const broken = named.filter((name) => {
    const [page = "", anchor] = name.split("#");
    return !pages.includes(page) || (anchor !== undefined && !anchorsOf(page).includes(anchor));
  });
  expect(named).not.toEqual([]);
  expect(broken).toEqual([]);
});

const pictures = {
  clusterd: "docs/examples/clusterd.mesos",
  racks: "docs/examples/racks.mesos",
  kafka: "docs/examples/kafka.mesos",
};

test.each(Object.entries(pictures))("the picture %s shows %s", async (name, cluster) => {
  const { stdout } = spawnSync("node", ["dist/mesosc.js", "graph", cluster], { cwd: root, encoding: "utf8" });
  await expect(stdout).toMatchFileSnapshot(join(root, `docs/pictures/${name}.svg`));
});

/** The anchors that GitHub gives the headings of a page. */
function anchorsOf(page: string): string[] {
  const headings = read(page).match(/(?<=^#+ ).*$/gm) ?? [];
  return headings.map(anchorOf);
}

test.each([
  "CHANGELOG.md",
  "CONTRIBUTING.md",
  "SECURITY.md",
  "bench/operations.md",
  "test/simulation/README.md",
  ...manualPages,
])("the links of %s work", (page) => {
  const links = [...read(page).matchAll(/\]\((?!https?:)([^)#]*)#?([^)]*)\)/g)];
  const broken = links.filter(([, path = "", anchor = ""]) => {
    const target = path === "" ? page : join(dirname(page), path);
    return !existsSync(join(root, target)) || (anchor !== "" && !anchorsOf(target).includes(anchor));
  });
  expect(broken.map(([link]) => link)).toEqual([]);
});

test("docs/reference/platforms.md says where each tarball has to be", () => {
  const layouts = [...linkedBuiltinTargets().daemons.values()].flatMap(({ packagings }) =>
    Object.values(packagings).flat(),
  );
  const paths = layouts.flatMap(({ prefix = [] }) => prefix.map(({ path }) => path.replace("{release}", "VERSION")));
  const page = read("docs/reference/platforms.md");
  expect(paths.filter((path) => !page.includes(`| \`${path}\``))).toEqual([]);
});

test("docs/reference/platforms.md has the control groups of each operating system", () => {
  const rows = read("docs/reference/platforms.md").split("\n");
  const wrong = [...linkedBuiltinTargets().platforms.values()].filter(({ name, cgroups }) => {
    const row = rows.find((each) => each.startsWith("|") && each.includes(`\`${name}\``));
    return row !== undefined && row.split("|").at(-2)?.trim() !== cgroups;
  });
  expect(wrong.map(({ name }) => name)).toEqual([]);
});

test("the index, and so the website, lists each page exactly once", () => {
  const listed = groups().flatMap(({ texts }) => texts.map(({ file }) => file));
  expect(listed.filter((file) => file.startsWith("docs/")).sort()).toEqual(pages.toSorted());
});

test.each([
  "ARCHITECTURE.md",
  "docs/internals/readers.md",
  "docs/internals/operations.md",
  "docs/internals/executor.md",
  "docs/internals/host-scripts.md",
  "docs/internals/records.md",
])("the source files that %s names exist", (page) => {
  const paths = read(page).match(/(?<=`)(?:src|targets|test|grammar)\/[\w./-]+(?=`)/g) ?? [];
  expect(paths).not.toEqual([]);
  expect(paths.filter((path) => !existsSync(join(root, path)))).toEqual([]);
});

test("docs/internals/operations.md lists all scripts that run on other hosts", () => {
  const listed = read("docs/internals/operations.md").match(/(?<=^\| `)(?:src|targets)\/[\w./-]+(?=`)/gm) ?? [];
  const scripts = fastGlob.sync("{src,targets}/**/*.{sh,py}", { cwd: root });
  expect(scripts.filter((path) => !listed.some((each) => path.startsWith(each)))).toEqual([]);
});

test("the changelog starts with the current version", () => {
  const { stdout } = spawnSync("node", ["dist/mesosc.js", "--version"], { cwd: root, encoding: "utf8" });
  expect(/^## (\d+\.\d+\.\d+)/m.exec(read("CHANGELOG.md"))?.[1]).toBe(stdout.trim());
});

test("the tutorial has a clean cluster and that of the walkthrough, and hides no notices", () => {
  const tutorial = read("docs/tutorial.md");
  expect(tutorial).toContain(read("fixtures/walkthrough/cluster.mesos").replace(/^#.*/, "# file: walkthrough.mesos"));
  expect(tutorial).toContain("$ mesosc check\nno problems found\n");
  // The note of a blocked change quotes the comment that would accept it.
  expect(tutorial).not.toMatch(/mesosc\.json|(?<!consequences, add `# )mesosc: allow|\| grep/);
});

test.each(["README.md", "docs/setup.md"])("%s installs the command where an ordinary user may write", (page) => {
  const commands = new Set(read(page).match(/npm install -g \S+ \S+/g));
  expect([...commands]).toEqual(["npm install -g --prefix ~/.local"]);
});

test.each(["docs/tutorial.md", "docs/reference/zookeeper.md"])("%s refers running servers to import first", (page) => {
  const [introduction] = read(page).split("```");
  expect(introduction).toMatch(/\((\.\.\/)?adopt\.md\)/);
});

test("all pages unpack the archives of nodes in the same way", () => {
  const commands = pages.flatMap((page) => read(page).match(/\btar -x.* -C \//g) ?? []);
  const ofNodes = commands.filter((command) => !command.includes(".tar.gz"));
  const flags = ofNodes.map((command) => command.replace(/ (?:-|\S+\.tar) /, " "));
  expect(new Set(flags)).toEqual(new Set(["tar -xpf --recursive-unlink -C /"]));
});
