// Starts a real ZooKeeper server from the installed packages.
import { quickJava } from "../../../helpers/java.ts";
import type { Processes, Running } from "./processes.ts";

// TLS requires a part of Netty that the manifest of Debian's jar omits.
export const classPath = ["zookeeper", "slf4j-simple", "netty-codec"].map((name) => `/usr/share/java/${name}.jar`);

export function zooKeeperCommand(configuration: string, jars: readonly string[] = classPath): readonly string[] {
  const jvm = ["-Xmx128m", ...quickJava.split(" "), "-cp", jars.join(":")];
  return ["java", ...jvm, "org.apache.zookeeper.server.quorum.QuorumPeerMain", configuration];
}

export function startZooKeeper(processes: Processes, configuration: string): Running {
  return processes.start(zooKeeperCommand(configuration));
}
