// What `apply`, `restore` and the maintenance commands have in common: read the hosts, show the plan, ask, run, and save the state.
//
// For `mesosc apply` after a change of one setting:
//
//     executor-directory.ts   writes the plan, the hosts' scripts and a copy of the state file to a temporary directory
//     executor.ts             runs the Python executor as a dry run, which reads the hosts and lists the remaining steps
//     display.ts              shows those steps, and `confirm` asks the operator
//     executor.ts             runs the executor again, with the dry run's `approval`, so that it takes only those steps
//     executor-directory.ts   copies the state file back to the checkout, and updates the output directory
import type { Analysis } from "../../compiler/analysis.ts";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { formatList, pluralize } from "../../compiler/diagnostics/wording.ts";
import type { AnsibleParts } from "../deploy/ansible.ts";
import { handleStopSignals } from "../../compiler/emit/system.ts";
import { joinNames } from "../../compiler/link/names/collapse-ranges.ts";
import type { CheckedCluster } from "../../compiler/model/cluster.ts";
import type { ClusterRecord } from "../../compiler/record/record.ts";
import { ansibleFiles } from "../runtime-files.ts";
import { executorProject } from "../deploy/executor-project.ts";
import { planEvent, type PlanEvent } from "../deploy/apply-json.ts";
import { consentLine } from "../deploy/print-plan-event.ts";
import type {
  ActionEvent,
  Consent,
  Decision,
  EndEvent,
  LoggedErrors,
  Needs,
  ReviewEvent,
  StartMessage,
} from "../deploy/protocol.ts";
import { serviceGroups } from "../deploy/service-groups.ts";
import { firstKnownMessage, remedyIn } from "../logs/known-messages.ts";
import type { DigestFiles } from "../plan/changes/file-changes.ts";
import { canForce, forced } from "../plan/verdict.ts";
import { planChange, type Plan } from "../plan/plan.ts";
import { groupBy } from "../../support/group-by.ts";
import { printDiagnostics } from "../../compiler/output/print-diagnostics.ts";
import type { SshSettings } from "../ssh/settings.ts";
import { openSessions } from "../ssh/sessions.ts";
import { printUnknownVersions } from "../output/installed-versions.ts";
import type { OutputDirectory } from "../../compiler/output/output-directory.ts";
import { UsageError, type ExitCode, type CliContext } from "../../compiler/cli-context.ts";
import type { Display } from "./display.ts";
import { endEvent, Executor, findPrerequisites, type RunResult } from "./executor.ts";
import { cachedTree, ExecutorDirectory, type PlannedCluster } from "./executor-directory.ts";
import { withTemporaryDirectory } from "./temporary-directory.ts";
import { inventoryVariables, type Variables } from "./variables.ts";
import { fileDigestsOf } from "../output/node-trees.ts";

export interface DeployRequest {
  /** The name of the command, for advice. */
  readonly command: string;
  readonly start: Pick<StartMessage, "operation" | "maintenance" | "nodes" | "variables" | "allowsDowntime">;
  readonly cluster: CheckedCluster;
  readonly output: OutputDirectory;
  readonly ssh: SshSettings;
  readonly display: Display;
  readonly isDryRun: boolean;
  /** Undefined if the command must not ask for decisions. */
  readonly ask: CliContext["ask"];
  /** Runs the checks that compare with the deployed state. */
  analyze(deployed: ClusterRecord | undefined): Analysis;
  /** Adds the operation's own files to the executor's. */
  extend?(parts: AnsibleParts): AnsibleParts;
  /**
   * For a restore, which may run from a stale checkout. Returns the changes in `plan` that it deploys, and that therefore
   * revert a colleague's settings, or undefined if there are none.
   */
  findReverted?(plan: Plan, review: ReviewEvent): Plan | undefined;
  /** Returns undefined if the plan may run. `variables` are from `--set` and the operator's decisions. */
  confirm(plan: PlanEvent, variables: Variables): Promise<Refusal | undefined>;
  /** After a refusal: the next command line, with flags for the decisions and consents in `needs`, and the consents it adds. */
  advise?(needs: Needs, variables: Variables): { readonly command: NextCommand; readonly consents: readonly Consent[] };
}

export interface NextCommand {
  /** What to do with the line, such as `run`. */
  readonly lead: string;
  readonly line: string;
}

export interface Refusal {
  readonly reason: string;
  readonly exitCode: ExitCode;
  /** The command couldn't ask, so the operator has to confirm the plan with flags. */
  readonly lacksFlags?: boolean;
}

