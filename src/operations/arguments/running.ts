// Finds out which running program belongs to which service. What it got when it started is certain, and start files are a guess.
import { imageName } from "./container-images.ts";
import type { NodeFiles } from "./node-files.ts";
import { noteOn } from "./processes.ts";
import type { ProgramArguments } from "./program-arguments.ts";
import { asItRuns, withOwnVariables } from "./running-settings.ts";

export interface FoundProgram {
  readonly program: ProgramArguments;
  /** Reads it again as the program of a service, which says how it was installed. */
  readAs(service: ProgramArguments): ProgramArguments;
}

/** The programs of the services as they run, and then those that no service is known for. */
export function withProcesses(
  services: readonly ProgramArguments[],
  processes: readonly FoundProgram[],
  files: NodeFiles,
): readonly ProgramArguments[] {
  const pairs = pairUp(services, processes, files);
  const programs = services.map((service) => {
    const running = pairs.get(service);
    if (running === undefined || !knowsBetter(running.program, service)) return service;
    return asItRuns(service, running.readAs(service), files);
  });
  const paired = new Set(pairs.values());
  for (const running of processes) {
    const { program } = running;
    if (paired.has(running) || services.some((service) => canBePartOf(program, service))) continue;
    programs.push(withOwnVariables(withService(program, files), files));
  }
  return programs;
}

/** The process of each service that has one. */
function pairUp(
  services: readonly ProgramArguments[],
  processes: readonly FoundProgram[],
  files: NodeFiles,
): ReadonlyMap<ProgramArguments, FoundProgram> {
  const isStartedBy = (program: ProgramArguments, { service }: ProgramArguments): boolean =>
    unitOf(program, files) === service;
  const isAny = (): boolean => true;
  const pairs = new Map<ProgramArguments, FoundProgram>();
  const left = new Set(processes);
  // The surest pairs first: a service can have been changed since its program started.
  for (const belongsTo of [isStartedBy, isOnSamePort, isAny]) {
    for (const service of services) {
      if (pairs.has(service)) continue;
      const running = [...left].find(({ program }) => isSameProgram(program, service) && belongsTo(program, service));
      if (running === undefined) continue;
      pairs.set(service, running);
      left.delete(running);
    }
  }
  return pairs;
}

/** Whether a process says more than the files of its service. */
function knowsBetter(running: ProgramArguments, service: ProgramArguments): boolean {
  // The paths of a process in a container are not those of the node.
  if (service.container !== undefined && running.container === undefined) return false;
  return isWhole(running);
}

/** Whether a further process is no program of its own. Without its environment, nobody knows its port. */
function canBePartOf(running: ProgramArguments, service: ProgramArguments): boolean {
  return isSameProgram(running, service) && (!isWhole(running) || isOnSamePort(running, service));
}

/** Whether the archive says all that the program got. Older ones lack the environment. */
function isWhole({ process, container }: ProgramArguments): boolean {
  return process !== undefined || container !== undefined;
}

/** The service of systemd in which a process runs. */
function unitOf({ definedIn = "" }: ProgramArguments, files: NodeFiles): string | undefined {
  return noteOn(definedIn, "services", files);
}

/** A unit can start the program with a script or command that says nothing about it. */
function withService(program: ProgramArguments, files: NodeFiles): ProgramArguments {
  const service = unitOf(program, files);
  if (service === undefined || startsOthers.test(service)) return program;
  return { ...program, service, init: "systemd" };
}

/** Services that start what users and containers want. */
const startsOthers =
  /^(?:user@.*|sshd?|crond?|atd|docker|containerd|podman|supervisor|supervisord|runit|runsvdir.*|rc-local|getty.*|session.*|cloud-(?:init|config|final).*)$/;

/** Whether a program can be one that is known by its service. A container of another image runs beside it. */
export function isSameProgram({ target, container }: ProgramArguments, other: ProgramArguments): boolean {
  if (target !== other.target) return false;
  return container === undefined || imageName(container.image) === imageName(other.container?.image ?? "");
}

function isOnSamePort(program: ProgramArguments, other: ProgramArguments): boolean {
  return portOf(program) === portOf(other);
}

/** The first port of its program; undefined if that has none. */
export function portOf({ target, options }: ProgramArguments): string | undefined {
  const [port] = target.ports;
  if (port === undefined) return undefined;
  return options.get(port.setting)?.text ?? String(port.fallback);
}
