// What the commands that run the executor have in common: their flags, and the deployment that those request.
//
// The executor changes the hosts, for `apply`, `restart`, `stop` and `start`. Flags such as `--allow downtime` and
// `--set resync=z2` answer its questions in advance.
import type { Command } from "commander";
import { analyze, type Analysis } from "../../../compiler/analysis.ts";
import type { CheckedCluster } from "../../../compiler/model/cluster.ts";
import { serviceGroups } from "../../../operations/deploy/service-groups.ts";
import { originOf } from "../../../compiler/output/read-output.ts";
import { openOutputDirectory, rejectOutputOfBase } from "../../../compiler/output/output-directory.ts";
import { recoverNode } from "../../../readers/compat/hosts/stores/recover-node.ts";
import { requireOwnOutput } from "../../../operations/output/deployable-output.ts";
import { cachedDigests, deploy, invalidCluster, type DeployRequest } from "../../../operations/rollout/deployment.ts";
import { comparingWith } from "../../../operations/plan/verdict.ts";
import { jsonDisplay, TextDisplay } from "../../../operations/rollout/display.ts";
import { variablesOf, type Variables } from "../../../operations/rollout/variables.ts";
import type { ExitCode, CliContext } from "../../../compiler/cli-context.ts";
import { unchangingDisk, checkedOrReported } from "../analyze-files.ts";
import { analyzeWithAdvice } from "../analyze-with-advice.ts";
import { withSection, type Call } from "../command.ts";
import { formatFlag, repeated, single, withClusterFlags, type Flags, type SharedFlag } from "../flags.ts";
import { onlyClusterFile } from "../input-files.ts";
import { sshSettings, withSshFlags } from "../ssh-flags.ts";
import { allowedConsents, confirm, consentWords, impliedConsents, missingConsents } from "./confirm.ts";
import { nextCommand } from "./next-command.ts";
import { describeVariables, formatVariables } from "./variable-help.ts";

/** `variables` matches the names that the help lists for `--set`. */
export function withExecutorFlags(command: Command, others: readonly SharedFlag[], variables = /./): void {
  command.addOption(formatFlag("text", "json"));
  withClusterFlags(command, "--dry-run", "--set <name=value>", "-o, --output <dir>", ...others);
  withSshFlags(command);
  const shown = describeVariables().filter(({ name }) => variables.test(name));
  withSection(command, "Variables (see docs/reference/apply.md)", formatVariables(shown));
}

interface Operation {
  readonly command: string;
  readonly words: Call["words"];
  /** Begins the confirmation prompt: "Apply to" gives "Apply to cluster prod?". */
  readonly action: string;
  /** Throws `UsageError` for a selection or a variable that doesn't fit the cluster. */
  start(cluster: CheckedCluster, analysis: Analysis, variables: Variables): DeployRequest["start"];
}

/** For `apply` and the maintenance commands. `given` is the cluster file's name. */
export async function runOperation(
  cli: CliContext,
  given: string | undefined,
  flags: Flags,
  operation: Operation,
): Promise<ExitCode> {
  const { command, words, action } = operation;
  const isRollout = command === "apply";
  const allowed = allowedConsents(flags);
  const file = given ?? onlyClusterFile(cli.folder);
  const inputs = { needsSecrets: true, acceptsAssumptions: !isRollout, disk: unchangingDisk() };
  const analysis = await analyzeWithAdvice(cli, file, flags, inputs);
  const cluster = checkedOrReported(cli, analysis);
  // A maintenance step for whole hosts prints a line for each service, so the display's columns must fit the services' names.
  const services = cluster && !isRollout ? serviceGroups(cluster).map(({ service }) => service) : [];
  const { stdout, environment } = cli;
  const display =
    flags["format"] === "json" ? jsonDisplay(stdout) : new TextDisplay(stdout, environment["TERM"], services);
  if (cluster === undefined) {
    display.show(invalidCluster);
    return 1;
  }
  const start = operation.start(cluster, analysis, variablesOf(repeated(flags, "set"), cluster));
  const isDryRun = flags["dryRun"] === true;
  const access = isRollout && !isDryRun ? "write" : "read";
  const output = await openOutputDirectory(cli, single(flags, "output"), given, {
    access,
    force: false,
    recoverNode,
  });
  // If this cluster amends another, as staging may amend production, it must not use that one's output directory.
  rejectOutputOfBase(output, analysis);
  // A renamed cluster adopts its hosts, and keeps its state file.
  if (start.variables["adopt"] !== "all") requireOwnOutput(output, cluster);
  // `decided` has the variables from `--set` and from the operator's answers. A rollout's `unsafe` and `revert` include the
  // consent to downtime and to a revert.
  const allowedWith = (decided: Variables) => (isRollout ? [...allowed, ...impliedConsents(decided)] : allowed);
  const request: DeployRequest = {
    command,
    start: { ...start, allowsDowntime: allowedWith(start.variables).includes("downtime") },
    cluster,
    output,
    ssh: sshSettings(flags, cli, cluster),
    display,
    isDryRun,
    ask: isDryRun || flags["yes"] === true ? undefined : cli.ask,
    // A maintenance doesn't deploy pending edits, so the checks of a change don't apply.
    analyze(record) {
      if (record === undefined || !isRollout) return analysis;
      const history = { record, origin: originOf(output.folder, true) };
      const comparison = comparingWith([history], { digestFiles: cachedDigests, isPlanned: true });
      return analyze({ ...analysis.input, comparison });
    },
    confirm: (plan, decided) => confirm(plan, action, allowedWith(decided), flags, cli),
    // After a refusal: the command line that has the required decisions, and the consents that are still missing.
    advise({ consents, decisions }, variables) {
      const added = Object.fromEntries(decisions.map(({ variable, value }) => [variable, value]));
      const missing = missingConsents(consents, allowedWith({ ...variables, ...added }), flags);
      // On a terminal, the command asks for the consents, and a dry run needs none.
      const isUnattended = !isDryRun && request.ask === undefined;
      const consentFlags = isUnattended ? [...(flags["yes"] === true ? [] : ["--yes"]), ...consentWords(missing)] : [];
      const changed = Object.entries({ ...variables, ...added }).filter(
        ([name, value]) => start.variables[name] !== value,
      );
      return { consents: missing, command: nextCommand(words, Object.fromEntries(changed), consentFlags) };
    },
  };
  return deploy(request, cli);
}
