// Compares the agents and frameworks that are registered with the leading master with the cluster file.
import { diagnose } from "../../../compiler/diagnostics/code.ts";
import type { Cluster, Role } from "../../../compiler/model/cluster.ts";
import { frameworkName } from "../../../compiler/model/health.ts";
import { agentUnknown, serviceUnregistered, statusUnknown } from "../codes.ts";
import { isObject, itemsOf } from "../../../support/json.ts";
import { isAt } from "../probe/service.ts";
import { isResponding, type Problem, type Registration, type ServiceStatus } from "../status.ts";

export interface RegisteredAgents {
  readonly agents: ReadonlyMap<ServiceStatus, Registration>;
  readonly problems: readonly Problem[];
}

export function registeredAgents(
  cluster: Cluster,
  services: readonly ServiceStatus[],
  master: ServiceStatus,
): RegisteredAgents {
  const asked = services.filter(({ service }) => service.member.role.kind === "agents");
  const wereAllProbed = asked.length === cluster.agents.reduce((count, { members }) => count + members.length, 0);
  const byPlace = agentsByPlace(asked);
  const agents = new Map<ServiceStatus, Registration>();
  const problems: Problem[] = [];
  const listed = itemsOf(master.probe.facts.agents).filter(isObject);
  for (const { pid, hostname, drain_info: drain, deactivated, active } of listed) {
    const isDraining = drain !== undefined || deactivated === true;
    // The leader keeps listing a lost agent for a while.
    if (active === false && !isDraining) continue;
    const place = String(pid).replace(/^.*@/, "");
    const port = place.replace(/^.*:/, "");
    const agent = byPlace.get(place) ?? byPlace.get(`${String(hostname)}:${port}`);
    if (agent !== undefined) agents.set(agent, { isDraining });
    else if (wereAllProbed) {
      const span = cluster.agents[0]?.span ?? cluster.span;
      problems.push({ diagnostic: diagnose(agentUnknown, span, { agent: place }) });
    }
  }
  for (const agent of asked) {
    if (isResponding(agent) && !agents.has(agent)) problems.push(unregistered(agent, master));
  }
  return { agents, problems };
}

/** Keyed by `HOST:PORT`, for every name and address of each agent's host. */
function agentsByPlace(agents: readonly ServiceStatus[]): ReadonlyMap<string, ServiceStatus> {
  const byPlace = new Map<string, ServiceStatus>();
  for (const agent of agents) {
    const { service, probe } = agent;
    for (const host of [...service.names, probe.reached]) {
      if (host !== undefined) byPlace.set(`${host}:${service.endpoint?.port ?? ""}`, agent);
    }
  }
  return byPlace;
}

/** Only the leading instance of a framework registers. */
export function frameworkProblems(
  byRole: ReadonlyMap<Role, readonly ServiceStatus[]>,
  master: ServiceStatus,
): readonly Problem[] {
  const { frameworks, frameworkCount } = master.probe.facts;
  if (!Array.isArray(frameworks)) return [];
  const active = activeFrameworks(master);
  const names = new Set(active.map(({ name }) => name));
  // The list has only the frameworks that the principal is allowed to view.
  const hasHidden =
    typeof frameworkCount === "number" ? frameworkCount > active.length : master.probe.state === "closed";
  const problems: Problem[] = [];
  for (const [{ target }, members] of byRole) {
    const candidates = members.filter((each) =>
      target.status.connectOnly === true ? isResponding(each) : each.probe.leads,
    );
    for (const candidate of candidates) {
      const name = frameworkName(candidate.service.member);
      if (name === undefined || names.has(name)) continue;
      const remedy = `read its log, or run \`mesosc restart ${candidate.service.desired.name}\``;
      problems.push(hasHidden ? maybeHidden(candidate) : unregistered(candidate, master, remedy));
    }
  }
  return problems;
}

/** Marks the leaders of frameworks that are probed only by connecting: the leader is the registered instance. */
export function withRegisteredLeaders(services: readonly ServiceStatus[]): readonly ServiceStatus[] {
  const frameworks = services.filter(({ probe }) => probe.leads).flatMap(activeFrameworks);
  return services.map((status) => {
    const { service, probe } = status;
    if (service.member.role.target.status.connectOnly !== true || !isResponding(status)) return status;
    const name = frameworkName(status.service.member);
    const { pid, hostname } = frameworks.find((each) => name !== undefined && each["name"] === name) ?? {};
    // The port in `pid` is that of the scheduler's driver.
    const hosts = [pid, hostname].filter((each) => typeof each === "string").map((each) => each.replace(/:\d+$/, ""));
    return hosts.some((host) => isAt(service, host, probe.reached))
      ? { ...status, probe: { ...probe, leads: true } }
      : status;
  });
}

function activeFrameworks(master: ServiceStatus): readonly Readonly<Record<string, unknown>>[] {
  const frameworks = itemsOf(master.probe.facts.frameworks).filter(isObject);
  return frameworks.filter((each) => each["active"] !== false);
}

function unregistered(status: ServiceStatus, master: ServiceStatus, remedy?: string): Problem {
  const { node, desired, member } = status.service;
  const data = { service: desired.name, node: node.name, master: master.service.node.name, remedy };
  return { status, diagnostic: diagnose(serviceUnregistered, member.span, data) };
}

function maybeHidden(status: ServiceStatus): Problem {
  const { node, desired, member } = status.service;
  const why = "`view_frameworks` in the masters' `acls` hides whether it is registered";
  return { status, diagnostic: diagnose(statusUnknown, member.span, { service: desired.name, node: node.name, why }) };
}
