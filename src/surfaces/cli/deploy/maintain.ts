// What `restart`, `stop` and `start` have in common: their operands, their flags, and the request to the executor.
import { Option, type Command } from "commander";
import type { Analysis } from "../../../compiler/analysis.ts";
import { visible } from "../../../compiler/diagnostics/visible.ts";
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import type { CheckedCluster } from "../../../compiler/model/cluster.ts";
import type { Maintenance } from "../../../operations/deploy/protocol.ts";
import { serviceGroups } from "../../../operations/deploy/service-groups.ts";
import { without } from "../../../support/group-by.ts";
import { analyzeFile, unchangingDisk } from "../analyze-files.ts";
import { printDiagnostics } from "../../../operations/output/print-diagnostics.ts";
import type { Call } from "../command.ts";
import { repeatable, repeated, single, withClusterFlags, type Flags } from "../flags.ts";
import { sshSettings, withBriefSshFlags } from "../ssh-flags.ts";
import { onlyClusterFile } from "../input-files.ts";
import { selectedNodes } from "../node-selection.ts";
import {
  openOutputDirectory,
  rejectOutputOfBase,
  requireOwnOutput,
} from "../../../operations/output/output-directory.ts";
import { UsageError, type ExitCode, type Shell } from "../../../operations/shell.ts";
import { allowedConsents, confirm } from "./confirm.ts";
import { deploy, invalidCluster, type DeployRequest } from "../../../operations/rollout/deployment.ts";
import { jsonDisplay, TextDisplay } from "../../../operations/rollout/display.ts";
import { variablesOf } from "../../../operations/rollout/variables.ts";

export function withMaintenanceFlags(command: Command): void {
  command
    .argument("[names...]", "services, roles or nodes (default: all), and a .mesos file")
    .option("--dry-run", "show the plan, but change nothing")
    .option("--yes", "don't ask; required without a terminal")
    .addOption(repeatable("--allow <consent>", "with --yes: accept `downtime`"))
    .addOption(repeatable("--node <selector>", "select nodes, even if a service has the same name"))
    .addOption(repeatable("--set <name=value>", "set a rollout variable, such as tries=600"))
    .option("-o, --output <dir>", "output directory (default: out/)")
    .addOption(new Option("--format <format>", "output format").choices(["text", "json"]));
  withBriefSshFlags(command);
  withClusterFlags(command);
}

const readVariables = /^(down|drain_\w+|ignore_\w+|pause|reboot_timeout|run_timeout|tries|unchecked|unlock|unsafe)$/;

export async function maintain(
  command: Maintenance["command"],
  shell: Shell,
  { operands, flags }: Call,
): Promise<ExitCode> {
  const [allowed, options] = [allowedConsents(flags), optionsOf(flags)];
  const files = operands.filter((operand) => /\.mesos$|\//.test(operand));
  const [given, second] = files;
  if (second !== undefined) throw new UsageError(`${visible(second)}: only one cluster file is allowed`);
  const inputs = { needsSecrets: true, disk: unchangingDisk() };
  const analysis = await analyzeFile(shell, given ?? onlyClusterFile(shell.folder), flags, inputs);
  const cluster = analysis.checked;
  const services = cluster && serviceGroups(cluster).map(({ service }) => service);
  const { results, environment } = shell;
  const display =
    flags["format"] === "json" ? jsonDisplay(results) : new TextDisplay(results, environment["TERM"], services);
  if (cluster === undefined) {
    printDiagnostics(shell, analysis);
    display.show(invalidCluster);
    return 1;
  }
  const selection = selectionOf(without(operands, files), flags, cluster, analysis);
  const variables = variablesOf(repeated(flags, "set"), cluster);
  const unread = Object.keys(variables).find((name) => !readVariables.test(name));
  if (unread !== undefined)
    throw new UsageError(`--set ${unread} has no effect on \`mesosc ${command}\``, "use it with `mesosc apply`");
  const output = await openOutputDirectory(shell, single(flags, "output"), given, { force: false });
  rejectOutputOfBase(output, analysis);
  requireOwnOutput(output, cluster);
  const isDryRun = flags["dryRun"] === true;
  const request: DeployRequest = {
    command,
    start: { operation: "maintenance", maintenance: { command, ...selection, ...options }, variables },
    cluster,
    output,
    ssh: sshSettings(flags, shell, cluster),
    display,
    isDryRun,
    ask: isDryRun || flags["yes"] === true ? undefined : shell.ask,
    // Pending edits aren't deployed, so the checks of a change don't apply.
    analyze: () => Promise.resolve(analysis),
    confirm: (plan) => confirm(plan, allowed, flags, shell),
  };
  return deploy(request, shell);
}

function optionsOf(flags: Flags): Pick<Maintenance, "run" | "reboots" | "isFresh" | "reason"> {
  const [run, second] = repeated(flags, "run");
  const reason = single(flags, "reason") ?? "";
  if (second !== undefined) throw new UsageError("--run is given twice", "join the commands with &&");
  if (run?.trim() === "") throw new UsageError("--run: the command is empty");
  // An empty shell variable would otherwise turn the next flag, such as --dry-run, into the value.
  for (const [flag, value] of Object.entries({ run, reason }))
    if (value?.startsWith("-")) throw new UsageError(`--${flag}: missing value before ${visible(value)}`);
  if (/\p{C}|[^\S ]/u.test(reason) || reason.length > 200)
    throw new UsageError("--reason must be one line of at most 200 printable characters");
  return { run: run ?? "", reboots: flags["reboot"] === true, isFresh: flags["fresh"] === true, reason };
}

/** Services and nodes narrow each other: `zookeeper m1` is one service on one node. */
function selectionOf(
  operands: readonly string[],
  flags: Flags,
  cluster: CheckedCluster,
  analysis: Analysis,
): Pick<Maintenance, "groups" | "nodes" | "selection"> {
  const all = serviceGroups(cluster);
  const names = all.flatMap(({ service, role }) => [service, role.name]);
  const named = all.filter(({ service, role }) => operands.includes(service) || operands.includes(role.name));
  const groups = named.length === 0 ? all : named;
  const nodeFlags = repeated(flags, "node");
  const selected = selectedNodes([...without(operands, names), ...nodeFlags], analysis, (name) => {
    // The most similar name would be a different host.
    const help = [
      `services: ${[...new Set(names)].join(", ")}`,
      `nodes: ${joinNames(cluster.nodes.map((node) => node.name))}`,
    ];
    for (const flag of ["run", "reason"])
      if (flags[flag] !== undefined) help.push(`if the value of --${flag} has spaces, quote it`);
    return new UsageError(`${visible(name)}: no such service or node`, help.join("\n"));
  });
  const members = new Set(groups.flatMap((group) => group.members.map(({ node }) => node.name)));
  const nodes = [...members].filter((name) => selected?.has(name) ?? true);
  const selection = [...new Set([...operands, ...nodeFlags])].sort();
  if (nodes.length === 0)
    throw new UsageError(`no service matches ${visible(selection.join(" ")) || "in the cluster file"}`);
  return { groups: groups.map(({ id }) => id), nodes, selection };
}
