// `mesosc apply`: reads the hosts, shows the plan, and rolls it out after confirmation.
import { Option } from "commander";
import { analyzeFile, unchangingDisk } from "../analyze-files.ts";
import { printDiagnostics } from "../../../operations/output/print-diagnostics.ts";
import { withExamples, type Call, type CliCommand } from "../command.ts";
import { allowedConsents, confirm, impliedConsents } from "../deploy/confirm.ts";
import { deploy, invalidCluster, type DeployRequest } from "../../../operations/rollout/deployment.ts";
import { jsonDisplay, TextDisplay } from "../../../operations/rollout/display.ts";
import { variablesOf } from "../../../operations/rollout/variables.ts";
import { repeatable, repeated, single, withClusterFlags } from "../flags.ts";
import { sshSettings, withBriefSshFlags } from "../ssh-flags.ts";
import { clusterFileHelp, onlyClusterFile } from "../input-files.ts";
import { selectedNodes } from "../node-selection.ts";
import {
  openOutputDirectory,
  rejectOutputOfBase,
  requireOwnOutput,
} from "../../../operations/output/output-directory.ts";
import type { ExitCode, Shell } from "../../../operations/shell.ts";

export const apply: CliCommand = {
  name: "apply",
  summary: "Read the hosts, show the plan, and roll it out over SSH.",
  configure(command) {
    command
      .argument("[file]", clusterFileHelp)
      .option("--dry-run", "show the plan, but change nothing")
      .option("--yes", "don't ask; required without a terminal")
      .addOption(repeatable("--allow <consent>", "accept downtime or revert"))
      .addOption(repeatable("--confirm <ensemble>", "accept abandoning its data (also: masters)"))
      .addOption(repeatable("--node <selector>", "change only these nodes"))
      .addOption(repeatable("--set <name=value>", "set a rollout variable, such as pause=60"))
      .option("-o, --output <dir>", "output directory (default: out/)")
      .addOption(new Option("--format <format>", "output format").choices(["text", "json"]));
    withBriefSshFlags(command);
    withClusterFlags(command);
    withExamples(command, {
      "mesosc apply cluster.mesos": "show the plan, and ask before rolling it out",
    });
  },
  run,
};

async function run(shell: Shell, { operands: [given], flags }: Call): Promise<ExitCode> {
  const allowed = allowedConsents(flags);
  const file = given ?? onlyClusterFile(shell.folder);
  const { results, environment } = shell;
  const display = flags["format"] === "json" ? jsonDisplay(results) : new TextDisplay(results, environment["TERM"]);
  const inputs = { needsSecrets: true, disk: unchangingDisk() };
  const analysis = await analyzeFile(shell, file, flags, inputs);
  const cluster = analysis.checked;
  if (cluster === undefined) {
    printDiagnostics(shell, analysis);
    display.show(invalidCluster);
    return 1;
  }
  const output = await openOutputDirectory(shell, single(flags, "output"), given, { force: false });
  rejectOutputOfBase(output, analysis);
  const variables = variablesOf(repeated(flags, "set"), cluster);
  // A renamed cluster adopts its hosts, and keeps its state file.
  if (variables["adopt"] !== "all") requireOwnOutput(output, cluster);
  const nodes = selectedNodes(repeated(flags, "node"), analysis);
  const isDryRun = flags["dryRun"] === true;
  const request: DeployRequest = {
    command: "apply",
    start: { operation: "rollout", variables, ...(nodes && { nodes: [...nodes] }) },
    cluster,
    output,
    ssh: sshSettings(flags, shell, cluster),
    display,
    isDryRun,
    ask: isDryRun || flags["yes"] === true ? undefined : shell.ask,
    analyze: async (previous) => (previous ? analyzeFile(shell, file, flags, { ...inputs, previous }) : analysis),
    confirm: (plan, decided) => confirm(plan, [...allowed, ...impliedConsents(decided)], flags, shell),
  };
  return deploy(request, shell);
}
