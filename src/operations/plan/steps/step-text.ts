// Describes a step in one sentence, for the plan and as the name of its play in the playbook.
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { handoverText } from "./handovers.ts";
import { kindOf } from "./step-kinds.ts";
import type { Dependent, Step } from "./step.ts";

export interface NameStyle {
  readonly service: (name: string) => string;
  readonly nodes: (names: readonly string[]) => string;
}

/** `zk[1..3]` */
const plain: NameStyle = { service: (name) => name, nodes: joinNames };

/** For example, `zookeeper: rolling restart of z[1..3], leader last`, which any details follow after semicolons. */
export function stepText(step: Step, style: NameStyle = plain): string {
  const details = [
    savedLogsText(step),
    handoverClause(step, style),
    interruptionText(step, style),
    clientsText(step, style),
  ];
  return `${style.service(step.service)}: ${kindOf(step).sentence(step, style.nodes)}${details.join("")}`;
}

function savedLogsText({ savesLogs }: Step): string {
  return savesLogs ? "; each master's replicated log is backed up while it is stopped" : "";
}

/** In a handover, the step also stops and disables the predecessor, which is whatever ran an imported daemon until now. */
function handoverClause({ handovers }: Step, style: NameStyle): string {
  return handovers === undefined ? "" : `; handover: ${handoverText(handovers, style.nodes)}`;
}

function interruptionText({ interrupts = [], maySpareLeader = false }: Step, style: NameStyle): string {
  if (interrupts.length === 0) return "";
  const verb = maySpareLeader && interrupts.some(({ onlyByLeader }) => onlyByLeader) ? "may interrupt" : "interrupts";
  return `; this ${verb} ${describeDependents(interrupts, style)}`;
}

/**
 * `marathon (its leader exits when another master is elected)`. Roles that share a service's name are listed by their own names.
 */
export function describeDependents(dependents: readonly Dependent[], style: NameStyle = plain): string {
  const nameOf = ({ role, service }: Dependent): string =>
    dependents.some((each) => each.service === service && each.role !== role) ? role : service;
  return formatList(dependents.map((each) => `${style.service(nameOf(each))} (${each.effect})`));
}

function clientsText({ awaitsClients, presumesClients, clientChanges = [] }: Step, style: NameStyle): string {
  const before = presumesClients === undefined ? "" : "; update the clients before this step";
  const names = [...new Set(clientChanges.map(({ client }) => style.service(client)))];
  const clients = names.length === 0 ? "the clients" : `the clients (${names.join(", ")})`;
  if (awaitsClients === undefined) return before;
  return `${before}; the rollout pauses here: update ${clients}, then run it again`;
}
