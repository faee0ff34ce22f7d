// The services of a cluster, with the configuration that their programs should have, and where to ask them.
import { portsOf } from "../../compiler/model/ports.ts";
import { installationOf } from "../../compiler/generate/installation.ts";
import { membersOn, type Cluster, type Member, type Node, type Setting } from "../../compiler/model/cluster.ts";
import { healthOf } from "../../compiler/model/health.ts";
import { passedText } from "../../compiler/model/secret-settings.ts";
import { endpointOf } from "../plan/endpoint.ts";
import type { HostName } from "../../compiler/record/compare.ts";
import { serviceRecord } from "../../compiler/record/record-of.ts";
import type { ServiceRecord } from "../../compiler/record/record.ts";
import { ifKnown, matches, type Text } from "../../support/secret.ts";
import type { Door } from "./connection.ts";

export interface LiveService {
  readonly node: Node;
  readonly member: Member;
  readonly written: ServiceRecord;
  /** Undefined if it has no port. */
  readonly door: Door | undefined;
  /** By which others know its machine. */
  readonly names: ReadonlySet<string>;
}

/** In the order of the nodes. */
export function servicesOf(cluster: Cluster): readonly LiveService[] {
  const services: LiveService[] = [];
  for (const node of cluster.nodes) {
    for (const member of membersOn(cluster, node)) {
      const written = serviceRecord(member);
      if (written === undefined) continue;
      const hosts = [...member.settings.values()].filter(({ option }) => hostTypes.has(option.type));
      const names = new Set([node.name, node.address?.text ?? node.name, ...hosts.map(({ text }) => text)]);
      services.push({ node, member, written, door: doorOf(cluster, member, names), names });
    }
  }
  return services;
}

/** Gives all names of a machine its address. */
export function hostNameIn({ nodes }: Cluster): HostName {
  const addresses = new Map(nodes.map(({ name, address }) => [name, address?.text ?? name]));
  return (host) => addresses.get(host) ?? host;
}

/** Settings of these types say what the machine is called, such as `hostname` and `advertise_ip`. */
const hostTypes: ReadonlySet<string> = new Set(["host", "ip", "ipv4", "ipv6"]);

function doorOf(cluster: Cluster, member: Member, names: ReadonlySet<string>): Door | undefined {
  const endpoint = endpointOf(installationOf(cluster, member));
  if (endpoint === undefined) {
    const [port] = portsOf(member);
    const host = member.node.address?.text ?? member.node.name;
    return port === undefined ? undefined : { host, port: port.port, login: "", tls: undefined };
  }
  const { address, port, login, tls } = endpoint;
  const client = tls === undefined ? undefined : { names: [...names], certificate: certificateOf(member) };
  return { host: address, port, login, tls: client };
}

/** If the cluster file has the service's certificate and key itself, not only their paths on the node. */
function certificateOf(member: Member): Text | undefined {
  const keyOptions = healthOf(member)?.tls?.map(({ key }) => key) ?? [];
  const hasKey = (setting: Setting): boolean =>
    ifKnown(() => matches(passedText(setting), /-----BEGIN [A-Z ]*PRIVATE KEY-----/)) ??
    keyOptions.includes(setting.option.name);
  const setting = [...member.settings.values()].find(hasKey);
  return setting === undefined ? undefined : passedText(setting);
}

/** Whether `HOST:PORT`, or a URL with it, is where the service listens. `reached` is its IP address. */
export function isAt({ names, door }: LiveService, place: string, reached?: string): boolean {
  const [, host = "", port] = /^(?:.*\/\/)?(?:[^/]*@)?\[?(.*?)\]?(?::(\d+))?\/?$/.exec(place) ?? [];
  if (port !== undefined && Number(port) !== door?.port) return false;
  const [withoutDomain = ""] = host.split(".");
  return host === reached || names.has(host) || names.has(withoutDomain);
}
