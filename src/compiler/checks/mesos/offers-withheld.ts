// offers-withheld: a framework that receives no offers, because no agent is eligible for it.
import { inVersionRange } from "../../catalog/version.ts";
import { advise, assignment, either, type Help } from "../../diagnostics/advice.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { membersOf, type Framework, type Member, settingOf } from "../../model/cluster.ts";
import { effectiveText, optionOf } from "../../model/member-settings.ts";
import { roleTitle } from "../../model/role-title.ts";
import { missingAbility } from "../../model/abilities.ts";
import { type Finding, declareCheck } from "../check.ts";
import { conditionAdvice } from "../member-advice.ts";
import { whileLeading } from "./some-leaders.ts";
import { groupBy } from "../../../support/group-by.ts";
import { regionOf } from "../../model/failure-domains.ts";
import { hasValue } from "../../model/option-values.ts";
import { settingSpan } from "../../model/spans.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";

export default declareCheck({
  code: "offers-withheld",
  severity: "error",
  existingFiles: {
    example: {
      "etc/mesos/zk": "zk://z1:2181,z2:2181,z3:2181/mesos",
      "etc/mesos-master/quorum": "1",
      "etc/mesos-slave/resources": "cpus(batch):2;mem(batch):2048",
      "etc/marathon/conf/mesos_role": "bacth",
    },
  },
  title: "framework without offers",
  why: `Masters don't offer every agent to every framework:

  - Agents with GPUs are offered only to frameworks with the GPU_RESOURCES capability, so that other tasks don't fill them. Since Mesos 1.4, \`filter_gpu_resources = false\` offers them to all frameworks.
  - Resources that are reserved for a role, by \`default_role\` or in \`resources\`, are only offered to frameworks with that role.
  - Agents in a different region from the masters are offered only to frameworks with the REGION_AWARE capability.
  - If masters have a \`whitelist\`, they only offer the agents whose \`hostname\` is on it.

If these rules exclude every agent, the framework registers and then waits indefinitely. No daemon logs an error; Marathon shows its apps as "Waiting". If this depends on which master or instance is the leader, it is a warning.

If some agents are reserved for a role that no framework uses, and a framework has a very similar role, one of the two names is probably misspelled. This is a warning.`,
  bad: `
cluster c { os = centos7  versions { mesos = 1.4.1  marathon = 1.4.13 } }
agents on a[1..2] {
  isolation          = [filesystem/linux, cgroups/devices, gpu/nvidia]
  nvidia_gpu_devices = [0, 1]
  resources { gpus = 2 }
}
framework marathon on m[1..2]
^^^^^^^^^^^^^^^^^^ all agents have GPUs`,
  good: ["m[1..2]", "m[1..2] { enable_features = [gpu_resources] }"],
  *run({ masters, agents, frameworks }) {
    const members = membersOf(agents);
    if (masters === undefined || members.length === 0) return;
    for (const framework of frameworks.filter(takesOffers)) {
      for (const instances of groupBy(framework.members, eligibilityKey).values()) {
        const [instance] = instances;
        // One eligible agent is enough.
        const withholding = masters.members.filter((each) =>
          members.every((agent) => reasonFor(agent, each, instance)),
        );
        const [master] = withholding;
        // Existing files may show only some of the agents.
        if (master === undefined || existingFilesAt(framework) !== undefined) {
          yield* checkSpelling(framework, instance, members, frameworks);
          continue;
        }
        const reasons = [...new Set(members.flatMap((agent) => reasonFor(agent, master, instance) ?? []))];
        const explanation = `all agents ${formatList(reasons, "or")}`;
        const finding = {
          span: framework.span,
          message: `${roleTitle(framework)} would get no offers, because ${explanation}`,
          label: explanation,
          help: reasons.includes(haveGpus) ? adviceForGpus(instance) : undefined,
        };
        yield withholding.length < masters.members.length
          ? whileLeading(withholding, masters, finding)
          : whileLeading(instances, framework, finding);
      }
    }
  },
});

/** Instances with the same key are eligible for the same agents. */
function eligibilityKey(instance: Member): string {
  return [roleOf(instance), ...["GPUs", "other regions"].map((name) => !missingAbility(instance, name))].join();
}

