// The smallest cluster is safe on every system, with every packaging and init system: no diagnostic blames one of its defaults.
import { describe, expect, test } from "vitest";
import { inVersionRange } from "../../../src/compiler/catalog/version.ts";
import { generate } from "../../../src/compiler/generate/generate.ts";
import { productVersions } from "../../../src/compiler/targets/facts/product-versions.ts";
import { defaultPlatform } from "../../../src/compiler/targets/defaults.ts";
import type { DaemonTarget, Platform } from "../../../src/compiler/targets/target.ts";
import { reveal } from "../../../src/support/secret.ts";
import { analysisOf } from "../../helpers/analyze.ts";
import { packagingSettings, targets } from "../../helpers/init.ts";
import { exceptCodes } from "../../helpers/exceptions.ts";

/** Any other code fails the test. Add one only if it describes no default that causes a wrong result, lost data or a leak. */
const exceptions = exceptCodes({
  "the service doesn't start": ["java-unsupported", "port-clash", "service-not-enabled"],
  "the file names the version": ["version-end-of-life", "version-vulnerable"],
  "the file says `firewall = none`": ["tasks-unrestricted"],
});

/** The settings that have no default. */
const statements: Readonly<Record<string, string>> = {
  "zookeeper custom": "user = zookeeper",
  marathon: "mesos_user = nobody",
  chronos: 'zk_path = "/chronos"  chronos.user = nobody',
  "mesos-dns": "resolvers = [10.0.0.53]",
  m3s: 'MESOS_MASTER = "10.0.0.1:5050"  K3S_TOKEN = unset  DS_MYSQL_PASSWORD = unset  FRAMEWORK_USER = nobody',
  "mesos-compose": 'MESOS_MASTER = "10.0.0.1:5050"  FRAMEWORK_USER = nobody',
};

/** The daemon's settings with its newest version, or undefined if the system lacks the packaging. */
function smallestBlock(daemon: DaemonTarget, packaging: string, platform: Platform): string | undefined {
  const layout = daemon.packagings[packaging]?.findLast(({ families }) => families?.includes(platform.family) ?? true);
  if (layout === undefined) return undefined;
  const versions = productVersions(daemon, layout)?.map(({ release }) => release) ?? daemon.releases;
  const version =
    layout.ofPlatform === true ? "" : `version = ${versions.findLast((each) => inVersionRange(layout, each))}`;
  const stated = statements[`${daemon.name} ${packaging}`] ?? statements[daemon.name] ?? "";
  return `{ ${packagingSettings(daemon, packaging)}  ${version}  ${stated} }`;
}

/** The daemon on its own nodes, and the roles that it requires on a current system. */
function smallestCluster(daemon: DaemonTarget, block: string, platform: Platform, init: string): string {
  const system = `os = ${platform.name}  init = ${init}`;
  const role = {
    ensemble: "ensemble main",
    masters: "masters",
    agents: "agents",
    framework: `framework ${daemon.name}`,
  };
  const required = [
    ...(daemon.role === "ensemble"
      ? []
      : ["node m[1..3] at 10.0.0.[1..3]", "ensemble main on m* { packaging = tarball  version = 3.9.7 }"]),
    ...(daemon.role === "agents" || daemon.role === "framework" ? ["masters on m* { version = 1.11.0 }"] : []),
  ];
  return `cluster c { os = ${defaultPlatform(targets.platforms).name}  firewall = none }
node x[1..3] at 10.0.1.[1..3] { ${system}  cgroups = ${block.includes("1.11.0-") ? "v2" : "v1"} }
${required.join("\n")}
${role[daemon.role]} on x* ${block}
`;
}

function* smallestClusters(daemon: DaemonTarget, packaging: string) {
  // A system with several names is in the map several times.
  for (const platform of new Map([...targets.platforms.values()].map((each) => [each.title, each])).values()) {
    const block = smallestBlock(daemon, packaging, platform);
    if (block === undefined) continue;
    for (const init of Object.keys(platform.inits)) {
      const analysis = analysisOf(smallestCluster(daemon, block, platform, init), { unstated: true });
      yield { name: `${platform.name} with ${init}`, platform, ...analysis };
    }
  }
}

describe.each([...targets.daemons.values()])("$name", (daemon) => {
  test.each(Object.keys(daemon.packagings))("with the packaging %s", (packaging) => {
    const clusters = [...smallestClusters(daemon, packaging)];
    expect(clusters.length).toBeGreaterThan(10);
    for (const { name, platform, diagnostics, checked } of clusters) {
      const codes = diagnostics.map(({ code }) => code.code).filter((code) => !exceptions.excuse(code));
      const packaged = platform.packages?.["zookeeper"] ?? "unknown";
      const lacksSafePackage = packaging === "debian" && /^(?:3\.4\.|unknown)/.test(packaged);
      // Apache Kafka bundles 3.8.4, and Confluent Platform a fixed version.
      const lacksSafeDefault =
        packaging === "debian" ? /^(?:3\.8\.0|3\.9\.[13])/.test(packaged) : packaging === "kafka";
      const errors = [
        ...(lacksSafeDefault ? ["sync-undecided"] : []),
        ...(lacksSafePackage ? ["version-unpinned"] : []),
      ];
      expect.soft(codes, name).toEqual(errors);
      expect.soft(checked === undefined, name).toBe(errors.length > 0);
      if (checked === undefined) continue;

      const node = [...generate(checked).nodes()].find((each) => each.node === "x1");
      const text = node?.files.map(({ path, content }) => `${path}\n${reveal(content)}`).join("\n") ?? "";
      if (daemon.program === "mesos") expect.soft(text, name).not.toMatch(/log_dir/i);
      if (daemon.role !== "ensemble") continue;
      expect.soft(text, name).toContain("snapshotSizeFactor=-1\n");
      // The image selects its own user.
      if (packaging !== "container") expect.soft(node?.services[0]?.user, name).toMatch(/^(?:zookeeper|cp-kafka)$/);
      if (text.includes("zkServer.sh")) expect.soft(text, name).toMatch(/JMXDISABLE="?true[^]*JMXLOCALONLY="?true/);
    }
  });
});

exceptions.testAllAreNeeded();
