// Requires that the node has its address, and that its names resolve.
//
// The keys of `failures` are outcomes of the host's test, and `{detail}` is what the host has found.
import { addressMissing, nameUnresolved } from "./codes.ts";
import { type Cluster, type Member, type Node } from "../../compiler/model/cluster.ts";
import { listenAddress, listenSetting, withoutBrackets } from "../../compiler/model/network/listen-addresses.ts";
import { isLoopback, isWildcard } from "../../compiler/model/network/loopback.ts";
import { settingSpan } from "../../compiler/model/spans.ts";
import type { Span } from "../../compiler/text/source.ts";
import { errorIf, failure, type Failure, type Requirement, type ServiceContext } from "./requirement.ts";
import { variableOf } from "./software.ts";
import { listensOnAllAddresses, ownPeerHost } from "./peer-address.ts";

/** An address or name that has to belong to the host. */
interface OwnAddress {
  readonly host: string;
  readonly span: Span;
  /** The service that binds it. Undefined if only other hosts use it. */
  readonly service: string | undefined;
}

export function addressRequirements(
  cluster: Cluster,
  node: Node,
  services: readonly ServiceContext[],
): readonly Requirement[] {
  const other = cluster.nodes.find((each) => each !== node);
  const peer = other && (other.address?.text ?? other.name);
  const bound = services.flatMap(boundAddresses);
  const host = node.address?.text ?? node.name;
  // A service that is configured with a different address is probably behind NAT.
  const isConfigured = services.some(
    ({ member }) => listensOnAllAddresses(member) || listenAddress(member) !== undefined,
  );
  const isCovered = isConfigured || bound.some((each) => each.host === host);
  const nodeAddress = isCovered ? [] : [{ host, span: spanOfAddress(node), service: undefined }];
  return [
    ...[...bound, ...nodeAddress].map((address) =>
      isName(address.host) ? ownName(address, peer) : ownAddress(address),
    ),
    ...(peer === undefined ? [] : services.flatMap(hostNameRequirement)),
  ];
}

function spanOfAddress({ address, span }: Node): Span {
  return address?.span ?? span;
}

export function isName(host: string): boolean {
  return !/^[\d.]+$|:/.test(host);
}

function boundAddresses(context: ServiceContext): readonly OwnAddress[] {
  const { member, service } = context;
  const { node, role } = member;
  // `peerHost` is a ZooKeeper server's address in its ensemble. If it listens on all addresses, only a name has to resolve.
  const peerHost = ownPeerHost(member);
  const isBound = peerHost !== undefined && (isName(peerHost) || !listensOnAllAddresses(member));
  const hosts = [isBound ? peerHost : undefined, listenAddress(member), libprocessAddress(context)];
  // For any address other than the node's, a finding points at the option that binds the service, such as `clientPortAddress`.
  const written = settingSpan(listenSetting(member), role);
  return [
    ...new Set(hosts.flatMap((host) => (host === undefined || isWildcard(host) ? [] : withoutBrackets(host)))),
  ].map((host) => ({
    host,
    span: host === (node.address?.text ?? node.name) ? spanOfAddress(node) : written,
    service: service.name,
  }));
}

function libprocessAddress(context: ServiceContext): string | undefined {
  const address = variableOf(context, "LIBPROCESS_IP");
  return address === undefined || isWildcard(address) ? undefined : address;
}

const correctAddress = "correct the address; behind NAT, use the host's private address";

function ownAddress({ host, span, service }: OwnAddress): Requirement {
  const missing = failure(
    addressMissing,
    errorIf(service !== undefined),
    `no interface has the address ${host}`,
    correctAddress,
  );
  return { test: "address", arguments: [host], claim: `the host has ${host}`, failures: { missing }, service, span };
}

/**
 * `peer` is the address of any other node. If that resolves to a loopback address too ("both-loopback"), all nodes may share this
 * host, so the finding is only a warning.
 */
function ownName({ host, span, service }: OwnAddress, peer: string | undefined): Requirement {
  const isBound = service !== undefined;
  const failures = {
    unresolved: unresolved(host, isBound),
    remote: failure(addressMissing, "warning", `${host} resolves to {detail}, which no interface has`, correctAddress),
    ...(peer !== undefined &&
      !isLoopback(host) && { loopback: loopback(host, isBound), "both-loopback": loopback(host, false) }),
  };
  return {
    test: "name",
    arguments: [host, peer ?? ""],
    claim: `${host} resolves to this host`,
    failures,
    service,
    span,
  };
}

/** With `isCertain`, this and `loopback` are errors, and otherwise warnings. */
export function unresolved(name: string, isCertain: boolean): Failure {
  return failure(nameUnresolved, errorIf(isCertain), `${name} doesn't resolve`, "add the name to DNS or to /etc/hosts");
}

export function loopback(name: string, isCertain: boolean): Failure {
  const message = `${name} resolves to the loopback address {detail}, which other hosts can't reach`;
  return failure(nameUnresolved, errorIf(isCertain), message, "remove the name from that line of /etc/hosts");
}

/** Without an address, libprocess advertises the one that the host's own name resolves to. */
function hostNameRequirement(context: ServiceContext): readonly Requirement[] {
  const { member, service } = context;
  const usesLibprocess = member.role.target.variables.some(({ known }) => known.has("LIBPROCESS_IP"));
  if (!usesLibprocess || hasAdvertisedAddress(member) || libprocessAddress(context) !== undefined) return [];
  const remedy = "map the name to the host's address in /etc/hosts, or declare the node `at` an IPv4 address";
  const failures = {
    unresolved: failure(nameUnresolved, "warning", "the host's name {detail} doesn't resolve", remedy),
    loopback: failure(nameUnresolved, "warning", "the host's name {detail} resolves to a loopback address", remedy),
  };
  const span = spanOfAddress(member.node);
  return [
    { test: "host_name", arguments: [], claim: "the host's name resolves", failures, service: service.name, span },
  ];
}

/** Whether the daemon has the option that mesosc derives from the node's IP (`ip`), or a substitute (`ip_discovery_command`). */
function hasAdvertisedAddress(member: Member): boolean {
  const { settings, environment, role } = member;
  const sources = Object.entries(role.target.derived).flatMap(([option, derivation]) =>
    typeof derivation === "object" && "from" in derivation && derivation.from === "node-ip"
      ? [option, ...(derivation.unless ?? [])]
      : [],
  );
  return (
    sources.some((option) => settings.has(option)) || environment.some(({ name }) => name.endsWith("ADVERTISE_IP"))
  );
}
