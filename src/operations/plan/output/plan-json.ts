// The output of `mesosc plan --format json`. `npm run generate` derives its JSON Schema from these types.
// They are public, so they refer to none of the planner's types, and each field is copied by name.
import { messageOf } from "../../../compiler/diagnostics/describe.ts";
import { printSettingName } from "../../../readers/records/setting-name.ts";
import type { RecordValue } from "../../../compiler/record/record.ts";
import { printRecordValue } from "../../../compiler/record/value.ts";
import { abandonedDataText, type AbandonedData } from "../changes/abandoned-data.ts";
import type { BundleChange } from "../changes/bundle-changes.ts";
import { manualActionText } from "../steps/citations.ts";
import { clientChangeText, type ClientChange } from "../clients/client-change.ts";
import { withHiddenValues, withoutPasswords } from "../changes/hidden-values.ts";
import type { Step } from "../steps/step.ts";
import type { Plan } from "../plan.ts";
import type { PlannedChange } from "../changes/planned-change.ts";
import { stepText } from "../steps/step-text.ts";
import { memoizeLast } from "../../../support/memoize.ts";

export interface PlanJson {
  /** The nodes whose services or node-level files change. */
  readonly nodes: {
    readonly added: readonly string[];
    readonly changed: readonly string[];
    readonly removed: readonly string[];
  };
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
  readonly outside: readonly ManualActionJson[];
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

interface ChangeJson {
  /**
   * `refused`: the service can't restart with the change, and must be replaced by a new one. `stateless`: after the change,
   * the service can't find its state.
   */
  readonly kind: "added" | "changed" | "removed" | "refused" | "stateless";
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
  readonly files?: unknown; // The published schema accepts any value here.
  /** What runs the imported daemon until a step hands it over to the service. */
  readonly predecessor?: PredecessorJson;
}

type FilesReasonJson = "changed" | "drifted" | "unknown";

interface BundleJson {
  readonly node: string;
  readonly name: string;
  readonly kind: "added" | "changed" | "removed";
  /** A reason for the change other than `differences`. `unknown` also applies if the host may not have the bundle yet. */
  readonly files?: FilesReasonJson;
  /** Whether the new files are activated with commands. */
  readonly reloads: boolean;
  /** The node of an earlier entry with the same `name`, whose long `differences` apply here too. Omitted if there is none. */
  readonly differencesOf?: string;
  /** The changed settings; empty for bundles that are added or removed, and with `differencesOf`. */
  readonly differences: readonly {
    readonly name: string;
    /** Missing if it was not set. */
    readonly before?: string | undefined;
    /** Missing if the cluster file does not set it. */
    readonly after?: string | undefined;
  }[];
}

interface AbandonedJson {
  /** The name that confirms the change: an ensemble's, or `masters`. */
  readonly name: string;
  readonly service: string;
  /** The members that stop. The data stays on their hosts. */
  readonly nodes: readonly string[];
  /** The members that have a backup script. */
  readonly backupNodes: readonly string[];
  /** The nodes that start without this data in its place. */
  readonly replacedBy: readonly string[];
  /** The warning. */
  readonly text: string;
}

interface ClientChangeJson {
  /** The name in its `client` declaration. */
  readonly client: string;
  /** `earlier-settings`: the baseline doesn't record the client, so any of its own settings may have changed. @open */
  readonly subject:
    | "addresses"
    | "credentials"
    | "certificate"
    | "ca"
    | "tls-version"
    | "path"
    | "buffer"
    | "timeout"
    | "alerts"
    | "earlier-settings";
  /** `must`: the client is cut off otherwise. `should`: it keeps working. `verify`: the effect is unknown. */
  readonly urgency: "must" | "should" | "verify";
  /** The new settings work after this step. Steps are numbered from 1, and 0 means that the settings already work. */
  readonly after: number;
  /** The step that ends the old settings; 0 if they already fail. If it isn't later than `after`, the client has downtime. */
  readonly before?: number | undefined;
  /** What to change. */
  readonly action: string;
  /** The urgency, the steps and the action as a sentence. */
  readonly text: string;
}

/** A manual action outside the cluster file, such as reconfiguring clients. */
interface ManualActionJson {
  readonly service: string;
  /** `clients of the API need the new port`. */
  readonly text: string;
}

/**
 * An upstream version number: `0.23.0`, `1.5.1.1`, `1.11.0-0.9.0`.
 * @pattern ^\d+([.-]\d+)*$
 */
type VersionJson = string;

interface PredecessorJson {
  /** `process` belongs to no service. `service` is a service of the init system with a different name. @open */
  readonly kind: "process" | "service" | "runit" | "supervisor" | "container";
  /** The name of the service, or of the supervised program. */
  readonly name?: string | undefined;
  /** The image, if the daemon runs in a container. */
  readonly image?: string | undefined;
}

/** A step, with all the information needed to perform it manually. */
interface StepJson {
  /**
   * `copy`: the only existing member stops, and its state is copied to the nodes. `pause`: the nodes stop until the next step.
   * `replace`: agents are drained, and then started as new agents. `backup`: running servers save their data.
   * `open`: firewalls admit the new connections too. `close`: they admit only those. `install`: hosts get missing software.
   * `extend`: a leaving server restarts with one more voter in its list. `yield`: the node that leads restarts.
   * @open
   */
  readonly action:
    | "start"
    | "copy"
    | "restart"
    | "replace"
    | "pause"
    | "stop"
    | "backup"
    | "open"
    | "close"
    | "install"
    | "extend"
    | "yield";
  /**
   * `each`: each node must be healthy before the next one follows. `together`: the nodes need each other to become healthy.
   * `later`: the nodes become healthy during the next step.
   */
  readonly wait: "each" | "together" | "later";
  readonly service: string;
  readonly nodes: readonly string[];
  /** Before a node stops, `count` other nodes from `of` must be healthy. */
  readonly needs: { readonly of: readonly string[]; readonly count: number };
  /** The step as a sentence. */
  readonly text: string;
  /** The versions to install on the nodes first. Omitted if empty. */
  readonly installs?: readonly VersionJson[];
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
  readonly reason?: "upgrade" | "data-move" | "membership";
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
    nodes: { added: nodes.added, changed: nodes.changed, removed: nodes.removed },
    changes: changes.map(changeJson),
    ...(bundles.length > 0 && { bundles: bundlesJson(bundles) }),
    steps: steps.map(stepJson),
    ...(abandoned.length > 0 && { abandoned: abandoned.map(abandonedJson) }),
    ...(clients.length > 0 && { clients: clients.map(clientChangeJson) }),
    outside: outside.map((each) => ({ service: each.service, text: manualActionText(each) })),
    decisions: decisions.map((each) => ({ code: each.code.code, message: messageOf(each) })),
    ...(secrets.length > 0 && { notCompared: secrets }),
  };
}

