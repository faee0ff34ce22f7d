// requirement-unmet: a role that lacks a setting that another role requires.
import { inVersionRange } from "../../catalog/version.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { type Cluster, type Member, type Role, settingOf } from "../../model/cluster.ts";
import { targetAdvice } from "../member-advice.ts";
import { nodeNames, daemonTitle, roleTitle } from "../../model/role-title.ts";
import { formatCondition, type Condition } from "../../catalog/condition.ts";
import type { Demand } from "../../targets/facts/contracts.ts";
import { spanText, type Span } from "../../text/source.ts";
import { missingAbility } from "../../model/abilities.ts";
import { meets } from "../../model/conditions.ts";
import { type Finding, declareCheck } from "../check.ts";
import { authenticationHelp } from "./authentication-help.ts";
import { settingSpan, spellWritten } from "../../model/spans.ts";
import { usesEnsemble } from "../../model/clients/zk-uses.ts";
import { advise, assignment, type Advice } from "../../diagnostics/advice.ts";
import { existingFilesAt, spell, spellMarked } from "../../diagnostics/spell.ts";

export default declareCheck({
  code: "requirement-unmet",
  severity: "error",
  appliesDuringRollout: true,
  existingFiles: { about: "daemon" },
  title: "setting required by another role",
  why: `Some settings only work if other roles have a matching one. If masters require authentication, agents need a credential, and frameworks a principal and a secret. Otherwise all services run, but the cluster stays empty. The reason appears only in the leading master's log, such as "Refusing registration of agent at slave(1)@10.0.0.4:5051 because it is not authenticated".

Conversely, masters without a \`domain\` ignore agents that have one. M3s runs all its tasks in Docker containers, so mesosc warns if no agent has the Docker containerizer.`,
  bad: `
masters on m[1..3] {
  authenticate_agents = true
  credentials         = [{ principal: "agent", secret: secret("env:AGENT_SECRET") }]
}
agents on a[1..2]
^^^^^^ requires \`credential\``,
  good: ["a[1..2]", 'a[1..2] { credential = { principal: "agent", secret: secret("env:AGENT_SECRET") } }'],
  context: { environment: { AGENT_SECRET: "s3cr3t" } },
  *run(cluster) {
    for (const role of cluster.roles) {
      for (const demand of role.target.contracts.demands ?? []) yield* checkDemand(demand, role, cluster);
    }
  },
});

function* checkDemand(demand: Demand, by: Role, cluster: Cluster): Generator<Finding> {
  const { ability, of, otherwise, ifListed = false } = demand;
  const cause = causeOf(demand, by);
  if (cause === undefined) return;
  const isAble = (member: Member): boolean => missingAbility(member, ability) === undefined;
  if (demand.anyMember === true && cluster.roles.some(({ kind, members }) => kind === of && members.some(isAble)))
    return;
  for (const role of cluster.roles) {
    if (ifListed && role.target.contracts.abilities?.[ability] === undefined) continue;
    if (role.kind !== of || (by.kind === "ensemble" && !usesEnsemble(role, by, cluster))) continue;
    const without = role.members.filter((member) => !isAble(member));
    const [member] = without;
    const lack = member && missingAbility(member, ability);
    if (member === undefined || lack === undefined) continue;
    const isPossible = lack.unmet.length > 0;
    const needs = formatConditions(lack.unmet, role);
    const nodes = without.length === role.members.length ? [] : nodeNames(without);
    const where = nodes.length === 0 ? "" : ` on ${formatList(nodes)}`;
    const example = isPossible ? lack.ability?.example : undefined;
    const authentication = ability === "authentication" ? authenticationHelp(member, cluster) : undefined;
    yield {
      span: role.span,
      nodes,
      severity: demand.severity ?? "error",
      message: `${cause.subject} requires ${isPossible ? `${needs} for ${roleTitle(role)}${where}` : `${ability}, which ${daemonTitle(member)} does not support`}`,
      label: isPossible ? `requires ${needs}` : `no support for ${ability}`,
      help:
        example === undefined
          ? (authentication ?? saslHelp(demand, by) ?? `otherwise ${otherwise}`)
          : targetAdvice(cluster, member, `add \`${example}\``),
      related: [{ span: cause.span, message: "required here" }],
    };
  }
}

/** For an ensemble that requires SASL. Mesos authenticates with the `digest` scheme, which the servers don't have to declare. */
function saslHelp(demand: Demand, by: Role): Advice | undefined {
  const option = "sessionRequireClientSASLAuth";
  if (demand.if?.[0]?.option !== option || existingFilesAt(by) !== undefined) return undefined;
  const optional = assignment(by, option, "false");
  return advise`make authentication optional with ${optional} in ${roleTitle(by)};
otherwise ${demand.otherwise};
to protect the masters' znodes, write credentials in their \`zk\`, as in \`"mesos:\${password}@${by.name}/mesos"\`; that works without \`users\``;
}

/** The setting or variable that causes a demand, such as `authenticate_agents = true`, or else the role itself. */
function causeOf(demand: Demand, role: Role): { readonly subject: string; readonly span: Span } | undefined {
  const title = roleTitle(role);
  if (demand.if === undefined)
    return role.members.some(({ version }) => inVersionRange(demand, version))
      ? { subject: title, span: role.span }
      : undefined;
  for (const condition of demand.if) {
    for (const member of role.members) {
      const setting = settingOf(member, condition.option);
      const variable = member.environment.find(({ name }) => name === condition.option);
      if ((setting ?? variable) === undefined) continue;
      if (!inVersionRange(demand, member.version) || meets(member, condition) !== true) continue;
      if (variable !== undefined)
        return {
          subject: `${spell(variable.keySpan, variable.name, String(variable.text))} of ${title}`,
          span: variable.keySpan,
        };
      // `users` and `kerberos` imply an option that the user hasn't written.
      const [section] = role.kind === "ensemble" && setting?.origin.kind === "derived" ? setting.origin.from : [];
      if (section !== undefined) return { subject: `${spell(section, spanText(section))} of ${title}`, span: section };
      const text = setting?.value.kind === "boolean" ? setting.text : undefined;
      return {
        subject: `${setting ? spellWritten(setting, text) : ""} of ${title}`,
        span: settingSpan(setting, role),
      };
    }
  }
  return undefined;
}

function formatConditions(conditions: readonly Condition[], role: Role): string {
  return formatList(
    conditions.map((condition) =>
      condition.not === undefined
        ? spellMarked(role, `\`${formatCondition(condition)}\``)
        : `a ${spell(role, condition.option ?? "")} other than ${condition.not}`,
    ),
  );
}
