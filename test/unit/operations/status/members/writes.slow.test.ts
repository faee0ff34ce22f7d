// `mesosc status` with ZooKeeper servers that report being healthy, whether or not their writes commit.
import { createServer, type Socket } from "node:net";
import { expect, test, type TestContext } from "vitest";
import type { Endpoint } from "../../../../../src/operations/status/probe/connection.ts";
import { openHostConnection, type Relay } from "../../../../../src/operations/status/probe/host-connection.ts";
import { emptyProbeResult } from "../../../../../src/operations/status/probe/probe-result.ts";
import { probeWrites } from "../../../../../src/operations/status/members/probe-writes.ts";
import { servicesOf } from "../../../../../src/operations/status/probe/service.ts";
import type { StatusJson } from "../../../../../src/operations/status/output/status-json.ts";
import { analysisOf } from "../../../../helpers/analyze.ts";
import { mesosc } from "../../../../helpers/cli.ts";
import { temporaryFolder } from "../../../../helpers/folder.ts";
import { unwrapped } from "../../../../helpers/status-output.ts";
import { isWriteRequest, writeResponses } from "../fake-services.ts";

/** How a server reacts to the write. */
type Reaction = (socket: Socket) => void;

const commits: Reaction = (socket) => socket.end(writeResponses.committed);
const requiresSasl: Reaction = (socket) => socket.write(writeResponses.requiresSasl);
const hangs: Reaction = () => undefined;
const rejects: Reaction = (socket) => socket.end();
const expiresSession: Reaction = (socket) => setTimeout(() => socket.end(), 5500);

/** The tests run concurrently, because each timeout takes seconds. */
let nextPort = 23181;

/** Starts three servers, and returns a function that runs `status`. `settings` end the line of the ensemble. */
async function startEnsemble({ onTestFinished }: TestContext, reactions: readonly Reaction[], settings = "}") {
  const port = nextPort++;
  const members = [1, 2, 3].map((id) => `server.${id}=127.0.92.${id}:2888:3888:participant\n`).join("");
  for (const [index, react] of reactions.entries()) {
    const srvr = `Zookeeper version: 3.8.0\nMode: ${index === 0 ? "leader" : "follower"}\n`;
    const server = createServer((socket) => {
      socket.on("error", () => undefined);
      socket.once("data", (data: Buffer) => {
        if (isWriteRequest(data)) react(socket);
        else socket.end(String(data) === "srvr" ? srvr : members);
      });
    });
    await new Promise<void>((resolve) => server.listen(port, `127.0.92.${index + 1}`, resolve));
    onTestFinished(() => void server.close());
  }
  const text = `cluster c { os = debian12 }
node z[1..3] at 127.0.92.[1..3]
ensemble main on z* { clientPort = ${port}  ${settings}
`;
  const folder = temporaryFolder({ "c.mesos": text }, onTestFinished);
  return async (...flags: readonly string[]) => {
    const outcome = await mesosc(["status", "c.mesos", ...flags], { folder });
    return { ...outcome, text: unwrapped(outcome.results) };
  };
}

const serving = "ensemble main is serving, and tolerates 1 failure";
const unknown = `ok: ${serving}; whether it accepts writes is unknown`;

test.concurrent.for<readonly [string, readonly Reaction[], string, number]>([
  ["all commit", [commits, commits, commits], `ok: ${serving}`, 0],
  ["SASL is required", [requiresSasl, requiresSasl, requiresSasl], `ok: ${serving}`, 0],
  ["one server rejects the session", [rejects, commits, commits], `ok: ${serving}`, 0],
  ["all reject the session", [rejects, rejects, rejects], unknown, 0],
  ["one times out", [commits, hangs, commits], `degraded: ${serving}; writes through z2 time out`, 1],
  ["all time out", [hangs, hangs, hangs], "down: ensemble main accepts no writes", 1],
  ["none is known to commit", [hangs, hangs, rejects], "down: ensemble main accepts no writes through z[1..2]", 1],
])("the verdict if %s", async ([, reactions, verdict, exitCode], context) => {
  const outcome = await (await startEnsemble(context, reactions))();
  context.expect(outcome.text.split("\n")[0]).toBe(verdict);
  context.expect(outcome.exitCode).toBe(exitCode);
});

