// `plan` reports the restarts that only the files of a service cause.
import { appendFileSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { PlanJson } from "../../../../src/operations/plan/output/plan-json.ts";
import { mesosc, type Outcome } from "../../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../../helpers/folder.ts";
import { fewOf } from "../../../helpers/fuzz.ts";
import { run as runProgram } from "../../../helpers/installed.ts";
import { lacks } from "../../../helpers/needs.ts";

const ensemble = `cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z*
`;

function project(text: string) {
  const folder = temporaryFolder({ "c.mesos": text });
  const run = (words: readonly string[], password = "opensesame"): Promise<Outcome> =>
    mesosc(words, { folder, environment: { PW: password, OTHER: "hunter2hunter2" } });
  /** A file of each node's `.services` directory. */
  const serviceFiles = (name: string): readonly (readonly [node: string, text: string])[] =>
    readdirSync(join(folder, "out"))
      .filter((node) => /^[a-z]\d$/.test(node))
      .map((node) => [node, readFileSync(join(folder, "out", node, ".services", name), "utf8")]);
  const compile = async (password?: string): Promise<void> => {
    const outcome = await run(["compile", "c.mesos", "--format", "ansible"], password);
    expect(outcome.exitCode, outcome.messages).toBe(0);
  };
  return {
    folder,
    run,
    compile,
    serviceFiles,
    /** Compiles, and writes the state file as the playbook does. */
    async rollOut(edit = (state: string): string => state): Promise<void> {
      await compile();
      const records = serviceFiles("records").map(([, lines]) => lines);
      writeFileSync(join(folder, "out.deployed"), edit(records.join("")));
    },
    async plan(words: readonly string[] = []): Promise<PlanJson> {
      const { results } = await run(["plan", "c.mesos", "--format", "json", ...words]);
      return JSON.parse(results) as PlanJson;
    },
  };
}

test("the plan is empty after a rollout", async () => {
  const { run, rollOut } = project(ensemble);
  await rollOut();
  expect(await run(["plan", "--check"])).toMatchObject({ exitCode: 0, results: expect.stringMatching(/^no changes/) });
});

test.each([
  ["changed", ',"files":"0123"', "same settings, different files"],
  ["drifted", ',"files":"drifted"', "out of sync on the host (drift)"],
  ["unknown", "", "same settings, deployed files unknown"],
])("%s files are a restart step with a reason", async (files, field, reason) => {
  const { folder, run, compile, rollOut, plan } = project(ensemble);
  await rollOut((state) => state.replace(/,"files":"\w+"/, field));
  const { exitCode, results } = await run(["plan", "--check"]);
  expect(results).toContain(`z1  zookeeper  ${reason}  restart\n`);
  expect(exitCode).toBe(1);
  expect((await run(["plan", "--format", "markdown"])).results).toContain(`| \`${reason}\` | restart |`);
  const step = { action: "restart", nodes: ["z1"], needs: { of: ["z1", "z2", "z3"], count: 2 } };
  expect(await plan()).toMatchObject({ changes: [{ node: "z1", differences: [], files }], steps: [step] });
  await compile();
  expect(JSON.parse(readFileSync(join(folder, "out/plan.json"), "utf8"))).toMatchObject({ steps: [step] });
});

test("--from compares collected files", async () => {
  const { folder, run, plan } = project(ensemble);
  await run(["compile", "-o", "nodes"]);
  rmSync(join(folder, "nodes/mesosc.json"));
  expect((await plan(["--from", "nodes"])).changes).toEqual([]);
  appendFileSync(join(folder, "nodes/z2/etc/zookeeper/conf/zoo.cfg"), "# a comment\n");
  expect((await plan(["--from", "nodes"])).changes).toMatchObject([{ node: "z2", files: "changed" }]);
});

const mesos = (os: string, agents: string): string => `cluster c { os = ${os} }
node m[1..3] at 10.0.0.[1..3]
node a1 at 10.0.0.9
ensemble main on m* { environment { TOKEN = secret("env:PW") } }
masters on m* { credentials = [{ principal: p, secret: secret("env:PW") }] }
agents on ${agents} { environment { TOKEN = secret("env:PW") } }
framework marathon on m[1..2] { environment { TOKEN = secret("env:PW") }  mesos_user = root }
`;

test.skipIf(lacks("git"))("--since compares the files of both revisions", async () => {
  const { folder, plan } = project(mesos("debian12", "a1"));
  const git = (...words: readonly string[]): void =>
    expect(runProgram("git", ["-C", folder, "-c", "user.name=a", "-c", "user.email=a@b", ...words]).status).toBe(0);
  git("init");
  git("add", ".");
  git("commit", "-m", "first");
  expect((await plan(["--since", "HEAD"])).changes).toEqual([]);
  writeCluster(
    join(folder, "c.mesos"),
    mesos("debian12", "a1").replace("masters on m* {", "masters on m* { port = 5050 "),
  );
  expect((await plan(["--since", "HEAD"])).changes).toContainEqual(expect.objectContaining({ files: "changed" }));
});

describe.each(fewOf(["debian12", "ubuntu14.04", "centos7"]))("on %s", (os) => {
  test("the digests depend neither on secrets nor on the key", async () => {
    const digests = async (password: string): Promise<readonly string[]> => {
      const { compile, serviceFiles } = project(mesos(os, "a1"));
      await compile(password);
      return serviceFiles("records").flatMap(([, text]) => text.match(/"files":"\w+"/g) ?? []);
    };
    const short = await digests("opensesame");
    expect(short).toHaveLength(9);
    expect(await digests("x".repeat(200))).toEqual(short);
  });

  test.each<readonly [string, (text: string) => string]>([
    ["an agent joins a master's host", (text) => text.replace("agents on a1", "agents on a1, m1")],
    ["ZooKeeper leaves hosts", (text) => text.replace("main on m*", "main on m1")],
    ["a default is written out", (text) => text.replace("masters on m* {", "masters on m* { port = 5050 ")],
    ["a secret changes", (text) => text.replaceAll("env:PW", "env:OTHER")],
  ])("plan lists exactly the services whose archive differs if %s", async (_, edit) => {
    const { folder, compile, rollOut, serviceFiles, plan } = project(mesos(os, "a1"));
    const archives = (): ReadonlyMap<string, string | undefined> =>
      new Map(
        serviceFiles("gather").flatMap(([node, words]) =>
          [...words.matchAll(/(?<=^| )([a-z-]+) ([\da-f]{64})(?=[ ,])/g)].map(
            ([, service, digest]) => [`${node} ${service ?? ""}`, digest] as const,
          ),
        ),
      );
    await rollOut();
    const before = archives();
    writeCluster(join(folder, "c.mesos"), edit(mesos(os, "a1")));
    const { changes } = await plan();
    await compile();
    const differing = [...archives()].filter(([key, digest]) => before.get(key) !== digest).map(([key]) => key);
    const planned = changes.filter(({ kind }) => kind !== "removed").map(({ node, service }) => `${node} ${service}`);
    expect(differing).not.toEqual([]);
    expect(planned.toSorted()).toEqual(differing.toSorted());
  });
});
