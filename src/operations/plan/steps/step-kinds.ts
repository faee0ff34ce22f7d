// The kinds of steps: the sentence of each, and its effect on the services. mesosc_rollout/inputs/kinds.py has the executor's side.
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { readOptionOrVariable } from "../../../readers/records/setting-name.ts";
import type { FinalSettings, Phase, RotationStage } from "../strategy/phase.ts";
import type { Risk, Step } from "./step.ts";

type Names = (nodes: readonly string[]) => string;

interface StepKind {
  readonly sentence: (step: Step, names: Names) => string;
  /** Running services stop. */
  readonly stops?: true;
  /** The nodes run with new files afterwards. */
  readonly starts?: true;
  /** The services stay down until a later step. */
  readonly leavesStopped?: true;
  /** The nodes remain the same members, with their data and their IDs. */
  readonly restartsInPlace?: true;
  /** The nodes restart with their deployed files. */
  readonly keepsFiles?: true;
  /** The nodes become new members. */
  readonly adds?: true;
  /** The nodes' members end permanently. */
  readonly removes?: true;
  /** The executor derives the step from the hosts, so plan.json omits it. */
  readonly isNodeLevel?: true;
}

/**
 * `extend` makes a leaving ZooKeeper server accept its replacement as a fourth voter. `yield` restarts the leader to force an
 * election: so that a leaving server doesn't lead, or before the masters' quorum is lowered. step.ts describes the others.
 */
const kinds: Readonly<Record<Step["action"], StepKind>> = {
  start: { sentence: startText, starts: true, adds: true },
  restart: { sentence: restartText, stops: true, starts: true, restartsInPlace: true },
  replace: { sentence: replaceText, stops: true, starts: true, removes: true, adds: true },
  copy: { sentence: copyText, stops: true, leavesStopped: true },
  pause: { sentence: pauseText, stops: true, leavesStopped: true },
  stop: { sentence: stopText, stops: true, removes: true },
  extend: { sentence: extendText, stops: true, keepsFiles: true },
  yield: { sentence: yieldText, stops: true, keepsFiles: true },
  backup: { sentence: backupText },
  install: { sentence: softwareText, isNodeLevel: true },
  open: { sentence: openText, isNodeLevel: true },
  close: { sentence: closeText, isNodeLevel: true },
};

export function kindOf({ action }: Pick<Step, "action">): StepKind {
  return kinds[action];
}

/** Whether the nodes are agents whose tasks have to move first. */
export function drains(step: Step): boolean {
  return step.rollout.drained === true && kindOf(step).removes === true;
}

/** test/simulation/invariants.py recognizes announced downtime by the word "downtime" in a step's text. */
const untilNextStep = " (downtime until the next step)";

function startText(step: Step, names: Names): string {
  const { nodes, wait } = step;
  const later = `; ${nodes.length === 1 ? "it" : "they"} can only join during the next step`;
  const pace = wait === "later" ? later : paceText(step, " one at a time");
  return `${installText(step, "and")}start ${names(nodes)}${settingsText(step)}${pace}${resultText(step)}${moveText(step)}`;
}

/** `replaced` are the old servers whose IDs new ones have taken over. A rolling restart works only once they are removed. */
function restartText(step: Step, names: Names): string {
  const { nodes, wait, becomes, replaced, retained, cause, rollout } = step;
  const isFull = wait === "together" && becomes === undefined;
  let verb = `${installText(step, "and")}restart`;
  if (nodes.length > 1 && wait === "each") verb = `${installText(step, "during a")}rolling restart of`;
  if (nodes.length > 1 && isFull) verb = `${installText(step, "during a")}full restart of`;
  let pace = paceText(step, rollout.health?.leads === undefined ? "" : ", leader last");
  if (wait === "later") pace = untilNextStep;
  if (isFull) pace = " (a few seconds of downtime)";
  else if (replaced !== undefined) pace += fallbackText(step, `${names(replaced)} can't be removed first`);
  if (retained !== undefined) pace += retainedText(step, names([retained]));
  if (cause !== undefined) pace += `, because ${cause}`;
  return `${verb} ${names(nodes)}${roleText(step)}${settingsText(step)}${pace}${resultText(step)}${moveText(step)}`;
}

/**
 * `node` is a leaving server that votes during two restarts of the others. The first, which has a `phase`, lists it together with
 * its replacement. The second removes it from the list.
 */
function retainedText(step: Step, node: string): string {
  if (step.phase !== undefined) return ", with four interim voters";
  return `, to remove ${node} from the voters${fallbackText(step, `${node} is unhealthy`)}`;
}

/** A rollout sets `omitsFallback`, because it has read the hosts, and has a different sentence if it needs the full restart. */
function fallbackText({ omitsFallback }: Step, condition: string): string {
  return omitsFallback === true ? "" : ` (a full restart if ${condition})`;
}

function extendText({ nodes, line = "" }: Step, names: Names): string {
  return `restart ${names(nodes)} with \`${line}\` added to its deployed files`;
}

function yieldText({ nodes, quorum, needs }: Step, names: Names): string {
  if (quorum === undefined) return `restart ${names(nodes)} if it is the leader`;
  // `needs.count` masters remain healthy while the leader restarts.
  const downtime = needs.count < quorum ? " (a few seconds of downtime)" : "";
  return `restart the leader among ${names(nodes)}, so that the next one rewrites the registry before the quorum is lowered${downtime}`;
}

function replaceText(step: Step, names: Names): string {
  const start = `start ${step.nodes.length > 1 ? "each" : "it"} as a new agent`;
  return `${installText(step, "and")}${drainText(step, names)}, then ${start}`;
}

