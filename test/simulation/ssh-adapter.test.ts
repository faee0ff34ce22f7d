// Runs the SSH adapter with real threads. Canned replies stand in for the hosts, so nothing is contacted.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { describe, expect, onTestFinished, test } from "vitest";
import type { ExecutorEvent, FromExecutor, StartMessage, ToExecutor } from "../../src/operations/deploy/protocol.ts";
import { mesosc } from "../helpers/cli.ts";
import { temporaryFolder } from "../helpers/folder.ts";
import { lacks } from "../helpers/needs.ts";

const source = `cluster prod {}
node z[1..3] at 192.0.2.[1..3]
ensemble main on z[1..3]`;

const encoded = (heap: string): string => `=${Buffer.from(`FLAGS=-Xmx${heap}`).toString("base64")}`;

/** `heap` was set by hand on z2. */
function answer(host: string, command: string, heap: string, more: readonly string[]): string {
  if (command === "drift") return `drift public 0 ${[heap, "1g", "1g"].map(encoded).join(" ")} /etc/environment\nend`;
  const isEdited = heap !== "" && host === "z2";
  const facts = [`status ${host === "z1" ? "leading" : "working"}`, "lock held", "clock b 1", "pid 1", "data present"];
  const report = [...facts, ...more, "end"].map((fact) => `report zookeeper ${fact}`);
  if (command === "change" && isEdited) report.unshift("replaced /etc/environment");
  if (command !== "gather") return report.join("\n");
  const hosts = [1, 2, 3].map((number) => `machine prod 1 z${number} 192.0.2.${number}`);
  const files = isEdited ? "changed zookeeper\ndrifted zookeeper" : "same zookeeper";
  return [files, "record zookeeper prod 1", ...report, ...hosts, `here ${host}`, "end"].join("\n");
}

async function startAdapter() {
  const folder = temporaryFolder({ "cluster.mesos": source });
  const compiled = await mesosc(["compile", "cluster.mesos", "--format", "ansible"], { folder });
  expect(compiled.exitCode, compiled.messages).toBe(0);
  const adapter = join(import.meta.dirname, "../../src/runtime/adapters/ssh");
  const python = spawn("python3", ["-I", "-B", adapter], { stdio: ["pipe", "pipe", "inherit"] });
  onTestFinished(() => void python.kill());
  const send = (message: ToExecutor): boolean => python.stdin.write(`${JSON.stringify(message)}\n`);
  const lines = createInterface({ input: python.stdout })[Symbol.asyncIterator]();

  async function run(start: Partial<StartMessage>, { interruptAt = "", heap = "", facts = [] as string[] } = {}) {
    send({ type: "start", project: join(folder, "out"), operation: "rollout", parallel: 100, variables: {}, ...start });
    const commands: string[] = [];
    let preflights = 0;
    const events: ExecutorEvent[] = [];
    for (;;) {
      const message = JSON.parse(String((await lines.next()).value)) as FromExecutor;
      if (message.type === "end")
        return { ...message, commands, preflights, review: events.find((each) => each.type === "review") };
      if (message.type === "review" || message.type === "action") events.push(message);
      if (message.type !== "run") continue;
      const input = message.input.map(({ kind, value }) => (kind === "base64" ? atob(value) : "")).join("");
      const command = /bash "\$file" (\w+)/.exec(input)?.[1] ?? "";
      commands.push(command);
      if (input.includes("requirements()")) preflights++;
      if (command === interruptAt) send({ type: "interrupt" });
      send({
        type: "reply",
        id: message.id,
        status: 0,
        stdout: answer(message.host, command, heap, facts),
        stderr: "",
      });
    }
  }
  return { python, run };
}

const thrice = (command: string): string[] => [command, command, command];

