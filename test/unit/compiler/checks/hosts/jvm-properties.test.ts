// System properties in JVM options, compared with the rest of the cluster file.
import { expect, test } from "vitest";
import { describe as inWords } from "../../../../../src/compiler/diagnostics/describe.ts";
import { linkedBuiltinTargets } from "../../../../../src/compiler/workspace/workspace.ts";
import { specificDiagnosticsOf } from "../../../../helpers/analyze.ts";

function found(options: readonly string[], more = "", addresses = "10.0.0.[1..3]"): readonly string[] {
  const text = `cluster c { os = debian12 }
node z[1..3] at ${addresses}
ensemble main on z* { jvm { options = ${JSON.stringify(options)} }  ${more} }`;
  return specificDiagnosticsOf(text, { environment: { PASSWORD: "Zr8kq2LmX4" } }).map((diagnostic) => {
    const { message, help = "" } = inWords(diagnostic);
    return `${diagnostic.code.code}: ${message}; ${help}`;
  });
}

test.each([
  ["-Dquorum.auth.enableSasl=true", "", /^setting-ineffective.*set `quorum.auth.enableSasl = …`/],
  ["-Dzookeeper.quorum.auth.enableSasl=true", "", /^setting-ineffective.*doesn't read/],
  ["-Dzookeeper.tickTime=500", "tickTime = 1s", /^setting-ineffective.*doesn't read/],
  ["-DsnapCount=5000", "", /^setting-ineffective.*set `snapCount = …`/],
  ["-Dzookeeper.snapcount=5000", "", /^setting-ineffective.*set `snapCount = …`/],
  ["-Dzookeeper.jute.maxbuffer=5000000", "", /^setting-ineffective.*set `jute.maxbuffer = …`/],
  ["-Dzookeeper.requestThrottleLimit=9", "", /^setting-ineffective.*set `request_throttle_max_requests = …`/],
  ["-DauthProvider.1=a.B", "", /^setting-ineffective.*set `authProvider.1 = …`/],
  ["-Dzookeeper.snapshot.trust.empty=true", "version = 3.4.14  packaging = tarball", /doesn't have this option/],
  ["-Djava.security.auth.login.config=/a", 'users { app = secret("env:PASSWORD") }', /own value for `users`/],
  ["-Dzookeeper.observer.syncEnabled=false", "syncEnabled = true", /^jvm-mismatch.*contradicts `syncEnabled = true`/],
  ["-Djava.rmi.server.hostname=10.0.0.1", "", /^jvm-mismatch.*on z2 and z3 redirects JMX clients to z1/],
  ["-Djava.net.preferIPv4Stack=true", 'clientPortAddress = "::"', /^jvm-mismatch.*disables IPv6/],
  ["-Dzookeeper.forceSync=no", "", /^setting-risky: `forceSync = no`/],
])("%s with `%s`", (option, more, expected) => {
  expect(found([option], more)).toEqual([expect.stringMatching(expected)]);
});

test("properties that work are accepted", () => {
  const options = [
    "-Dzookeeper.snapCount=5000",
    "-Djute.maxbuffer=5000000",
    "-Dfsync.warningthresholdms=50",
    "-Dzookeeper.multiAddress.enabled=true",
    "-Djava.net.preferIPv4Stack=true",
    "-Djava.rmi.server.hostname=${node.address}",
    "-Dport=1",
    "-Dconstructor=1",
  ];
  expect(found(options, "multiAddress.enabled = true")).toEqual([]);
});

test("the last value counts, also from a variable", () => {
  const [on, off] = ["-Djava.net.preferIPv4Stack=true", "-Djava.net.preferIPv4Stack=false"];
  const codes = (options: string[], variable: string): string[] =>
    found(options, `environment { JAVA_TOOL_OPTIONS = "${variable}" }`, "2001:db8::[1..3]").map(
      (each) => each.split(":")[0] ?? "",
    );
  expect(codes(["-Da=b"], on)).toEqual(["jvm-mismatch"]);
  expect(codes([off], on)).toEqual(["setting-ineffective"]);
});

test("every option that ZooKeeper reads only from zoo.cfg is reported as a property", () => {
  const { notProperties = [], otherProperties = {} } = linkedBuiltinTargets().daemons.get("zookeeper") ?? {};
  const properties = notProperties.map((name) => `zookeeper.${name.replace(/N$/, "1")}`);
  const options = properties.filter((name) => !(name in otherProperties)).map((name) => `-D${name}=1`);
  const reported = found(options).flatMap((each) => /^setting-ineffective: (\S+)/.exec(each)?.[1] ?? []);
  expect(reported.map((name) => `${name}=1`)).toEqual(options);
});

test("a flag of a framework isn't a system property", () => {
  const text = `cluster c
node m[1..3] at 10.0.0.[1..3]
ensemble main on m*
masters on m*
framework marathon on m[1..2] { jvm { options = ["-Dhttp_port=8081"] } }`;
  expect(specificDiagnosticsOf(text).map((each) => inWords(each).help)).toEqual(["set `http_port = …` instead"]);
});
