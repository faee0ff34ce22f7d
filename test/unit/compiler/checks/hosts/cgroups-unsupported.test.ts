// Daemons and options that don't work with a host's cgroup version.
import { expect, test } from "vitest";
import { inVersionRange } from "../../../../../src/compiler/catalog/version.ts";
import { settingOf } from "../../../../../src/compiler/model/cluster.ts";
import type { Targets } from "../../../../../src/compiler/targets/target.ts";
import { linkedBuiltinTargets } from "../../../../../src/compiler/workspace/workspace.ts";
import { analysisOf } from "../../../../helpers/analyze.ts";
import { help, messages, completeCluster } from "../../../../helpers/findings.ts";

const cluster = (settings: string, agents = ""): string => `cluster c { ${settings} }
masters on m[1..3] { version = 1.11.0 }
agents on a[1..2] { ${agents} }
`;

test.each([
  ["debian12", "0.24.2", "", 0],
  ["debian12", "0.25.0", "", 1],
  ["debian12", "0.25.0", "launcher = posix", 0],
  ["debian12", "0.25.1", "launcher = posix", 1],
  ["debian12", "0.28.3", "", 0],
  ["debian12", "1.11.0", "containerizers = docker", 1],
  ["debian10", "1.11.0", "containerizers = docker", 0],
  ["debian12", "1.11.0", "isolation = [posix/cpu, disk/du]", 0],
  ["debian12", "1.11.0", "isolation = [cgroups/all]", 1],
  ["debian12", "1.11.0", "agent_subsystems = [cpu]", 1],
  ["debian12", "1.11.0", "systemd_enable_support = true", 1],
  ["debian12", "1.11.0-0.4.0", "containerizers = docker", 1],
  ["debian12", "1.11.0-0.4.0", "containerizers = docker  enable_cgroupsv2 = true", 0],
  ["debian12", "1.11.0-0.5.1", "containerizers = docker  isolation = [cgroups/all]", 0],
  ["debian12", "1.11.0-0.9.0", "cgroups_limit_swap = true", 1],
  ["debian10", "1.11.0-0.5.1", "", 1],
  ["centos7", "1.11.0-0.5.1", "", 0],
  ["centos7", "1.11.0-0.9.0", "", 1],
])("%s, %s, %s: %i", (os, release, settings, count) => {
  const text = cluster(`os = ${os}`, `version = ${release}  ${settings}`);
  expect(messages("cgroups-unsupported", text)).toHaveLength(count);
});

/** The targets without a daemon's later versions, because the advice depends on the features of those versions. */
function targetsUntil(program: string, until: string): Targets {
  const daemons = new Map(linkedBuiltinTargets().daemons);
  for (const [name, target] of daemons) {
    const releases = target.releases.filter((release) => inVersionRange({ until }, release));
    if (target.program === program) daemons.set(name, { ...target, releases });
  }
  return { ...linkedBuiltinTargets(), daemons };
}

test("the remedies are in the order in which most operators try them", () => {
  const agents = "version = 1.11.0  isolation = [cgroups/cpu, cgroups/mem]";
  const targets = targetsUntil("mesos", "1.11.0-0.9.0");
  const remedies = (os: string) => help("cgroups-unsupported", cluster(`os = ${os}`, agents), { targets });
  expect(remedies("rhel9")).toBe(
    "use version 1.11.0-0.5.1 or newer (set `versions { mesos = 1.11.0-0.5.1 }` in the cluster block, and remove its overrides) with `packaging = aventer` in masters and agents (no package for Red Hat Enterprise Linux 9), or boot with the kernel options `systemd.unified_cgroup_hierarchy=0 systemd.legacy_systemd_cgroup_controller=1` and set `cgroups = v1`, or remove `isolation`",
  );
  expect(remedies("rhel10")).toBe(
    "use version 1.11.0-0.5.1 or newer (set `versions { mesos = 1.11.0-0.5.1 }` in the cluster block, and remove its overrides) with `packaging = aventer` in masters and agents (no package for Red Hat Enterprise Linux 10), or remove `isolation`",
  );
});

test("`cgroups` declares the cgroup version that a host boots with", () => {
  const docker = "containerizers = docker";
  expect(messages("cgroups-unsupported", cluster("os = debian12  cgroups = v1", docker))).toEqual([]);
  const node = completeCluster(cluster("os = debian12", docker)).replace(
    "10.0.1.[1..2]",
    "10.0.1.[1..2] { cgroups = v1 }",
  );
  expect(messages("cgroups-unsupported", node)).toEqual([]);
  expect(messages("cgroups-unsupported", cluster("os = debian10  cgroups = v2", docker))).toHaveLength(1);
});

test("an agent doesn't require systemd's cgroups on hosts that don't have them", () => {
  const support = (settings: string, release = "1.11.0"): string | undefined => {
    const { checked } = analysisOf(completeCluster(cluster(settings, `version = ${release}`)));
    const [member] = checked?.agents[0]?.members ?? [];
    return member && settingOf(member, "systemd_enable_support")?.text;
  };
  expect(support("os = debian12")).toBe("false");
  expect(support("os = debian12", "1.11.0-0.9.0")).toBe("false");
  expect(support("os = debian12  cgroups = v1")).toBeUndefined();
  expect(support("os = centos7")).toBeUndefined();
});
