// `mesosc plan`: shows how a change to the cluster file affects the running cluster.
import type { OpenedOutput } from "../../../../compiler/output/read-output.ts";
import { readDeployedCluster } from "../../../../readers/hosts/stores/deployed-state.ts";
import { STATE_SUFFIX } from "../../../../compiler/emit/output.ts";
import { blockingDecisions, planChange, type Plan } from "../../../../operations/plan/plan.ts";
import {
  countChanges,
  planFormats,
  printPlan,
  printPlanWithoutValues,
} from "../../../../operations/plan/output/print-plan.ts";
import { escapeControls } from "../../../../compiler/diagnostics/escape-controls.ts";
import {
  printUnknownVersions,
  readInstalled,
  saveInstalled,
  withInstalled,
} from "../../../../operations/output/installed-versions.ts";
import { outsideFiles } from "./outside-files.ts";
import { analyzeFile } from "../../analyze-files.ts";
import { comparing } from "../../history-reader.ts";
import { printDiagnostics } from "../../../../compiler/output/print-diagnostics.ts";
import { clusterFileHelp, onlyClusterFile } from "../../input-files.ts";
import { withExamples, type CliCommand, type Call } from "../../command.ts";
import { without } from "../../../../support/group-by.ts";
import { printUnreached } from "../../../../operations/plan/unreachable-hosts.ts";
import { loadTargets } from "../../load-targets.ts";
import { terminalWidth, UsageError, type CliContext, type ExitCode } from "../../../../compiler/cli-context.ts";
import { formatFlag, repeatable, repeated, sharedFlag, single, withClusterFlags } from "../../flags.ts";
import type { Analysis } from "../../../../compiler/analysis.ts";
import { describeOrigin } from "../../../../compiler/checks/history.ts";
import { comparesStates } from "../../../../compiler/reporting.ts";
import { findBaseline, rejectOtherCluster, type Baseline, type PlanCall } from "./baseline.ts";
import { fileDigestsOf } from "../../../../operations/output/node-trees.ts";

export const plan: CliCommand = {
  name: "plan",
  summary: "Show the pending changes and the steps to roll them out.",
  configure(command) {
    command
      .argument("[file]", clusterFileHelp)
      .addOption(sharedFlag("-o, --output <dir>").conflicts(["from", "since"]))
      .option("--since <revision>", "compare with the cluster file at a git revision")
      .addOption(repeatable("--installed <daemon=version>", "record the version installed on the hosts (repeatable)"))
      .addOption(formatFlag(...planFormats));
    withClusterFlags(command, "--from <dir>", "--check");
    withExamples(command, {
      "mesosc plan cluster.mesos --from out/": "show changes, restarts and the order of the steps",
      "mesosc plan cluster.mesos --from nodes/": "compare with files from `mesosc import --collector`",
      "mesosc plan cluster.mesos --since main --format markdown": "write a comment for a pull request",
    });
  },
  run,
};

async function run(cli: CliContext, given: Call): Promise<ExitCode> {
  const call = parseCall(cli, given);
  const { file, flags, from } = call;

  // 1. Read the baseline. This comes first, because some checks compare the cluster with its previous state.
  const baseline = await findBaseline(call);
  if (baseline === undefined) return 1;
  const installed = readInstalled(repeated(flags, "installed"), await loadTargets(flags, cli));
  const previous = withInstalled(baseline.record, installed);

  // 2. Check the cluster file and its change. A blocked change still gets its plan, which shows what would happen.
  const { origin, undo } = baseline;
  const comparisonOf = () => comparing([{ record: previous, origin, undo }], true);
  const analysis = await analyzeFile(cli, file, flags, { comparisonOf });
  const { cluster, valid, diagnostics } = analysis;
  const hasFindings = [...diagnostics, ...analysis.allowed].some(comparesStates);
  if (cluster !== undefined && (valid !== undefined || hasFindings)) rejectOtherCluster(baseline, cluster.name, call);
  printDiagnostics(cli, analysis);
  if (valid === undefined) return 1;
  const change = planChange(previous, valid, analysis, origin.kind === "snapshot" ? undefined : fileDigestsOf);

  // 3. Describe the baseline. `--installed` is saved only now that the state file is known to belong to this cluster.
  const { state, notes = [] } = baseline;
  // A finding names it in its note.
  if (!hasFindings) cli.stderr.write(`comparing with ${escapeControls(describeOrigin(origin))}\n`);
  for (const note of notes) cli.stderr.write(`${cli.stderr.palette.information("note")}: ${note}\n`);
  const command = from === undefined ? "mesosc plan" : `mesosc plan --from ${from}`;
  cli.stderr.write(printUnknownVersions(previous, analysis.targets, command));
  if (state !== undefined && installed.size > 0) {
    saveInstalled(state.output, installed);
    cli.stderr.write(`saved the installed versions in ${escapeControls(state.output.shown)}${STATE_SUFFIX}\n`);
  }
  if (state !== undefined && countChanges(change) === 0) await warnAboutStalePlaybook(cli, state.output, analysis);
  cli.stderr.write(printUnreached(change.unreached, cli.stderr.palette));

  // 4. Print the plan.
  cli.stdout.write(formatPlan(change, baseline, analysis, call));
  if (blockingDecisions(change).length > 0) return 1;
  return flags["check"] === true ? checkForChanges(cli, change, baseline) : 0;
}

