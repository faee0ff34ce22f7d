// The rules of a firewall as the settings of its bundle: `main peers` is `2888/tcp from 10.0.0.1-10.0.0.3`.
// The playbook reads the same notation (mesosc_rollout/inputs/firewall_rules.py).
import { tryTo } from "../../support/try-to.ts";
import { mergeAddresses } from "../catalog/address-ranges.ts";
import type { BundleRecord, RecordText } from "./record.ts";

export const firewallSuffix = "-firewall";

/** The playbook adds this setting to the state file until it has closed the ports. */
export const temporaryRules = "temporary rules";

interface Rule {
  /** `2181/tcp`, `31000-32000/udp`, or `dynamic/tcp` for the kernel's range of random ports. */
  readonly ports: readonly string[];
  readonly sources: readonly string[];
}

/** The name of the cluster's firewall bundle, and of the service that loads it. */
export function firewallName(cluster: string): string {
  return cluster.replaceAll(/[^\w-]/g, "_") + firewallSuffix;
}

export function firewallScriptPath(cluster: string): string {
  return `/etc/mesosc/${firewallName(cluster)}.sh`;
}

/**
 * The script that prevents a service from starting without the table. The dot distinguishes it from the start guard of an
 * instance such as `zookeeper-firewall`.
 */
export function firewallGuardPath(service: string): string {
  return `/etc/mesosc/${service}.firewall-guard.sh`;
}

/**
 * A line of shell code that is the same with and without a firewall, so that enabling or removing one changes no file of the
 * service, and doesn't restart it.
 */
export function firewallGuardCommand(service: string): string {
  const path = firewallGuardPath(service);
  return `[ ! -e ${path} ] || /bin/sh ${path}`;
}

export function isFirewall({ name }: Pick<BundleRecord, "name">): boolean {
  return name.endsWith(firewallSuffix);
}

export function printRule({ ports, sources }: Rule): string {
  return `${[...new Set(ports)].join(", ")} from ${mergeAddresses(sources).join(", ") || "nowhere"}`;
}

/** Undefined if the value is no rule. */
export function parseRule(text: RecordText | undefined): Rule | undefined {
  const [ports, sources] = typeof text === "string" ? text.split(" from ") : [];
  if (ports === undefined || sources === undefined) return undefined;
  return { ports: ports.split(", "), sources: sources === "nowhere" ? [] : sources.split(", ") };
}

/** Whether a setting of a firewall changes from no rule to a rule for the kernel's range of random ports. */
export function addsDynamicRule({
  before,
  after,
}: Partial<Record<"before" | "after", RecordText | undefined>>): boolean {
  return before === undefined && typeof after === "string" && after.startsWith("dynamic/");
}

/** Whether `outer` is known to have all ports and sources of `inner`. */
export function covers(outer: RecordText | undefined, inner: RecordText | undefined): boolean {
  const [left, right] = [parseRule(outer), parseRule(inner)];
  if (left === undefined || right === undefined) return inner === undefined;
  const union = { ports: [...left.ports, ...right.ports], sources: [...left.sources, ...right.sources] };
  return tryTo(() => printRule(union)) === outer;
}
