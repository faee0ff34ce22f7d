// Options that name a Java class.
import { expect, test } from "vitest";
import { afterFix, messages } from "../../../../helpers/findings.ts";
import { targets } from "../../../../helpers/init.ts";

const cluster = (setting: string, version = "3.9.3", packaging = "tarball"): string => `cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { packaging = ${packaging}  version = ${version}  audit.enable = true  ${setting} }
`;
const prometheus = "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider";

test.each([
  ["metricsProvider.className", "org.apache.zookeeper.metrics.prometheus.PrometheusMetricProvider", prometheus],
  ["metricsProvider.className", "org.apache.zookeeper.metrics.PrometheusMetricsProvider", prometheus],
  ["metricsProvider.className", prometheus.replace("zookeeper", "zookeper"), prometheus],
  ["metricsProvider.className", "PrometheusMetricsProvider", prometheus],
  ["watchManagerName", "WatchManagerOptimised", "org.apache.zookeeper.server.watch.WatchManagerOptimized"],
  [
    "authProvider.1",
    "org.apache.zookeeper.server.auth.IpAuthenticationProvider",
    "org.apache.zookeeper.server.auth.IPAuthenticationProvider",
  ],
])("%s = %s is corrected", (key, written, meant) => {
  expect(afterFix("class-unknown", cluster(`${key} = ${written}`))).toBe(cluster(`${key} = ${meant}`));
  expect(messages("class-unknown", cluster(`${key} = ${meant}`))).toEqual([]);
});

test.each(["com.example.PrometheusMetricsProvider", "org.apache.pulsar.zookeeper.Metrics", "Metrics"])(
  "the custom class %s is allowed",
  (name) => expect(messages("class-unknown", cluster(`metricsProvider.className = ${name}`))).toEqual([]),
);

test("a class must exist in the version", () => {
  const setting = "audit.impl.class = org.apache.zookeeper.audit.Log4jAuditLogger";
  expect(messages("class-unknown", cluster(setting, "3.7.2"))).toEqual([]);
  expect(messages("class-unknown", cluster(setting, "3.8.4"))).toEqual([
    "ZooKeeper 3.8.4 has no class `org.apache.zookeeper.audit.Log4jAuditLogger` for `audit.impl.class`",
  ]);
});

test("the kafka packaging lacks the Prometheus provider", () => {
  const text = cluster(`metricsProvider.className = ${prometheus}`, "3.8.4", "kafka");
  expect(messages("setting-risky", text)).toEqual([expect.stringContaining("Kafka's libraries lack this class")]);
});

test("every option that names a class declares its classes, including its defaults", () => {
  const options = [...targets.daemons.values()].flatMap((target) => [...target.options.values()]);
  const named = options.filter(({ summary = "" }) => summary.includes("Java class"));
  expect(named.length).toBeGreaterThan(5);
  for (const { name, classes, default: defaults = [] } of named) {
    expect(classes, name).toBeDefined();
    const builtIn = classes?.builtIn?.map((each) => `${classes.package}.${each.name}`) ?? [];
    expect(builtIn).toEqual(expect.arrayContaining(defaults.flatMap(({ value }) => value ?? [])));
  }
});
