// `explain` names the cause of log lines from ZooKeeper and its JVM.
import { expect, test } from "vitest";
import { mesosc } from "../../../../../helpers/cli.ts";

test.each([
  [
    "java.lang.IllegalArgumentException: Unable to canonicalize address zk1/<unresolved>:2181 because it's not resolvable",
    "Java 14 or newer",
  ],
  ["Unable to load database on disk", "if its size is 0, move the file out of `version-2`"],
  ["Starting zookeeper ... already running as process 123.", "If it isn't ZooKeeper, delete `zookeeper_server.pid`"],
  [
    "java.io.IOException: Could not configure server because SASL configuration did not allow the  ZooKeeper server to authenticate itself properly: javax.security.auth.login.LoginException: No password provided",
    "the `Server` section of its JAAS file",
  ],
  ["Invalid config, exiting abnormally", "`myid` file in `dataDir` is missing"],
  ["Unrecognized VM option 'UseConcMarkSweepGC'", "one of ZooKeeper's JVM options"],
  ["Unrecognized option: -Xlog:gc", "Java 8 doesn't support `-Xlog:gc`"],
  ["Error: Could not find or load main class None", "a JVM option without a leading hyphen"],
  [
    'java.lang.NullPointerException: Cannot invoke "jdk.internal.platform.CgroupInfo.getMountPoint()" because "anyController" is null',
    "-XX:-UseContainerSupport",
  ],
  ["Caused by: java.io.FileNotFoundException: /conf/zoo.cfg (Permission denied)", "isn't allowed to read"],
  ["java.io.FileNotFoundException: config/zookeeper.properties (Permission denied)", "isn't allowed to read"],
  ["java.io.FileNotFoundException: /conf/zoo.cfg.dynamic (Permission denied)", "isn't allowed to read"],
  ["java.io.FileNotFoundException: /data/myid (Permission denied)", "isn't allowed to read"],
  ["/usr/bin/grep: /conf/zoo.cfg: Permission denied", "isn't allowed to read"],
  ["Caused by: java.io.FileNotFoundException: /conf/zoo1.cfg (Is a directory)", "source of a mount"],
  ["grep: /conf/zoo.cfg: Is a directory", "source of a mount"],
  ["SLF4J: No SLF4J providers were found.", "`logback-classic` 1.2"],
])("%s", async (line, cause) => {
  const { results } = await mesosc(["explain", line]);
  expect(results.replace(/\s+/g, " ")).toContain(cause);
});

// ZooKeeper 3.9.6 prints these lines if its logs, snapshots or epoch files are damaged.
test.each([
  "java.io.IOException: CRC check failed",
  "java.io.IOException: Unreasonable length = 2147483647",
  "java.io.IOException: Transaction log: /zk/version-2/log.100000060 has invalid magic number 1482184792 != 1514884167",
  "ERROR org.apache.zookeeper.server.persistence.Util - Last transaction was partial.",
  "java.io.IOException: mismatching magic headers 1482184792 !=  1514885966",
  "java.io.IOException: Not able to find valid snapshots in /zk/version-2",
  "java.lang.RuntimeException: Incorrent format of InputArchive when deserialize DataTree - missing acls",
  "java.io.IOException: Found null in /zk/version-2/currentEpoch",
  "java.lang.RuntimeException: Unable to run quorum server ",
])("%s leads to a resync", async (line) => {
  expect((await mesosc(["explain", line])).results).toContain("--set resync=");
});