test.concurrent("a session that expires before a long timeout counts as a timeout", async (context) => {
  const status = await startEnsemble(context, [expiresSession, expiresSession, expiresSession]);
  context.expect((await status("--timeout", "60")).text).toMatch(/^down: ensemble main accepts no writes\n/);
});

test.concurrent("a local session proves nothing", async (context) => {
  const status = await startEnsemble(context, [commits, commits, commits], "localSessionsEnabled = true }");
  const { text, exitCode } = await status();
  context.expect(text).toContain("Not checked: whether ensemble main accepts writes (with `localSessionsEnabled`,");
  context.expect(exitCode).toBe(0);
});

test.concurrent("a comment allows the problem, but doesn't change the verdict", async (context) => {
  const comment = "}  # mesosc: allow writes-stalled the storage is being replaced";
  const stalled = await (await startEnsemble(context, [hangs, hangs, hangs], comment))();
  context.expect(stalled.text).toMatch(/^down: ensemble main accepts no writes\n/);
  context.expect(stalled.exitCode).toBe(0);
  const healthy = await (await startEnsemble(context, [commits, commits, commits], comment))();
  context.expect(healthy.messages).toBe("");
});

test.concurrent("JSON and the metrics distinguish a timeout from an unknown result", async (context) => {
  const status = await startEnsemble(context, [hangs, hangs, rejects]);
  const [json, metrics] = await Promise.all([status("--format", "json"), status("--format", "prometheus")]);
  const { verdict, services } = JSON.parse(json.results) as StatusJson;
  context.expect(verdict).toMatchObject({
    level: "down",
    serving: false,
    tolerates: { atLeast: 0, atMost: 0 },
    roles: [{ serving: false, acceptsWrites: false }],
  });
  context.expect(services.slice(1)).toMatchObject([
    { healthy: true, write: { isCommitted: false }, problems: [{ code: "writes-stalled" }] },
    { healthy: true, write: { isCommitted: null, unknown: "it closed the connection" }, problems: [] },
  ]);
  const samples = metrics.results.matchAll(/^mesosc_zookeeper_write_committed.*node="(\w+)".* (\d)$/gm);
  context.expect(Array.from(samples, ([, node, value]) => `${node} ${value}`)).toEqual(["z1 0", "z2 0"]);
});

test.each<readonly [string, Buffer, string, boolean | null]>([
  ["a commit", writeResponses.committed, "seconds 0\nstatus 0", true],
  ["a response, and a connection that stays open", writeResponses.requiresSasl, "seconds 10\nstatus 124", true],
  ["a timeout", Buffer.of(), "seconds 10\nstatus 124", false],
  ["an expired session", Buffer.of(), "seconds 7\nstatus 0", false],
  ["a rejected session", Buffer.of(), "seconds 0\nstatus 0", null],
  ["a missing tool", Buffer.of(), "problem on the host, openssl is missing", null],
])("a host reports %s", async (_, stdout, stderr, isCommitted) => {
  const text = "cluster c { os = debian12 }\nnode z1 at 127.0.92.1\nensemble main on z1";
  const cluster = analysisOf(text).checked ?? expect.unreachable();
  const relay: Relay = () => Promise.resolve({ stdout, stderr });
  const connectOnHost = (endpoint: Endpoint) => openHostConnection("zookeeper", endpoint, relay);
  const services = servicesOf(cluster).map((service) => ({
    service: { ...service, connectOnHost },
    probe: emptyProbeResult,
    record: service.desired,
    notKnown: [],
    changes: [],
  }));
  const writes = await probeWrites({ cluster, source: "both", services, problems: [], agents: undefined }, 2000);
  expect(writes).toMatchObject([{ isCommitted }]);
});
