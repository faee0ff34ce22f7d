// Runs the real `QuorumPeerConfig` of a ZooKeeper version on many directories, in one JVM.
import { join } from "node:path";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { run } from "../../../helpers/installed.ts";
import { quickJava } from "../../../helpers/java.ts";
import { installed, maven } from "../../compiler/clients/products.ts";

export const versions = ["3.4.14", "3.6.4", "3.9.5", "3.10.0"] as const;

export const accepted = "accepted";

/** Undefined if the download failed. */
export function installParser(version: string): string | undefined {
  return installed("zookeeper-server", `${maven} -Dzookeeper=${version}`, "zookeeper-server.pom.xml");
}

/** The JVM resolves only these names, and never queries DNS. */
const hosts = [1, 2, 3, 4, 5, 6, 7].map((id) => `10.0.0.${id} zk${id} zk${id}.example.com\n`).join("");

/** Returns `accepted` or the exception for each directory. */
export function parseWith(home: string, folders: readonly string[]): readonly string[] {
  const hostsFile = join(temporaryFolder({ hosts: `127.0.0.1 localhost\n${hosts}` }), "hosts");
  const options = [`-Djdk.net.hosts.file=${hostsFile}`, "-Dorg.slf4j.simpleLogger.defaultLogLevel=off"];
  const program = ["-cp", `${home}/*`, join(import.meta.dirname, "ParseConfigs.java")];
  const input = folders.map((folder) => `${folder}\n`).join("");
  const { status, stdout, stderr } = run("java", [...quickJava.split(" "), ...options, ...program], input);
  if (status !== 0) throw new Error(stderr);
  return stdout.trimEnd().split("\n");
}
