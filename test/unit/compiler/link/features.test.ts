// A feature such as `metrics = true` expands to options, by version and packaging.
import { expect, test } from "vitest";
import { describe } from "../../../../src/compiler/diagnostics/describe.ts";
import type { DaemonTarget, Targets } from "../../../../src/compiler/targets/target.ts";
import { linkedBuiltinTargets } from "../../../../src/compiler/workspace/workspace.ts";
import { specificAnalysisOf, type Given } from "../../../helpers/analyze.ts";

const option = "metricsProvider.className";
const provider = "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider";
const none = "org.apache.zookeeper.metrics.impl.NullMetricsProvider";

function analyzed(settings: string, key = option, given: Given = {}) {
  const text = `cluster c { os = debian12  packaging = tarball  user = zookeeper }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { ${settings} }`;
  const { cluster, diagnostics } = specificAnalysisOf(text, given);
  const found = cluster?.ensembles[0]?.members.map((member) => member.settings.get(key)) ?? [];
  // Some settings replace the cluster's packaging.
  const codes = diagnostics.map(({ code }) => code.code).filter((code) => code !== "setting-overridden");
  return { found, values: found.map((each) => each?.text), codes };
}

test.each([
  ["metrics = true", [provider, provider, provider]],
  ["metrics = false", [undefined, undefined, undefined]],
  ["metrics = true  on z2 { metrics = false }", [provider, undefined, provider]],
  [`metrics = true  on z1 { ${option} = ${none} }  on z2 { ${option} = unset }`, [none, undefined, provider]],
])("%s", (settings, values) => {
  expect(analyzed(settings)).toMatchObject({ values, codes: [] });
});

test("the origin of an option names its feature", () => {
  expect(analyzed("metrics = true").found[0]?.origin).toMatchObject({ how: "set by mesosc for `metrics = true`" });
});

test.each([
  ["metrics = true  version = 3.5.10", ["feature-unavailable"]],
  ["metrics = true  version = 3.6.0", []],
  ["metrics = true  packaging = debian", ["feature-unavailable"]],
  ["metrics = false  packaging = debian", []],
  ["metrics = true  packaging = kafka  version = 3.8.4", ["feature-unavailable"]],
  ['metrics = true  packaging = kafka  version = 3.8.4  environment { CLASSPATH = "/opt/metrics/*" }', []],
  [`${option} = ${provider}  packaging = kafka  version = 3.8.4`, ["setting-risky"]],
  [`${option} = ${provider}  packaging = confluent  version = 3.8.4`, ["setting-risky"]],
  ["metrics = true  metricsProvider.httpPort = 2181", ["port-clash"]],
])("diagnostics of %s", (settings, codes) => {
  expect(analyzed(settings).codes).toEqual(codes);
});

function withFeatures(features: DaemonTarget["features"]): { readonly targets: Targets } {
  const targets = linkedBuiltinTargets();
  const daemons = new Map(Array.from(targets.daemons, ([name, daemon]) => [name, { ...daemon, features }]));
  return { targets: { ...targets, daemons } };
}

test("the first entry for the version and packaging overrides mesosc's default", () => {
  const sets = [
    { option: "initLimit", value: 20, packaging: ["debian"] },
    { option: "initLimit", value: 30, until: "3.8.0" },
  ];
  const settings = "metrics = true  on z1 { packaging = debian }  on z3 { version = 3.8.4 }";
  expect(analyzed(settings, "initLimit", withFeatures({ metrics: { sets } })).values).toEqual(["20", "30", "10"]);
});

test("a target without the feature reports it", () => {
  expect(analyzed("metrics = true", option, withFeatures({})).codes).toEqual(["feature-unavailable"]);
});

test.each([
  ["cluster c { metrics = true }\nensemble main on z1", "remove it; ensemble main can't have it, because Debian's"],
  [
    "cluster c { metrics = true }\nensemble main on z1 { packaging = tarball }",
    "`metrics = true` in the block of ensemble main",
  ],
  [
    "cluster c\nensemble main on z1 { packaging = tarball }\nmasters on z1 { metrics = true }",
    "mesosc explain prometheus",
  ],
  ["cluster c\nensemble main on z1 { firewall = nftables }", "in the cluster block"],
])("the help for %j names the right block", (text, help) => {
  const { diagnostics } = specificAnalysisOf(`${text}\nnode z1 at 10.0.0.1`);
  expect(diagnostics.map((each) => describe(each).help).join()).toContain(help);
});