function copyText({ from = "", nodes, rollout }: Step, names: Names): string {
  const { directory = "", in: option = "" } = rollout.handover ?? {};
  return `stop ${names([from])}, and copy \`${directory}\` in its \`${option}\` to ${names(nodes)}`;
}

function pauseText({ nodes }: Step, names: Names): string {
  return `stop ${names(nodes)}, because old and new instances must not run together`;
}

function stopText(step: Step, names: Names): string {
  const isSingle = step.nodes.length === 1;
  if (drains(step)) return `${drainText(step, names)}, then stop ${isSingle ? "it" : "them"}`;
  // `abandons` is set if no member keeps the data, as when a whole ensemble is removed.
  const pace = step.abandons === undefined ? " one at a time" : " together";
  return `stop ${names(step.nodes)}${isSingle ? "" : pace}${step.wait === "later" ? untilNextStep : ""}`;
}

const riskNames: Readonly<Record<Risk, string>> = {
  upgrade: "upgrade",
  "data-move": "data move",
  membership: "membership change",
};

function backupText({ service, nodes, purpose, abandons }: Step, names: Names): string {
  if (abandons !== undefined) return `back up ${names(nodes)} before the removal`;
  if (purpose === undefined) return `back up ${names(nodes)} before a risky change`;
  const subject = purpose.service === service ? "" : ` of ${purpose.service}`;
  return `back up ${names(nodes)} before the ${riskNames[purpose.risk]}${subject}`;
}

function softwareText({ nodes, software = [] }: Step, names: Names): string {
  return `install on ${names(nodes)}, where missing: ${software.join(", ")}`;
}

function openText({ nodes, removesFirewall, restrictsDynamicPorts }: Step, names: Names): string {
  if (removesFirewall === true) return `remove the table from ${names(nodes)}, which opens the ports to all addresses`;
  if (restrictsDynamicPorts === true) return `open any new ports on ${names(nodes)}, and restrict the dynamic ports`;
  return `open ports on ${names(nodes)} for the new connections`;
}

function closeText({ nodes }: Step, names: Names): string {
  return `close ports on ${names(nodes)} to all but the declared connections`;
}

function drainText({ nodes }: Step, names: Names): string {
  return `drain ${names(nodes)}${nodes.length > 1 ? " in batches" : ""}`;
}

/**
 * Some packages restart their service, so each node is installed only when its turn comes. `installs` has the new versions.
 * `software` is what mesosc installs in this step with `install = true`. It is empty if an earlier step has already provided the
 * new version, so that this one only switches to it.
 */
function installText({ installs: [version, ...others], product, software }: Step, link: "and" | "during a"): string {
  if (version === undefined) return software?.length ? `install ${software.join(", ")} where missing, ${link} ` : "";
  if (software?.length === 0) return `switch to ${formatList([version, ...others])} ${link} `;
  if (others.length > 0) return `install the new versions ${link} `;
  if (product === undefined) return `install ${version} ${link} `;
  const example = product.version === undefined ? "" : ` (such as ${product.version})`;
  return `install a version of ${product.name} that includes ${version}${example} ${link} `;
}

function roleText({ becomes, nodes }: Step): string {
  if (becomes === undefined) return "";
  if (nodes.length > 1) return ` as ${becomes}s`;
  return becomes === "voter" ? " as a voter" : " as an observer";
}

function settingsText({ phase, final }: Step): string {
  if (phase !== undefined) return phaseSettingsText(phase);
  return final === undefined ? "" : finalSettingsText(final);
}

function phaseSettingsText({ facts, settings }: Phase): string {
  const parts = Object.entries(settings).map(assignment);
  const kept = facts.flatMap(({ keeps = [] }) => keeps);
  if (kept.length > 0) parts.push(previousValues(kept));
  return parts.length === 0 ? "" : ` with ${formatList(parts)}`;
}

function finalSettingsText({ settings, unset, dropped }: FinalSettings): string {
  const added = Object.entries(settings).map(assignment);
  const removed = unset.map((name) => `\`${readOptionOrVariable(name).name}\``);
  if (dropped.length > 0) removed.push(previousValues(dropped));
  const parts: string[] = [];
  if (added.length > 0) parts.push(` with ${formatList(added)}`);
  if (removed.length > 0) parts.push(` without ${formatList(removed)}`);
  return parts.join(" and");
}

function assignment([name, value]: readonly [string, string]): string {
  return `\`${readOptionOrVariable(name).name} = ${value}\``;
}

function previousValues(names: readonly string[]): string {
  return `the previous ${formatList(names.map((name) => `\`${name}\``))}`;
}

/** The pace of a start or restart without downtime. `oneByOne` describes a small group. */
function paceText({ wait, nodes, rollout }: Step, oneByOne: string): string {
  if (nodes.length === 1) return `, and wait until ${rollout.until}`;
  if (wait === "together") return " together, and wait until all are healthy";
  return rollout.restart === "batches" && nodes.length > 10 ? ", canary first, then batches of 10 %" : oneByOne;
}

const rotationResults: Readonly<Record<RotationStage, string>> = {
  "trust-both": "the old and the new CA are both trusted",
  "switch-certificates": "the new certificates are in use",
  "drop-old-ca": "only the new CA is trusted",
};

/** The purpose of a phase's settings. */
function resultText({ phase, rotation }: Step): string {
  const results = new Set(phase?.facts.map(({ result }) => result));
  if (rotation !== undefined) results.add(rotationResults[rotation]);
  return results.size === 0 ? "" : `; after that, ${[...results].join(", and ")}`;
}

function moveText({ moves }: Step): string {
  if (moves.length === 0) return "";
  const options = formatList(moves.map((name) => `\`${name}\``));
  return `; the rollout copies the state of each stopped service to its new ${options}`;
}
