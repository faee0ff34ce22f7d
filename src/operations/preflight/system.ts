// Requires enough memory, the declared operating system, init system and cgroups version, and a clock that agrees with the others.
//
// The keys of `failures` are outcomes of the host's test.
import { clockSkewed, memoryInsufficient, platformMismatch } from "./codes.ts";
import type { Member, Node } from "../../compiler/model/cluster.ts";
import { applies } from "../../compiler/model/conditions.ts";
import { heapOf } from "../../compiler/model/java/jvm-limits.ts";
import { daemonTitle } from "../../compiler/model/role-title.ts";
import { settingSpan } from "../../compiler/model/spans.ts";
import type { Cgroups, CgroupsLimit } from "../../compiler/targets/target.ts";
import { errorIf, failure, type Requirement, type ServiceContext, type ServiceRequirement } from "./requirement.ts";

/** In seconds. */
const clockTolerance = 2;

export function systemRequirements(node: Node, services: readonly ServiceContext[]): readonly Requirement[] {
  const { platform, span } = node;
  const other = failure(
    platformMismatch,
    "warning",
    `the host runs {detail}, not ${platform.title}`,
    "set `os` to the host's system",
  );
  const skewed = failure(
    clockSkewed,
    "warning",
    "the clock is {detail} the other hosts",
    "synchronize it, for example with chrony",
  );
  const names = [platform.name, ...Object.keys(platform.aliases ?? {}), ...(platform.systems ?? [])];
  const ofNode = { service: undefined, span };
  return [
    ...memoryRequirement(services.map(({ member }) => member)),
    { ...ofNode, test: "system", arguments: names, claim: `the host runs ${platform.title}`, failures: { other } },
    {
      ...ofNode,
      test: "clock",
      arguments: [String(clockTolerance)],
      claim: "the clock agrees with the other hosts",
      failures: { skewed },
      tolerance: clockTolerance,
    },
  ];
}

/** A small data set may never fill the start script's default heap, so that doesn't count. */
function configuredMegabytes(member: Member): number {
  const heap = heapOf(member);
  return heap?.key === undefined ? 0 : heap.bytes / 2 ** 20;
}

function memoryRequirement(members: readonly Member[]): readonly Requirement[] {
  const [largest] = members.toSorted((left, right) => configuredMegabytes(right) - configuredMegabytes(left));
  const total = Math.ceil(members.reduce((sum, member) => sum + configuredMegabytes(member), 0));
  if (largest === undefined || total === 0) return [];
  const subject = total > Math.ceil(configuredMegabytes(largest)) ? "the heaps add up to" : "the heap is";
  const message = `${subject} ${total} MB, but the host has {detail} of memory`;
  const less = failure(memoryInsufficient, "warning", message, "reduce `jvm { heap }`, or add memory");
  const span = settingSpan(largest.jvm.get("heap") ?? largest.jvm.get("options"), largest.role);
  const claim = "the heaps fit into memory";
  return [{ test: "memory", arguments: [String(total)], claim, failures: { less }, service: undefined, span }];
}

/** Every init system runs SysV scripts, so those require nothing. */
export function initRequirements({ member, deployed }: ServiceContext): readonly ServiceRequirement[] {
  const { name } = member.init;
  if (name !== "systemd" && name !== "upstart") return [];
  const isChange = deployed?.init !== undefined && deployed.init !== name;
  // The outcome "none" usually passes, because an image that is being built has no init system yet. It fails only if the rollout
  // moves a deployed service to this init system.
  const others = ["systemd", "upstart", "sysvinit", ...(isChange ? ["none"] : [])].filter((actual) => actual !== name);
  const entries = others.map((actual) => {
    const message = actual === "none" ? `the host doesn't run ${name}` : `the host runs ${actual}, not ${name}`;
    const remedy = `set \`os\` and \`init\` to match the host, or boot it with ${name}`;
    // A service that is already deployed with this setting runs anyway, through its package's init script, so that is a warning.
    return [actual, failure(platformMismatch, errorIf(deployed === undefined || isChange), message, remedy)] as const;
  });
  const claim = `the host runs ${name}`;
  return [{ test: "init", arguments: [], claim, failures: Object.fromEntries(entries), span: member.node.span }];
}

const cgroupsVersions: readonly Cgroups[] = ["v1", "hybrid", "v2"];

/** Only for a daemon that uses cgroups. `hybrid` counts as v1 unless the daemon has a limit that distinguishes them. */
export function cgroupsRequirements({ member }: ServiceContext): readonly ServiceRequirement[] {
  const { node, role } = member;
  const declared = node.cgroups;
  if (declared === undefined || role.target.cgroups.length === 0) return [];
  // A limit lists the cgroups versions `on` which something doesn't work. These limits apply to the host's actual version, but
  // not to the declared one.
  const newLimits = (actual: Cgroups): readonly CgroupsLimit[] =>
    role.target.cgroups.filter(
      (limit) => limit.on.includes(actual) && !limit.on.includes(declared) && applies(limit, member),
    );
  const entries = cgroupsVersions
    .filter((actual) => (actual === "v2") !== (declared === "v2") || newLimits(actual).length > 0)
    .map((actual) => {
      // With `when`, a limit affects only one option. Without it, the daemon doesn't start.
      const isFatal = newLimits(actual).some(({ when }) => when === undefined);
      const message = `the host has cgroups ${actual}, not ${declared}${isFatal ? `, so ${daemonTitle(member)} doesn't start` : ""}`;
      const options = node.platform.kernelOptions?.[declared];
      const remedy = `set \`cgroups = ${actual}\`${options === undefined ? "" : `, or boot with the kernel options \`${options}\``}`;
      return [actual, failure(platformMismatch, errorIf(isFatal), message, remedy)] as const;
    });
  const claim = `the host has cgroups ${declared}`;
  return [{ test: "cgroups", arguments: [], claim, failures: Object.fromEntries(entries), span: node.span }];
}
