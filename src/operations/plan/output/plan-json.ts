// The output of `mesosc plan --format json`. `npm run generate` derives its JSON Schema from these types.
import { messageOf } from "../../../compiler/diagnostics/describe.ts";
import { printSettingName } from "../../../readers/records/setting-name.ts";
import type { RecordValue } from "../../../compiler/record/record.ts";
import { printRecordValue } from "../../../compiler/record/value.ts";
import { abandonedDataText, type AbandonedData } from "../changes/abandoned-data.ts";
import type { BundleChange } from "../changes/bundle-changes.ts";
import { manualActionText } from "../steps/citations.ts";
import { clientChangeText, type ClientChange } from "../clients/client-change.ts";
import { withHiddenValues, withoutPasswords } from "../changes/hidden-values.ts";
import type { ManualAction, Risk, Step } from "../steps/step.ts";
import type { Plan } from "../plan.ts";
import type { PlannedChange } from "../changes/planned-change.ts";
import { stepText } from "../steps/step-text.ts";

export interface PlanJson {
  /** The nodes whose services or node-level files change. */
  readonly nodes: Plan["nodes"];
  /** One entry for each service on each node, in start order. */
  readonly changes: readonly ChangeJson[];
  /** The changes to node-level files, such as backup timers. They follow the steps, and restart no service. Omitted if empty. */
  readonly bundles?: readonly BundleJson[];
  /** In the order that keeps the cluster running and its data safe. */
  readonly steps: readonly StepJson[];
  /** The ensembles and masters that lose their last member with data. Omitted if empty. */
  readonly abandoned?: readonly AbandonedJson[];
  /** The changes to declared clients. Omitted if empty. */
  readonly clients?: readonly ClientChangeJson[];
  /** Manual actions outside the cluster file, such as reconfiguring ZooKeeper's clients. */
  readonly outside: readonly ManualAction[];
  /** Changes that require manual action, unless the playbook performs it. `mesosc explain CODE` describes what to do. */
  readonly decisions: readonly { readonly code: string; readonly message: string }[];
  /** Secrets and file contents that can't be compared, because a secret or the digest key is missing. Omitted if empty. */
  readonly notCompared?: readonly {
    readonly node: string;
    readonly service: string;
    readonly name: string;
    /** The plan has no step for this value, but an empty `changes` doesn't mean that the value is unchanged. */
    readonly possiblyChanged: true;
  }[];
}

interface ChangeJson extends Pick<PlannedChange, "kind"> {
  readonly node: string;
  readonly service: string;
  /** The changed settings; empty for services that are added or removed. */
  readonly differences: readonly {
    readonly name: string;
    /** The default if it was not set; missing if there is none. */
    readonly before?: string | undefined;
    /** The default if the cluster file does not set it; missing if there is none. */
    readonly after?: string | undefined;
  }[];
  /**
   * A reason for the restart other than `differences`. `changed`: the settings are the same, but the generated files differ.
   * `drifted`: the host is out of sync, as after a manual edit, a reinstallation or a missed restore.
   * `unknown`: the settings are the same, and the deployed files weren't recorded.
   */
  readonly files?: PlannedChange["files"];
  /** What runs the imported daemon until a step hands it over to the service. */
  readonly predecessor?: PredecessorJson;
}

interface BundleJson extends Pick<BundleChange, "node" | "name" | "kind" | "files" | "reloads"> {
  /** The changed settings; empty for bundles that are added or removed. */
  readonly differences: readonly {
    readonly name: string;
    /** Missing if it was not set. */
    readonly before?: string | undefined;
    /** Missing if the cluster file does not set it. */
    readonly after?: string | undefined;
  }[];
}

interface AbandonedJson extends Pick<AbandonedData, "name" | "service" | "nodes" | "backupNodes" | "replacedBy"> {
  /** The warning. */
  readonly text: string;
}

interface ClientChangeJson extends ClientChange {
  /** The urgency, the steps and the action as a sentence. */
  readonly text: string;
}

interface PredecessorJson {
  /** `process` belongs to no service. `service` is a service of the init system with a different name. @open */
  readonly kind: "process" | "service" | "runit" | "supervisor" | "container";
  /** The name of the service, or of the supervised program. */
  readonly name?: string | undefined;
  /** The image, if the daemon runs in a container. */
  readonly image?: string | undefined;
}

