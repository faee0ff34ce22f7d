// Distinguishes the services on one node that run the same daemon.
import { listServers, type ListedServer } from "../../../compiler/record/server-line.ts";
import type { DaemonArguments } from "../../hosts/daemon-arguments.ts";
import { portOf } from "../../hosts/processes/running.ts";

export interface SeparatedInstances<Daemon> {
  /** Additional services of the same daemon have an instance name. */
  readonly daemons: readonly Daemon[];
  /** Services that conflict with another one. */
  readonly duplicates: readonly Daemon[];
  /** Servers of the same ensemble that share the host. */
  readonly colocated: readonly Daemon[];
}

export function separateInstances<Daemon extends DaemonArguments>(
  given: readonly Daemon[],
): SeparatedInstances<Daemon> {
  const colocated = given.filter((daemon) => given.some((other) => areSameEnsemble(daemon, other)));
  const all = given.filter((daemon) => !colocated.includes(daemon));
  const daemons: Daemon[] = [];
  const duplicates: Daemon[] = [];
  const hasDefaultName = ({ service, layout }: Daemon): boolean => service === layout.service.name;
  // Of two services that conflict, the one that runs wins, and then the one with the default name.
  const rankOf = (daemon: Daemon): number => (daemon.state === "stopped" ? 2 : Number(!hasDefaultName(daemon)));
  for (const daemon of all.toSorted((left, right) => rankOf(left) - rankOf(right))) {
    const others = daemons.filter(({ target }) => target === daemon.target);
    if (others.every(({ instance }) => instance !== daemon.instance)) daemons.push(daemon);
    else if (daemon.target.role === "masters" || others.some((other) => portOf(other) === portOf(daemon)))
      duplicates.push(daemon);
    else daemons.push({ ...daemon, instance: instanceName(others, daemon) });
  }
  return { daemons, duplicates, colocated };
}

function areSameEnsemble(left: DaemonArguments, right: DaemonArguments): boolean {
  if (left === right) return false;
  // Two services on the host with one ID start the same server, but each container has its own.
  const areContainers = left.container !== undefined && right.container !== undefined && left.service !== right.service;
  if (!areContainers && (left.id === undefined || right.id === undefined || left.id === right.id)) return false;
  const [leftLines = [], other = []] = [left, right].map(({ options }) => listServers(options).map(printLine));
  return leftLines.length > 1 && leftLines.some((line) => other.includes(line));
}

/** Identifies a line across the files of an ensemble. */
export function printLine({ key, text }: ListedServer): string {
  return `${key}=${text}`;
}

const ordinals = ["second", "third", "fourth", "fifth"];

/** Returns `kafka` for the service `kafka-zookeeper` or `zookeeper@kafka`, and an ordinal such as `second` otherwise. */
function instanceName(others: readonly DaemonArguments[], { service, layout }: DaemonArguments): string {
  const defaultParts = layout.service.name.split("-");
  const shortened = service
    .split(/[-@]/)
    .filter((part) => !defaultParts.includes(part))
    .join("-");
  const isFree = /^[a-z][\w-]*$/i.test(shortened) && others.every(({ instance }) => instance !== shortened);
  return isFree ? shortened : (ordinals[others.length - 1] ?? `number${String(others.length + 1)}`);
}
