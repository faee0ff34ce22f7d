// Determines whether the collector's results prove that a daemon doesn't run. Finding no process is not enough.
//
// The collector (src/runtime/host/collect.sh) describes a host's processes in /mesosc, and lists the daemons that it searched for
// in /mesosc/programs. Without root, for example, it notes that it couldn't see everything. A process is identified by the `file`
// with its command line, such as /mesosc/processes/812.
import type { DaemonTarget } from "../../../compiler/targets/target.ts";
import type { DaemonArguments } from "../daemon-arguments.ts";
import type { NodeFiles } from "../files/node-files.ts";
import { readCollectionProblem, loadedUnit } from "./process-facts.ts";
import { runningProcesses } from "./processes.ts";
import { isUninspected } from "./running.ts";

/** Marks the daemons that are known not to run. */
export function withStopped(daemons: readonly DaemonArguments[], files: NodeFiles): readonly DaemonArguments[] {
  return daemons.map((daemon) => (isStopped(daemon, daemons, files) ? { ...daemon, state: "stopped" } : daemon));
}

function isStopped(daemon: DaemonArguments, all: readonly DaemonArguments[], files: NodeFiles): boolean {
  const { commandLineFile, target, service } = daemon;
  if (commandLineFile !== undefined || !hasAllProcesses(target, all, files)) return false;
  if (isContainerized(daemon) && readCollectionProblem(files, "containers") !== undefined) return false;
  // A start script can still be preparing the start.
  return loadedUnit(service, files)?.get("SubState") !== "running";
}

/** Whether the collector searched for the daemon's processes, could inspect them all, and `daemons` accounts for each of them. */
export function hasAllProcesses(
  { name, program }: Pick<DaemonTarget, "name" | "program">,
  daemons: readonly DaemonArguments[],
  files: NodeFiles,
): boolean {
  const sought = files.read("/mesosc/programs")?.trim().split(" ") ?? [];
  if (!sought.includes(name) || readCollectionProblem(files, "processes") !== undefined) return false;
  const recognized = new Set(daemons.map(({ commandLineFile }) => commandLineFile));
  return runningProcesses(files).every(({ file, commands, inspected }) => {
    const words = [...commands.flat(), inspected?.container.image ?? ""];
    return recognized.has(file) || !words.some((word) => word.includes(program));
  });
}

/**
 * Why the collector couldn't see everything. A container engine, such as Docker, that doesn't respond matters only if a daemon's
 * container isn't known to run, or runs without a description from that engine (`isUninspected`).
 */
export function findCollectionProblem(files: NodeFiles, daemons: readonly DaemonArguments[]): string | undefined {
  const isUnseen = (daemon: DaemonArguments): boolean =>
    isContainerized(daemon) && (daemon.state !== "running" || isUninspected(daemon));
  return (
    readCollectionProblem(files, "processes") ??
    (daemons.some(isUnseen) ? readCollectionProblem(files, "containers") : undefined)
  );
}

function isContainerized({ container, layout }: DaemonArguments): boolean {
  return container !== undefined || layout.isImage === true;
}
