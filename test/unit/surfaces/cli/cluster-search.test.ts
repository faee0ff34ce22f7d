// The search for cluster files reads what a link leads to, or reports why it doesn't.
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { realDisk } from "../../../../src/compiler/workspace/real-disk.ts";
import { createDocuments } from "../../../../src/surfaces/lsp/documents.ts";
import { createFiles } from "../../../../src/surfaces/lsp/files.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../../helpers/folder.ts";

const cluster = (name: string, network: number, count = 3): string =>
  `cluster ${name} { os = ubuntu26.04  firewall = none }\nnode zk[1..${count}] at 10.${network}.0.[1..${count}]\nensemble main on zk*\n`;
const [dev, fourVoters] = [cluster("dev", 1), cluster("prod", 2, 4)];
const split = {
  "real/nodes.mesos": "node zk[1..3] at 10.0.0.[1..3]\n",
  "real/c.mesos": 'cluster c { os = ubuntu26.04  firewall = none }\ninclude "nodes.mesos"\nensemble main on zk*\n',
};

type Names = Readonly<Record<string, string>>;

/** `links` maps each link to its target. */
function checkout(files: Names, links: Names) {
  const base = temporaryFolder(files);
  for (const [link, target] of Object.entries(links)) {
    mkdirSync(dirname(join(base, link)), { recursive: true });
    symlinkSync(target, join(base, link));
  }
  return {
    base,
    run: (line: string, folder = ".") => mesosc(line.split(" "), { folder: join(base, folder) }),
    read: (name: string) => readFileSync(join(base, name), "utf8"),
  };
}

test.each([
  ["file", { "p/prod.mesos": "../store/prod.mesos" }, "p/prod.mesos"],
  ["directory", { "p/eu": "../store" }, "p/eu/prod.mesos"],
  [
    "file with two links",
    { "p/a.mesos": "../store/prod.mesos", "p/b.mesos": "a.mesos", "p/c": "../store" },
    "p/a.mesos",
  ],
  ["directory with cycles", { "p/eu": "../store", "p/self": ".", "store/back": "../p" }, "p/eu/prod.mesos"],
])("a linked %s is checked once", async (_, links, name) => {
  const { run } = checkout({ "p/dev.mesos": dev, "store/prod.mesos": fourVoters }, links);
  const direct = await run("check --strict p/dev.mesos store/prod.mesos");
  expect(direct.exitCode).toBe(1);
  const expected = { ...direct, results: direct.results.replaceAll("store/prod.mesos", name) };
  expect(await run("check --strict p")).toEqual(expected);
  expect((await run("check --strict", "p")).exitCode).toBe(1);
});

test.each(["linked", "linked/*.mesos", "linked/c.mesos linked/nodes.mesos", "linked real", "--fix linked", "."])(
  "check %s has the result of the real directory",
  async (operands) => {
    const { run } = checkout(split, { linked: "real" });
    expect(await run(`check ${operands}`)).toEqual(await run("check real"));
  },
);

test.each(["p/prod", "store/v2"])("a linked file is compared with %s.snap", async (name) => {
  const { base, run } = checkout({ "store/v2.mesos": dev }, { "p/prod.mesos": "../store/v2.mesos" });
  await run(`compile ${name}.mesos --format snapshot -o ${name}.snap`);
  writeCluster(join(base, "store/v2.mesos"), dev.replace("zk*", "zk* { ids = { zk1: 2, zk2: 1, zk3: 3 } }"));
  const expected = await run(`check ${name}.mesos`);
  expect(expected.exitCode).toBe(1);
  for (const operand of ["p", "."]) expect(await run(`check ${operand}`)).toEqual(expected);
});

test("a link to an included file is no cluster of its own, whatever its target is named", async () => {
  const files = { ...split, "real/c.mesos": `${split["real/c.mesos"]}include "more.mesos"\n`, "more.txt": "" };
  const { run } = checkout(files, { "real/alias.mesos": "nodes.mesos", "real/more.mesos": "../more.txt" });
  expect(await run("check --strict real")).toMatchObject({ exitCode: 0 });
});

test.each([
  ["missing.mesos", "it is a broken link"],
  ["prod.mesos", "its symbolic links form a loop"],
  ["../password", "it links to a file that isn't named *.mesos"],
  ["../pipe.mesos", "it is not a regular file"],
])("a link to %s is reported, and fails --strict and fmt --check", async (target, reason) => {
  const { base, run } = checkout({ "p/dev.mesos": dev, password: "hunter2\n" }, { "p/prod.mesos": target });
  execFileSync("mkfifo", [join(base, "pipe.mesos")]);
  for (const operand of ["p", "p/*.mesos"]) {
    const { exitCode, results, messages } = await run(`check --strict ${operand}`);
    expect(exitCode).toBe(1);
    expect(results).toContain(`p/prod.mesos was not checked: ${reason}`);
    expect(results + messages).not.toMatch(/no problems|hunter2/);
    expect(await run(`fmt --check ${operand}`)).toMatchObject({
      exitCode: 1,
      messages: expect.stringContaining(`skipped p/prod.mesos: ${reason}`),
    });
  }
});

test("a directory whose only cluster file can't be read is an error", async () => {
  const { run } = checkout({}, { "p/prod.mesos": "missing.mesos" });
  const messages = "skipped p/prod.mesos: it is a broken link\nmesosc: no readable *.mesos files in p\n";
  expect(await run("check p")).toMatchObject({ exitCode: 2, messages });
});

