// Pairs running processes with services. A process's arguments are authoritative, whereas start files need interpretation.
//
// The collector (src/runtime/host/collect.sh) archives a host's files, and describes its processes in /mesosc. Suppose that
// mesos-master.service has `--port=5050`, while process 812 of that unit runs with `--port=5051`:
//
//     process-facts.ts      reads /mesosc                      812 belongs to the unit mesos-master
//     processes.ts          describes a process as a service   one command, which is then read like any start command
//     this file             pairs the two                      the service gets `commandLineFile: "/mesosc/processes/812"`
//     running-settings.ts   takes the process's settings       `port` is 5051, and `state` is "running"
//     disagreements.ts      reports the differences            "Which port should Mesos master use"
//     stopped-daemons.ts    handles the unpaired services      `state` is "stopped" if the collector saw all processes
//
// Services and processes are both read as `DaemonArguments`. A process is identified by the file with its command line, which is
// its `definedIn`.
import { dropInAdvice } from "../import-issues.ts";
import { imageName } from "../containers/container-images.ts";
import type { DaemonArguments } from "../daemon-arguments.ts";
import { ownServiceOf } from "../init/services.ts";
import { uninspectedContainer } from "../containers/inspected-containers.ts";
import type { NodeFiles } from "../files/node-files.ts";
import { otherCommands } from "../init/other-commands.ts";
import { ownJobOf, ownUnitOf } from "./process-facts.ts";
import { runningProcesses } from "./processes.ts";
import { markAsRunning, loadedServiceSettings, withRunningSettings } from "./running-settings.ts";
import { commandsOf } from "../init/start-commands.ts";

export interface FoundDaemon {
  readonly daemon: DaemonArguments;
  /** Reads the process again with the layout of the given service. */
  readAs(service: DaemonArguments): DaemonArguments;
}

/** Returns the services' daemons, updated from their processes, followed by the processes that have no service. */
export function withProcesses(
  services: readonly DaemonArguments[],
  processes: readonly FoundDaemon[],
  files: NodeFiles,
): readonly DaemonArguments[] {
  const pairs = pairUp(services, processes, files);
  const daemons = services.map((service) => {
    const running = pairs.get(service);
    if (running === undefined) return service;
    return { ...withProcess(service, running, files), commandLineFile: running.daemon.definedIn };
  });
  const paired = new Set(pairs.values());
  for (const running of processes) {
    const { daemon } = running;
    if (paired.has(running) || services.some((service) => canBePartOf(daemon, service, pairs.has(service)))) continue;
    daemons.push({ ...withUnit(daemon, files), commandLineFile: daemon.definedIn });
  }
  return daemons.map(withoutKeptDirectory);
}

/**
 * The reader of units reports `WorkingDirectory=` as not imported. The process may then show that the daemon needs the generic
 * packaging, which repeats the host's own command (`launch`), including its directory. That part of the report is then withdrawn.
 */
function withoutKeptDirectory(daemon: DaemonArguments): DaemonArguments {
  if (daemon.launch?.working_directory === undefined) return daemon;
  const kept = `WorkingDirectory=${daemon.launch.working_directory}`;
  const importIssues = daemon.importIssues.map((each) => {
    const names = each.names.filter((name) => name !== kept);
    return { ...each, names, reason: each.explain?.(names, each.file) ?? each.reason };
  });
  return { ...daemon, importIssues };
}

function withProcess(service: DaemonArguments, foundProcess: FoundDaemon, files: NodeFiles): DaemonArguments {
  const running = foundProcess.daemon;
  if (!isComplete(running)) return service;
  // Without the engine's description, the paths of a containerized process can't be mapped to the host.
  if (service.container !== undefined && (running.container === undefined || isUninspected(running))) return service;
  if (!isGeneratedContainer(service)) return withRunningSettings(service, foundProcess.readAs(service), files);
  // The generated files have all of this container's settings. The process only shows whether one has changed since its start.
  const changes = markAsRunning(running, files).importIssues.filter(({ cause }) => cause === "outdated");
  return { ...service, state: "running", importIssues: [...service.importIssues, ...changes] };
}

