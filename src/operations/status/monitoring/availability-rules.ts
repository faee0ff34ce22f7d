// The alerts on unavailable services, quorums and leaders. They all read one recorded series per service.
import { pluralize } from "../../../compiler/diagnostics/wording.ts";
import type { Member, Role } from "../../../compiler/model/cluster.ts";
import { effectiveValue, numericValue } from "../../../compiler/model/member-settings.ts";
import { portsOf } from "../../../compiler/model/network/ports.ts";
import { readGroups } from "../../../compiler/model/quorum.ts";
import { majority } from "../../../compiler/model/voters.ts";
import { reportsLeader } from "../problems/find-problems.ts";
import {
  alertNode,
  endpointNames,
  endpointSeries,
  freshOutput,
  ifFresh,
  labelsOf,
  nodeMatchers,
  statusSeries,
  type Alert,
  type RecordingRule,
  type Rule,
  type RuleContext,
} from "./rule.ts";
import { jobName, series } from "./series.ts";

/** 1 if the service is healthy, 0 if it is unhealthy or unreachable, and absent without a result. */
export const availableName = "mesosc:service_available";

const prefixes: Readonly<Record<Role["kind"], string>> = {
  ensemble: "ZooKeeper",
  masters: "MesosMaster",
  agents: "MesosAgent",
  framework: "MesosFramework",
};

export function* availabilityRules(context: RuleContext): Iterable<Rule> {
  const { cluster, role } = context;
  // `status` can't probe a service without a port.
  if (role.members.some((member) => portsOf(member).length === 0)) return;
  yield { record: availableName, expr: availability(context) };
  yield downAlert(context);
  if (role.kind !== "agents") yield* quorumRules(context);
  const count = role.members.length;
  const unknown = `${count} - (count(${available(context)}) or vector(0)) > 0`;
  const hasEndpoint = endpointNames(role) !== undefined;
  yield {
    alert: `${prefixes[role.kind]}HealthUnknown`,
    // Stale output has its own alert.
    expr: hasEndpoint ? unknown : `${unknown}\nand on () ${freshOutput(cluster, "services")}`,
    for: "10m",
    severity: "warning",
    summary: `The health of {{ $value }} of ${pluralize(count, "service")} is unknown`,
    description: hasEndpoint
      ? `Update the targets of the job ${jobName(cluster, role)} from \`mesosc client-config --for prometheus\`.`
      : "The other alerts can't detect their failure. Run `mesosc status` to see why the health check has no result.",
  };
}

function available(context: RuleContext, members: readonly Member[] = context.role.members): string {
  return series(availableName, labelsOf(context), ...nodeMatchers(context, members));
}

function availability(context: RuleContext): string {
  const { cluster, role } = context;
  const names = endpointNames(role);
  if (names !== undefined) {
    // A server without a quorum still answers scrapes, but its gauges disappear.
    const gauge = endpointSeries(context, role.members.length > 1 ? names.inQuorum : names.serving);
    return `group by (node) (${gauge})\nor 0 * group by (node) (${endpointSeries(context, "up")})`;
  }
  const byPrecedence = [
    ...(role.kind === "agents" ? [statusSeries(context, "mesosc_agent_registered")] : []),
    statusSeries(context, "mesosc_service_healthy"),
    // A host that has lost power doesn't refuse connections, so its state is `unknown`.
    `0 * ${statusSeries(context, "mesosc_service_state", 'state=~"unknown|starting"')}`,
  ];
  return `max by (node) (${ifFresh(byPrecedence.join("\nor "), cluster)})`;
}

function downAlert(context: RuleContext): Alert {
  const { kind, members, target } = context.role;
  if (kind === "agents") {
    return {
      alert: "MesosAgentsMissing",
      expr: `count(${available(context)} == 0)`,
      for: "5m",
      severity: "warning",
      summary: `Missing {{ $value }} of ${pluralize(members.length, "agent")}`,
      description: "The agents are down, unreachable or not registered with the leading master. Run `mesosc status`.",
    };
  }
  return {
    alert: kind === "ensemble" ? "ZooKeeperServerDown" : `${prefixes[kind]}Down`,
    expr: `${available(context)} == 0`,
    for: "2m",
    severity: "warning",
    summary: `${target.title} on ${alertNode} is down, unreachable or not ready`,
    description: `Run \`mesosc status --node ${alertNode}\`.`,
  };
}

