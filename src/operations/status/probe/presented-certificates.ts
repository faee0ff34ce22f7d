// Reads the certificates that services present in a TLS handshake, directly or through the collector.
import { addressOf } from "../../clients/connection-settings.ts";
import { quoteShell } from "../../../compiler/generate/quote/shell.ts";
import { membersOn, type Cluster, type Node } from "../../../compiler/model/cluster.ts";
import { tlsPortsOf, type TlsPort } from "./tls-ports.ts";
import { expiryOf, readPem, type Certificate } from "../../../support/pem.ts";
import { ifKnown, isKnown } from "../../../support/secret.ts";
import type { NodeFiles } from "../../../readers/hosts/files/node-files.ts";
import { requestChain } from "./connection.ts";
import type { ProbeResult } from "./probe-result.ts";
import type { LiveService } from "./service.ts";

export interface KnownCertificate {
  readonly at: TlsPort;
  readonly leaf: Certificate;
  /** The earliest expiry in the chain, in milliseconds since 1970. */
  readonly expires: number;
  /** The same without the leaf. Infinity if no CA certificate is available. */
  readonly caExpires: number;
  /** Whether the cluster file has the same certificate; undefined if mesosc doesn't have that file. */
  readonly isInSync: boolean | undefined;
  /** Whether the checkout has the CA that has issued it, as its current CA or an earlier one. */
  readonly hasKnownCa: boolean;
}

export interface UnknownCertificate {
  readonly at: TlsPort;
  readonly unknown: string;
  /** Undefined if the result isn't a problem of its own, for example because the service is down. */
  readonly remedy?: string | undefined;
}

export type PresentedCertificate = KnownCertificate | UnknownCertificate;

export function isKnownCertificate(certificate: PresentedCertificate): certificate is KnownCertificate {
  return "leaf" in certificate;
}

/** Services usually don't send the root CA. If it is one of `authorities`, its expiry counts too. */
function fromChain(
  at: TlsPort,
  chain: readonly Certificate[],
  { node, authorities, issuedChain }: LiveService,
): KnownCertificate | undefined {
  const [leaf, last] = [chain[0], chain.at(-1)];
  if (leaf === undefined || last === undefined) return undefined;
  // A CA certificate can be renewed with the same key.
  const roots = authorities.filter((each) => last.checkIssued(each) && last.verify(each.publicKey));
  const rootExpires = roots.length === 0 ? Infinity : Math.max(...roots.map((root) => expiryOf([root])));
  const caExpires = Math.min(rootExpires, expiryOf(chain.slice(1)));
  const { content = "", isManaged } = at.store;
  const pem = isManaged && !isKnown(content) ? (issuedChain?.(node.name) ?? "") : content;
  const desired = ifKnown(() => readPem(pem).certificates[0]);
  const isInSync = desired && desired.fingerprint256 === leaf.fingerprint256;
  return {
    at,
    leaf,
    expires: Math.min(expiryOf([leaf]), caExpires),
    caExpires,
    isInSync,
    hasKnownCa: roots.length > 0,
  };
}

const useSsh = "use `--ssh`";
const checkService = "check the service's log and its TLS settings";

export async function probeCertificates(
  service: LiveService,
  probe: ProbeResult,
  milliseconds: number,
): Promise<readonly PresentedCertificate[]> {
  const ports = tlsPortsOf(service.member);
  if (probe.isUnreachable === true) return ports.map((at) => ({ at, unknown: probe.why }));
  const presented: PresentedCertificate[] = [];
  for (const at of ports) presented.push(await probeEitherPort(at, service, milliseconds));
  const hasOwnProblem = probe.state !== "working" || probe.hasOtherTls;
  const read = presented.filter(isKnownCertificate).flatMap(({ at }) => at.store.path ?? []);
  return presented.map((each) => {
    if (isKnownCertificate(each)) return each;
    // Blocking a port is no problem if another port presents the same file.
    const isRedundant = each.remedy === useSsh && read.includes(each.at.store.path ?? "");
    return hasOwnProblem || isRedundant ? { ...each, remedy: undefined } : each;
  });
}

const notDeployed = "TLS isn't deployed at this port";

/** The port as it is deployed, which is `at` unless that is known to differ. Undefined if it has no TLS yet. */
function deployedPort(at: TlsPort, { deployed }: LiveService): TlsPort | undefined {
  if (deployed === undefined) return at;
  const tlsPort = tlsPortsOf(deployed).find(({ key }) => key === at.key);
  return tlsPort && (addressOf(tlsPort) === addressOf(at) ? at : { ...tlsPort, store: at.store });
}

/** Tries the deployed port first. The state file can be outdated, so the one in the cluster file follows. */
async function probeEitherPort(at: TlsPort, service: LiveService, milliseconds: number): Promise<PresentedCertificate> {
  const deployed = deployedPort(at, service);
  const first =
    deployed === undefined ? { at, unknown: notDeployed } : await probePort(deployed, service, milliseconds);
  if (deployed === at || isKnownCertificate(first)) return first;
  const second = await probePort(at, service, milliseconds);
  return isKnownCertificate(second) ? second : first;
}

async function probePort(at: TlsPort, service: LiveService, milliseconds: number): Promise<PresentedCertificate> {
  if (at.reach === "host") return { at, unknown: "it listens on a loopback address", remedy: useSsh };
  // A client certificate only avoids an error in the service's log. Peers would look up its name, and then reject it.
  const clientCertificate = at.reach === "clients" ? service.clientCertificates[0] : undefined;
  const result = await requestChain(at, clientCertificate, milliseconds);
  if (!("why" in result))
    return fromChain(at, result, service) ?? { at, unknown: "it presents none", remedy: checkService };
  return { at, unknown: result.why, remedy: result.isUnreachable === true ? useSsh : (result.remedy ?? checkService) };
}

/** The line that makes the collector connect to the TLS ports of a node. */
export function collectorRequest(cluster: Cluster, node: Node): string {
  const endpoints = membersOn(cluster, node).flatMap(tlsPortsOf).map(addressOf);
  return `tls_endpoints=${quoteShell(endpoints.join("\n"))}\n`;
}

/** For each `HOST:PORT`, the chain in PEM format, or the reason why there is none. */
export type CollectedChains = ReadonlyMap<string, string>;

export function collectedChains(files: NodeFiles): CollectedChains {
  const directory = "/mesosc/certificates";
  return new Map(files.list(directory).map((name) => [name, files.read(`${directory}/${name}`) ?? ""]));
}

export function collectedCertificates(
  service: LiveService,
  { state }: ProbeResult,
  chains: CollectedChains | undefined,
): readonly PresentedCertificate[] {
  return tlsPortsOf(service.member).map((at) => {
    const text = chains?.get(addressOf(at));
    if (text === undefined) return { at, unknown: "it wasn't collected" };
    const known = fromChain(at, readPem(text).certificates, service);
    if (known !== undefined) return known;
    if (state === "down") return { at, unknown: "the service isn't running" };
    if (deployedPort(at, service) !== at) return { at, unknown: notDeployed };
    if (text.trim() === "no openssl") return { at, unknown: "the host has no `openssl`", remedy: "install it" };
    return { at, unknown: "no TLS handshake", remedy: checkService };
  });
}
