// Writes the archives of backups with the system's tar.
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { temporaryFolder } from "./folder.ts";

export const snapshot = "data/version-2/snapshot.100000000";
export const log = "log/version-2/log.100000001";

type Files = Readonly<Record<string, string | Uint8Array>>;

export interface ArchiveSpec {
  readonly properties?: Readonly<Record<string, string>>;
  readonly data?: Files;
  /** Replaces or adds files after the checksums were computed. */
  readonly modified?: Files;
}

const defaults = {
  format: "1",
  daemon: "zookeeper",
  cluster: "c",
  ensemble: "main",
  node: "m1",
  version: "3.8.0",
  zxid: "0x100000005",
  time: "2020-01-02T03:04:05Z",
  reason: "scheduled",
};

export function backupArchive({ properties, data, modified }: ArchiveSpec = {}): Buffer {
  const lines = Object.entries({ ...defaults, ...properties }).map(([key, value]) => `${key}=${value}\n`);
  const files = { "backup.properties": lines.join(""), ...(data ?? { [snapshot]: "tree", [log]: "x".repeat(4000) }) };
  const sums = Object.entries(files).map(
    ([name, content]) => `${createHash("sha256").update(content).digest("hex")}  ${name}\n`,
  );
  const all = { ...files, ...modified, SHA256SUMS: sums.join("") };
  let remove = (): void => undefined;
  const cwd = temporaryFolder(all, (cleanUp) => (remove = cleanUp));
  const archive = execFileSync("tar", ["-cf", "-", ...Object.keys(all)], { cwd, maxBuffer: Infinity });
  remove();
  return archive;
}
