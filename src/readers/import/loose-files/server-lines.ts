// The `server.N` lines in a user's files, and what they say about the hosts of the servers.
import { isWildcard } from "../../../compiler/model/network/loopback.ts";
import {
  hasServerId,
  isServerKey,
  listServers,
  parsePort,
  parseServerValue,
  serverKey,
  type ListedServer,
} from "../../../compiler/record/server-line.ts";
import { groupsOfSeveral, type Group } from "../../../support/group-by.ts";
import { unknownMarker } from "../../hosts/syntax/shell-words.ts";
import { isReachable, shortName } from "../nodes/host-names.ts";
import type { ImportedDaemon } from "../nodes/imported-node.ts";
import type { InferredHost } from "./read-host.ts";

/** The host is in lowercase. */
export interface ServerLine extends ListedServer {
  /** The quorum port and the election port. */
  readonly ports: readonly string[];
  readonly isObserver: boolean;
}

export interface Server {
  readonly host: InferredHost;
  readonly daemon: ImportedDaemon;
  /** In the order of their IDs. */
  readonly serverLines: readonly ServerLine[];
  /** False if a template or a missing file can have more lines. */
  readonly isListKnown: boolean;
}

export function serverOf(host: InferredHost, daemon: ImportedDaemon): Server {
  const unknown = daemon.importIssues.flatMap(({ names, cause }) => (cause === "unknown" ? names : []));
  const hasUnknownLine = unknown.some(isServerKey);
  const hasUnknownKey = daemon.options.keys().some((name) => name.includes(unknownMarker));
  const isListKnown = daemon.missing.length === 0 && !hasUnknownLine && !hasUnknownKey;
  return { host, daemon, serverLines: linesIn(daemon.options), isListKnown };
}

export function linesIn(options: ImportedDaemon["options"]): readonly ServerLine[] {
  return listServers(options)
    .map(toLine)
    .sort((left, right) => left.id - right.id);
}

export function lineOf(id: number, text: string): ServerLine {
  return toLine({ id, key: serverKey(id), ...parseServerValue(text) });
}

function toLine(server: ListedServer): ServerLine {
  const { host, addresses, role } = server;
  const ports = addresses[0].ports.slice(0, 2).map((port) => String(parsePort(port) ?? port));
  return { ...server, host: host.toLowerCase(), ports, isObserver: role === "observer" };
}

/** Whether every version that has the line's syntax can use it. */
export function isValidLine({ faults }: ServerLine): boolean {
  return faults.length === 0;
}

/** The keys in a daemon's properties files that declare a server without a valid ID, such as `server.a`. */
export function findInvalidKeys({ traced, options }: ImportedDaemon): readonly string[] {
  return [...traced.properties.keys()].filter((key) => isServerKey(key) && !hasServerId(key) && options.has(key));
}

/** Different keys can have the same ID, such as `server.1` and `server.01`. */
export function groupByRepeatedId(lines: readonly ServerLine[]): readonly Group<ServerLine>[] {
  return [...groupsOfSeveral(lines, ({ id }) => id).values()];
}

/** The short names and the addresses by which a server list can refer to the host. */
export function namesOf({ node }: InferredHost): readonly string[] {
  // The node of the directory `10.0.0.1` is `host10-0-0-1`.
  const inName = node.name.replace(/^host/, "").replaceAll("-", ".");
  return [node.name, inName, node.address ?? node.name, ...node.addresses].map((name) => shortName(name.toLowerCase()));
}

export function lineMatchesHost({ host }: ServerLine, server: Server): boolean {
  return isReachable(host) && namesOf(server.host).includes(shortName(host));
}

/** The only one of `serverLines` that has the server's name, or else the only line with `0.0.0.0` in its own list. */
export function ownLine(server: Server, lines: readonly ServerLine[] = server.serverLines): ServerLine | undefined {
  const named = lines.filter((line) => lineMatchesHost(line, server));
  const [only, ...others] = named.length > 0 ? named : server.serverLines.filter(({ host }) => isWildcard(host));
  return others.length === 0 ? only : undefined;
}

/** The IDs of the lines whose host is also that of another line. */
export function idsOnSharedHosts(lines: readonly ServerLine[]): ReadonlySet<number> {
  const groups = groupsOfSeveral(lines, ({ host }) => (isReachable(host) ? host : "localhost"));
  return new Set([...groups.values()].flat().map(({ id }) => id));
}
