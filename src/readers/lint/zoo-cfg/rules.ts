// Applies the rules of ZooKeeper's `QuorumPeerConfig` that no check of the compiler has, because a cluster file can't break them.
import { canonicalIPv6, isIPv4, isIPv6 } from "../../../compiler/catalog/ip-address.ts";
import optionConflict from "../../../compiler/checks/options/option-conflict.ts";
import optionRequired from "../../../compiler/checks/options/option-required.ts";
import settingFatal from "../../../compiler/checks/options/setting-fatal.ts";
import zkSessionTimeouts from "../../../compiler/checks/zookeeper/zk-session-timeouts.ts";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { isWildcard } from "../../../compiler/model/network/loopback.ts";
import type { ClientAddress } from "../../../compiler/record/server-line.ts";
import { finding } from "../finding.ts";
import { removeLine, replacePart } from "../line-fixes.ts";
import { locateOptionOrDaemon } from "../locate.ts";
import { howToSet, spellName } from "../spelling.ts";
import type { Configuration, VersionBehavior } from "./configuration.ts";

/** An address that both a server line and two options can state. */
interface Endpoint {
  readonly field: "client" | "secureClient";
  readonly options: Readonly<Record<keyof ClientAddress, string>>;
  readonly isInLines: (behavior: VersionBehavior) => boolean;
}

const endpoints: readonly Endpoint[] = [
  {
    field: "client",
    options: { port: "clientPort", host: "clientPortAddress" },
    isInLines: ({ has }) => !has("has-no-client-port-in-server-lines"),
  },
  {
    field: "secureClient",
    options: { port: "secureClientPort", host: "secureClientPortAddress" },
    isInLines: ({ has }) => has("has-secure-port-in-server-lines"),
  },
];

export function* checkQuorumPeerRules(configuration: Configuration): Iterable<Diagnostic> {
  yield* missingVoters(configuration);
  yield* addressWithoutPort(configuration);
  for (const endpoint of endpoints) yield* conflictingClientAddress(configuration, endpoint);
  yield* negativeSessionLimits(configuration);
}

function* missingVoters(configuration: Configuration): Iterable<Diagnostic> {
  const { serverLines, isListKnown, findFailure } = configuration;
  if (!isListKnown || serverLines.some(({ isObserver }) => !isObserver)) return;
  const [observer] = serverLines;
  const failure = findFailure(({ isDistributed }) => isDistributed || observer !== undefined);
  if (failure === undefined) return;
  const flag = spellName(configuration, "standaloneEnabled");
  const cause = observer === undefined ? `\`${flag}\` is false without any servers` : "all servers are observers";
  yield finding(settingFatal, locateOptionOrDaemon(configuration, observer?.key ?? "standaloneEnabled").value, {
    message: `${cause}, so ${failure.failingVersions} does not start`,
    label: "an ensemble requires a voter",
    help: observer === undefined ? `list the servers, or remove \`${flag}\`` : "remove `:observer` from the voters",
    severity: failure.severity,
  });
}

/** Import takes the port from the server's own line, but ZooKeeper doesn't do that for this address. */
function* addressWithoutPort(configuration: Configuration): Iterable<Diagnostic> {
  const { readOption, lacks, findFailure } = configuration;
  const failure = readOption("clientPortAddress") !== undefined && lacks("clientPort") && findFailure(() => true);
  if (!failure) return;
  const [address, port] = [spellName(configuration, "clientPortAddress"), spellName(configuration, "clientPort")];
  const place = locateOptionOrDaemon(configuration, "clientPortAddress");
  yield finding(optionRequired, place.name, {
    message: `\`${address}\` is set without \`${port}\`, so ${failure.failingVersions} does not start`,
    label: `requires \`${port}\``,
    help: `set \`${port}\` too, or remove \`${address}\``,
    fix: removeLine(place, `Remove \`${address}\``),
  });
}