describe.skipIf(lacks("python3"))("the SSH adapter", () => {
  test("reviews a cluster without changes with one command per host, and exits with its input", async () => {
    const { python, run } = await startAdapter();
    expect(await run({})).toMatchObject({ outcome: "finished", commands: thrice("gather"), review: { steps: [] } });
    expect(await run({ project: temporaryFolder() })).toMatchObject({ outcome: "refused", commands: [] });
    python.stdin.end();
    expect(await once(python, "exit")).toEqual([0, null]);
  });

  test("announces drift, stops if it has changed since, and names the replaced files", async () => {
    const { run } = await startAdapter();
    const { review } = await run({}, { heap: "4g" });
    expect(review).toMatchObject({ drift: [{ hosts: ["z2"], change: "-Xmx4g → -Xmx1g" }], steps: [{ hosts: ["z2"] }] });
    const approval = review?.approval ?? "";
    expect(await run({ approval }, { heap: "8g" })).toMatchObject({
      outcome: "outdated",
      summary: expect.not.arrayContaining([expect.stringContaining("failed")]) as unknown,
    });
    const { summary } = await run({ approval }, { heap: "4g" });
    expect(summary).toContain("Replaced on z2, and archived there in /var/lib/mesosc/replaced: /etc/environment");
  });

  test("keeps an approval although a log can no longer be checked, as while a server restarts", async () => {
    const { run } = await startAdapter();
    const start = { variables: { full_restart: "zookeeper" } };
    const [checked, unchecked] = [await run(start), await run(start, { facts: ["log-writes unknown"] })];
    expect(unchecked.review?.steps[0]?.details.join()).toContain("not checked: failed writes");
    expect(unchecked.review?.approval).toBe(checked.review?.approval);
  });

  test("takes over the lock on request, even without other steps", async () => {
    const { run } = await startAdapter();
    const variables = { unlock: "true" };
    const { review } = await run({ variables });
    expect(review?.steps).toMatchObject([{ action: "unlock" }]);
    const { summary, commands } = await run({ variables, approval: review?.approval ?? "" });
    expect(summary).toContain("Took over the lock on z1, z2 and z3.");
    expect(commands.slice(-3)).toEqual(thrice("release"));
  });

  test("repeats preflight under the lock, unless the run follows its review without a prompt", async () => {
    const { run } = await startAdapter();
    const variables = { restart: "zookeeper" };
    for (const followsReview of [true, false]) {
      const { review } = await run({ variables });
      const start = { variables, followsReview, approval: review?.approval ?? "" };
      expect(review?.warnings.join("\n")).toContain("the script gave no result");
      expect(await run(start)).toMatchObject({ outcome: "finished", preflights: followsReview ? 0 : 3, review });
      expect(await run(start)).toMatchObject({ preflights: 3 });
    }
  });

  test("refuses a full restart with fewer connections than a quorum", async () => {
    const { run } = await startAdapter();
    const start = { parallel: 1, variables: { full_restart: "zookeeper" } };
    const { summary, commands } = await run({ ...start, approval: (await run(start)).review?.approval ?? "" });
    expect(summary.join("\n")).toContain("Add --parallel 2");
    expect(commands).not.toContain("change");
  });

  test("runs only approved steps, and releases the lock after an interruption", async () => {
    const { run } = await startAdapter();
    const variables = { restart: "zookeeper" };
    const { review, commands } = await run({ variables });
    expect(commands).toEqual([...thrice("gather"), ...thrice("preflight")]);
    expect(review).toMatchObject({ steps: [{ action: "restart", hosts: ["z1", "z2", "z3"] }], consents: [] });
    const approval = review?.approval ?? "";
    expect(await run({ approval, variables: { full_restart: "zookeeper" } })).toMatchObject({
      outcome: "outdated",
      commands: [...thrice("gather"), ...thrice("release")],
      review: { consents: [{ kind: "downtime" }] },
    });
    const interrupted = await run({ approval, variables }, { interruptAt: "change" });
    expect(interrupted.outcome, interrupted.summary.join("\n")).toBe("interrupted");
    expect(interrupted.commands.filter((each) => /change|release/.test(each))).toEqual([
      "change",
      ...thrice("release"),
    ]);
    expect(interrupted.summary).toContain("To resume, run `mesosc apply` again.");
  });
});
