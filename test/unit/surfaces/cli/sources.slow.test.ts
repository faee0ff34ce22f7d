// Stale compiles and missing files. test/simulation has the executor's side.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parseState, type StateLine } from "../../../../src/compiler/record/state-file.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { withSeen } from "../../../../src/operations/state/update-state.ts";

async function compiled(settings = "") {
  const folder = temporaryFolder({
    "c.mesos": `\uFEFFcluster c {}\r\ninclude "parts/nodes.mesos"\r\nlet limit = 10\r\nensemble main on z1 { maxClientCnxns = $limit  ${settings} }`,
    "parts/nodes.mesos": "node z1 at 192.0.2.1",
    password: "a long password\r\n",
  });
  const run = (command: string) => mesosc(command.split(" "), { folder });
  const { exitCode, messages } = await run("compile c.mesos --format ansible");
  expect(exitCode, messages).toBe(0);
  return { folder, run, read: (path: string) => readFileSync(join(folder, path), "utf8") };
}

test("the list of sources has included files and secrets, and is reproducible", async () => {
  const { run, read } = await compiled('users { app = secret("file:password") }');
  const listed = read("out/.mesosc.sources");
  const digest = expect.stringMatching(/^\w{64}$/) as string;
  expect(JSON.parse(listed)).toMatchObject({
    files: ["../c.mesos", "../parts/nodes.mesos", "../password"].map((path, at) => ({
      path,
      digest,
      isSecret: at === 2,
    })),
  });
  await run("compile c.mesos");
  expect(read("out/.mesosc.sources")).toBe(listed);
});

test("a plan without changes warns about a playbook with changes", async () => {
  const { folder, run, read } = await compiled();
  writeFileSync(join(folder, "out.deployed"), read("out/z1/.services/records"));
  expect((await run("plan c.mesos")).messages).not.toContain("is stale");
  await run("compile c.mesos -D limit=20");
  expect((await run("plan c.mesos")).messages).toContain("the playbook in out/ is stale");
});

test("a rewritten state file keeps its last deployment", async () => {
  const records = (await compiled()).read("out/z1/.services/records");
  const previous = parseState(records.replace("{", '{"seen":"abc",')) as StateLine[];
  expect(withSeen(records, previous)).toContain('"seen":"abc"}\n');
});

const guard = "etc/mesosc/zookeeper-guard.sh";

test.each([
  ["an older version has removed", "", "", `/${guard} is missing`],
  ["was deleted", guard, `tar: ${guard}: Warning: Cannot stat: No such file or directory`, `/${guard} is missing`],
  ["has a different mode", guard, `${guard}: Mode differs`, `/${guard} was modified`],
  ["the host failed to compare", guard, "tar: Unexpected EOF in archive\nfailed", "tar couldn't compare its files"],
])("status reports a file that %s", async (_, listed, drift, problem) => {
  const { folder, run } = await compiled();
  await run("compile c.mesos -o nodes");
  rmSync(join(folder, "nodes/mesosc.json"));
  const deployed = join(folder, "nodes/z1/mesosc/deployed");
  mkdirSync(deployed, { recursive: true });
  writeFileSync(join(deployed, "zookeeper.files"), listed);
  writeFileSync(join(deployed, "zookeeper.drift"), drift);
  const { exitCode, results } = await run("status c.mesos --from nodes --format json");
  expect([exitCode, results]).toEqual([1, expect.stringContaining(problem)]);
  // Its settings are in sync, although the last rollout doesn't list it.
  expect(results).not.toContain("zoo.cfg is missing");
});

test("a plan doesn't treat files that the host failed to compare as in sync", async () => {
  const { folder, run } = await compiled();
  await run("compile c.mesos -o nodes");
  rmSync(join(folder, "nodes/mesosc.json"));
  expect(await run("plan c.mesos --from nodes --check")).toMatchObject({ exitCode: 0 });
  mkdirSync(join(folder, "nodes/z1/mesosc/deployed"), { recursive: true });
  writeFileSync(join(folder, "nodes/z1/mesosc/deployed/zookeeper.drift"), "failed");
  expect(await run("plan c.mesos --from nodes --check")).toMatchObject({ exitCode: 1 });
});