/** Conditions in PromQL. A voter whose health is unknown doesn't count as failed. */
interface Quorum {
  readonly recordingRules: readonly RecordingRule[];
  readonly lost: string;
  /** Undefined if the healthy role already tolerates no failure, which `check` reports. */
  readonly atRisk: string | undefined;
  readonly requires: string;
}

function* quorumRules(context: RuleContext): Iterable<Rule> {
  const { cluster, role } = context;
  const voters = role.members.filter(({ observer }) => !observer);
  const { recordingRules, lost, atRisk, requires } = weightedQuorum(context, voters) ?? countedQuorum(context, voters);
  yield* recordingRules;
  if (atRisk !== undefined && role.kind !== "framework") {
    yield {
      alert: `${prefixes[role.kind]}QuorumAtRisk`,
      expr: atRisk,
      for: "5m",
      severity: "critical",
      summary: "One failure away from losing quorum",
      description: `A quorum requires ${requires}. Don't restart a healthy member. Run \`mesosc status\`.`,
    };
  }
  const leaders = `max(${ifFresh(statusSeries(context, "mesosc_role_leaders"), cluster)})`;
  const ofOthers = reportsLeader(role) ? `${lost}\nor ${leaders} == 0` : lost;
  yield {
    alert: `${prefixes[role.kind]}NoLeader`,
    // A ZooKeeper server serves only while it has a leader, even one that Prometheus can't reach.
    expr: role.kind === "ensemble" ? `${lost}\nunless max(${available(context)}) == 1` : ofOthers,
    for: "1m",
    severity: "critical",
    summary: `${role.target.title} has no leader, or is unreachable`,
    description: `A leader requires ${requires}. Run \`mesosc status\`.`,
  };
}

function countedQuorum(context: RuleContext, voters: readonly Member[]): Quorum {
  const { kind } = context.role;
  const [first] = voters;
  const configured = first && numericValue(effectiveValue(first, "quorum"));
  const required = kind === "ensemble" ? majority(voters.length) : ((kind === "masters" ? configured : undefined) ?? 1);
  const tolerated = voters.length - required;
  const failed = `count(${available(context, voters)} == 0)`;
  return {
    recordingRules: [],
    lost: `${failed} > ${tolerated}`,
    atRisk: tolerated > 0 ? `${failed} == ${tolerated}` : undefined,
    requires: `${required} of ${pluralize(voters.length, kind === "framework" ? "instance" : "voter")}`,
  };
}

/** Undefined unless the ensemble has a hierarchical quorum. */
function weightedQuorum(context: RuleContext, voters: readonly Member[]): Quorum | undefined {
  const options = Array.from(voters[0]?.settings ?? [], ([name, { text }]) => [name, text] as const);
  const { groups, weightOf } = readGroups(options);
  if (context.role.kind !== "ensemble" || groups.length === 0) return undefined;
  const record = "mesosc:available_weight";
  const weighted = voters.filter(({ id }) => weightOf([String(id)]) > 0);
  const recordingRules = weighted.map((voter) => ({
    record,
    expr: `${weightOf([String(voter.id)])} * (max(${available(context, [voter])}) or vector(1))`,
    labels: { node: voter.node.name },
  }));
  const tallies = groups.map((ids) => {
    const members = weighted.filter(({ id }) => ids.includes(String(id)));
    return { weights: series(record, labelsOf(context), ...nodeMatchers(context, members)), half: weightOf(ids) / 2 };
  });
  const majorities = tallies.map(({ weights, half }) => `(sum(${weights}) > bool ${half})`).join("\n+ ");
  // The group has its majority, and would lose it with its heaviest remaining server.
  const fragile = tallies.map(({ weights, half }) => `(sum(${weights}) > ${half}) - max(${weights}) <= ${half}`);
  const required = majority(groups.length);
  return {
    recordingRules,
    lost: `${majorities} < ${required}`,
    atRisk: `${majorities} == ${required}\nand (${fragile.join("\nor ")})\nand min(${available(context, weighted)}) == 0`,
    requires: `more than half of the weight in ${required} of ${pluralize(groups.length, "group")}`,
  };
}