function* checkSpelling(
  framework: Framework,
  instance: Member,
  agents: readonly Member[],
  frameworks: readonly Framework[],
): Generator<Finding> {
  const own = roleOf(instance) ?? "*";
  if (own === "*") return;
  const reserved = [...new Set(agents.flatMap((agent) => [...rolesFor(agent, "cpus"), ...rolesFor(agent, "mem")]))];
  if (reserved.some((role) => isWithin(own, role))) return;
  const taken = membersOf(frameworks).flatMap((member) => roleOf(member) ?? []);
  const free = reserved.filter((role) => role !== "*" && !taken.some((each) => isWithin(each, role)));
  const near = nearest(own, free);
  // `team1` and `team2` are two roles.
  if (near === undefined || near.replace(/\d+/g, "") === own.replace(/\d+/g, "")) return;
  const setting = settingOf(instance, instance.role.target.contracts.registration?.role?.option ?? "");
  yield {
    span: settingSpan(setting, framework),
    severity: "warning",
    message: `${roleTitle(framework)} has the role ${own}, but agents are reserved for ${near}, which no framework has`,
    label: `did you mean \`${near}\`?`,
  };
}

const haveGpus = "have GPUs";

/** Why the agent is not offered; undefined if it is. */
function reasonFor(agent: Member, master: Member, instance: Member): string | undefined {
  if (isMissingFromWhitelist(agent, master)) return "are missing from the masters' `whitelist`";
  const isFiltered = hasGpus(agent) && hasValue(master, "filter_gpu_resources", "true") !== false;
  if (isFiltered && missingAbility(instance, "GPUs") !== undefined) return haveGpus;
  if (isInOtherRegion(agent, master) && missingAbility(instance, "other regions") !== undefined) {
    return "are in a different region from the masters";
  }
  return isReservedForOthers(agent, instance) ? "are reserved for other roles" : undefined;
}

function adviceForGpus(instance: Member): Help | undefined {
  const masters = assignment({ kind: "masters", name: "masters" }, "filter_gpu_resources", "false");
  const [need] = missingAbility(instance, "GPUs")?.unmet ?? [];
  return either([
    need?.is !== undefined && advise`add ${conditionAdvice(instance, need)}`,
    advise`set ${masters} for masters`,
  ]);
}

/** Daemons without a Mesos role, such as Mesos-DNS, don't register and need no offers. */
function takesOffers({ target }: Framework): boolean {
  return target.contracts.registration?.role !== undefined;
}

function isMissingFromWhitelist(agent: Member, master: Member): boolean {
  const whitelist = settingOf(master, "whitelist")?.value;
  const hostname = settingOf(agent, "hostname")?.text;
  if (whitelist?.kind !== "content" || hostname === undefined || typeof whitelist.text !== "string") return false;
  const hosts = whitelist.text.split("\n").map((line) => line.trim());
  return !hosts.includes(hostname);
}

/** Whether the cluster file declares GPUs for the agent. The agent may also detect undeclared GPUs. */
function hasGpus(agent: Member): boolean {
  if (optionOf(agent, "nvidia_gpu_devices") === undefined || agent.invalidOptions.has("resources")) return false;
  return reservationsOf(agent, "gpus").length > 0;
}

function isInOtherRegion(agent: Member, master: Member): boolean {
  const [own, other] = [regionOf(agent), regionOf(master)];
  return own !== undefined && other !== undefined && own !== other;
}

/** Whether all CPUs or all memory of an agent are reserved for roles other than the framework's. */
function isReservedForOthers(agent: Member, instance: Member): boolean {
  const own = roleOf(instance);
  if (own === undefined) return false;
  if (["resources", "default_role"].some((key) => agent.invalidOptions.has(key))) return false;
  const resources = settingOf(agent, "resources")?.value;
  if (resources !== undefined && resources.kind !== "pairs") return false;
  return ["cpus", "mem"].some((name) => rolesFor(agent, name).every((each) => each !== "*" && !isWithin(own, each)));
}

/** The framework's Mesos role. Undefined if it is unknown or the framework can have several. */
function roleOf(instance: Member): string | undefined {
  const { role } = instance.role.target.contracts.registration ?? {};
  if (role === undefined || !inVersionRange(role, instance.version) || instance.invalidOptions.has(role.option))
    return undefined;
  return effectiveText(instance, role.option) ?? "*";
}

/** The roles that an agent's resource is offered to. An undeclared resource is detected and gets the default role. */
function rolesFor(agent: Member, resource: string): readonly string[] {
  const roles = reservationsOf(agent, resource);
  return roles.length === 0 ? [effectiveText(agent, "default_role") ?? "*"] : roles;
}

function isWithin(role: string, parent: string): boolean {
  return role === parent || role.startsWith(`${parent}/`);
}

/** The roles that a resource is reserved for: `*` if unreserved, and empty if the resource isn't declared. */
function reservationsOf(agent: Member, resource: string): readonly string[] {
  const value = settingOf(agent, "resources")?.value;
  if (value?.kind !== "pairs") return [];
  return value.pairs.flatMap(({ name, text }) => {
    const [, found, role] = /^([^(]+)(?:\((.+)\))?$/.exec(name) ?? [];
    return found === resource && Number(text) !== 0 ? [role ?? effectiveText(agent, "default_role") ?? "*"] : [];
  });
}
