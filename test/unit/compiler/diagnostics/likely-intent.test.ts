// The diagnostics of common mistakes name what was probably meant. help.slow.test.ts follows the help that is data.
import { expect, test } from "vitest";
import { describe } from "../../../../src/compiler/diagnostics/describe.ts";
import { spanText } from "../../../../src/compiler/text/source.ts";
import { applyToOwnText, specificDiagnosticsOf, type Files } from "../../../helpers/analyze.ts";

const nodes = "node m[1..3] at 10.0.0.[1..3]\n";
const ensemble = (settings: string, rest = "", os = "debian12"): string =>
  `cluster c { os = ${os} }\n${nodes}ensemble main on m* {\n${settings}\n}\n${rest}`;
const mesos = (rest: string): string =>
  `cluster c { os = centos7  versions { mesos = 1.11.0  zookeeper = 3.8.4 } }\n${nodes}ensemble main on m[1..3]\nmasters on m*\n${rest}`;
const agents = (settings: string): string => mesos(`agents on m* { ${settings} }`);
const amended = (base: string, amendment: string): Files => ({
  "staging.mesos": `include "base.mesos"\namend cluster staging\n${amendment}`,
  "base.mesos": base,
});
const problemsOf = (files: Files): ReturnType<typeof specificDiagnosticsOf> =>
  specificDiagnosticsOf(files).filter(({ code }) => code.severity !== "information");

test.each([
  ["`autopurge.purgeInterval = …`", ensemble("autopurge { snapRetainCount = 5  purgeInterval = 1 }")],
  ["`autopurge.purgeInterval = …`", ensemble("autopurge = { purgeInterval: 1 }")],
  ["`4lw.commands.whitelist = …`", ensemble("4lw { commands { whitelist = [srvr, ruok] } }")],
  ["use `1h`", ensemble("autopurge.purgeInterval = 30m")],
  ["for 20%, use `0.2`", agents("gc_disk_headroom = 20")],
  ['write `"rack:r1;disk:ssd"`', agents('attributes = "rack:r1,disk:ssd"')],
  ["`framework marathon as batch`", mesos("agents on m*\nframework batch marathon on m*")],
  ["`*` selects all nodes", mesos("agents on all nodes")],
])("the only problem has the help %s, and a fix that resolves it", (help, text) => {
  const problems = problemsOf(text);
  expect(problems.map((each) => describe(each).help)).toEqual([expect.stringContaining(help)]);
  const fixed = problems.flatMap(({ fix }) => (fix === undefined ? [] : [...applyToOwnText(fix).values()]));
  expect(fixed.map(problemsOf)).toEqual([[]]);
});

test.each([
  ["`session_timeout = 30s` in client kafka", ensemble("zookeeper.session.timeout.ms = 30000", "client kafka")],
  [
    "`session_timeout = 30s` in client hbase",
    ensemble("maxSessionTimeout = 90s  zookeeper.session.timeout = 30000", "client hbase"),
  ],
  ["configuration of Kafka", ensemble("zookeeper.connection.timeout.ms = 30000")],
  ["configuration of Solr", ensemble("ZK_CLIENT_TIMEOUT = 30000")],
  ["configuration of HBase", ensemble("hbase.zookeeper.quorum = m1")],
  ["`users { USER = ", ensemble('password = "hunter2"')],
  ["`users { USER = ", ensemble("authentication = true")],
  ["`none` if something else restricts the ports", ensemble("", "", "debian12  firewall = ufw")],
  ["`none` if something else restricts the ports", ensemble("", "", "debian12  firewall = security_group")],
  [
    "optional with `sessionRequireClientSASLAuth = false`",
    mesos("").replace("main on m[1..3]", '$& { users { mesos = secret("env:PW") } }'),
  ],
  ["`initLimit = 30s`", ensemble("initLimit = 30000")],
  ["set `version = 3.8.4`", ensemble("packaging = confluent  version = 7.6.1")],
  ["kafka 2.8.1 includes ZooKeeper 3.5.9", ensemble("packaging = kafka  version = 2.8.1")],
  ["with `packaging = tarball  user = zookeeper`", ensemble("tls = true", "", "ubuntu22.04")],
  ["`on m* except monitor1`", mesos("node monitor1 at 10.0.1.1\nagents on m*")],
  ["let m5 vote", ensemble("observers = m5", "node m[4..5] at 10.0.1.[4..5]")],
  ["`framework marathon as batch`", mesos("agents on m*\nframework batch as marathon on m*")],
  ["`jvm { … }`", ensemble("[jvm]")],
  ["braces of a declaration", ensemble("", "[zookeeper]")],
  [
    "`amend ensemble main { drop observers }`",
    amended(ensemble("observers = o1", "node o1 at 10.0.1.1"), "drop node o1\namend node m[1..3] at 10.1.0.[1..3]"),
  ],
  [
    "filesystem/linux]`;\nan amendment replaces the inherited list",
    amended(
      agents("isolation = [cgroups/cpu]"),
      "amend node m[1..3] at 10.1.0.[1..3]\namend agents { isolation = [cgroups/devices, gpu/nvidia] }",
    ),
  ],
])("the only problem has the help %s", (help, files) => {
  const problems = problemsOf(files).filter(({ code }) => code.code !== "secret-missing");
  expect(problems.map((each) => describe(each).help)).toEqual([expect.stringContaining(help)]);
});

test.each(['= "zones:a,b;rack:r1"', '= "peers:a:80,b:80"', '{ tags = "web,env:prod" }'])(
  "attributes %s can have commas",
  (value) => expect(problemsOf(agents(`attributes ${value}`))).toEqual([]),
);

test.each([
  ["bookworm", "debian12"],
  ["ubuntu-jammy", "ubuntu22.04"],
])("the codename %s suggests %s", (os, name) => {
  expect(problemsOf(ensemble("", "", os)).map((each) => describe(each).label)).toEqual([`did you mean \`${name}\`?`]);
});

test("a JVM option is reported at its item, and can be allowed at the start of its list", () => {
  const jvm = (comment: string): string =>
    ensemble(`jvm {\n${comment}\noptions = [\n"-XX:+UseG1GC",\n"-XX:+PrintGCDateStamps",\n]\n}`);
  expect(problemsOf(jvm("")).map(({ span }) => spanText(span))).toEqual(["-XX:+PrintGCDateStamps"]);
  expect(specificDiagnosticsOf(jvm("# mesosc: allow jvm-refused the hosts have Java 8"))).toEqual([]);
});
