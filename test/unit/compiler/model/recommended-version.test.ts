// Advice names a version that has a package for the nodes, or states that there is none.
import { expect, test } from "vitest";
import { describe as inWords } from "../../../../src/compiler/diagnostics/describe.ts";
import { diagnosticsOf } from "../../../helpers/analyze.ts";
import { planBetween, stepsBetween } from "../../../helpers/plan.ts";

const cluster = (
  settings: string,
  versions: string,
  more = "",
): string => `cluster c { ${settings}  versions { ${versions} } }
node m[1..3] at 10.0.0.[1..3]
node a[1..2] at 10.0.1.[1..2]
node f[1..2] at 10.0.2.[1..2]
ensemble main on m*
masters on m*
agents on a*
${more}`;

const marathon = "framework marathon on f*";

function found(text: string): string {
  const all = diagnosticsOf(text).map((diagnostic) => inWords(diagnostic));
  return all.map(({ message, help }) => `${message}: ${help ?? ""}`).join("\n");
}

test.each([
  ["os = ubuntu14.04", "requires Mesos 1.0.0 or newer, but"],
  ["os = ubuntu14.04  packaging = tarball", "requires Mesos 0.28.3 or newer, but"],
  ["os = debian7", "requires Mesos 0.28.3 or newer (no package for Debian 7), but"],
])("with %s, Marathon 1.3 %s", (settings, advice) => {
  expect(found(cluster(settings, "mesos = 0.22.1  marathon = 1.3.6", marathon))).toContain(advice);
});

test.each([
  ["os = ubuntu14.04", "1.0.3"],
  ["os = ubuntu14.04  packaging = tarball", "1.0.4"],
])("with %s, the intermediate version between Mesos 0.28 and 1.9 is %s", (settings, between) => {
  const steps = stepsBetween(cluster(settings, "mesos = 0.28.2"), cluster(settings, "mesos = 1.9.0"));
  expect(steps).toContain(`roll out mesos ${between} first`);
});

test("the intermediate version of Marathon has a package", () => {
  const withMarathon = (release: string): string =>
    cluster("os = ubuntu14.04", `mesos = 1.8.1  marathon = ${release}`, marathon);
  const { decisions } = planBetween(withMarathon("1.4.9"), withMarathon("1.8.222"));
  expect(decisions.map((each) => inWords(each).help)).toContain(
    "upgrade to 1.7.216 first (set `versions { marathon = 1.7.216 }` in the cluster block)",
  );
});

test("libmesos comes from a Mesos package", () => {
  const withMarathon = (release: string): string =>
    cluster("os = ubuntu14.04", `mesos = 1.1.0  marathon = ${release}`, marathon);
  const { outside } = planBetween(withMarathon("1.1.7"), withMarathon("1.3.6"));
  expect(outside.map(({ text }) => text)).toContain("install libmesos 1.0.0 or newer on f[1..2] first");
});

test("a distribution has only one version of its own package", () => {
  expect(found(cluster("os = ubuntu24.04", "mesos = 1.11.0"))).toContain(
    "use ZooKeeper 3.9.7 or newer (set `version = 3.9.7` in ensemble main) with `packaging = tarball  user = zookeeper` (no package for Ubuntu 24.04)",
  );
});