function clientChangeJson(change: ClientChange): ClientChangeJson {
  const { client, subject, urgency, after, before, action } = change;
  return { client, subject, urgency, after, before, action, text: clientChangeText(change) };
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
    ...(files !== undefined && { files: files satisfies FilesReasonJson }),
    ...(predecessor !== undefined && {
      predecessor: { kind: predecessor.kind, name: predecessor.name, image: predecessor.image },
    }),
  };
}

/** In characters. */
const longestRepeated = 1024;

/** Each agent's firewall lists all agents, so repeating the differences would grow quadratically. */
function bundlesJson(changes: readonly BundleChange[]): readonly BundleJson[] {
  const firstNodes = new Map<string, string>();
  const keyOf = memoizeLast((name: string, differences: BundleChange["differences"]) => {
    const isPlain = differences.every(
      ({ before = "", after = "" }) => typeof before === "string" && typeof after === "string",
    );
    const text = isPlain ? JSON.stringify([name, differences]) : "";
    return text.length > longestRepeated ? text : undefined;
  });
  return changes.map((change) => {
    const key = keyOf(change.name, change.differences);
    const differencesOf = key === undefined ? undefined : firstNodes.get(key);
    if (differencesOf !== undefined) return { ...bundleJson({ ...change, differences: [] }), differencesOf };
    if (key !== undefined) firstNodes.set(key, change.node);
    return bundleJson(change);
  });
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
    needs: { of: needs.of, count: needs.count },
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
