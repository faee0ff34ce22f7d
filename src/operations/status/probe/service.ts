// The services of a cluster, each with its desired configuration and the endpoint to probe.
import { inVersionRange } from "../../../compiler/catalog/version.ts";
import { effectiveText } from "../../../compiler/model/member-settings.ts";
import { portsOf, portsOfAll } from "../../../compiler/model/network/ports.ts";
import { installationOf } from "../../../compiler/generate/installation.ts";
import { tlsPortsOf } from "./tls-ports.ts";
import type { Certificate } from "../../../support/pem.ts";
import {
  featureOf,
  membersOn,
  type Cluster,
  type Member,
  type Node,
  type Setting,
} from "../../../compiler/model/cluster.ts";
import { healthOf } from "../../../compiler/model/health.ts";
import { passedText } from "../../../compiler/model/secret-settings.ts";
import { endpointOf, type HealthEndpoint } from "../../../compiler/generate/endpoint.ts";
import type { HostName } from "../../../readers/records/compare-values.ts";
import { serviceRecord } from "../../../compiler/record/record-of.ts";
import type { ServiceRecord } from "../../../compiler/record/record.ts";
import { ifKnown, isKnown, matches, type Text } from "../../../support/secret.ts";
import type { Connection, Endpoint } from "./connection.ts";

/** mesosc's own files from `mesosc certs`. Until a new CA is rolled out, services accept only the previous certificate. */
export interface TlsIdentity {
  /** Certificates with their keys, in the order in which they are tried. Undefined is an attempt without one. */
  readonly clientCertificates: readonly (Text | undefined)[];
  readonly authorities: readonly Certificate[];
  /** The public copy of a node's certificate, which a checkout without keys has too. */
  readonly issuedChain?: (node: string) => string | undefined;
}

const noIdentity: TlsIdentity = { clientCertificates: [], authorities: [] };

export interface LiveService extends TlsIdentity {
  readonly node: Node;
  readonly member: Member;
  readonly desired: ServiceRecord;
  /** Undefined if it has no port. */
  readonly endpoint: Endpoint | undefined;
  /** Where it listens if it runs with TLS and the cluster file has none, or the reverse. Undefined if that is unknown. */
  readonly otherEndpoint: Endpoint | undefined;
  /** The member with its deployed settings. Undefined if those are unknown, or the same as in the cluster file. */
  readonly deployed?: Member;
  /** The endpoint in the cluster file. Only set if `endpoint` is a different, deployed one. */
  readonly declaredEndpoint?: Endpoint;
  /** All of mesosc's client certificates, including those that the cluster file gives no reason to present. */
  readonly identityCertificates: TlsIdentity["clientCertificates"];
  /** The names and addresses by which other services refer to its host. */
  readonly names: ReadonlySet<string>;
  /** Set if it is probed from its own host. */
  readonly connectOnHost?: (endpoint: Endpoint) => Connection;
}

/** In the order of the nodes. */
export function servicesOf(cluster: Cluster, identity = noIdentity): readonly LiveService[] {
  const services: LiveService[] = [];
  for (const node of cluster.nodes) {
    for (const member of membersOn(cluster, node)) {
      const desired = serviceRecord(member);
      if (desired === undefined) continue;
      const names = new Set([...nodeNames(member), ...configuredNames(member)]);
      const endpoint = probeEndpointOf(cluster, member, names, identity);
      const otherEndpoint = endpoint === undefined ? undefined : otherEndpointOf(cluster, member, endpoint, names);
      const clientCertificates = clientCertificatesOf(member, endpoint, identity);
      const access = { ...identity, clientCertificates, identityCertificates: identity.clientCertificates };
      services.push({ node, member, desired, endpoint, otherEndpoint, names, ...access });
    }
  }
  return services;
}

/** Maps the name of each node to its address. */
export function hostNameIn({ nodes }: Cluster): HostName {
  const addresses = new Map(nodes.map(({ name, address }) => [name, address?.text ?? name]));
  return (host) => addresses.get(host) ?? host;
}

/** Settings of these types name the host, such as `hostname` and `advertise_ip`. */
const hostTypes: ReadonlySet<string> = new Set(["host", "ip", "ipv4", "ipv6"]);

function nodeNames({ node }: Member): readonly string[] {
  return [node.name, node.address?.text ?? node.name];
}

function configuredNames({ settings }: Member): readonly string[] {
  return [...settings.values()].filter(({ option }) => hostTypes.has(option.type)).map(({ text }) => text);
}

