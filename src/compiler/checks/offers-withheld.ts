// offers-withheld: a framework that gets no offers, because masters withhold every agent from it.
import { listOf } from "../catalog/condition.ts";
import { inEra } from "../catalog/release.ts";
import { nearest } from "../diagnostics/nearest.ts";
import { formatList } from "../diagnostics/wording.ts";
import { membersOf, type Framework, type Member, settingOf } from "../model/cluster.ts";
import { effectiveText, optionOf } from "../model/effective-text.ts";
import { roleTitle } from "../model/role-title.ts";
import { lackOf } from "../model/abilities.ts";
import { type Finding, declareCheck } from "./check.ts";
import { regionOf } from "../model/fault-domain.ts";
import { hasValue } from "../model/option-values.ts";
import { settingSpan } from "../model/spans.ts";

export default declareCheck({
  code: "offers-withheld",
  severity: "error",
  title: "framework without offers",
  why: `Masters don't offer every agent to every framework:

- Agents with GPUs are only offered to frameworks with the GPU_RESOURCES capability, so that other tasks don't fill them. Masters since 1.4 offer them to everybody with \`filter_gpu_resources = false\`.
- Resources that are reserved for a role, by \`default_role\` or in \`resources\`, are only offered to frameworks with that role.
- Agents in another region than the masters are only offered to frameworks with the REGION_AWARE capability.
- If masters have a \`whitelist\`, they only offer the agents whose \`hostname\` is on it.

If that applies to all agents, the framework registers and then waits forever. No program logs an error; Marathon shows its apps as "Waiting".

If some agents are reserved for a role that no framework has, and the role of a framework is almost the same, one of the two is probably misspelled.`,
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
  contracts: [
    {
      option: "filter_gpu_resources",
      of: "masters",
      others: "frameworks",
      need: "support for GPUs, if all agents have some",
    },
    { option: "whitelist", of: "masters", others: "agents", need: "a `hostname` that is on it" },
    {
      option: "domain",
      of: "masters",
      others: "frameworks",
      need: "support for other regions, if all agents are in one",
    },
    {
      option: "default_role",
      of: "agents",
      others: "frameworks",
      need: "the same role, if no resources are for everybody",
    },
    {
      option: "resources",
      of: "agents",
      others: "frameworks",
      need: "the role that they are reserved for, if none are for everybody",
    },
  ],
  *run({ masters, agents, frameworks }) {
    const members = membersOf(agents);
    const [master] = masters?.members ?? [];
    if (master === undefined || members.length === 0) return;
    for (const framework of frameworks.filter(takesOffers)) {
      const [instance] = framework.members;
      if (instance === undefined) continue;
      // One agent that is offered is enough.
      if (!members.every((agent) => reasonFor(agent, master, instance))) {
        yield* checkSpelling(framework, instance, members, frameworks);
        continue;
      }
      const reasons = [...new Set(members.flatMap((agent) => reasonFor(agent, master, instance) ?? []))];
      const explanation = `all agents ${formatList(reasons).replaceAll(" and ", " or ")}`;
      yield {
        span: framework.span,
        message: `${roleTitle(framework)} would get no offers, because ${explanation}`,
        label: explanation,
        help: reasons.includes(haveGpus) ? adviceForGpus(instance) : undefined,
      };
    }
  },
});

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
  const taken = frameworks.flatMap(({ members: [first] }) => (first && roleOf(first)) ?? []);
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
  if (isMissingFromWhitelist(agent, master)) return "are missing from `whitelist` of masters";
  const isFiltered = hasGpus(agent) && hasValue(master, "filter_gpu_resources", "true") !== false;
  if (isFiltered && lackOf(instance, "GPUs") !== undefined) return haveGpus;
  if (isInOtherRegion(agent, master) && lackOf(instance, "other regions") !== undefined) {
    return "are in another region than the masters";
  }
  return isReservedForOthers(agent, instance) ? "are reserved for other roles" : undefined;
}

function adviceForGpus(instance: Member): string {
  const masters = "set `filter_gpu_resources = false` for masters";
  const [need] = lackOf(instance, "GPUs")?.unmet ?? [];
  return need?.is === undefined ? masters : `add \`${need.option} = [${listOf(need.is).join(", ")}]\`, or ${masters}`;
}

/** Programs without a role, such as Mesos-DNS, don't register, and need no offers. */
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

/** Whether the cluster file says that the agent has GPUs. The agent may also detect some. */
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

/** The only role of a framework; undefined if it is unknown, or can have several. */
function roleOf(instance: Member): string | undefined {
  const { role } = instance.role.target.contracts.registration ?? {};
  if (role === undefined || !inEra(role, instance.release) || instance.invalidOptions.has(role.option))
    return undefined;
  return effectiveText(instance, role.option) ?? "*";
}

/** The roles that can get a resource of an agent, which detects it if the cluster file doesn't have it. */
function rolesFor(agent: Member, resource: string): readonly string[] {
  const roles = reservationsOf(agent, resource);
  return roles.length === 0 ? [effectiveText(agent, "default_role") ?? "*"] : roles;
}

function isWithin(role: string, parent: string): boolean {
  return role === parent || role.startsWith(`${parent}/`);
}

/** The roles that a resource is reserved for, `*` if it is for everybody; empty if there is no such resource in the cluster file. */
function reservationsOf(agent: Member, resource: string): readonly string[] {
  const value = settingOf(agent, "resources")?.value;
  if (value?.kind !== "pairs") return [];
  return value.pairs.flatMap(({ name, text }) => {
    const [, found, role] = /^([^(]+)(?:\((.+)\))?$/.exec(name) ?? [];
    return found === resource && Number(text) !== 0 ? [role ?? effectiveText(agent, "default_role") ?? "*"] : [];
  });
}
