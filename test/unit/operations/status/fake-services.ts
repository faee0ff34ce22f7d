// HTTP servers on loopback addresses that simulate the masters and agents of a cluster file.
import { createServer, type RequestListener } from "node:http";
import type { Server, Socket } from "node:net";
import { onTestFinished } from "vitest";
import { servicesOf, type LiveService } from "../../../../src/operations/status/probe/service.ts";
import { printRecordValue } from "../../../../src/compiler/record/value.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { loadFlags } from "../../../integration/simulators/mesos/flags.ts";
import { optionsOf } from "../../../integration/simulators/shared/options.ts";

export type Answers = Readonly<Record<string, unknown>>;

/** By node: overrides for some pages, or a different server. */
export type FakeServices = Readonly<Record<string, Answers | RequestListener | "absent">>;

/** Starts a server for each service. Masters report that they are the leader and that all agents are registered. */
export async function startServices(text: string, others: FakeServices = {}): Promise<void> {
  const { checked } = analysisOf(text);
  if (checked === undefined) throw new Error("the cluster file has errors");
  const services = servicesOf(checked);
  for (const service of services) {
    const other = others[service.node.name];
    if (other === "absent") continue;
    await listen(service, typeof other === "function" ? other : answering({ ...usual(service, services), ...other }));
  }
}

function usual({ desired, member }: LiveService, services: readonly LiveService[]): Answers {
  if (member.role.kind === "framework") return {};
  const args = Object.entries(desired.options).map(([name, value]) => `--${name}=${printRecordValue(value)}`);
  const { version, role } = member;
  const options = optionsOf(role.kind === "agents" ? "mesos-agent" : "mesos-master", version);
  const flags = loadFlags({ version, options, args, environment: {}, place: (path) => path });
  const metrics = { "master/elected": 1, "registrar/state_store_ms": 1, "slave/registered": 1 };
  const agents = services.filter((each) => each.member.role.kind === "agents");
  return {
    "/metrics/snapshot": metrics,
    "/version": { version },
    "/flags": { flags: flags.shown() },
    "/master/state-summary": {
      slaves: agents.map(({ endpoint }) => ({ pid: `slave(1)@${endpoint?.host ?? ""}:${String(endpoint?.port)}` })),
      frameworks: [],
    },
  };
}

export function answering(answers: Answers): RequestListener {
  return ({ url = "" }, response) => {
    response.writeHead(url in answers ? 200 : 404, { "Content-Type": "application/json" });
    response.end(url in answers ? JSON.stringify(answers[url]) : "");
  };
}

async function listen({ endpoint }: LiveService, listener: RequestListener): Promise<void> {
  const server: Server = createServer(listener);
  const sockets = new Set<Socket>();
  server.on("connection", (socket) => sockets.add(socket));
  await new Promise<void>((resolve) => server.listen(endpoint?.port, endpoint?.host, resolve));
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
}

/** Whether a ZooKeeper server has received the client request of the health check, whose first operation is `sync /`. */
export function isWriteRequest(data: Buffer): boolean {
  return data.toString("hex").includes("0000000d0000000100000009000000012f");
}

const session = `000000250000000000001770010000000000000100000010${"ab".repeat(16)}00`;
const zxid = "0000000100000001";

/** ZooKeeper's responses to that request. Each starts with the new session. */
export const writeResponses = {
  committed: Buffer.from(`${session}0000001500000001${zxid}00000000000000012f0000001000000002${zxid}00000000`, "hex"),
  requiresSasl: Buffer.from(`${session}0000001000000001${zxid}ffffff84`, "hex"),
};
