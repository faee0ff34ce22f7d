// `mesosc status` reports the servers that count digest mismatches, and names a culprit only if the others confirm it.
import { readFileSync } from "node:fs";
import { createServer } from "node:net";
import { expect, test, type TestContext } from "vitest";
import { findDivergence, type CountingServer } from "../../../../../src/operations/status/counters/find-divergence.ts";
import { mesosc } from "../../../../helpers/cli.ts";
import { temporaryFolder } from "../../../../helpers/folder.ts";

interface Case {
  readonly name: string;
  readonly servers: readonly CountingServer[];
  /** Null if the servers aren't known to disagree. */
  readonly culprits: readonly string[] | null;
}

const cases = JSON.parse(
  readFileSync(new URL("../../../../helpers/divergence-cases.json", import.meta.url), "utf8"),
  (key, value: unknown) => (key === "zxid" ? BigInt(value as number) : value),
) as readonly Case[];

test.each(cases)("the culprits with $name", ({ servers, culprits }) => {
  expect(findDivergence(servers)?.culprits ?? null).toEqual(culprits);
});

/** A server's counter by the number of writes that it has received; undefined if it lacks the counter. */
type Counter = (writes: number) => number | undefined;

const zero: Counter = () => 0;
const growing: Counter = (writes) => 13 + writes;
const constant: Counter = () => 13;
const absent: Counter = () => undefined;
let nextPort = 22281;

/** z1 is the leader. Returns the exit code and the output. */
async function statusOf(
  { onTestFinished }: TestContext,
  counters: readonly Counter[],
  { settings = "", args = [] as readonly string[] } = {},
): Promise<string> {
  const port = nextPort++;
  for (const [index, counter] of counters.entries()) {
    let writes = 0;
    const answerTo = (request: string): string => {
      const mode = index === 0 ? "leader" : "follower";
      const zxid = (2 ** 33 + 1 + writes).toString(16);
      if (request === "srvr") return `Zookeeper version: 3.8.0\nZxid: 0x${zxid}\nMode: ${mode}\nNode count: 8\n`;
      if (request === "mntr") return `zk_watch_count\t0\nzk_digest_mismatches_count\t${counter(writes) ?? ""}\n`;
      if (request.length > 4) writes++;
      return [1, 2, 3].map((id) => `server.${id}=127.0.94.${id}:2888:3888:participant\n`).join("");
    };
    const server = createServer((socket) => socket.once("data", (data) => socket.end(answerTo(String(data).trim()))));
    await new Promise<void>((resolve) => server.listen(port, `127.0.94.${index + 1}`, resolve));
    onTestFinished(() => new Promise((resolve) => server.close(() => resolve())));
  }
  const source = `cluster c { os = debian12 }
node z[1..3] at 127.0.94.[1..3]
ensemble main on z* { clientPort = ${port}  ${settings} }
`;
  const folder = temporaryFolder({ "c.mesos": source }, onTestFinished);
  const { exitCode, results } = await mesosc(["status", "c.mesos", "--timeout", "20", ...args], { folder });
  return `${exitCode} ${results.replaceAll(/\s+/g, " ")}`;
}

test.concurrent.for<[string, Counter[], RegExp]>([
  ["a follower", [zero, growing, zero], /^1 degraded: .* no more failures.*z2 has diverged.*resync=z2:zookeeper/],
  ["the leader", [zero, growing, growing], /^1 degraded: .* is serving.*z1 has diverged.*resync=z1:zookeeper/],
  ["no culprit", [zero, growing, absent], /^1 degraded: .*the servers have different data(?!.*resync=)/],
  [
    "an old count",
    [zero, constant, zero],
    /^0 warning: .* tolerates 1 failure.*digest mismatches on z2.*normal after a snapshot sync.*resync=z2/,
  ],
  [
    "missing counters",
    [absent, absent, absent],
    /^0 .*Not checked: .*digests, log stalls and failed log writes \(requires a newer version\)/,
  ],
])("the status names %s", async ([, counters, expected], context) => {
  const output = await statusOf(context, counters);
  context.expect(output).toMatch(expected);
  context.expect(output).not.toContain("…");
  context.expect(output.match(/resync=/g)?.length ?? 0).toBeLessThan(2);
});

test.concurrent.for(["digest.enabled = false", 'jvm { options = ["-Dzookeeper.digest.enabled=false"] }'])(
  "a server with %s isn't checked, and confirms nothing",
  async (setting, context) => {
    const output = await statusOf(context, [zero, growing, zero], { settings: `on z3 { ${setting} }` });
    context.expect(output).toMatch(/the servers have different data.*digests on z3 \(deploy/);
  },
);

test.concurrent("JSON says why the digests weren't checked", async (context) => {
  const output = await statusOf(context, [zero, zero, absent], { args: ["--format", "json"] });
  context.expect(output).toMatch(/^0 .*"z3".*"uncheckedDigests": "requires a newer version"/);
});

test.concurrent("one selected node is no culprit, but is a problem in JSON", async (context) => {
  const output = await statusOf(context, [zero, growing, zero], { args: ["--node", "z2", "--format", "json"] });
  context.expect(output).toMatch(/^1 .*"data-diverged".*unknown whose data is wrong/);
});
