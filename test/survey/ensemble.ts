// Three servers on the loopback address, in a temporary directory.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { bases } from "../helpers/leftovers.ts";
import { certify } from "../e2e/boot/certificates.ts";
import { problemOf } from "./client.ts";
import { prepareServer, type Server, type Settings } from "./server.ts";

export interface Ensemble {
  readonly servers: readonly Server[];
  /** The base settings of all servers. */
  readonly settings: Settings;
  close(): Promise<void>;
}

const jaasEntry = (section: string, options: string): string =>
  `${section} { org.apache.zookeeper.server.auth.DigestLoginModule required ${options}; };\n`;
const jaasFile = [
  ...["Server", "QuorumServer", "OtherServer"].map((section) => jaasEntry(section, 'user_zk="secret"')),
  ...["QuorumLearner", "OtherLearner"].map((section) => jaasEntry(section, 'username="zk" password="secret"')),
].join("");

const folders = new Set<string>();
process.on("exit", () => folders.forEach((folder) => rmSync(folder, { recursive: true, force: true })));

/** The directory is removed when this process exits. */
export function temporaryFolder(): string {
  const folder = mkdtempSync(join(bases.memory, "mesosc-survey-"));
  folders.add(folder);
  return folder;
}

/**
 * Starts three servers, with `ca.pem`, `server.pem` and `login.conf` next to their directories. Rejects if one is
 * unhealthy.
 */
export async function startEnsemble(java: readonly string[], others: Settings): Promise<Ensemble> {
  const folder = temporaryFolder();
  certify(folder, { server: "127.0.0.1" });
  writeFileSync(join(folder, "login.conf"), jaasFile);
  const servers: Server[] = [];
  for (const id of [1, 2, 3]) {
    const [client = 0, peer = 0, election = 0, ...more] = await freePorts(7);
    servers.push(prepareServer(id, join(folder, String(id)), { client, peer, election, others: more }, java));
  }
  const members = servers.map(({ id, ports }) => [`server.${id}`, `127.0.0.1:${ports.peer}:${ports.election}`]);
  const settings: Settings = {
    tickTime: "500",
    initLimit: "10",
    syncLimit: "10",
    maxSessionTimeout: "40000",
    dataDir: "{folder}",
    clientPort: "{clientPort}",
    clientPortAddress: "127.0.0.1",
    "admin.enableServer": "false",
    ...Object.fromEntries(members),
    ...others,
  };
  const close = async (): Promise<void> => {
    await Promise.all(servers.map((server) => server.stop()));
    rmSync(folder, { recursive: true });
    folders.delete(folder);
  };
  await Promise.all(servers.map((server) => server.restart(settings)));
  const problems = await Promise.all(servers.map((server) => problemOf(server, 60_000)));
  const problem = problems.find((each) => each !== undefined);
  if (problem === undefined) return { servers, settings, close };
  await close();
  throw new Error(`the ensemble failed to start with its base settings: ${problem}`);
}

/** Returns ports below the ephemeral range. */
async function freePorts(count: number): Promise<readonly number[]> {
  const ports: number[] = [];
  while (ports.length < count) {
    const port = 12_000 + Math.floor(Math.random() * 20_000);
    if (!ports.includes(port) && (await isFree(port))) ports.push(port);
  }
  return ports;
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once("error", () => resolve(false));
    server.listen(port, "127.0.0.1", () => server.close(() => resolve(true)));
  });
}