export async function deploy(request: DeployRequest, cli: CliContext): Promise<ExitCode> {
  const python = findPrerequisites(cli);
  if (python instanceof UsageError) throw python;
  const { variables, notes, ignored } = inventoryVariables(request.output.compiled);
  for (const note of notes) cli.stderr.write(`${escapeControls(note)}\n`);
  for (const [help, same] of groupBy(ignored, (each) => each.help))
    cli.stderr.write(`warning: ignoring ${escapeControls(formatList(same.map(({ what }) => what)))}\n  ${help}\n`);
  return withTemporaryDirectory(cli, async (directory) => {
    const executorDirectory = new ExecutorDirectory(directory, request.output);
    const executor = new Executor(python, openSessions(request.ssh, cli), cli);
    try {
      return await new Deployment(request, { cli, executorDirectory, executor, defaults: variables }).run();
    } finally {
      request.display.status("");
      await executor.close();
    }
  });
}

/** Generates a node's files once, for the plan and for the executor. */
export const cachedDigests: DigestFiles = (cluster, node) => fileDigestsOf(cluster, node, cachedTree);

export const invalidCluster = endEvent("refused", "Nothing was changed: the cluster file has errors.");

const withoutHosts = endEvent(
  "finished",
  "No changes: neither the cluster file nor a state file lists a host.",
  "If services of this cluster still run, declare their nodes without a role, and run `mesosc apply` again.",
);

export async function answersYes(ask: NonNullable<CliContext["ask"]>, question: string): Promise<boolean> {
  return /^y(es)?$/i.test((await ask(`${escapeControls(question)} [y/N] `)).trim());
}

interface Context {
  readonly cli: CliContext;
  readonly executorDirectory: ExecutorDirectory;
  readonly executor: Executor;
  /** The variables in group_vars/. */
  readonly defaults: Variables;
}

interface Attempt {
  readonly end: EndEvent;
  /** By default, the outcome determines it. */
  readonly exitCode?: ExitCode;
}

/** Each dry run can discover hosts that only the next one reads. test/simulation/apply.py has a model of this loop. */
const maxDryRuns = 5;
/** A wrapper such as npx forwards the Ctrl-C that the terminal has already sent. */
const repeatedSignalMilliseconds = 1000;

class Deployment {
  readonly #request: DeployRequest;
  readonly #context: Context;
  readonly #variables: Record<string, string>;
  #planned: (PlannedCluster & { readonly state: string }) | undefined;
  #printed: Analysis | undefined;
  #interruptedAt: number | undefined;
  /**
   * The lines that name the backups from before this change, from the latest dry run that has found any. A later run may be unable
   * to read their hosts.
   */
  #backups: readonly string[] = [];

  constructor(request: DeployRequest, context: Context) {
    this.#request = request;
    this.#context = context;
    this.#variables = { ...request.start.variables };
  }

  /** A decision changes the plan, so everything starts over. */
  async run(): Promise<ExitCode> {
    for (;;) {
      const { end, exitCode = hasSucceeded(end) ? 0 : 1 } = await this.#attempt();
      this.#request.display.show(end);
      const decisions = await this.#decide(end);
      if (decisions.length === 0) return exitCode;
      for (const { variable, value } of decisions) this.#variables[variable] = value;
      this.#context.cli.stderr.write("\n");
    }
  }

