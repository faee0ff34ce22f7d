// The certificates that `tls = true` requires, and the layout of the directory in which `mesosc certs` keeps them.
import { memoize } from "../../../support/memoize.ts";
import { isIPv4, isIPv6 } from "../../catalog/ip-address.ts";
import type { Span } from "../../text/source.ts";
import { clientAccess } from "../clients/client-access.ts";
import type { Client } from "../clients/client.ts";
import { featureOf, membersOn, type Cluster, type Member, type Node } from "../cluster.ts";
import { isWildcard } from "../network/loopback.ts";

/** Paths in the certificate directory. */
export const certificateFiles = {
  /** The trusted CA certificates. */
  ca: "ca.pem",
  /** Only `mesosc certs` reads it. */
  caKey: "ca.key",
  /** For mesosc's own health checks. */
  mesosc: "mesosc.pem",
  node: (name: string): string => `nodes/${name}.pem`,
  client: (name: string): string => `clients/${name}.pem`,
} as const;

/** The file that has the same certificates without the key, for Git and CI. */
export function chainFile(file: string): string {
  return file.replace(/\.pem$/, ".crt");
}

type Chain = readonly { readonly validFrom: string }[];

/** False if either chain is empty. */
export function isNewer([one]: Chain, [other]: Chain): boolean {
  return one !== undefined && other !== undefined && Date.parse(one.validFrom) > Date.parse(other.validFrom);
}

export interface RequiredCertificate {
  /** A node's certificate authenticates servers and clients. The others authenticate only clients. */
  readonly kind: "node" | "client" | "mesosc";
  /** The name of the node or client, or `mesosc`. */
  readonly name: string;
  /** In the certificate directory. It holds the PKCS#8 key, the certificate and its intermediates, in that order. */
  readonly file: string;
  /** In lower case. Only nodes have names and addresses, so that a client can't pose as a server. */
  readonly dnsNames: readonly string[];
  readonly ipAddresses: readonly string[];
  /** The `tls` setting or the client that requires the certificate. */
  readonly span: Span;
}

/** The path of a file of the certificate directory. Unless it is absolute, it is relative to `certificates.from`. */
export function certificatePath({ certificates }: Pick<Cluster, "certificates">, file: string): string {
  return `${certificates.directory}/${file}`;
}

/** Nodes, clients, and then mesosc's own. Empty if no role has `tls = true`. */
export const requiredCertificates = memoize((cluster: Cluster): readonly RequiredCertificate[] => {
  const nodes = cluster.nodes.flatMap((node) => nodeCertificate(node, cluster) ?? []);
  if (nodes[0] === undefined) return [];
  const clients = cluster.clients.flatMap((client) => clientCertificate(client, cluster) ?? []);
  const own = { name: "mesosc", file: certificateFiles.mesosc, span: nodes[0].span };
  return [...nodes, ...clients, { kind: "mesosc", ...own, dnsNames: [], ipAddresses: [] }];
});

/** Undefined unless the client connects over TLS to an ensemble that has `tls = true`. */
export function clientCertificate(client: Client, cluster: Cluster): RequiredCertificate | undefined {
  const access = clientAccess(client, cluster);
  if (access?.tls !== true || !access.original.members.some((member) => featureOf(member, "tls"))) return undefined;
  const { name, span } = client;
  return { kind: "client", name, file: certificateFiles.client(name), dnsNames: [], ipAddresses: [], span };
}

/** The services of a node share one certificate. Undefined if none of them has `tls = true`. */
export function nodeCertificate(node: Node, cluster: Cluster): RequiredCertificate | undefined {
  const members = membersOn(cluster, node).filter((member) => featureOf(member, "tls"));
  const span = members[0] && featureOf(members[0], "tls")?.span;
  if (span === undefined) return undefined;
  const { issuer, names } = cluster.certificates;
  const hosts = [
    node.address?.text ?? node.name,
    ...members.flatMap((member) => [...hostsInOptions(member), ...(serverHosts(cluster).get(member) ?? [])]),
    // ZooKeeper servers also verify the address that a peer connects from.
    ...(node.sourceAddresses ?? []).map(({ text }) => text),
    ...(names.get(node.name) ?? []),
    ...(issuer === "external" ? [] : localNames(node)),
  ];
  const distinct = [...new Set(hosts.map(normalizeHost))].filter((host) => !isWildcard(host));
  return {
    kind: "node",
    name: node.name,
    file: certificateFiles.node(node.name),
    dnsNames: distinct.filter(isDnsName),
    ipAddresses: distinct.filter(isIpAddress),
    span,
  };
}

/** For tools on the host itself. A company's CA would refuse these names. */
export function localNames({ name }: Node): readonly string[] {
  return [name.toLowerCase(), "localhost", "127.0.0.1"];
}

/** Whether a certificate can contain this DNS name or IP address. */
export function isCertificateName(text: string): boolean {
  const host = normalizeHost(text);
  return isDnsName(host) || (isIpAddress(host) && !isWildcard(host));
}

function hostsInOptions({ role, settings, environment }: Member): readonly string[] {
  return (role.target.features["tls"]?.hosts ?? []).flatMap((key) => {
    const text = settings.get(key)?.text ?? environment.find(({ name }) => name === key)?.text;
    return typeof text === "string" ? [text] : [];
  });
}

/** Any address of an alias can lead to any server, as that of a load balancer does. */
const serverHosts = memoize(({ ensembles }: Cluster): ReadonlyMap<Member, readonly string[]> => {
  const hosts = new Map<Member, readonly string[]>();
  for (const { name, servers } of ensembles) {
    const aliases = ensembles.filter(({ aliasOf }) => aliasOf === name).flatMap((alias) => alias.servers);
    for (const { member, otherAddresses } of servers) {
      const own = (otherAddresses?.addresses ?? []).map((address) => address.replace(/:\d+:\d+$/, ""));
      if (member !== undefined) hosts.set(member, [...own, ...aliases.map(({ host }) => host)]);
    }
  }
  return hosts;
});

function normalizeHost(host: string): string {
  return host.replace(/^\[|\]$|\.$/g, "").toLowerCase();
}

function isIpAddress(host: string): boolean {
  return isIPv4(host) || isIPv6(host);
}

function isDnsName(host: string): boolean {
  return host.length <= 253 && /^(?:\*\.)?[\w-]{1,63}(?:\.[\w-]{1,63})*$/.test(host) && !/^[\d.]+$/.test(host);
}
