// Queries the mode of servers, and writes to them as an ordinary client.
import { setTimeout as pause } from "node:timers/promises";
import zookeeper, { type Client } from "node-zookeeper-client";
import { openConnection } from "../../src/operations/status/probe/connection.ts";
import type { Server } from "./server.ts";

/**
 * How long a server may take to start, join the ensemble and serve a client. It takes 2 to 4 seconds on a busy host.
 */
const startTimeout = 15_000;

/** Waits until a server is healthy: it leads or follows, and serves a client. Otherwise returns the problem. */
export async function problemOf(server: Server, milliseconds = startTimeout): Promise<string | undefined> {
  const end = Date.now() + milliseconds;
  while (!(await isMember(server))) {
    if (server.hasEnded()) return `exits: ${server.lastError()}`;
    if (Date.now() > end) return `doesn't join the others: ${server.lastError()}`;
    await pause(100);
  }
  if (!(await acceptsWrites(server, end - Date.now()))) return `serves no client: ${server.lastError()}`;
  // The first handshake takes seconds.
  while (server.securePort() !== 0 && (await modeOf(server, "tls")) === "")
    if (Date.now() > end) return `serves no client with TLS: ${server.lastError()}`;
  return undefined;
}

export async function isLeader(server: Server): Promise<boolean> {
  return (await modeOf(server)) === "leader";
}

async function isMember(server: Server): Promise<boolean> {
  return ["leader", "follower"].includes(await modeOf(server));
}

/** `leader`, `follower` or `standalone`; empty if the server doesn't respond or isn't serving. */
async function modeOf(server: Server, by: "tcp" | "tls" = "tcp"): Promise<string> {
  const tls = { names: [], certificate: server.certificate() };
  const endpoint = by === "tcp" ? { port: server.ports.client, tls: undefined } : { port: server.securePort(), tls };
  const connection = openConnection({ host: "127.0.0.1", credentials: "", ...endpoint });
  const answer = await connection.ask("srvr", { milliseconds: 2000, bytes: 100_000 });
  connection.close();
  return "body" in answer ? (/^Mode: (\w+)$/m.exec(String(answer.body))?.[1] ?? "") : "";
}

// The library throws on unexpected responses, such as a rejected session. Treat those as no response.
process.on("uncaughtException", (error) => {
  if (error.message.startsWith("Unknown code")) return;
  console.error(error);
  process.exit(1);
});

function connect(servers: readonly Server[]): Client {
  const addresses = servers.map(({ ports }) => `127.0.0.1:${ports.client}`).join();
  const client = zookeeper.createClient(addresses, { sessionTimeout: 30_000, spinDelay: 100, retries: 0 });
  client.connect();
  return client;
}

/** Whether a client that connects only to this server can write within this time. */
function acceptsWrites(server: Server, milliseconds: number): Promise<boolean> {
  const client = connect([server]);
  return new Promise((resolve) => {
    const settle = (isWritten: boolean): void => {
      clearTimeout(timer);
      client.close();
      resolve(isWritten);
    };
    const timer = setTimeout(settle, Math.max(milliseconds, 2000), false);
    const write = (): void =>
      client.create("/client-", Buffer.from("data"), zookeeper.CreateMode.EPHEMERAL_SEQUENTIAL, (error) => {
        if (!error) settle(true);
      });
    client.on("connected", write);
  });
}

/** Writes to any available server until the returned function is called. That function returns the problems. */
export function keepWriting(servers: readonly Server[]): () => Promise<string | undefined> {
  const client = connect(servers);
  const written = new Set<string>();
  let last = Date.now();
  let longestPause = 0;
  let isOver = false;
  const write = (): void =>
    client.create("/written-", Buffer.from(""), zookeeper.CreateMode.PERSISTENT_SEQUENTIAL, (error, path) => {
      if (!error) {
        written.add(path.slice(1));
        longestPause = Math.max(longestPause, Date.now() - last);
        last = Date.now();
      }
      if (!isOver) setTimeout(write, 200);
    });
  client.once("connected", write);

  return async () => {
    isOver = true;
    const acknowledged = [...written];
    const names = await new Promise<readonly string[] | undefined>((resolve) => {
      setTimeout(resolve, 5000, undefined);
      client.getChildren("/", (error, names) => resolve(error ? undefined : names));
    });
    client.close();
    if (names === undefined) return "a client that wrote all the time is cut off";
    const there = new Set(names);
    const lost = acknowledged.filter((name) => !there.has(name)).length;
    if (lost > 0) return `${lost} of ${acknowledged.length} writes are lost`;
    return longestPause > startTimeout ? `no write for ${Math.round(longestPause / 1000)} s` : undefined;
  };
}
