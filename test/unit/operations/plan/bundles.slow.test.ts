// `plan`, `status` and `compile` handle bundles of node-level files, such as the backup script and its timer.
import { appendFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Ajv } from "ajv";
import { describe, expect, test } from "vitest";
import type { PlanJson } from "../../../../src/operations/plan/output/plan-json.ts";
import schema from "../../../../src/operations/plan/plan.schema.generated.json" with { type: "json" };
import { mesosc, type Outcome } from "../../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../../helpers/folder.ts";
import { run as runProgram } from "../../../helpers/installed.ts";
import { lacks } from "../../../helpers/needs.ts";
import { problemLines } from "../../../helpers/status-output.ts";

const cluster = (settings: string): string => `cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { ${settings} }
`;

const hourly = 'backup { to = "/backup" }';
const daily = 'backup { to = "/backup"  every = 1d }';
const timer = "/etc/systemd/system/zookeeper-backup.timer";

/** The lines of an output, with single spaces. */
function linesOf({ results }: Outcome): readonly string[] {
  return results.split("\n").flatMap((line) => line.replaceAll(/ +/g, " ").trim() || []);
}

function project(settings: string) {
  const folder = temporaryFolder({ "c.mesos": cluster(settings) });
  const run = (words: string, password = "opensesame"): Promise<Outcome> =>
    mesosc(words.split(" "), { folder, environment: { PW: password } });
  const read = (path: string): string => readFileSync(join(folder, path), "utf8");
  return {
    folder,
    run,
    read,
    change: (next: string): void => writeCluster(join(folder, "c.mesos"), cluster(next)),
    /** Compiles, and writes the state file as the playbook does. */
    async rollOut(edit = (state: string): string => state): Promise<void> {
      expect(await run("compile --format ansible")).toMatchObject({ exitCode: 0 });
      const records = ["z1", "z2", "z3"].map((node) => read(`out/${node}/.services/records`));
      writeFileSync(join(folder, "out.deployed"), edit(records.join("")));
    },
  };
}

describe("plan", () => {
  test.each([
    ["", hourly, "new install, no restart"],
    [hourly, daily, "every 1h → 1d reload, no restart"],
    [`init = sysv  ${hourly}`, `init = sysv  ${daily}`, "every 1h → 1d update, no restart"],
    [hourly, "", "removed remove, no restart"],
  ])("from `%s` to `%s`", async (before, after, row) => {
    const { run, change, rollOut } = project(before);
    await rollOut();
    expect(await run("plan --check")).toMatchObject({ exitCode: 0 });
    change(after);
    const outcome = await run("plan --check");
    expect(linesOf(outcome)).toEqual([
      `z[1..3] zookeeper-backup ${row}`,
      "0 nodes to add, 3 to change, 0 to remove. No restarts.",
    ]);
    expect(outcome.exitCode).toBe(1);
  });

  test.skipIf(lacks("git"))("as Markdown and JSON, from an archive and from a revision", async () => {
    const { folder, run, change } = project(hourly);
    for (const words of [["init"], ["add", "."], ["commit", "-m", "first"]])
      expect(runProgram("git", ["-C", folder, "-c", "user.name=a", "-c", "user.email=a@b", ...words]).status).toBe(0);
    await run("compile --format tar");
    expect(runProgram("tar", ["-tf", join(folder, "out/z1.tar")]).stdout).toContain(timer.slice(1));
    change(`${hourly}  on z2 { backup { after = "a | b" } }`);

    expect((await run("plan --format markdown")).results).toContain("`after = a \\| b` | reload, no restart |");
    for (const words of ["plan --format json", "plan --format json --since HEAD"]) {
      const plan = JSON.parse((await run(words)).results) as PlanJson;
      expect(new Ajv().validate(schema, plan)).toBe(true);
      expect(plan).toMatchObject({ nodes: { changed: ["z2"] }, changes: [], steps: [] });
      const differences = [{ name: "after", after: "a | b" }];
      expect(plan.bundles).toEqual([
        { node: "z2", name: "zookeeper-backup", kind: "changed", differences, reloads: true },
      ]);
    }
  });

  test("names the service if the script only follows its settings", async () => {
    const { run, change, rollOut } = project(hourly);
    await rollOut();
    change(`clientPort = 2182  ${hourly}`);
    expect(linesOf(await run("plan"))).toContain(
      "z[1..3] zookeeper-backup new settings of zookeeper reload, no restart",
    );
  });

  test("finds the bundles of a node whose services were renamed in the state file", async () => {
    const { run, rollOut } = project(hourly);
    await rollOut((state) => state.replace(/"node":"z1"(?=.*"bundle")/, '"node":"old"'));
    expect(await run("plan --check")).toMatchObject({ exitCode: 0 });
  });

  test("shows a new password of the script, but not its value", async () => {
    const { run, read, rollOut } =
      project(`packaging = tarball  user = zookeeper  clientPort = 0  secureClientPort = 2281
      serverCnxnFactory = "org.apache.zookeeper.server.NettyServerCnxnFactory"  ssl.trustStore.location = "/etc/ca.pem"
      ssl.keyStore.location = "/etc/zk.p12"  ssl.keyStore.password = secret("env:PW")  ${hourly}`);
    await rollOut();
    expect(await run("plan --check")).toMatchObject({ exitCode: 0 });
    expect(linesOf(await run("plan", "swordfish"))).toContain(
      "z[1..3] zookeeper-backup keystore password changed reload, no restart",
    );
    const outputs = [await run("plan --format json", "swordfish"), await run("why z1:zookeeper-backup.sh")];
    const texts = [...outputs.map(({ results }) => results), read("out.deployed"), read("out/mesosc.json")];
    for (const text of texts) expect(text).not.toMatch(/opensesame|swordfish/);
  });
});