test("an include doesn't omit a broken link that its glob matches", async () => {
  const { run } = checkout(
    { "c.mesos": `${dev}include "parts/*.mesos"\n`, "parts/a.mesos": "" },
    { "parts/b.mesos": "x" },
  );
  expect(await run("check c.mesos")).toMatchObject({
    exitCode: 1,
    results: expect.stringContaining("parts/b.mesos: no such file"),
  });
});

test("what the search leaves out on purpose is named", async () => {
  const files = {
    "p/dev.mesos": dev,
    "p/.drafts/x/a.mesos": "?",
    "p/.cache/a": "",
    "p/._dev.mesos": "?",
    "a.mesos": "?",
  };
  const { run } = checkout(files, { "p/up": "..", "p/root": "/", "p/eu": "missing", "p/.#dev.mesos": "lock" });
  const { exitCode, messages } = await run("check --strict p");
  expect(exitCode).toBe(0);
  expect(messages.match(/^skipped .*/gm)).toEqual([
    "skipped p/eu: it is a broken link",
    "skipped p/root: it links to a parent directory",
    "skipped p/up: it links to a parent directory",
    "skipped p/.drafts: it is hidden; name it on the command line to include it",
  ]);
});

test("mesosc.json applies through a link", async () => {
  const files = {
    "ops/mesosc.json": '{ "exclude": ["envs/attic", "envs/gone.mesos"] }',
    "ops/envs/dev.mesos": dev,
    "ops/envs/attic/old.mesos": "?",
    "ops/envs/attic/zoo.cfg": "dataDir=/d\nclientPort=x\n",
    "ops/envs/zoo.cfg": "dataDir=/d\nclientPort=2181\n",
  };
  const { run } = checkout(files, { linked: "ops/envs", "ops/envs/gone.mesos": "x", "ops/envs/old": "attic" });
  for (const command of ["check", "check --daemon-files"]) {
    const [linked, real] = [await run(`${command} linked`), await run(`${command} ops/envs`)];
    expect(JSON.stringify(linked).replaceAll("linked", "ops/envs")).toBe(JSON.stringify(real));
  }
  expect((await run("check linked")).messages).toContain("skipped linked/old: mesosc.json excludes its target");
  expect((await run("check linked/attic")).messages).toContain("skipped linked/attic: excluded by mesosc.json");
});

test("--daemon-files names the links that lead to other configuration", async () => {
  const config = "dataDir=/d\nclientPort=2181\n";
  const files = { "p/a/zoo.cfg": config, "hosts/zoo.cfg": config, "docs/notes": "" };
  const links = { "p/hosts": "../hosts", "p/b.cfg": "../hosts/zoo.cfg", "p/docs": "../docs", "p/same": "a" };
  const { results } = await checkout(files, links).run("check --daemon-files --format json p");
  expect(JSON.parse(results)).toMatchObject({
    skipped: [
      { file: "p/b.cfg", reason: "link" },
      { file: "p/hosts", reason: "link" },
    ],
  });
});

test("fmt writes to another repository only if the user names the link to it", async () => {
  const ugly = dev.replace("node ", "node   ");
  const files = { "app/.git/HEAD": "", "ops/.git/HEAD": "", "ops/envs/c.mesos": ugly, "home/c.mesos": ugly };
  const links = { "app/envs": "../ops/envs", "app/home": "../home", "ops/envs/home.mesos": "../../home/c.mesos" };
  const { run, read } = checkout(files, links);
  for (const line of ["fmt", "fmt */*.mesos", "fmt home"])
    expect((await run(line, "app")).messages).toContain("it is outside the project");
  expect(read("ops/envs/c.mesos")).toBe(ugly);
  expect(await run("fmt envs", "app")).toMatchObject({ exitCode: 0, results: "envs/c.mesos\n" });
  expect([read("ops/envs/c.mesos"), read("home/c.mesos")]).toEqual([dev, ugly]);
});

test("-o follows a link to a snapshot with any extension, but not to another kind of file", async () => {
  const files = { ".git/HEAD": "", "c.mesos": dev, "golden.txt": "", "ca.key": "key\n" };
  const { run, read } = checkout(files, { "c.snap": "golden.txt", "key.snap": "ca.key", "gone.snap": "x" });
  const compile = "compile c.mesos --format snapshot --force -o";
  expect(await run(`${compile} c.snap`)).toMatchObject({ exitCode: 0 });
  expect(await run(`${compile} c.snap --node zk1`)).toMatchObject({ exitCode: 0 });
  expect(read("golden.txt")).toContain("zoo.cfg");
  expect((await run(`${compile} key.snap`)).messages).toContain("is a link to a different kind of file");
  expect((await run(`${compile} gone.snap`)).messages).toContain("is a broken link");
  expect(read("ca.key")).toBe("key\n");
});

test("the editor finds a linked cluster file, but doesn't count it as the workspace's own", () => {
  const files = { "p/dev.mesos": dev, "prod.mesos": fourVoters, password: "" };
  const { base } = checkout(files, {
    "p/a.mesos": "dev.mesos",
    "p/b.mesos": "../prod.mesos",
    "p/c.mesos": "../password",
  });
  const found = createFiles(realDisk, createDocuments(realDisk, base), () => [join(base, "p")]);
  expect([...found.inWorkspace().values()]).toEqual([join(base, "p/dev.mesos"), join(base, "p/b.mesos")]);
  expect([...found.inWorkspace().keys()].map(found.isInWorkspace)).toEqual([true, false]);
});
