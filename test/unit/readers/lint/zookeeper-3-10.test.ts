// Tests the rules that changed in ZooKeeper 3.10.0, in a cluster file and in a zoo.cfg.
import { expect, test } from "vitest";
import { basicSettings, checkFiles, problemsIn, safeSync, zooCfg } from "../../../helpers/daemon-files.ts";

const withoutPlaces = (problems: readonly string[]): readonly string[] =>
  problems.map((problem) => problem.replace(/ \S+$/, "")).filter((problem) => !problem.includes("version-"));

async function inZooCfg(text: string): Promise<readonly string[]> {
  return withoutPlaces(await problemsIn({ "zoo.cfg": text, myid: "1\n" }, ["--as", "zookeeper=3.10.0", "."]));
}

const tls = { secureClientPort: 2281, "ssl.keyStore.location": "/etc/k.pem", "ssl.trustStore.location": "/etc/t.pem" };
const https = {
  "metricsProvider.className": "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider",
  "metricsProvider.httpsPort": 7443,
};
const httpsWithKey = { ...https, "metricsProvider.ssl.keyStore.location": "/etc/k.pem" };

test.each<[string, object, readonly string[]]>([
  ["3.10.0", tls, []],
  ["3.9.6", tls, ["error option-required"]],
  [
    "3.10.0",
    { ...tls, serverCnxnFactory: "org.apache.zookeeper.server.NIOServerCnxnFactory" },
    ["error option-required"],
  ],
  ["3.10.0", { "client.portUnification": true }, ["warning setting-ineffective"]],
  ["3.10.0", https, ["warning setting-risky"]],
  ["3.10.0", httpsWithKey, ["warning setting-risky"]],
  ["3.10.0", { ...httpsWithKey, "metricsProvider.ssl.need.client.auth": false }, []],
  ["3.10.0", { ...httpsWithKey, "metricsProvider.ssl.trustStore.location": "/etc/t.pem" }, []],
])("%s with %j", async (version, settings, expected) => {
  const lines = (print: (value: unknown) => string): string =>
    Object.entries(settings)
      .map(([name, value]) => `${name} = ${print(value)}\n`)
      .join("");
  const source = `cluster t { os = debian12 }
node n[1..3] at 10.77.0.[1..3]
ensemble main on n* {\nversion = ${version}\npackaging = tarball\nuser = zookeeper\n${lines(JSON.stringify)}}\n`;
  expect(withoutPlaces(await problemsIn({ "cluster.mesos": source }, ["cluster.mesos"]))).toEqual(expected);
  // JVM flags can set the options that a zoo.cfg lacks, so the severity differs there.
  const { diagnostics } = await checkFiles({ "zoo.cfg": zooCfg() + safeSync + lines(String) }, [
    "--as",
    `zookeeper=${version}`,
    ".",
  ]);
  const codes = diagnostics.map(({ code }) => code).filter((code) => !code.startsWith("version-"));
  expect(codes).toEqual(expected.map((problem) => problem.split(" ")[1]));
});

test.each([
  ["24d", []],
  ["1209600000ms", []],
  ["30d", ["warning number-unsupported"]],
  ["720H", ["warning number-unsupported"]],
  ["43200m", ["warning number-unsupported"]],
  ["2592000000ms", ["error wrong-type"]],
])("a purge interval of %s", async (interval, expected) => {
  expect(await inZooCfg(zooCfg(undefined, basicSettings.replace("=24", `=${interval}`)))).toEqual(expected);
});

test.each([
  ["2181;2281", []],
  ["2181;2282", ["error option-conflict"]],
  [";2282", ["error option-conflict"]],
])("`secureClientPort=2281` with server lines that end in `;%s`", async (ports, expected) => {
  const settings = Object.entries(tls).map(([name, value]) => `${name}=${value}\n`);
  expect(await inZooCfg(zooCfg().replaceAll("3888", `3888;${ports}`) + settings.join(""))).toEqual(expected);
});

test.each([
  ["2181;2281", "Netty", []],
  ["2181;2181", "Netty", ["error port-clash"]],
  ["2181;3888", "Netty", ["error port-clash"]],
  ["2181;2281", "NIO", ["error option-required"]],
])("the TLS port in server lines that end in `;%s`, with %s", async (ports, factory, expected) => {
  const settings = `serverCnxnFactory=org.apache.zookeeper.server.${factory}ServerCnxnFactory
ssl.keyStore.location=/etc/k.pem
ssl.trustStore.location=/etc/t.pem
`;
  expect(await inZooCfg(zooCfg().replaceAll("3888", `3888;${ports}`) + settings)).toEqual(expected);
});