describe("collected files", () => {
  const now = "2026-12-27T01:00:00Z";
  const newSchedule = `format=1\nnow=${now}\nevery=3600\nkeep=48\nto=/backup\nscheduled_since=${now}\n`;

  /** The hosts in `nodes/` after a rollout. `state` is what the collector reports; empty for a collector without root. */
  async function collected(state: string) {
    const { folder, run, read, change, rollOut } = project(hourly);
    await rollOut();
    await run("compile -o nodes");
    rmSync(join(folder, "nodes/mesosc.json"));
    for (const node of state === "" ? [] : ["z1", "z2", "z3"]) {
      const record = /.*"bundle".*/.exec(read(`out/${node}/.services/records`))?.[0];
      mkdirSync(join(folder, "nodes", node, "mesosc/backups"), { recursive: true });
      writeFileSync(join(folder, "nodes", node, "mesosc/backups/zookeeper"), newSchedule);
      writeFileSync(join(folder, "nodes", node, "mesosc/bundles"), `${node === "z1" ? state : "active"} ${record}\n`);
    }
    return { run, change, path: join(folder, "nodes/z1", timer) };
  }

  type Edit = (hosts: Awaited<ReturnType<typeof collected>>) => void;

  test.each<readonly [problem: string, state: string, edit: Edit, summary: string]>([
    ["is installed, but not active", "inactive", () => undefined, "1 of 3 services out of sync"],
    [`${timer} differs`, "active", ({ path }) => appendFileSync(path, "#\n"), "1 of 3 services out of sync"],
    [`${timer} is missing`, "active", ({ path }) => rmSync(path), "1 of 3 services out of sync"],
    ["has changes that aren't rolled out", "active", ({ change }) => change(daily), "3 of 3 services out of sync"],
    ["isn't in the cluster file", "active", ({ change }) => change(""), "3 of 3 services out of sync"],
    [`unknown: ${timer} was not collected`, "", ({ path }) => rmSync(path), "1 of 3 services unknown"],
    ["unknown: the check whether it is active timed out", "unknown", () => undefined, "1 of 3 services unknown"],
  ])("%s", async (problem, state, edit, summary) => {
    const hosts = await collected(state);
    edit(hosts);
    const status = await hosts.run("status --from nodes");
    expect(problemLines(status.results)).toEqual([expect.stringContaining(`zookeeper-backup ${problem}`)]);
    expect(linesOf(status).at(-1)).toBe(summary);
    expect(status.exitCode).toBe(1);
    expect((await hosts.run("plan --from nodes")).results).toMatch(
      /^z\S+ +zookeeper-backup .* no restart\n\n.*No restarts/,
    );
  });

  test("are compared although a secret in the JVM options is missing", async () => {
    const { folder, run } = project(`packaging = kafka  jvm { options = [secret("env:PW")] }  ${hourly}`);
    await run("compile -o nodes", "-Dpassword=x");
    rmSync(join(folder, "nodes/mesosc.json"));
    appendFileSync(join(folder, "nodes/z1", timer), "#\n");
    const status = await mesosc(["status", "--from", "nodes"], { folder, environment: {} });
    expect(linesOf(status)).toContainEqual(expect.stringContaining(`${timer} differs`));
    expect(linesOf(status)).toContain("1 of 3 services out of sync");
  });

  test("are in sync after a rollout", async () => {
    const { run } = await collected("active");
    expect(await run("status --from nodes")).toMatchObject({ exitCode: 0 });
    expect(await run("plan --from nodes --check")).toMatchObject({ exitCode: 0 });
  });
});