/** The process of each service that has one. */
function pairUp(
  services: readonly DaemonArguments[],
  processes: readonly FoundDaemon[],
  files: NodeFiles,
): ReadonlyMap<DaemonArguments, FoundDaemon> {
  const isStartedBy = (daemon: DaemonArguments, { service }: DaemonArguments): boolean =>
    unitOf(daemon, files) === service || containerNames(daemon, files).includes(service);
  // A process in a unit of its own doesn't belong to any other service, and a process on the host isn't a container.
  const isFree = (daemon: DaemonArguments, service: DaemonArguments): boolean => {
    if (service.container !== undefined) return daemon.container !== undefined || !showsContainers(files);
    // A service that a tool such as supervisor starts (`other`) has no unit, so its process can be in the unit of that tool.
    return unitOf(daemon, files) === undefined || service.init === "other";
  };
  const isFreeOnSamePort = (daemon: DaemonArguments, service: DaemonArguments): boolean =>
    isFree(daemon, service) && isOnSamePort(daemon, service);
  const pairs = new Map<DaemonArguments, FoundDaemon>();
  const left = new Set(processes);
  // Try the most reliable criterion first, because a service may have changed since its process started.
  for (const belongsTo of [isStartedBy, isFreeOnSamePort, isFree]) {
    for (const service of services) {
      if (pairs.has(service)) continue;
      const running = [...left].find(({ daemon }) => isSameDaemon(daemon, service) && belongsTo(daemon, service));
      if (running === undefined) continue;
      pairs.set(service, running);
      left.delete(running);
    }
  }
  return pairs;
}

/** Whether an unpaired process may belong to the service. Without its environment, its port is unknown. */
function canBePartOf(running: DaemonArguments, service: DaemonArguments, isPaired: boolean): boolean {
  return isPaired && isSameDaemon(running, service) && (!isComplete(running) || isOnSamePort(running, service));
}

/** Whether the archive has the process's complete configuration. Older archives lack the environment. */
function isComplete({ process, container }: DaemonArguments): boolean {
  return process !== undefined || container !== undefined;
}

/** Whether the archive says which processes run in containers. */
function showsContainers(files: NodeFiles): boolean {
  return files.resolve("/mesosc/contained") !== undefined;
}

/** An upstart job counts as a unit. */
function unitOf({ definedIn = "" }: DaemonArguments, files: NodeFiles): string | undefined {
  return ownUnitOf(definedIn, files) ?? ownJobOf(definedIn, files);
}

function containerNames({ definedIn }: DaemonArguments, files: NodeFiles): readonly string[] {
  return runningProcesses(files).find(({ file }) => file === definedIn)?.inspected?.names ?? [];
}

/** Reads a process that matches no service. If it has a unit whose command isn't recognized, the unit's other settings still apply. */
function withUnit(process: DaemonArguments, files: NodeFiles): DaemonArguments {
  const service = unitOf(process, files);
  const { definedIn = "" } = process;
  const unit = ownServiceOf(definedIn, files);
  const daemon = isComplete(process) ? markAsRunning(process, files, unit?.environment) : process;
  if (service === undefined) return daemon;
  const named = { ...daemon, service, init: unit?.init ?? "systemd" };
  const configured = unit?.serviceSettings ?? new Map<string, string>();
  const serviceSettings = new Map([
    ...configured,
    ...loadedServiceSettings({ ...named, serviceSettings: configured }, files),
    ...daemon.serviceSettings,
  ]);
  if (unit?.file === undefined) return { ...named, serviceSettings };
  const unhandled = [{ file: unit.file, unhandled: unit.unhandled }, ...(unit.dropIns ?? [])].map(
    ({ file, unhandled: names }) => ({
      names,
      file,
      reason: `mesosc doesn't import ${names.join(", ")}${unit.init === "upstart" ? "" : dropInAdvice(names)}`,
    }),
  );
  const importIssues = [...daemon.importIssues, ...unhandled, ...otherCommands(daemon, commandsOf(unit, files))];
  return { ...named, serviceSettings, importIssues };
}

/** Whether two entries can be the same daemon. A container of a different image is a separate daemon. */
export function isSameDaemon(daemon: DaemonArguments, other: DaemonArguments): boolean {
  const { target, container } = daemon;
  if (target !== other.target) return false;
  if (container === undefined) return true;
  if (isGeneratedContainer(other)) return isUninspected(daemon) || container.packaging === other.packaging;
  if (other.container === undefined) return false;
  return isUninspected(daemon) || imageName(container.image) === imageName(other.container.image);
}

/**
 * Whether mesosc generated the service, and its layout describes the container completely. `container` is set only for containers
 * that were read from `docker run`, from a user's Compose file or from the engine, and never for a generated one.
 */
function isGeneratedContainer({ layout, container }: DaemonArguments): boolean {
  return layout.isImage === true && container === undefined;
}

/** Whether the process is in a container for which the engine, such as Docker, gave no description. */
export function isUninspected({ container }: DaemonArguments): boolean {
  return container?.image === uninspectedContainer.container.image;
}

function isOnSamePort(daemon: DaemonArguments, other: DaemonArguments): boolean {
  return portOf(daemon) === portOf(other);
}

/** The daemon's first port. Undefined if its target declares no ports. */
export function portOf({ target, options }: DaemonArguments): string | undefined {
  const [port] = target.ports;
  if (port === undefined) return undefined;
  return options.get(port.setting)?.text ?? String(port.fallback);
}
