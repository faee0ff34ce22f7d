// The values for rollout.yml.hbs. Each step is a play, and a health check comes before the first one and after each.
//
// A play is named like "step 1 of 1: zookeeper: rolling restart of z[1..3], leader last". If the step depends on what the
// executor finds on the hosts, the name is looked up while the playbook runs.
import type { ExecutorPlan } from "./plan-file.ts";

interface PlaybookView {
  /** A YAML list, for tags. */
  readonly services: string;
  /** `tags: […]` with all services and node-level files, for the plays that concern them all, such as gathering the facts. */
  readonly scope: string;
  readonly plays: readonly PlayView[];
}

/** A health check, and the step that follows it. The strings are YAML, and are empty for a play that is omitted. */
interface PlayView extends Readonly<Record<string, string>> {
  /** Not empty for a step that can have many batches. */
  readonly batched: string;
  readonly index: string;
  readonly checkpoint: string;
  readonly name: string;
  readonly tags: string;
  readonly services: string;
}

interface Slot {
  readonly service: string;
  readonly name: string;
  /** The services whose tags also select the step. */
  readonly precedes?: readonly string[];
}

/** The index of the rollback: `ROLLBACK` in run.py. */
const rollback = "-1";

export function playbookView(plan: ExecutorPlan, bundles: readonly string[] = []): PlaybookView {
  const planned = plan.steps.map(({ action, service, group, number, text, isWhole }, index): Slot => {
    // A new server can take over the ID of a `replaced` one: it starts, and then the others restart. If the old server can't be
    // removed first, the executor exchanges those two steps (replaced_servers.py).
    if (plan.steps.slice(index, index + 2).some(({ replaced }) => replaced !== undefined))
      return { service, name: stepNameLookup(index, `${service}: replace a server`) };
    // A membership change (`isWhole`) may need the vote of a leaving server. If it is unhealthy, the `fallback` steps run.
    if (isWhole && plan.groups.some((each) => each.name === group && each.fallback !== undefined))
      return { service, name: stepNameLookup(index, `${service}: change the voters`) };
    // Without a state file, the only steps are possible backups, which `mesosc plan` hasn't numbered.
    const name = number === 0 ? text : `step ${number} of ${plan.outline.length}: ${text}`;
    if (action !== "backup") return { service, name };
    // A backup also runs if --tags selects a service that keeps its state in the ensemble.
    const { protects = [] } = plan.groups.find((each) => each.name === group) ?? {};
    const precedes = plan.groups.filter((each) => protects.includes(each.name)).map((each) => each.service);
    return { service, name, precedes };
  });
  const slots = [...planned, ...spareSlots(plan)];
  const services = yamlList(new Set(slots.map(({ service }) => service)));
  const batched = new Set(plan.groups.filter(({ isBatched }) => isBatched).map(({ service }) => service));
  const steps = slots.map(({ service, name, precedes = [] }, index) => ({
    batched: batched.has(service) ? "yes" : "",
    index: String(index),
    checkpoint: "Health check",
    name: JSON.stringify(name),
    tags: yamlList(new Set([service, ...precedes])),
    services,
  }));
  const plays = [
    ...steps,
    { index: String(slots.length), batched: "", checkpoint: "Final health check", name: "", tags: "", services },
    { index: rollback, batched: "", checkpoint: "", name: "Roll back a failed step", tags: services, services },
  ];
  const allTags = yamlList(new Set([...slots.map(({ service }) => service), ...bundles]));
  return { services, scope: `tags: ${allTags}`, plays };
}

/**
 * Ansible reads all plays before it starts, so plays are reserved for the steps that the plan doesn't have: those that correct
 * drift, and all steps of a rollout without a state file. `inAdvance` has a list of such steps for each number of joining and
 * leaving nodes, and the longest list determines the number of plays. remaining_steps.py assigns them.
 */
function spareSlots({ steps, groups }: ExecutorPlan): readonly Slot[] {
  const slots: Slot[] = [];
  for (const { service, inAdvance } of groups) {
    const most = Math.max(...Object.values(inAdvance).map((each) => each.length));
    for (let count = 0; count < most; count++) slots.push({ service, name: `${service}: correct drift` });
  }
  return [...slots, { service: "others", name: "Remove leftover services" }].map(({ service, name }, index) => ({
    service,
    name: stepNameLookup(steps.length + index, name),
  }));
}

/** The name of the step that the executor has assigned to the play after reading the hosts, or `otherwise` if there is none. */
function stepNameLookup(index: number, otherwise: string): string {
  return `{{ lookup('mesosc', 'step_name', ${String(index)}) or '${otherwise}' }}`;
}

function yamlList(items: Iterable<string>): string {
  return `[${[...items].map((item) => JSON.stringify(item)).join(", ")}]`;
}
