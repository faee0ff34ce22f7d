// `mesosc compile DIRECTORY --format snapshot`.
import { copyFileSync, mkdirSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { mesosc } from "../../../../helpers/cli.ts";
import { contentsOf, temporaryFolder } from "../../../../helpers/folder.ts";

const files = {
  "prod.mesos": `cluster prod { os = ubuntu26.04  firewall = none }
let limit = 60
node zk[1..3] at 10.0.0.[11..13]
include "parts/ensemble.mesos"
`,
  "parts/ensemble.mesos": "ensemble main on zk* { maxClientCnxns = $limit }\n",
  "envs/staging.mesos": 'include "../prod.mesos"\namend cluster staging\namend node zk[1..3] at 10.1.0.[11..13]\n',
};

function project(more: Readonly<Record<string, string>> = {}) {
  const folder = temporaryFolder({ ...files, ...more });
  const run = (command: string) => mesosc(command.split(" "), { folder });
  const at = (file: string): string => join(folder, file);
  return {
    folder,
    run,
    at,
    update: () => run("compile . --format snapshot"),
    check: () => run("compile . --format snapshot --check"),
    edit: (file: string, from: string, to: string): void =>
      writeFileSync(at(file), readFileSync(at(file), "utf8").replace(from, to)),
  };
}

async function recorded(more?: Readonly<Record<string, string>>) {
  const created = project(more);
  expect(await created.update()).toMatchObject({ exitCode: 0 });
  return created;
}

/** Both commands fail with the message, and change nothing. Returns the messages of `--check`. */
async function expectFailure({ folder, check, update }: ReturnType<typeof project>, message: string): Promise<string> {
  const before = contentsOf(folder);
  const [checked, updated] = [await check(), await update()];
  for (const outcome of [checked, updated])
    expect(outcome).toMatchObject({ exitCode: 1, messages: expect.stringContaining(message) });
  expect(updated.messages).toMatch(/\nnothing was written\n$/);
  expect(contentsOf(folder)).toEqual(before);
  return checked.messages;
}

test("each cluster gets the snapshot that its own command writes, and an included file gets none", async () => {
  const { run, at, check, update } = project();
  const missing = "does not exist; to create it, repeat the command without --check\n";
  expect(await check()).toEqual({
    exitCode: 1,
    results: "",
    messages: `envs/staging.snap ${missing}prod.snap ${missing}`,
  });
  expect(await update()).toEqual({ exitCode: 0, results: "", messages: "wrote envs/staging.snap\nwrote prod.snap\n" });
  expect(readFileSync(at("prod.snap"), "utf8")).toBe((await run("compile prod.mesos --format snapshot")).results);
  const current = { exitCode: 0, results: "", messages: "envs/staging.snap is up to date\nprod.snap is up to date\n" };
  expect([await check(), await update()]).toEqual([current, current]);
});

test("--check prints the difference of each cluster under its name", async () => {
  const { edit, check } = await recorded();
  edit("prod.mesos", "60", "100");
  const { exitCode, results } = await check();
  expect(exitCode).toBe(1);
  expect(results).toMatch(/^envs\/staging\.snap:\nzk\[1\.\.3\]: changed[^]*\nprod\.snap:\nzk\[1\.\.3\]: changed/);
});

test.each([
  ["blocked", "[13,12,11]", "envs/staging.snap can't be written, because the change to envs/staging.mesos is blocked"],
  ["invalid", "[11..12]", "envs/staging.snap can't be written, because envs/staging.mesos has errors"],
])("one %s cluster prevents all updates, and the others are still reported", async (_, hosts, message) => {
  const created = await recorded();
  created.edit("prod.mesos", "60", "100");
  created.edit("envs/staging.mesos", "[11..13]", hosts);
  expect(await expectFailure(created, "error[")).toContain("prod.snap is out of date");
  expect((await created.update()).messages).toContain(`${message}\nprod.snap can be written once`);
});

test("a path that is refused prevents all updates", async () => {
  const { at, folder, update } = project();
  symlinkSync(join(temporaryFolder({ "empty.snap": "" }), "empty.snap"), at("prod.snap"));
  const before = contentsOf(folder);
  expect((await update()).messages).toContain("is a link to a file outside the project");
  expect(contentsOf(folder)).toEqual(before);
});

test("no snapshot is written through a link to a directory outside the project", async () => {
  const { at, update } = project();
  const outside = temporaryFolder({ "eu.mesos": "cluster eu { os = ubuntu26.04  firewall = none }\n" });
  symlinkSync(outside, at("eu"));
  const before = contentsOf(outside);
  expect(await update()).toMatchObject({ exitCode: 2, messages: expect.stringContaining("is outside the project") });
  expect(contentsOf(outside)).toEqual(before);
});

test("a cluster file that can't be read fails", async () => {
  const created = await recorded();
  symlinkSync("missing.mesos", created.at("eu.mesos"));
  await expectFailure(created, "eu.mesos can't be read: it is a broken link");
});

test("a renamed cluster file keeps its earlier state", async () => {
  const created = await recorded();
  renameSync(created.at("envs/staging.mesos"), created.at("test.mesos"));
  created.edit("test.mesos", "../", "");
  await expectFailure(created, "rename envs/staging.snap to test.snap");
  renameSync(created.at("envs/staging.snap"), created.at("test.snap"));
  expect(await created.update()).toMatchObject({ exitCode: 0 });
});

test("the snapshot of a deleted cluster file fails until it is deleted or excluded", async () => {
  const created = await recorded();
  rmSync(created.at("envs/staging.mesos"));
  await expectFailure(created, "envs/staging.snap is the snapshot of cluster staging, which has no cluster file here");
  writeFileSync(created.at("envs/mesosc.json"), '{ "exclude": ["staging.snap"] }');
  expect(await created.check()).toEqual({ exitCode: 0, results: "", messages: "prod.snap is up to date\n" });
});

test("an excluded cluster file and the snapshot of a test runner are left alone", async () => {
  const { at, check } = await recorded({ "tests/a.test.js.snap": "// Vitest Snapshot v1\n" });
  writeFileSync(at("envs/mesosc.json"), '{ "exclude": ["staging.mesos"] }');
  expect(await check()).toEqual({ exitCode: 0, results: "", messages: "prod.snap is up to date\n" });
});

test.each(["-D limit=5", "--node zk1"])("an extra snapshot with %s is named, and passes", async (flag) => {
  const { run, check } = await recorded();
  await run(`compile prod.mesos --format snapshot -o extra.snap ${flag}`);
  expect(await check()).toMatchObject({ exitCode: 0, messages: expect.stringContaining("skipped extra.snap: ") });
});

test("the snapshot of a different cluster isn't compared, and the printed command accepts a rename", async () => {
  const created = await recorded();
  created.edit("envs/staging.mesos", "cluster staging", "cluster test");
  const problem = "envs/staging.snap is the snapshot of cluster staging, but envs/staging.mesos declares cluster test";
  const [, command = ""] = /`mesosc (.*)`/.exec(await expectFailure(created, problem)) ?? [];
  const single = await created.run("compile envs/staging.mesos -o envs/staging.snap --check");
  expect(single.messages).toContain("is the snapshot of cluster staging; after a rename");
  expect(await created.run(command)).toMatchObject({ exitCode: 0 });
  expect(await created.check()).toMatchObject({ exitCode: 0 });
});

test("the printed command replaces a snapshot that was copied with its environment", async () => {
  const { at, edit, run, check } = await recorded();
  for (const kind of ["mesos", "snap"]) copyFileSync(at(`envs/staging.${kind}`), at(`envs/qa.${kind}`));
  edit("envs/qa.mesos", "staging", "qa");
  edit("envs/qa.mesos", "10.1.0", "10.2.0");
  const { results, messages } = await run("check envs/qa.mesos");
  const [, command = ""] = /never deployed, run `mesosc (.*)`/.exec(results + messages) ?? [];
  expect(await run(command.replace("qa.snap", "staging.snap"))).toMatchObject({ exitCode: 2 });
  expect(await run(command)).toMatchObject({ exitCode: 0 });
  expect(await check()).toMatchObject({ exitCode: 0 });
});

test("with `tls = true`, the certificates only matter to an update if a server joins", async () => {
  const { edit, update } = await recorded({
    "parts/ensemble.mesos": "ensemble main on zk* { maxClientCnxns = $limit  tls = true }\n",
  });
  edit("prod.mesos", "60", "100");
  expect((await update()).messages).not.toContain("comparison-skipped");
  edit("prod.mesos", "zk[1..3] at 10.0.0.[11..13]", "zk[1..5] at 10.0.0.[11..15]");
  expect((await update()).messages).toContain("[comparison-skipped]: the certificates of zookeeper can't be compared");
});

test("a client that a snapshot of mesosc 0.11 doesn't record is reported as not compared", async () => {
  const { at, run, update } = await recorded({
    "parts/ensemble.mesos": "ensemble main on zk* { maxClientCnxns = $limit }\nclient kafka { zk = main/kafka }\n",
  });
  const skipped = async (): Promise<boolean> =>
    JSON.stringify(await run("check prod.mesos")).includes("the earlier path of client kafka can't be read");
  expect(await skipped()).toBe(false);
  writeFileSync(at("prod.snap"), readFileSync(at("prod.snap"), "utf8").replace(/^(service .*\n)(?: .*\n)+/m, "$1"));
  expect(await skipped()).toBe(true);
  await update();
  expect(await skipped()).toBe(false);
});

test("a snapshot of only some nodes can't have the cluster file's name", async () => {
  const created = project();
  await created.run("compile prod.mesos --format snapshot -o prod.snap --node zk1");
  const [, command = ""] =
    /`mesosc (.*)`/.exec(await expectFailure(created, "prod.snap was written with --node")) ?? [];
  expect(await created.run(command)).toMatchObject({ exitCode: 0 });
  expect(await created.update()).toMatchObject({ exitCode: 0 });
});

test("a file that isn't a snapshot is reported with the other clusters", async () => {
  const created = project({ "prod.snap": "notes\n" });
  mkdirSync(created.at("envs/staging.snap"));
  expect(await expectFailure(created, "prod.snap is not a snapshot")).toContain(
    "envs/staging.snap can't be read: it is a directory",
  );
});

test.each([
  [{ "notes.txt": "" }, "no *.mesos files in the current directory"],
  [{ "a.mesos": "", "mesosc.json": '{ "exclude": ["*.mesos"] }' }, "no clusters in the current directory"],
])("a directory without clusters fails", async (content, message) => {
  const outcome = await mesosc(["compile", ".", "--format", "snapshot", "--check"], {
    folder: temporaryFolder(content),
  });
  expect(outcome).toMatchObject({ exitCode: 2, messages: expect.stringContaining(message) });
});

test.each(["-o a.snap", "--node zk1", "-D limit=5", "--undeployed", "--force"])("%s is rejected", async (flag) => {
  const messages = expect.stringContaining(`${flag.split(" ")[0]} can't be used with a directory, because`);
  expect(await project().run(`compile . --format snapshot ${flag}`)).toMatchObject({ exitCode: 2, messages });
});

test("other formats still require a cluster file", async () => {
  const messages = expect.stringContaining(". is a directory, not a cluster file");
  expect(await project().run("compile . --check")).toMatchObject({ exitCode: 2, messages });
});
