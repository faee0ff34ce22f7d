// The default user of ZooKeeper, and the servers that have none.
import { expect, test } from "vitest";
import { recordOf } from "../../../../../src/compiler/record/record-of.ts";
import { analysisOf } from "../../../../helpers/analyze.ts";

/** The user of the server, and the errors. */
function outcomeOf(settings: string): readonly (string | undefined)[] {
  const text = `cluster c { os = debian12 }\nnode z1 at 10.0.0.1\nensemble main on z1 { ${settings} }`;
  const { cluster, diagnostics } = analysisOf(text, { unstated: ["user-required"] });
  const errors = diagnostics.filter(({ code }) => code.severity === "error").map(({ code }) => code.code);
  return [cluster && recordOf(cluster).nodes[0]?.services[0]?.user, ...errors];
}

const tarball = "packaging = tarball  version = 3.9.7";

test.each([
  tarball,
  "packaging = kafka  version = 3.8.4",
  `${tarball}  dataDir = "/data/zk"  prefix = "/srv/zk"  jvm { home = "/opt/jdk-17" }`,
  `${tarball}  jvm { options = ["-Xlog:gc:file=/var/log/zookeeper/gc.log:time", "-javaagent:/opt/agent.jar"] }`,
  `${tarball}  jvm { options = ["-Djava.io.tmpdir=/tmp", "-XX:HeapDumpPath=/var/lib/zookeeper/", "-Djava.library.path=/usr/lib"] }`,
  `${tarball}  service { ExecStartPre = "+/usr/local/bin/unlock-disk" }`,
  `${tarball}  environment { REGISTRY = "https://example.com/zk" }`,
  'ssl.keyStore.location = "/etc/keys/zk.jks"',
])("the default user is unprivileged with %s", (settings) => {
  expect(outcomeOf(settings)).toEqual(["zookeeper"]);
});

test.each([
  'packaging = custom  version = 3.9.7  jvm { classpath = ["/opt/zk/lib/*"] }',
  `${tarball}  clientPort = 181`,
  `${tarball}  service { ExecStartPre = "/usr/local/bin/unlock-disk" }`,
  `${tarball}  ssl.keyStore.location = "/etc/keys/zk.jks"`,
  `${tarball}  dataDir = "/home/ops/zk"`,
  `${tarball}  jvm { home = "/root/jdk-17" }`,
  `${tarball}  jvm { options = ["-Xloggc:/var/log/gc.log"] }`,
  `${tarball}  jvm { options = ["-Xloggc:/usr/local/zookeeper/logs/gc.log"] }`,
  `${tarball}  jvm { options = ["-Xloggc:/var/log/zookeeper/gc/gc.log"] }`,
  `${tarball}  jvm { options = ["-Xloggc:/tmp/gc.log"] }`,
  `${tarball}  jvm { options = ["-Dcom.sun.management.jmxremote.password.file=/var/lib/zookeeper/jmx"] }`,
  `${tarball}  environment { JVMFLAGS = "-Da=b -Dcom.sun.management.jmxremote.password.file=/etc/jmx" }`,
])("there is no default with %s", (settings) => {
  expect(outcomeOf(settings)).toEqual(["root", "user-required"]);
  expect(outcomeOf(`${settings}  user = root`)).toEqual(["root"]);
  expect(outcomeOf(`${settings}  user = zookeeper`)).toEqual(["zookeeper"]);
});
