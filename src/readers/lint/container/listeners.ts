// Finds the ports on which a server in a container listens.
import { listOf, type Condition } from "../../../compiler/catalog/condition.ts";
import { inVersionRange } from "../../../compiler/catalog/version.ts";
import { isWildcard } from "../../../compiler/model/network/loopback.ts";
import { parsePort } from "../../../compiler/record/server-line.ts";
import type { PortFacts } from "../../../compiler/targets/target.ts";
import { memoize } from "../../../support/memoize.ts";
import { unknownMarker } from "../../hosts/syntax/shell-words.ts";
import { howToSet } from "../spelling.ts";
import { listJvmVariables, readSetting, type ContainerizedServer } from "./context.ts";

export interface Listeners {
  /** The plaintext port comes first. Empty if they are unknown. */
  readonly clientPorts: readonly number[];
  /** The address of the plaintext port. Undefined for all addresses. */
  readonly clientAddress: string | undefined;
  /** Includes the ports that are only likely, such as a number in the options of a Java agent. Undefined if unknown. */
  readonly ports: ReadonlySet<number> | undefined;
}

/** For the service `zookeeper:3.9` with its defaults, `clientPorts` is [2181], and `ports` adds the admin server's 8080. */
export const findListeners = memoize((server: ContainerizedServer): Listeners => {
  const { daemon, serverLines } = server;
  // Without a known ID, any line may be the server's own. A single line with a different ID has its own finding.
  const ownLines = serverLines.filter(
    ({ id }) => daemon.id === undefined || id === daemon.id || serverLines.length === 1,
  );
  const enabled = daemon.target.ports.filter((port) => mayBeEnabled(port, server));
  const readPorts = (ports: readonly PortFacts[]): readonly string[] =>
    ports.flatMap(({ setting, fallback }) => readSetting(server, setting) ?? fallback?.toString() ?? []);
  // "sessions" marks `clientPort` and `secureClientPort`. A line can have the port too, as in `zk1:2888:3888;2181`.
  const forClients = [
    ...readPorts(enabled.filter(({ serves }) => serves === "sessions")),
    ...ownLines.flatMap(({ client }) => client?.port ?? []),
  ];
  // A standalone server opens no quorum port and no election port.
  const forPeers = serverLines.length > 1 ? ownLines.flatMap(({ ports }) => ports) : [];
  const inJvm = listJvmVariables(server).flatMap((text) =>
    text.includes(unknownMarker) ? unknownMarker : (text.match(/\b\d{2,5}\b/g)?.filter(parsePort) ?? []),
  );
  const clientPorts = parsePorts(forClients) ?? [];
  const ports = parsePorts([...forClients, ...readPorts(enabled), ...forPeers, ...inJvm]);
  const address = readSetting(server, "clientPortAddress") ?? (ownLines.length === 1 ? ownLines[0]?.client?.host : "");
  const isSpecific = address !== undefined && address !== "" && address !== unknownMarker && !isWildcard(address);
  return {
    clientPorts,
    clientAddress: isSpecific ? address.toLowerCase() : undefined,
    ports: clientPorts.length === 0 || !server.isListKnown ? undefined : ports && new Set(ports),
  };
});

/** Undefined unless all are known. */
function parsePorts(texts: readonly string[]): readonly number[] | undefined {
  const ports = texts.flatMap((text) => parsePort(text) ?? []);
  return ports.length === texts.length ? [...new Set(ports)] : undefined;
}

function mayBeEnabled(port: PortFacts, server: ContainerizedServer): boolean {
  const version = server.daemon.container?.version;
  if (version !== undefined && !inVersionRange(port, version)) return false;
  return (
    listOf(port.when).every((condition) => evaluate(condition, server) !== false) &&
    listOf(port.unless).every((condition) => evaluate(condition, server) !== true)
  );
}

/** Undefined if the files don't settle the condition. */
function evaluate({ option, is }: Condition, server: ContainerizedServer): boolean | undefined {
  const value = option === undefined ? unknownMarker : readSetting(server, option);
  if (value === unknownMarker) return undefined;
  return value !== undefined && (is === undefined || listOf(is).includes(value));
}

/** A listener that has the port by default, but that is disabled or has another port. */
export interface IntendedListener {
  /** Completes a sentence: `the admin server is disabled`. */
  readonly state: string;
  /** The port that it has instead. */
  readonly port?: string | undefined;
  readonly howToEnable?: string | undefined;
}

/** The listener that the user probably meant by `port`, on which nothing listens: the admin server for 8080. */
export function findIntendedListener(server: ContainerizedServer, port: number): IntendedListener | undefined {
  const meant = server.daemon.target.ports.find(({ fallback }) => fallback === port);
  if (meant === undefined) return undefined;
  const checkedDaemon = `the ${meant.purpose} port`;
  const configuredValue = readSetting(server, meant.setting);
  if (mayBeEnabled(meant, server))
    return { state: `${checkedDaemon} is ${configuredValue ?? port}`, port: configuredValue };
  const version = server.daemon.container?.version;
  if (version !== undefined && !inVersionRange(meant, version))
    return { state: `${server.daemon.target.title} ${version} has no ${meant.purpose} port` };
  // The advice meets the `when` condition, or else undoes the `unless` condition, which is `admin.enableServer=false`.
  const [required] = listOf(meant.when);
  const { option } = required ?? listOf(meant.unless)[0] ?? {};
  const [value = "true"] = listOf(required?.is);
  return { state: `${checkedDaemon} is disabled`, howToEnable: option && howToSet(server, option, value) };
}
