// What rollout.yml.hbs needs to know. Each step has two plays there: one looks at the nodes, and one changes them.
import type { PlaybookPlan } from "./playbook-plan.ts";

interface PlaybookView {
  /** Words for look.sh about the services that stop. */
  readonly leaving: string;
  /** A YAML list, for tags. */
  readonly services: string;
  readonly plays: readonly PlayView[];
}

interface PlayView extends Readonly<Record<string, string>> {
  /** Of its step, from 0 and from 1. */
  readonly index: string;
  readonly number: string;
  readonly service: string;
  /** A YAML string; "" if the step is only known while the playbook runs. */
  readonly text: string;
}

type Slot = Pick<PlayView, "service" | "text">;

export function playbookView(plan: PlaybookPlan): PlaybookView {
  const slots: readonly Slot[] = [...plan.steps, ...spareSlots(plan)];
  const stops = plan.steps.filter(({ action }) => action === "stop");
  const leaving = new Set(stops.map(({ service }) => service));
  return {
    leaving: [...leaving].map((service) => `${service} left '' '' '' `).join(""),
    services: JSON.stringify([...new Set(slots.map(({ service }) => service))]),
    plays: slots.map(({ service, text }, index) => ({
      index: String(index),
      number: String(index + 1),
      service,
      text: text === "" ? "" : JSON.stringify(text),
    })),
  };
}

/** Ansible reads all plays before it starts, so there is room for the steps that were made in advance. steps.py fills it. */
function spareSlots({ groups }: PlaybookPlan): readonly Slot[] {
  const slots: Slot[] = [];
  for (const { service, inAdvance } of groups) {
    const most = Math.max(...Object.values(inAdvance).map((steps) => steps.length));
    for (let count = 0; count < most; count++) slots.push({ service, text: "" });
  }
  // Services of programs that the cluster file doesn't have any more.
  return [...slots, { service: "others", text: "" }];
}
