// Simulates an unpacked ZooKeeper tarball with the files of Debian's package.
import { chmodSync, mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";

/** In the same order as the original: first the environment file of the configuration, then defaults. */
const zkEnv = `
[ ! -f "$ZOOCFGDIR/zookeeper-env.sh" ] || . "$ZOOCFGDIR/zookeeper-env.sh"
ZOOCFG="$ZOOCFGDIR/\${ZOOCFG:-zoo.cfg}"
[ ! -f "$ZOOCFGDIR/java.env" ] || . "$ZOOCFGDIR/java.env"
ZOO_LOG_DIR=\${ZOO_LOG_DIR:-.}
JAVA="\${JAVA_HOME:+$JAVA_HOME/bin/}java"
CLASSPATH="$ZOOCFGDIR:$ZOOBINDIR/../lib/*\${CLASSPATH:+:$CLASSPATH}"
JMXLOCALONLY=\${JMXLOCALONLY:-false}
ZOOMAIN=
`;

// The last two route ZooKeeper's logging to log4j.
const jars = ["zookeeper.jar", "slf4j-log4j12.jar", "log4j-1.2.jar"];

/** Writes the unpacked tarball to a directory in the tree. */
export function installZooKeeperTarball(tree: string, prefix: string): void {
  const at = join(tree, prefix);
  mkdirSync(join(at, "bin"), { recursive: true });
  mkdirSync(join(at, "lib"));
  for (const script of ["zkServer.sh", "zkCli.sh"]) {
    symlinkSync(`/usr/share/zookeeper/bin/${script}`, join(at, "bin", script));
  }
  writeFileSync(join(at, "bin/zkEnv.sh"), zkEnv.trimStart());
  chmodSync(join(at, "bin/zkEnv.sh"), 0o755);
  for (const jar of jars) symlinkSync(`/usr/share/java/${jar}`, join(at, "lib", jar));
  // Preflight reads the version from the name of this file.
  symlinkSync("lib/zookeeper.jar", join(at, `${basename(prefix)}.jar`));
}