function describeAllowed({ allowed }: Analysis): readonly string[] {
  const codes = new Set(allowed.filter(comparesStates).map(({ code }) => code));
  return [...codes].map(({ code, title }) => `an \`allow\` comment accepts \`${code}\` (${title})`);
}

function parseCall(cli: CliContext, { operands, flags }: Call): PlanCall {
  const file = operands[0] ?? onlyClusterFile(cli.folder);
  const from = single(flags, "from") ?? single(flags, "output");
  const since = single(flags, "since");
  if (from !== undefined && since !== undefined)
    throw new UsageError("--from and --since can't be used together", "remove one of them");
  return { cli, flags, file, from, since };
}

/** The playbook itself detects edited files, but not a different `-D`, environment, or set of included files. */
async function warnAboutStalePlaybook(cli: CliContext, output: OpenedOutput, analysis: Analysis): Promise<void> {
  if (!output.manifest?.common || analysis.checked === undefined) return;
  const compiled = await readDeployedCluster(output.root, analysis.targets, output, []);
  if (compiled === undefined || "gone" in compiled) return;
  if (countChanges(planChange(compiled, analysis.checked, analysis, fileDigestsOf)) === 0) return;
  cli.stderr.write(
    `warning: the playbook in ${escapeControls(output.shown)}/ is stale, and would make changes; compile again before you run it\n`,
  );
}

function formatPlan(change: Plan, baseline: Baseline, analysis: Analysis, call: PlanCall): string {
  const { cli, flags, file, since } = call;
  const format = planFormats.find((each) => each === flags["format"]) ?? "text";
  const isPullRequestComment = since !== undefined && format === "markdown";
  if (isPullRequestComment) {
    // A pull request could read a file of the CI runner into a setting, and the comment would publish its content.
    const [newOutsideFile] = without(outsideFiles(analysis, file, cli.folder), baseline.outside ?? []);
    if (newOutsideFile !== undefined) return printPlanWithoutValues(change, newOutsideFile);
  }
  const isLastCompile = baseline.origin.kind === "last compile";
  // Reviewers read the comment of a pull request, and not the log of its job.
  const remarks = [...describeAllowed(analysis), ...(baseline.notes ?? [])];
  return printPlan(change, format, { isLastCompile, width: terminalWidth(cli.stdout), remarks });
}

/** `--check` fails if anything changes, other than the scripts that an upgrade of mesosc updates. */
function checkForChanges(cli: CliContext, change: Plan, baseline: Baseline): ExitCode {
  // In files collected from the hosts, a different script may also be drift, so it counts as a change.
  const scriptUpdates = baseline.isRecorded ? change.bundles.filter(({ isOwnCode }) => isOwnCode).length : 0;
  if (countChanges(change) > scriptUpdates || mayReplaceSecret(change)) return 1;
  if (scriptUpdates > 0) cli.stderr.write("--check passes, because only mesosc's own scripts change\n");
  return 0;
}

/**
 * A secret that is present but can't be compared may replace the deployed one. A missing secret can't, because `compile` fails
 * without it, and pull requests are commonly checked without secrets.
 */
function mayReplaceSecret(change: Plan): boolean {
  return change.notCompared.some(({ missing }) => missing.length === 0);
}
