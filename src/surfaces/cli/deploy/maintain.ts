// What `restart`, `stop` and `start` have in common: their operands, their flags, and the request to the executor.
import type { Command } from "commander";
import type { Analysis } from "../../../compiler/analysis.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { capitalize } from "../../../compiler/diagnostics/wording.ts";
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import type { CheckedCluster } from "../../../compiler/model/cluster.ts";
import type { Maintenance } from "../../../operations/deploy/protocol.ts";
import { serviceGroups } from "../../../operations/deploy/service-groups.ts";
import { without } from "../../../support/group-by.ts";
import type { Call } from "../command.ts";
import { repeated, single, type Flags } from "../flags.ts";
import { selectedNodes } from "../node-selection.ts";
import { UsageError, type ExitCode, type CliContext } from "../../../compiler/cli-context.ts";
import { runOperation, withExecutorFlags } from "./executor-command.ts";

export function withMaintenanceFlags(command: Command): void {
  command.argument("[names...]", "services, roles or nodes (default: all), and a .mesos file");
  withExecutorFlags(command, ["--yes", "--allow <consent>", "--node <selector>"], readVariables);
}

const readVariables = /^(down|drain_\w+|ignore_\w+|pause|reboot_timeout|run_timeout|tries|unchecked|unlock|unsafe)$/;

export async function maintain(
  command: Maintenance["command"],
  cli: CliContext,
  { operands, flags, words }: Call,
): Promise<ExitCode> {
  const options = optionsOf(flags);
  const files = operands.filter((operand) => /\.mesos$|\//.test(operand));
  const [given, second] = files;
  if (second !== undefined) throw new UsageError(`${escapeControls(second)}: only one cluster file is allowed`);
  return runOperation(cli, given, flags, {
    command,
    words,
    action: question(command, options),
    start(cluster, analysis, variables) {
      const selection = selectionOf(without(operands, files), flags, cluster, analysis);
      const unread = Object.keys(variables).find((name) => !readVariables.test(name));
      if (unread !== undefined)
        throw new UsageError(`--set ${unread} has no effect on \`mesosc ${command}\``, "use it with `mesosc apply`");
      return { operation: "maintenance", maintenance: { command, ...selection, ...options }, variables };
    },
  });
}

function question(command: Maintenance["command"], { run, reboots }: Pick<Maintenance, "run" | "reboots">): string {
  const action = reboots ? "reboot these hosts" : `${command} these services`;
  return `${capitalize(run === "" ? action : `run the command, and ${action}`)} of`;
}

function optionsOf(flags: Flags): Pick<Maintenance, "run" | "reboots" | "isFresh" | "reason"> {
  const [run, second] = repeated(flags, "run");
  const reason = single(flags, "reason") ?? "";
  if (second !== undefined) throw new UsageError("--run is given twice", "join the commands with &&");
  if (run?.trim() === "") throw new UsageError("--run: the command is empty");
  // An empty shell variable would otherwise turn the next flag, such as --dry-run, into the value.
  for (const [flag, value] of Object.entries({ run, reason }))
    if (value?.startsWith("-")) throw new UsageError(`--${flag}: missing value before ${escapeControls(value)}`);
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
    return new UsageError(`${escapeControls(name)}: no such service or node`, help.join("\n"));
  });
  const members = new Set(groups.flatMap((group) => group.members.map(({ node }) => node.name)));
  const nodes = [...members].filter((name) => selected?.has(name) ?? true);
  const selection = [...new Set([...operands, ...nodeFlags])].sort();
  if (nodes.length === 0)
    throw new UsageError(`no service matches ${escapeControls(selection.join(" ")) || "in the cluster file"}`);
  return { groups: groups.map(({ id }) => id), nodes, selection };
}
