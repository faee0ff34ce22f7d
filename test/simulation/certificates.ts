// The certificates of a simulated CA rotation. A cluster file selects them with its certificate directory, `old` or `new`.
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { mesosc } from "../helpers/cli.ts";
import { writeCluster } from "../helpers/folder.ts";

/** Both directories have each other's files in `previous`, so that the rotation can be reverted. */
export async function provideCertificates(folder: string): Promise<void> {
  const source = readFileSync(join(folder, "cluster.mesos"), "utf8");
  if (!source.includes("certificates {")) return;
  // All operators share the digest key, without which a rotation is blocked.
  mkdirSync(join(folder, "out"), { recursive: true });
  writeFileSync(join(folder, "out/.mesosc.key"), `${"0".repeat(64)}\n`, { mode: 0o600 });
  // An earlier cluster in this folder may have had only three servers.
  const issued = source.includes("s5") ? "new/nodes/s5.pem" : "new";
  if (!source.includes("tls = true") || existsSync(join(folder, issued))) return;
  for (const name of ["old", "new"]) {
    rmSync(join(folder, name, "previous"), { recursive: true, force: true });
    writeCluster(join(folder, "issue.mesos"), source.replace(/"(?:old|new)"/, `"${name}"`));
    await mesosc(["certs", "issue.mesos"], { folder });
  }
  cpSync(join(folder, "old"), join(folder, "new/previous"), { recursive: true });
  cpSync(join(folder, "new"), join(folder, "old/previous"), { recursive: true });
}
