// Reports the address in a server's own line if the server can't bind it, or if the other servers can't answer to it.
import { inVersionRange } from "../../../compiler/catalog/version.ts";
import addressLoopback from "../../../compiler/checks/network/address-loopback.ts";
import { replaceText, type Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { isWildcard } from "../../../compiler/model/network/loopback.ts";
import { addressNotLocal } from "../codes.ts";
import { spanText, type Span } from "../../../compiler/text/source.ts";
import type { ContainerNetwork } from "../../hosts/containers/container-spec.ts";
import { unknownMarker } from "../../hosts/syntax/shell-words.ts";
import { isAddress, isReachable } from "../../import/nodes/host-names.ts";
import type { InferredEnsemble } from "../../import/loose-files/ensembles.ts";
import { isPlaceholderHost, standsForHost } from "../../hosts/syntax/placeholders.ts";
import { isValidLine, ownLine, type Server, type ServerLine } from "../../import/loose-files/server-lines.ts";
import type { VersionMatrix } from "../version-matrix.ts";
import { possibleVersionsOf } from "../failing-versions.ts";
import { finding } from "../finding.ts";
import { replacePart } from "../line-fixes.ts";
import { locateOptionOrDaemon, locateOptionPart, type CheckedDaemon } from "../locate.ts";
import { howToSet } from "../spelling.ts";
import { isOwnHost, readSetting, type ContainerizedServer } from "./context.ts";
import { findListeners } from "./listeners.ts";
import { certaintyOf } from "../certainty.ts";
import { serverKey } from "../../../compiler/record/server-line.ts";

export function* checkBoundAddresses(server: ContainerizedServer): Iterable<Diagnostic> {
  const { name, network } = server.spec;
  if (network?.mode !== "own" || certaintyOf(server, serverKey("N")) === "unknown") return;
  const line = findOwnLine(server);
  const bindsLine = (readSetting(server, "quorumListenOnAllIPs") ?? "false").toLowerCase() === "false";
  if (line !== undefined && bindsLine && isOutsideContainer(line.host, network, server))
    yield finding(addressNotLocal, locateHost(server, line), {
      message: `${name} must bind ${line.host} from its own line, \`${line.key}\`, but its container doesn't have that address`,
      label: "the server can't join the ensemble",
      help: `if that address leads to the container, ${howToSet(server, "quorumListenOnAllIPs", "true")}; otherwise, correct the address`,
    });

  const { clientAddress } = findListeners(server);
  if (clientAddress === undefined || !isOutsideContainer(clientAddress, network, server)) return;
  const option = line?.client?.host.toLowerCase() === clientAddress ? line.key : "clientPortAddress";
  const { value } = locateOptionOrDaemon(server, option);
  yield finding(addressNotLocal, value, {
    message: `${name} must bind the client address ${clientAddress}, but its container doesn't have that address`,
    label: "the server can't start",
    help: `replace the client address ${clientAddress} with 0.0.0.0`,
    fix: replacePart(value, clientAddress, "0.0.0.0"),
  });
}

/** The engine gives out these addresses, so the user may have looked the container's own up. */
const enginePool = /^172\.(?:1[6-9]|2\d|3[01])\./;

/** Whether the container certainly doesn't have this name or address, like 192.0.2.1 of the host that it runs on. */
function isOutsideContainer(host: string, network: ContainerNetwork, { spec, ensemble }: ContainerizedServer): boolean {
  const isUnknown = [host, ...network.names, ...network.addresses].some((text) => text.includes(unknownMarker));
  if (isUnknown || isPlaceholderHost(host) || standsForHost(host)) return false;
  const resolved = network.extraHosts.get(host) ?? host;
  // An unreachable address is a loopback address or 0.0.0.0, which every container can bind.
  if (!isReachable(resolved) || resolved.includes(unknownMarker) || isOwnHost(network, host)) return false;
  if (isOwnHost(network, resolved)) return false;
  if (isAddress(resolved)) return network.addresses.length > 0 || !enginePool.test(resolved);
  if (resolved === "host-gateway" || host.endsWith(".docker.internal")) return true;
  // A name that isn't the container's own. On an open network, such as an external one, it may have further names. A short name
  // is left to `container-names.ts` if several servers are in the project.
  return (
    spec.engine === "docker" && !network.resolvesExternalNames && (host.includes(".") || ensemble.servers.length === 1)
  );
}

/**
 * Reports `server.1=0.0.0.0:2888:3888` on server 1, for the versions that send this address to the other servers. This applies
 * outside containers too, but only if the files or `--as` show the version.
 */
export function* checkWildcardLines(
  ensemble: InferredEnsemble,
  versionMatrix: VersionMatrix,
  sourceOf: CheckedDaemon["sourceOf"],
): Iterable<Diagnostic> {
  for (const server of ensemble.servers) {
    const line = findOwnLine(server);
    if (line === undefined || !isWildcard(line.host)) continue;
    // Only a server with a higher ID connects back to the address that it receives. On the same host, 0.0.0.0 works for that.
    if (!server.serverLines.some(({ id, host }) => id > line.id && isReachable(host))) continue;
    const { title, traits, releases } = server.daemon.target;
    const isAffected = (version: string): boolean =>
      traits["advertises-wildcard-address"]?.some((range) => inVersionRange(range, version)) === true;
    const { likely } = possibleVersionsOf(server.daemon, versionMatrix);
    const version = likely.at(-1);
    if (version === undefined || !likely.every(isAffected)) continue;

    const fixed = releases.slice(releases.indexOf(version)).find((each) => !isAffected(each));
    const span = locateHost({ ...server, sourceOf }, line);
    const usual = ensemble.majorityLines.find(({ id, host }) => id === line.id && isReachable(host))?.host;
    const network = server.host.container?.spec?.network;
    const ownHost = usual !== undefined && network !== undefined && isOwnHost(network, usual) ? usual : undefined;
    yield finding(addressLoopback, span, {
      message: `${server.host.node.name} can fail to join the ensemble, because ${title} ${version} sends the address ${line.host} in \`${line.key}\` to the other servers`,
      label: "the other servers connect to themselves instead",
      help: `write ${ownHost ?? "a name or an address of the server's own host"} instead, or upgrade to ${fixed ?? "a newer version"} (ZOOKEEPER-2164)`,
      fix: ownHost !== undefined && spanText(span) === line.host ? replaceText(span, ownHost) : undefined,
    });
  }
}

/** Undefined if the server is standalone, or if its ID is wrong, which the check of the IDs reports. */
function findOwnLine(server: Server): ServerLine | undefined {
  const line = server.serverLines.find(({ id }) => id === server.daemon.id);
  if (line === undefined || server.serverLines.length < 2 || !isValidLine(line)) return undefined;
  const lineWithOwnName = ownLine(server);
  return lineWithOwnName === undefined || lineWithOwnName === line ? line : undefined;
}

function locateHost(checkedDaemon: CheckedDaemon, { key, text, host }: ServerLine): Span {
  const start = text.toLowerCase().indexOf(host);
  return (
    locateOptionPart(checkedDaemon, key, { start, end: start + host.length }) ??
    locateOptionOrDaemon(checkedDaemon, key).value
  );
}
