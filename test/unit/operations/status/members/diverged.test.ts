// `mesosc status` reports ZooKeeper servers that don't share the leader's history, and only those.
import { createServer } from "node:net";
import { test, type TestContext } from "vitest";
import { mesosc, type Outcome } from "../../../../helpers/cli.ts";
import { temporaryFolder } from "../../../../helpers/folder.ts";
import { unwrapped } from "../../../../helpers/status-output.ts";

/** What `srvr` reports. */
interface State {
  readonly mode: "leader" | "follower" | "standalone";
  readonly zxid: number;
  readonly znodes: number;
  readonly version?: string;
  /** The ports in its server list. */
  readonly ports?: string;
}

/** The state of a server by the number of `srvr` requests that the first server has answered, which serves as a clock. */
type Server = (time: number) => State;

const cluster = (port: number): string => `cluster c { os = debian12 }
node z[1..3] at 127.0.94.[1..3]
ensemble main on z* { clientPort = ${port} }
`;

function answerTo(request: string, { mode, zxid, znodes, version = "3.8.0", ports = "2888:3888" }: State): string {
  if (request === "srvr")
    return `Zookeeper version: ${version}\nZxid: 0x${zxid.toString(16)}\nMode: ${mode}\nNode count: ${znodes}\n`;
  return [1, 2, 3].map((id) => `server.${id}=127.0.94.${id}:${ports}:participant\n`).join("");
}

/** The tests run concurrently, because `status` pauses between its samples. */
let nextPort = 22181;

async function statusOf({ onTestFinished }: TestContext, ...servers: readonly Server[]): Promise<Outcome> {
  const port = nextPort++;
  let time = 0;
  for (const [index, stateAt] of servers.entries()) {
    const server = createServer((socket) =>
      socket.once("data", (data) => {
        const request = data.toString().trim();
        if (index === 0 && request === "srvr") time++;
        socket.end(answerTo(request, stateAt(time)));
      }),
    );
    await new Promise<void>((resolve) => server.listen(port, `127.0.94.${index + 1}`, resolve));
    onTestFinished(() => new Promise((resolve) => server.close(() => resolve())));
  }
  const folder = temporaryFolder({ "c.mesos": cluster(port) }, onTestFinished);
  return mesosc(["status", "c.mesos", "--timeout", "20"], { folder });
}

const epoch = (number: number): number => number * 2 ** 32;
const idle: State = { mode: "follower", zxid: epoch(2) + 9, znodes: 8 };
const leading =
  (server: Server): Server =>
  (time) => ({ ...server(time), mode: "leader" });
const busy: Server = (time) => ({ ...idle, zxid: idle.zxid + 100 * time });
const growing: Server = (time) => ({ ...busy(time), znodes: 1000 + 100 * time });

test.concurrent.for<[string, Server, Server, string]>([
  ["fewer znodes at the same zxid", () => idle, () => ({ ...idle, znodes: 6 }), "it has 6 znodes, the leader has 8"],
  ["fewer znodes under write load", busy, (time) => ({ ...busy(time - 1), znodes: 6 }), "it has 6 znodes"],
  ["a later epoch", busy, () => ({ ...idle, zxid: epoch(3) + 1 }), "its zxid is ahead, at 0x300000001"],
  ["an earlier epoch", busy, (time) => ({ ...idle, zxid: epoch(1) + time }), "its zxid is from another epoch"],
  ["an earlier zxid without write load", () => idle, () => ({ ...idle, zxid: epoch(2) + 4 }), "stays at 0x200000004"],
  ["a leader of its own", () => idle, () => ({ ...idle, mode: "standalone" }), "z3 runs standalone"],
  ["another server list", () => idle, () => ({ ...idle, ports: "2889:3889" }), "server.1 127.0.94.1:2889:3889, not"],
])("a server with %s is reported", async ([, others, stray, message], context) => {
  const { exitCode, results } = await statusOf(context, leading(others), others, stray);
  context.expect(unwrapped(results)).toContain(message);
  context.expect(results).not.toMatch(/^z2 /m);
  context.expect(exitCode).toBe(1);
});

const elected: Server = () => ({ ...idle, zxid: epoch(3) });

test.concurrent.for<[string, Server, Server]>([
  ["lag a little under write load", leading(growing), (time) => growing(time - 1)],
  ["lag far under write load", leading((time) => growing(time + 9)), (time) => growing(time / 4)],
  ["apply transactions before the leader", leading(growing), (time) => growing(time + 2)],
  ["catch up with an idle leader", leading(() => growing(50)), growing],
  ["have the previous epoch's zxid until the first write", leading(elected), () => idle],
  ["get another leader between the samples", (time) => (time < 4 ? leading(growing)(99) : elected(time)), () => idle],
])("followers that %s aren't reported", async ([, leader, follower], context) => {
  context.expect(await statusOf(context, leader, follower, follower)).toMatchObject({ exitCode: 0 });
});

test("the znodes of different versions aren't compared", async (context) => {
  const old: Server = () => ({ ...idle, version: "3.4.14", znodes: 7 });
  const { results } = await statusOf(
    context,
    leading(() => idle),
    () => idle,
    old,
  );
  context.expect(results).toContain("version 3.4.14");
  context.expect(results).not.toContain("different data");
});
