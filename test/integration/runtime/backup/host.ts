// A host with the backup script, handmade data files, and a stand-in for the server's client port.
import { once } from "node:events";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer, type AddressInfo } from "node:net";
import { dirname, join } from "node:path";
import { onTestFinished } from "vitest";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { run } from "../../../helpers/installed.ts";
import { log, preallocated, snapshot, zxids } from "./files.ts";
import { archiveOf, extract, installScript, scriptOf, withStubbedJava } from "./script.ts";

export type Files = Readonly<Record<string, Buffer | string>>;

interface Server {
  /** The zxid in the output of `srvr`. Without one, the server has no quorum. */
  readonly zxid?: bigint;
  /** Runs when a client's request arrives. */
  readonly onRequest?: (data: string) => void;
}

export interface Setup {
  readonly files: Files;
  /** Without one, nothing listens. */
  readonly server?: Server;
  readonly servers?: number;
  readonly settings?: string;
  /** The name of the data directory and of the backup directory. */
  readonly name?: string;
}

const awkward = "it's 100% $HOME a:b";
export const simple: Files = { "snapshot.2": snapshot(), "log.1": preallocated(log(zxids(0, 1, 5))) };

function quoted(text: string): string {
  return JSON.stringify(text).replaceAll("$", "\\$");
}

export function clusterFile(servers: number, port: number, dataDir: string, backup: string): string {
  return `cluster prod { os = debian12 }
node zk[1..${servers}] at 127.56.0.[1..${servers}]
# mesosc: allow ensemble-single it is a test
ensemble main on zk* { clientPort = ${port}  dataDir = ${quoted(dataDir)}  backup { ${backup} } }`;
}

/** Returns a port that is open if there is a server, and else closed. */
export async function listen(server: Server | undefined, data: string): Promise<number> {
  const session = Buffer.from(`00000025${"00".repeat(37)}0000001000000001${"00".repeat(12)}`, "hex");
  const listener = createServer((socket) => {
    socket.once("data", (request) => {
      if (server?.zxid === undefined) socket.end(String(request) === "srvr" ? "not currently serving requests\n" : "");
      else if (String(request) === "srvr")
        socket.end(`Zookeeper version: 3.6.4--abc\nZxid: 0x${server.zxid.toString(16)}\nMode: follower\n`);
      else {
        server.onRequest?.(data);
        socket.end(session);
      }
    });
  });
  await once(listener.listen(0, "127.56.0.1"), "listening");
  const { port } = listener.address() as AddressInfo;
  if (server === undefined) listener.close();
  else onTestFinished(() => void listener.close());
  return port;
}

export async function host({
  files,
  server,
  servers = server === undefined ? 1 : 3,
  settings = "",
  name = awkward,
}: Setup) {
  const folder = temporaryFolder(
    Object.fromEntries(Object.entries(files).map(([file, content]) => [`data/${name}/version-2/${file}`, content])),
  );
  const [data, to] = [join(folder, "data", name, "version-2"), join(folder, "backups", name)];
  const source = clusterFile(servers, await listen(server, data), dirname(data), `to = ${quoted(to)}  ${settings}`);
  const backup = installScript(folder, withStubbedJava(scriptOf(source, "zk1"), folder));
  const extracted = join(folder, "extracted");
  return {
    folder,
    data,
    to,
    backup,
    /** Sets what the load check reports from now on. */
    judge: (verdict: "yes" | "no" | "disagrees" | "unknown") =>
      writeFileSync(join(folder, "verdict"), `${verdict} - 0 it is a test`),
    /** Takes a backup, and returns its members in order. */
    async members(...words: readonly string[]): Promise<Record<string, Buffer>> {
      const names = extract(archiveOf(await backup("take", ...words, "manual")), extracted);
      return Object.fromEntries(names.map((member) => [member, readFileSync(join(extracted, member))]));
    },
    /** Adds an archive that only has properties. */
    addArchive(file: string, properties: string): void {
      mkdirSync(to, { recursive: true });
      writeFileSync(join(folder, "backup.properties"), `cluster=prod\nensemble=main\n${properties}\n`);
      run("tar", ["-C", folder, "-cf", join(to, file), "backup.properties"]);
    },
  };
}