/** If the server's own line has a client address, the options have to describe the same one. */
function* conflictingClientAddress(
  configuration: Configuration,
  { field, options, isInLines }: Endpoint,
): Iterable<Diagnostic> {
  const { readOption, findFailure, daemon, serverLines, isListKnown } = configuration;
  const [port = "", host = ""] = [readOption(options.port), readOption(options.host)];
  // Without an ID, any line can be the server's own.
  const candidates =
    daemon.id === undefined && isListKnown ? serverLines : serverLines.filter(({ id }) => id === daemon.id);
  const conflicts = candidates.map(({ [field]: client }) => client && findConflict(client, host, port));
  const [[line], [part]] = [candidates, conflicts];
  if (line?.[field] === undefined || part === undefined || conflicts.includes(undefined)) return;
  const failure = findFailure(isInLines);
  if (failure === undefined) return;

  const option = options[part];
  const [name, place] = [spellName(configuration, option), locateOptionOrDaemon(configuration, option)];
  const [configured, listed] = part === "port" ? [port, line[field].port] : [host, line[field].host || "0.0.0.0"];
  const isOwnLine = daemon.id !== undefined || conflicts.length === 1;
  const inLines = isOwnLine ? `\`${line.key}\` has ${listed}` : "no server line has the same one";
  yield finding(optionConflict, place.value, {
    message: `\`${name}\` is ${configured}, but ${inLines}, so ${failure.failingVersions} does not start`,
    label: "differs from the client address after `;`",
    help: isOwnLine ? `${howToSet(configuration, option, listed)}, or change the line` : `remove \`${name}\``,
    related: [{ span: locateOptionOrDaemon(configuration, line.key).value, message: "the other client address" }],
    fix: isOwnLine ? replacePart(place.value, configured, listed) : removeLine(place, `Remove \`${name}\``),
    severity: failure.severity,
  });
}

/** Returns the part that contradicts the line. A name may resolve to any address. */
function findConflict(client: ClientAddress, host: string, port: string): keyof ClientAddress | undefined {
  if (!(Number(port) > 0)) return undefined;
  if (Number(port) !== Number(client.port)) return "port";
  if (host === "" || isWildcard(host)) return undefined;
  const [configured, listed] = [host, client.host].map((each) => (isIPv6(each) ? canonicalIPv6(each) : each));
  const areAddresses = [host, client.host].every((each) => isIPv4(each) || isIPv6(each));
  const listensEverywhere = client.host === "" || isWildcard(client.host);
  return listensEverywhere || (areAddresses && configured !== listed) ? "host" : undefined;
}

/** A cluster file has no negative durations. In ZooKeeper, -1 selects the default, which can overflow. */
function* negativeSessionLimits(configuration: Configuration): Iterable<Diagnostic> {
  const { readOption, lacks, findFailure } = configuration;
  const numberOf = (option: string, unset: number): number => (lacks(option) ? unset : Number(readOption(option)));
  const [tick, min, max] = [numberOf("tickTime", 3000), numberOf(minimum, -1), numberOf(maximum, -1)];
  const shortest = min === -1 ? Math.imul(tick, 2) : min;
  const longest = max === -1 ? Math.imul(tick, 20) : max;
  const negative = [maximum, minimum].find((option) => Number(readOption(option)) < 0);
  // Other checks report a tick that is invalid by itself.
  if (!(tick > 0 && tick < 2 ** 31) || (negative === undefined && longest >= 0)) return;
  const failure = findFailure(({ has }) => (has("needs-both-session-limits") ? min > max : shortest > longest));
  if (failure === undefined) return;
  const [least, most] = [spellName(configuration, minimum), spellName(configuration, maximum)];
  yield finding(zkSessionTimeouts, locateOptionOrDaemon(configuration, negative ?? "tickTime").value, {
    message: `\`${least}\` is effectively greater than \`${most}\`, so ${failure.failingVersions} does not start`,
    label: negative === undefined ? "20 ticks overflow to a negative maximum" : "negative limit",
    help: "set both limits in milliseconds; by default, they are 2 and 20 ticks",
    severity: failure.severity,
  });
}

const [minimum, maximum] = ["minSessionTimeout", "maxSessionTimeout"];