  async #attempt(): Promise<Attempt> {
    const { cluster, display, isDryRun, output, start } = this.#request;
    const { cli, executorDirectory } = this.#context;
    if (cluster.nodes.length === 0 && !executorDirectory.deployed()?.nodes.length) return { end: withoutHosts };
    const result = await this.#planOnHosts();
    // A stale checkout is the likely cause of any diagnostic, step or refusal that follows.
    if (result.end.stale) cli.stderr.write(`${escapeControls(result.end.stale)}\n\n`);
    const { analysis, previous } = this.#plan();
    // The other operations have their own steps, and a restore may downgrade or replace all servers.
    const change = start.operation === "rollout" ? previous : undefined;
    if (start.operation === "rollout" && analysis !== this.#printed)
      printDiagnostics(cli, this.#variables["unsafe"] === "true" ? forced(analysis) : analysis);
    this.#printed = analysis;
    // The executor refuses the other blocked changes, unless `unsafe=true` is set.
    if (!canForce(analysis)) return { end: withLines(invalidCluster, connectionLines(result)) };
    if (change !== undefined)
      cli.stderr.write(printUnknownVersions(change.record, analysis.targets, `mesosc plan --from ${output.folder}`));

    const { review, end } = result;
    if (review === undefined) return { end: this.#withExplanation(result, []) };
    const { stale = "" } = end;
    const reverted = stale !== "" && previous ? this.#request.findReverted?.(previous.plan, review) : undefined;
    const consents: readonly Consent[] =
      reverted === undefined ? review.consents : [{ kind: "revert", reason: stale }, ...review.consents];
    const plan = planEvent(cluster.name, { ...review, consents }, change?.plan ?? reverted, connectionLines(result));
    display.show(plan);
    if (end.outcome !== "finished") return { end: this.#withExplanation(result, review.health) };
    if (plan.steps.length === 0) return { end: withLines(end, isDryRun ? [] : await this.#save()) };
    if (isDryRun) return { end: endEvent("finished", "This was a dry run: nothing was changed.") };
    const refusal = await this.#request.confirm(plan, this.#variables);
    if (refusal === undefined) return { end: await this.#execute(review.approval) };
    const refused = endEvent("refused", `Nothing was changed: ${refusal.reason}.`);
    const needs = { condition: "if you agree to the plan", decisions: [], consents: plan.consents };
    const advice = refusal.lacksFlags === true ? this.#request.advise?.(needs, this.#variables) : undefined;
    return {
      end: advice ? withCommand({ ...refused, needs }, needs, advice.command) : refused,
      exitCode: refusal.exitCode,
    };
  }

  /** A dry run refreshes the copy of the state file from the hosts. If that changes it, the plan was based on an outdated state. */
  async #planOnHosts(): Promise<RunResult> {
    const { display } = this.#request;
    const { executorDirectory } = this.#context;
    try {
      display.status(`Reading ${pluralize(this.#request.cluster.nodes.length, "host")}…`);
      for (let count = 0; count < maxDryRuns; count++) {
        const { cluster, analysis, previous, state } = this.#plan();
        const parts = executorProject(cluster, ansibleFiles(), previous, analysis);
        await executorDirectory.write({ cluster, analysis }, this.#request.extend?.(parts) ?? parts);
        const result = await this.#start();
        this.#backups = result.end.backups ?? this.#backups;
        const isInSync = result.end.outcome === "finished" && result.review?.steps.length === 0;
        if (isInSync || executorDirectory.stateText() === state) return result;
      }
      const end = endEvent(
        "refused",
        "Nothing was changed: the hosts' records keep changing, as during another rollout.",
      );
      return { review: undefined, end, failures: new Map() };
    } finally {
      display.status("");
    }
  }

  /** Errors don't prevent a dry run, because they may result from an outdated state file. */
  #plan(): PlannedCluster & { readonly state: string } {
    const { executorDirectory } = this.#context;
    const { cluster } = this.#request;
    const state = executorDirectory.stateText();
    if (this.#planned?.state === state) return this.#planned;
    const record = executorDirectory.deployed();
    const analysis = this.#request.analyze(record);
    const previous = record && {
      record,
      plan: planChange(record, analysis.valid ?? cluster, analysis, cachedDigests),
    };
    this.#planned = { cluster: analysis.valid ?? cluster, analysis, previous, state };
    return this.#planned;
  }

  #start(approval?: string, onAction: (event: ActionEvent) => void = () => undefined): Promise<RunResult> {
    const { executor, executorDirectory, defaults } = this.#context;
    const start = {
      ...this.#request.start,
      project: executorDirectory.path,
      parallel: this.#request.ssh.parallel,
      variables: { ...defaults, ...this.#variables },
    };
    // Without a prompt, no time passes after the dry run, so the executor can reuse its preflight results.
    const approved = approval !== undefined && { approval, followsReview: this.#request.ask === undefined };
    const { display, ssh } = this.#request;
    const onSilence = (hosts: readonly string[]): void =>
      display.status(
        `Waiting for ${escapeControls(joinNames(hosts))}. The limit for a login is ${ssh.deadline} s (--deadline)…`,
      );
    return executor.run({ type: "start", ...start, ...approved }, { onAction, onSilence });
  }

  async #execute(approval: string): Promise<EndEvent> {
    const { display } = this.#request;
    const progress = { hasBegun: false };
    using _signals = handleStopSignals((signal) => this.#interrupt(signal));
    display.status("Taking the lock…");
    const result = await this.#start(approval, (event) => {
      progress.hasBegun ||= event.phase === "step";
      if (progress.hasBegun && this.#deploysFiles) this.#context.executorDirectory.saveProgress();
      display.show(event);
    });
    display.status("");
    const end = withLines(result.end, progress.hasBegun || hasSucceeded(result.end) ? await this.#save() : []);
    // Any other outcome needs an explanation only if the executor has advice on what to do `next`.
    if (end.outcome !== "failed" && end.outcome !== "refused" && end.next === "") return end;
    const health = end.outcome === "refused" ? result.review?.health : await this.#healthAfter(end);
    return this.#withExplanation({ ...result, end }, health ?? []);
  }

  /** The health to add to a failure's summary. If the executor hasn't reported it already, another dry run reads it. */
  async #healthAfter({ health, outcome }: EndEvent): Promise<readonly string[]> {
    if (health.length > 0 || outcome !== "failed") return [];
    this.#request.display.status("Reading the state of the cluster…");
    return (await this.#start()).review?.health ?? ["the cluster: unknown; `mesosc status --ssh` reads it"];
  }

  #interrupt(signal: NodeJS.Signals): void {
    const { executor, cli } = this.#context;
    if (this.#interruptedAt === undefined) {
      this.#interruptedAt = Date.now();
      executor.interrupt();
      this.#request.display.status("");
      cli.stderr.write("Finishing the current action, and releasing the lock. To abort, press Ctrl-C again.\n");
    } else if (signal === "SIGINT" && Date.now() - this.#interruptedAt > repeatedSignalMilliseconds) {
      void executor.close();
    }
  }

  get #deploysFiles(): boolean {
    return this.#request.start.operation !== "maintenance";
  }

  /** Returns warnings. */
  async #save(): Promise<readonly string[]> {
    if (!this.#deploysFiles) return [];
    const { executorDirectory, cli } = this.#context;
    return [...executorDirectory.saveState(), ...(await executorDirectory.saveOutput(this.#plan(), cli))];
  }

  /** Completes the cause of a failure with the state of the cluster and the next command. */
  #withExplanation(result: RunResult, health: readonly string[]): EndEvent {
    const { end } = result;
    const { cause, remedy } = this.#diagnose(end.logged);
    const state = [...connectionLines(result), ...health.map((line) => `Current state of ${line}`)];
    // If the executor has found the backups in this run, its summary already names them.
    const lines = [...(end.backups === undefined ? this.#backups : []), ...state, ...cause];
    const explained = withLines({ ...end, health: [...end.health, ...health] }, lines);
    const advice = end.needs && this.#request.advise?.(end.needs, this.#variables);
    if (end.needs !== undefined && advice !== undefined) {
      const consents = new Set(advice.consents.map((consent) => consentLine(consent, [])));
      return withCommand(withLines(explained, [...consents]), end.needs, advice.command);
    }
    const next = end.next || remedy;
    return withLines({ ...explained, next }, [`Next: ${next}`]);
  }

  /** The same as in `mesosc status --ssh`. */
  #diagnose(logged: LoggedErrors | undefined): { readonly cause: readonly string[]; readonly remedy: string } {
    const again = `and run the same \`mesosc ${this.#request.command}\` command again.`;
    const groups = serviceGroups(this.#request.cluster);
    const target = groups.find(({ service }) => service === logged?.service)?.target;
    if (logged === undefined || target === undefined)
      return { cause: [], remedy: `resolve the problem above, ${again}` };
    const facts = firstKnownMessage(logged.lines, target)?.facts;
    const log = `\`${logged.command}\` on ${logged.host}`;
    if (facts === undefined)
      return { cause: ["Cause: unknown."], remedy: `find the cause with ${log}, correct it, ${again}` };
    const advice = remedyIn(facts) ?? `For details, run ${log}`;
    const hasOwnCommand = /`mesosc (apply|restore|start)\b/.test(advice);
    return {
      cause: [`Cause: ${facts.cause}. ${advice}.`],
      remedy: hasOwnCommand ? "follow that advice." : `correct that, ${again}`,
    };
  }

  /**
   * Asks the operator, and returns the accepted decisions. Without any, the command ends.
   *
   * `decisions` are alternative answers to the refusal, so the first yes ends those questions. `needs.decisions` is a
   * sequence: one of those answers, followed by the answers to the refusals that would come next. If the operator has chosen
   * its first decision, each of the others needs a yes too.
   */
  async #decide({ decisions, needs }: EndEvent): Promise<readonly Decision[]> {
    const { ask } = this.#request;
    if (ask === undefined || this.#interruptedAt !== undefined) return [];
    for (const decision of decisions.filter(({ variable, value }) => this.#variables[variable] !== value)) {
      if (!(await answersYes(ask, decision.question))) continue;
      const [first, ...further] = needs?.decisions ?? [];
      if (first?.variable !== decision.variable || first.value !== decision.value) return [decision];
      for (const { question } of further) if (!(await answersYes(ask, question))) return [];
      return [decision, ...further];
    }
    return [];
  }
}

/** The command has a line of its own, so that it can be pasted. */
function withCommand(end: EndEvent, { condition }: Needs, { lead, line }: NextCommand): EndEvent {
  const sentence = `${condition}, ${lead}:`;
  return withLines({ ...end, next: `${sentence} ${line}` }, [`Next: ${sentence}`, `  ${line}`]);
}

function hasSucceeded({ outcome }: EndEvent): boolean {
  return outcome === "finished" || outcome === "paused";
}

function withLines(end: EndEvent, lines: readonly string[]): EndEvent {
  return { ...end, summary: [...end.summary, ...lines] };
}

function connectionLines({ failures }: RunResult): readonly string[] {
  const byReason = groupBy([...failures], ([, reason]) => reason);
  return [...byReason].map(([reason, same]) => {
    const hosts = same.map(([host]) => host).sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
    return `SSH to ${joinNames(hosts)} failed: ${reason}`;
  });
}