/** A step, with all the information needed to perform it manually. */
interface StepJson extends Pick<Step, "action" | "wait" | "service" | "nodes" | "needs"> {
  /** The step as a sentence. */
  readonly text: string;
  /** The versions to install on the nodes first. Omitted if empty. */
  readonly installs?: Step["installs"];
  /** What `install = true` installs in this step, where it is missing. Omitted if empty. */
  readonly software?: readonly string[];
  /** For `copy`: the node whose state is copied to the others. */
  readonly from?: string;
  /** For `extend`: the `server.N=…` line to add to the deployed files. */
  readonly line?: string;
  /** Interim settings that apply until a later step, by option name. Omitted if there are none. */
  readonly settings?: Readonly<Record<string, string>>;
  /** Options that keep their previous values until a later step. A trailing `*` matches any suffix. Omitted if empty. */
  readonly keeps?: readonly string[];
  /** The step's part in the replacement of a CA. */
  readonly rotation?: "trust-both" | "switch-certificates" | "drop-old-ca";
  /** The voters in the server lists until a later step. Omitted if they are the voters in the cluster file. */
  readonly voters?: readonly string[];
  /** The other services that this step interrupts. They must be healthy again before the next step. Omitted if empty. */
  readonly interrupts?: readonly string[];
  /** The nodes whose predecessor this step stops and disables; see `changes`. Omitted if empty. */
  readonly handovers?: readonly string[];
  /** For `backup`: the kind of change that it precedes, as in the names of its archives. Omitted before a removal. @open */
  readonly reason?: Risk;
  /** Whether each master's replicated log is backed up while the step has stopped that master. Omitted if not. */
  readonly savesLogs?: true;
  /** The declared clients for which the playbook stops after this step. Omitted if empty. */
  readonly awaitsClients?: readonly string[];
  /** The health check that a node must pass before the next node follows. */
  readonly until: string;
}

export function planJson(plan: Plan): PlanJson {
  const { nodes, changes, bundles, steps, abandoned, clients, outside, decisions, notCompared } = plan;
  const secrets = notCompared.map(
    ({ node, service, name }) => ({ node, service, name, possiblyChanged: true }) as const,
  );
  return {
    nodes,
    changes: changes.map(changeJson),
    ...(bundles.length > 0 && { bundles: bundles.map(bundleJson) }),
    steps: steps.map(stepJson),
    ...(abandoned.length > 0 && { abandoned: abandoned.map(abandonedJson) }),
    ...(clients.length > 0 && { clients: clients.map((each) => ({ ...each, text: clientChangeText(each) })) }),
    outside: outside.map((each) => ({ service: each.service, text: manualActionText(each) })),
    decisions: decisions.map((each) => ({ code: each.code.code, message: messageOf(each) })),
    ...(secrets.length > 0 && { notCompared: secrets }),
  };
}

function abandonedJson(data: AbandonedData): AbandonedJson {
  const { name, service, nodes, backupNodes, replacedBy } = data;
  return { name, service, nodes, backupNodes, replacedBy, text: abandonedDataText(data) };
}

function changeJson({ node, kind, service, previous, target, changes, files, member }: PlannedChange): ChangeJson {
  const shown = changes.map((change) => (member === undefined ? change : withHiddenValues(change, member)));
  const differences = shown.map(({ before, after, ...setting }) => ({
    name: printSettingName(setting, target),
    before: valueJson(before, setting.name),
    after: valueJson(after, setting.name),
  }));
  const predecessor = previous?.predecessor;
  return {
    node,
    service: service.name,
    kind,
    differences,
    ...(files !== undefined && { files }),
    ...(predecessor !== undefined && {
      predecessor: { kind: predecessor.kind, name: predecessor.name, image: predecessor.image },
    }),
  };
}

function bundleJson({ node, name, kind, differences, files, reloads }: BundleChange): BundleJson {
  const shown = differences.map(({ name: setting, before, after }) => ({
    name: setting,
    before: valueJson(before, setting),
    after: valueJson(after, setting),
  }));
  return { node, name, kind, differences: shown, ...(files !== undefined && { files }), reloads };
}

function valueJson(value: RecordValue | undefined, name: string): string | undefined {
  const shown = withoutPasswords(value, name);
  return shown === undefined ? undefined : printRecordValue(shown);
}

function stepJson(step: Step): StepJson {
  const { action, wait, service, nodes, needs, installs, from, phase, rollout, interrupts = [], handovers } = step;
  const keeps = phase?.facts.flatMap((facts) => facts.keeps ?? []) ?? [];
  return {
    action,
    wait,
    service,
    nodes,
    needs,
    text: stepText(step),
    ...(installs.length > 0 && { installs }),
    ...(step.software !== undefined && step.software.length > 0 && { software: step.software }),
    ...(from !== undefined && { from }),
    ...(step.line !== undefined && { line: step.line }),
    ...(phase !== undefined && { settings: phase.settings }),
    ...(keeps.length > 0 && { keeps }),
    ...(step.rotation !== undefined && { rotation: step.rotation }),
    ...(phase?.voters !== undefined && { voters: phase.voters }),
    ...(interrupts.length > 0 && { interrupts: interrupts.map((each) => each.service) }),
    ...(handovers !== undefined && { handovers: handovers.map(({ node }) => node) }),
    ...(step.purpose !== undefined && { reason: step.purpose.risk }),
    ...(step.savesLogs && { savesLogs: true }),
    ...(step.clientChanges && { awaitsClients: [...new Set(step.clientChanges.map(({ client }) => client))] }),
    until: rollout.until,
  };
}