export function probeEndpointOf(
  cluster: Cluster,
  member: Member,
  names: ReadonlySet<string>,
  { authorities }: TlsIdentity,
): Endpoint | undefined {
  const health = endpointOf(installationOf(cluster, member));
  if (health === undefined) {
    const [port] = portsOf(member);
    const host = member.node.address?.text ?? member.node.name;
    return port === undefined ? undefined : { host, port: port.port, credentials: "", tls: undefined };
  }
  const convert = ({ address: host, port, credentials, tls, secure }: HealthEndpoint): Endpoint => {
    if (tls === undefined) return { host, port, credentials, tls, ...(secure && { secure: convert(secure) }) };
    const isManaged = tlsPortsOf(member).some((each) => each.port === port && each.store.isManaged);
    return {
      host,
      port,
      credentials,
      tls: { names: [...names], authorities: isManaged ? authorities : undefined, files: tls },
    };
  };
  return convert(health);
}

/** Credentials that the cluster file protects with TLS are never sent without it. */
function otherEndpointOf(
  cluster: Cluster,
  member: Member,
  endpoint: Endpoint,
  names: ReadonlySet<string>,
): Endpoint | undefined {
  if (endpoint.secure !== undefined) return endpoint.secure;
  const health = healthOf(member);
  const facts = health?.tls?.find((each) => inVersionRange(each, member.version));
  if (facts === undefined) return undefined;
  const isSecure = endpoint.tls !== undefined;
  const other: Endpoint = isSecure
    ? { ...endpoint, tls: undefined, credentials: "" }
    : { ...endpoint, tls: { names: [...names] } };
  if (facts.port === undefined) return other;
  const option = isSecure ? (health?.port ?? member.role.target.ports[0]?.setting ?? "") : facts.port;
  const port = Number(effectiveText(member, option) ?? (isSecure ? member.role.target.status.plainPort : undefined));
  const neighbors = membersOn(cluster, member.node).filter((each) => each !== member);
  const isTaken = portsOfAll(neighbors).some((each) => each.port === port);
  return port > 0 && !isTaken ? { ...other, port } : undefined;
}

/** Without `tls = true`, a TLS endpoint requires the service's own key. Otherwise, that key is an optional last resort. */
function clientCertificatesOf(
  member: Member,
  endpoint: Endpoint | undefined,
  identity: TlsIdentity,
): TlsIdentity["clientCertificates"] {
  const certificate = certificateOf(member);
  const memberCertificates = certificate === undefined ? [] : [certificate];
  if (endpoint?.tls !== undefined && featureOf(member, "tls") === undefined) return memberCertificates;
  const known = [...identity.clientCertificates, ...memberCertificates.filter(isKnown)];
  // Only ZooKeeper requires a certificate by default. Mesos before 1.9 rejects one that doesn't name the client's host.
  return member.role.kind === "ensemble" || known.length === 0 ? known : [undefined, ...known];
}

/** Undefined unless the cluster file contains the service's certificate and key, rather than only their paths on the host. */
function certificateOf(member: Member): Text | undefined {
  const keyOptions = healthOf(member)?.tls?.map(({ key }) => key) ?? [];
  const hasKey = (setting: Setting): boolean =>
    ifKnown(() => matches(passedText(setting), /-----BEGIN [A-Z ]*PRIVATE KEY-----/)) ??
    keyOptions.includes(setting.option.name);
  const setting = member.settings.values().find(hasKey);
  return setting === undefined ? undefined : passedText(setting);
}

/** Whether `HOST:PORT`, or a URL with it, refers to this instance and to no other of its role. `reached` is its IP address. */
export function isAt({ member, endpoint, otherEndpoint }: LiveService, place: string, reached?: string): boolean {
  const [, host = "", port] = /^(?:.*\/\/)?(?:[^/]*@)?\[?(.*?)\]?(?::(\d+))?\/?$/.exec(place) ?? [];
  if (port !== undefined && ![endpoint?.port, otherEndpoint?.port].includes(Number(port))) return false;
  const [shortName = ""] = host.split(".");
  // Instances can share a setting or a short name, so the most specific match decides.
  const tests: readonly ((each: Member) => boolean)[] = [
    (each) => nodeNames(each).includes(host),
    (each) => configuredNames(each).includes(host),
    (each) => each === member && host === reached,
    (each) => [...nodeNames(each), ...configuredNames(each)].includes(shortName),
  ];
  const matching = tests.map((test) => member.role.members.filter(test)).find(({ length }) => length > 0);
  return matching?.length === 1 && matching[0] === member;
}
