// What `mesosc plan --format json` prints. `npm run generate` makes its JSON Schema.
import { messageOf } from "../../compiler/diagnostics/describe.ts";
import { printSettingName } from "../../compiler/record/setting-name.ts";
import { printRecordValue } from "../../compiler/record/value.ts";
import type { Outside } from "./outside-item.ts";
import type { Plan } from "./plan.ts";
import type { PlannedChange } from "./planned-change.ts";
import { stepText } from "./step-text.ts";
import type { Step } from "./step.ts";

export interface PlanJson {
  /** The nodes whose services change. */
  readonly nodes: Plan["nodes"];
  /** One entry for each service on each node, in start order. */
  readonly changes: readonly ChangeJson[];
  /** In the order that keeps the cluster running and its data safe. */
  readonly steps: readonly StepJson[];
  /** What has to change in programs that the cluster file doesn't have, such as clients of ZooKeeper. */
  readonly outside: readonly Outside[];
  /** Changes that running services would not survive without help. `mesosc explain CODE` says what to do. */
  readonly decisions: readonly { readonly code: string; readonly message: string }[];
  /** Secrets that can't be compared, because they are missing, or the key of their digests is. Left out if there are none. */
  readonly notCompared?: readonly {
    readonly node: string;
    readonly service: string;
    readonly name: string;
    /** The plan has no step for the secret, but an empty `changes` doesn't mean that the secret is the same. */
    readonly possiblyChanged: true;
  }[];
}

interface ChangeJson extends Pick<PlannedChange, "node" | "kind"> {
  readonly service: string;
  /** What changes for the program; empty for services that are added or removed. */
  readonly differences: readonly {
    readonly name: string;
    /** The default if it was not set; missing if there is none. */
    readonly before?: string | undefined;
    /** The default if the cluster file does not set it; missing if there is none. */
    readonly after?: string | undefined;
  }[];
  /**
   * A reason for the restart other than `differences`. `changed`: the settings are the same, but the generated files differ.
   * `drifted`: files were edited on the host. `unknown`: the settings are the same, and the deployed files weren't recorded.
   */
  readonly files?: PlannedChange["files"];
}

/** All that somebody needs to know who does it by hand. */
interface StepJson extends Pick<Step, "action" | "wait" | "service" | "nodes" | "needs"> {
  /** The same as a sentence. */
  readonly text: string;
  /** Releases to install on the nodes first. Left out if there are none. */
  readonly installs?: Step["installs"];
  /** For `copy`: the node whose state the others get. */
  readonly from?: string;
  /** Settings that hold until a later step, by the name of the option. Left out if there are none. */
  readonly settings?: Readonly<Record<string, string>>;
  /** Options that keep their former values until a later step. A trailing `*` matches any suffix. Left out if there are none. */
  readonly keeps?: readonly string[];
  /** The nodes that vote until a later step, for the lists of servers. Left out if they are those of the cluster file. */
  readonly voters?: readonly string[];
  /** The other services that go down with these, and have to work again before the next step. Left out if there are none. */
  readonly interrupts?: readonly string[];
  /** When the next node can follow. */
  readonly until: string;
}

export function planJson({ nodes, changes, steps, outside, decisions, notCompared }: Plan): PlanJson {
  const secrets = notCompared.map(
    ({ node, service, name }) => ({ node, service, name, possiblyChanged: true }) as const,
  );
  return {
    nodes,
    changes: changes.map(changeJson),
    steps: steps.map(stepJson),
    outside,
    decisions: decisions.map((each) => ({ code: each.code.code, message: messageOf(each) })),
    ...(secrets.length > 0 && { notCompared: secrets }),
  };
}

function changeJson({ node, kind, service, target, changes, files }: PlannedChange): ChangeJson {
  const differences = changes.map(({ before, after, ...setting }) => ({
    name: printSettingName(setting, target),
    before: before === undefined ? undefined : printRecordValue(before),
    after: after === undefined ? undefined : printRecordValue(after),
  }));
  return { node, service: service.name, kind, differences, ...(files !== undefined && { files }) };
}

function stepJson(step: Step): StepJson {
  const { action, wait, service, nodes, needs, installs, from, round, rollout, interrupts = [] } = step;
  const keeps = round?.facts.flatMap((facts) => facts.keeps ?? []) ?? [];
  return {
    action,
    wait,
    service,
    nodes,
    needs,
    text: stepText(step),
    ...(installs.length > 0 && { installs }),
    ...(from !== undefined && { from }),
    ...(round !== undefined && { settings: round.settings }),
    ...(keeps.length > 0 && { keeps }),
    ...(round?.voters !== undefined && { voters: round.voters }),
    ...(interrupts.length > 0 && { interrupts: interrupts.map((each) => each.service) }),
    until: rollout.until,
  };
}
