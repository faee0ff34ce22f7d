// Real ZooKeeper servers on loopback addresses. They start from the files that `packaging = custom` compiles to.
import { randomInt } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { onTestFinished } from "vitest";
import { generate } from "../../../../src/compiler/generate/generate.ts";
import type { NodeTree } from "../../../../src/compiler/generate/tree.ts";
import { reveal } from "../../../../src/support/secret.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { quickJava } from "../../../helpers/java.ts";
import { openSession } from "../../../scenarios/scripts/session.ts";
import { eventually, makeProcesses, type Running } from "../../simulators/harness/processes.ts";
import { classPath } from "../../simulators/harness/zookeeper.ts";
import { clusterIn, extract, installScript, type Backup } from "./script.ts";

export interface Release {
  readonly version: string;
  readonly classPath: readonly string[];
}

export const debianRelease: Release = {
  version: "3.8.0",
  classPath: [...classPath, "/usr/share/java/snappy-java.jar"],
};

export interface EnsembleSetup {
  readonly voters: number;
  readonly observers?: number;
  readonly release?: Release;
  /** More of the ensemble's block. `$home` is a directory for each server. */
  readonly settings?: string;
  readonly hasLogDirectory?: boolean;
  /** Adds files to a server's directory before its first start. */
  readonly prepare?: (server: Server) => void;
}

export interface Server {
  readonly address: string;
  /** `HOST:PORT` for clients. */
  readonly endpoint: string;
  readonly home: string;
  /** The `version-2` directories. */
  readonly snapshots: string;
  readonly logs: string;
  readonly backup: Backup;
  /** The cluster file. */
  readonly source: string;
  /** Empty if the server doesn't answer. */
  srvr(): Promise<string>;
  hasExited(): boolean;
  /** `leader`, `follower`, `observer` or `standalone`; undefined unless it serves clients without TLS. */
  mode(): Promise<string | undefined>;
  output(): string;
  start(): void;
  stop(): Promise<void>;
}

export const clientPort = 22181;

/** Doesn't wait for the servers, which are killed after the test. */
export function startEnsemble(setup: EnsembleSetup): readonly [Server, ...Server[]] {
  const folder = temporaryFolder();
  // Other tests may run at the same time.
  const network = `127.${randomInt(160, 250)}.${randomInt(256)}`;
  const source = clusterFile(setup, folder, network);
  const nodes = [...generate(clusterIn(source)).nodes()];
  const servers = nodes.map((node, index) => ({
    ...install(node, join(folder, `zk${index + 1}`), `${network}.${index + 1}`, setup),
    source,
  }));
  const [first, ...others] = servers;
  if (first === undefined) throw new Error("an ensemble needs a server");
  for (const server of servers) {
    setup.prepare?.(server);
    server.start();
  }
  return [first, ...others];
}

function clusterFile(setup: EnsembleSetup, folder: string, network: string): string {
  const { voters, observers = 0, release = debianRelease, settings = "", hasLogDirectory = false } = setup;
  const count = voters + observers;
  const block = `
  packaging = custom  user = root
  version   = ${release.version}
  jvm { heap = 96MB  classpath = ${JSON.stringify(release.classPath)}  options = ${JSON.stringify(quickJava.split(" "))} }
  ${observers > 0 ? `observers = zk[${voters + 1}..${count}]` : ""}
  ${settings.includes("secureClientPort") ? "" : `clientPort = ${clientPort}  clientPortAddress = "\${node.address}"`}
  peerPort = 22888  electionPort = 23888  snapCount = 10  preAllocSize = 64KB
  dataDir = "$home/data"  ${hasLogDirectory ? 'dataLogDir = "$home/log"' : ""}
  backup { to = "$home/backups" }
  ${settings}`;
  return `cluster prod { os = debian12 }
node zk[1..${count}] at ${network}.[1..${count}]
# mesosc: allow ensemble-single it is a test
ensemble main on zk[1..${voters}] {${block.replaceAll("$home", () => `${folder}/\${node.name}`)}
}`;
}

/** The node's /etc/mesosc becomes a directory in `home`. */
function install(
  { files }: NodeTree,
  home: string,
  address: string,
  { hasLogDirectory }: EnsembleSetup,
): Omit<Server, "source"> {
  const relocate = (source: string): string => source.replaceAll("/etc/mesosc/", `${home}/etc/`);
  for (const file of files) {
    const path = relocate(file.path);
    if (!path.startsWith(`${home}/`)) continue;
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, relocate(reveal(file.content)));
  }
  const processes = makeProcesses();
  let running: Running | undefined;
  onTestFinished(() => processes.stopAll());
  const srvr = (): Promise<string> => {
    const socket = connect(clientPort, address);
    // A server that is starting may never close the connection.
    socket.setTimeout(2000, () => socket.destroy()).write("srvr");
    return text(socket).catch(() => "");
  };
  return {
    address,
    endpoint: `${address}:${clientPort}`,
    home,
    snapshots: join(home, "data/version-2"),
    logs: join(home, hasLogDirectory === true ? "log/version-2" : "data/version-2"),
    backup: installScript(home, readFileSync(join(home, "etc/zookeeper-backup.sh"), "utf8")),
    srvr,
    mode: async () => /^Mode: (.*)$/m.exec(await srvr())?.[1],
    hasExited: () => running?.ended() !== undefined,
    output: () => running?.output() ?? "",
    start() {
      running = processes.start(["sh", join(home, "etc/zookeeper/start")]);
    },
    stop: () => processes.stopAll(),
  };
}

/** Extracts an archive with tar, starts a server on its files, and returns the children of the root. */
export async function treeIn(archive: string, release = debianRelease): Promise<readonly string[]> {
  const [server] = startEnsemble({
    voters: 1,
    release,
    hasLogDirectory: true,
    // Only a member of an ensemble reads the epoch files.
    settings: release.version.startsWith("3.4.") ? "" : "standaloneEnabled = false",
    prepare: ({ home }) => extract(archive, home),
  });
  const session = await eventually("the restored server", () => openSession(server.endpoint), server.output);
  const names = await session.list();
  await server.stop();
  return names;
}
