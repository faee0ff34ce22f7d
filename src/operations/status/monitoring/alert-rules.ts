// Generates a Prometheus rule file, with a group for each role and one for the output of `mesosc status`.
//
// This folder connects a cluster to Prometheus. The metrics come from the daemons' own endpoints (`metrics = true`), or from the
// output of `mesosc status --format prometheus`. For the ensemble `main` of the cluster `prod`, without endpoints:
//
//     status-metrics.ts       prints a metric per service    mesosc_service_healthy{cluster="prod",role="main",…} 0
//     availability-rules.ts   records it under one name      mesosc:service_available
//                             alerts on that series          ZooKeeperServerDown, if it is 0 for 2 minutes
//     this file               groups and labels the rules    the group `prod/main`
//
// The other `…-rules.ts` files add more alerts, and scrape-config.ts lists the endpoints. series.ts has the shared names.
//
// The label `source` is "hosts" for an output of `status --ssh`, and "services" without `--ssh`. The rules ignore an outdated
// output, and MesoscStatusStale reports it.
import { dump } from "js-yaml";
import type { Cluster, Member, Role } from "../../../compiler/model/cluster.ts";
import { formatTime } from "../../../compiler/model/timing.ts";
import { tlsPortsOf } from "../probe/tls-ports.ts";
import { certificateRules } from "./certificate-rules.ts";
import { availabilityRules, availableName } from "./availability-rules.ts";
import { loadRules } from "./load-rules.ts";
import { endpointNames, endedOutput, freshOutput, ifFresh, labelsOf, sources, type Alert, type Rule } from "./rule.ts";
import { jobName, monitoredRoles, series, type Labels, type Source } from "./series.ts";
import { serverRules } from "./server-rules.ts";

export function alertRules(cluster: Cluster): string {
  const roles = monitoredRoles(cluster).filter(({ members }) => members.length > 0);
  const groups = roles.map((role) => {
    const context = { cluster, role };
    const name = jobName(cluster, role);
    const rules = [
      ...availabilityRules(context),
      ...(role.kind === "ensemble" ? [...serverRules(context), ...loadRules(context)] : []),
    ];
    return { name, rules: rules.map((rule) => ruleYaml(rule, name, labelsOf(context))) };
  });
  const required = requiredSources(roles);
  const ofStatus = required.flatMap((source) =>
    statusRules(cluster, source).map((rule) => ruleYaml(rule, cluster.name, { cluster: cluster.name, source })),
  );
  const hasOptionalSource = !required.includes("hosts") && roles.some(({ kind }) => kind === "ensemble");
  if (hasOptionalSource) {
    const rule = staleRule("hosts", endedOutput(cluster, "hosts"));
    ofStatus.push(ruleYaml(rule, cluster.name, { cluster: cluster.name, source: "hosts" }));
  }
  if (roles.some(hasTls))
    ofStatus.push(...certificateRules(cluster).map((rule) => ruleYaml(rule, cluster.name, { cluster: cluster.name })));
  groups.push({ name: cluster.name, rules: ofStatus });
  const inputs = required.map(describeOutput);
  if (roles.some((role) => endpointNames(role) !== undefined))
    inputs.unshift("the scrape targets from `mesosc client-config --for prometheus`");
  return [
    `# Alert rules for cluster ${cluster.name}. Generate them again when the cluster file changes.`,
    ...inputs.map((input) => `# Requires ${input}.`),
    ...(hasOptionalSource
      ? [`# Only a few alerts, such as ZooKeeperDataCorrupt, require ${describeOutput("hosts")}.`]
      : []),
    dump({ groups: groups.filter(({ rules }) => rules.length > 0) }, { lineWidth: -1, noRefs: true }),
  ].join("\n");
}

function describeOutput(source: Source): string {
  return `the output of \`${sources[source].command}\`, ${sources[source].schedule}`;
}

function requiredSources(roles: readonly Role[]): readonly Source[] {
  const required: Source[] = [];
  if (roles.some((role) => endpointNames(role) === undefined)) required.push("services");
  if (roles.some(({ members }) => members.some(needsSsh))) required.push("hosts");
  // Either source has the certificates.
  return required.length === 0 && roles.some(hasTls) ? ["services"] : required;
}

function hasTls({ members }: Role): boolean {
  return members.some((member) => tlsPortsOf(member).length > 0);
}

/** Whether it has backups, or a certificate that no reachable port presents. */
function needsSsh(member: Member): boolean {
  const ports = tlsPortsOf(member);
  const isOpen = member.node.firewall === undefined;
  const reachable = ports.filter(({ reach }) => reach === "clients" || (reach === "cluster" && isOpen));
  const readable = new Set(reachable.map(({ store }) => store.path));
  return member.backup !== undefined || ports.some(({ store }) => !readable.has(store.path));
}

function staleRule(source: Source, expr: string): Alert {
  const { command, schedule, maxSeconds } = sources[source];
  return {
    alert: "MesoscStatusStale",
    expr,
    for: "5m",
    severity: source === "services" ? "critical" : "warning",
    summary: `The metrics of \`mesosc status\` are missing, or older than ${formatTime(maxSeconds * 1000)}`,
    description: `The alerts that use them can't fire. Check that \`${command}\` runs ${schedule}, and that its output is scraped with \`honor_labels: true\`.`,
  };
}

function statusRules(cluster: Cluster, source: Source): readonly Alert[] {
  const { command } = sources[source];
  const problems = ifFresh(series("mesosc_service_problems", { cluster: cluster.name, source }), cluster, source);
  const unavailable = `${series(availableName, { cluster: cluster.name })} == 0`;
  return [
    staleRule(source, `absent(${freshOutput(cluster, source)})`),
    {
      alert: "MesoscProblems",
      // Unavailable services have their own alerts.
      expr: `count by (role) (max by (role, node) (${problems}) > 0\nunless on (role, node) ${unavailable})`,
      for: "1h",
      severity: "warning",
      summary: "Drift or other problems in {{ $value }} of the services of {{ $labels.role }}",
      description: `Run \`${command.replace(" --format prometheus", "")}\`.`,
    },
  ];
}

/** The labels keep the series and alerts of several roles and clusters apart. */
function ruleYaml(rule: Rule, subject: string, labels: Labels): object {
  if ("record" in rule) return { ...rule, labels: { ...labels, ...rule.labels } };
  const { severity, summary, description, ...condition } = rule;
  return {
    ...condition,
    labels: { severity, ...labels },
    annotations: { summary: `${subject}: ${summary}`, description },
  };
}
