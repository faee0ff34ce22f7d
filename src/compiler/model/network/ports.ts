// The ports that the services of a node listen on, and the setting that determines each.
import { settingOf, type Ensemble, type EnsembleServer, type Member, type Node } from "../cluster.ts";
import { applies } from "../conditions.ts";
import { effectiveText, blockSetting } from "../member-settings.ts";
import { memoize } from "../../../support/memoize.ts";
import type { PortFacts } from "../../targets/target.ts";
import { partOf, spanText, type Span } from "../../text/source.ts";
import { withoutUnknownOptions } from "../option-values.ts";
import { effectiveAssignments, jvmCommandLine } from "../java/jvm-command-line.ts";
import { isWildcard } from "./loopback.ts";
import { isWritten } from "../spans.ts";

/** A port that a service opens. */
export interface Port {
  readonly member: Member;
  readonly facts: PortFacts;
  readonly port: number;
  /** The address that it listens on; undefined for all. */
  readonly address: string | undefined;
  /** `web interface`. */
  readonly purpose: string;
  /** The daemon may start even if another process has the port. */
  readonly optional: boolean;
  /** The address of its web interface, with `{host}` and `{port}`. */
  readonly page: string | undefined;
  /** The key that determines it. */
  readonly key: string;
  /** `implied` if the port comes from mesosc or is the daemon's default. */
  readonly origin: "written" | "implied";
  /** The written value, or the start of the role's declaration. */
  readonly span: Span;
}

/** Linking replaces members and servers after the first call, but keeps their nodes and positions. */
const serverPositions = memoize(
  ({ servers }: Ensemble): ReadonlyMap<Node | undefined, number> =>
    new Map(servers.map(({ member }, position) => [member?.node, position])),
);

/** Undefined unless the member belongs to an ensemble. */
export function serverOf({ role, node }: Member): EnsembleServer | undefined {
  return role.kind === "ensemble" ? role.servers[serverPositions(role).get(node) ?? -1] : undefined;
}

/** Ports between the members of an ensemble. A standalone server opens neither. */
const peerPorts: readonly PortFacts[] = [
  // Only the leader opens it.
  { setting: "peerPort", purpose: "peers", serves: "peers", optional: true },
  { setting: "electionPort", purpose: "elections", serves: "peers" },
];

export const rmiPortProperty = "com.sun.management.jmxremote.rmi.port";

export const portsOf = memoize((member: Member): readonly Port[] => {
  const { role } = member;
  const isReplicated =
    role.kind === "ensemble" && (role.servers.length > 1 || settingOf(member, "standaloneEnabled")?.text === "false");
  const all = isReplicated ? [...role.target.ports, ...peerPorts] : role.target.ports;
  const ports = all.map((facts) => portFor(facts, member)).filter((port) => port !== undefined);
  return ports.filter((port) => !ports.some((other) => other.port === port.port && canShare(port, other)));
});

/** JMX can use its registry's port for the connections too, and ZooKeeper can export metrics with and without TLS on one port. */
function canShare({ key }: Port, other: Port): boolean {
  if (key === rmiPortProperty) return other.purpose === "JMX";
  return key === "metricsProvider.httpsPort" && other.key === "metricsProvider.httpPort";
}

/** The ports of several members, such as all on one node. */
export function portsOfAll(members: readonly Member[]): readonly Port[] {
  const ports: Port[] = [];
  for (const member of members) ports.push(...portsOf(member));
  return ports;
}

/** Undefined if the member doesn't open the port. */
function portFor(facts: PortFacts, member: Member): Port | undefined {
  const { role } = member;
  const key = facts.setting;
  // An invalid value was reported; the intended port is unknown.
  if (member.invalidOptions.has(key) || !applies(facts, withoutUnknownOptions(member))) return undefined;
  const outside = portFromEnvironment(member, key);
  const port = portOfServer(member, key) ?? Number(effectiveText(member, key) ?? outside?.text ?? facts.fallback);
  // 0 means any free port, or disables the service.
  if (!Number.isInteger(port) || port <= 0) return undefined;
  const setting = settingOf(member, key);
  const written = isWritten(setting) ? setting.valueSpan : (blockSetting(role, key)?.value?.span ?? outside?.span);
  const address = facts.address && effectiveText(member, facts.address);
  return {
    member,
    facts,
    port,
    address: address === undefined || isWildcard(address) ? undefined : address,
    purpose: facts.purpose,
    optional: facts.optional === true,
    page: facts.page,
    key,
    origin: written === undefined ? "implied" : "written",
    span: written ?? role.span,
  };
}

/** A port that isn't set by an option, but by an environment variable or a Java property. */
function portFromEnvironment(member: Member, name: string): { text: string; span?: Span | undefined } | undefined {
  const variable = member.environment.find((each) => each.name === name);
  if (variable !== undefined) {
    const { text, origin, keySpan } = variable;
    if (origin.kind === "derived") return { text: String(text) };
    return { text: String(text), span: origin.kind === "written" ? origin.span : keySpan };
  }
  return name.includes(".") ? (literalProperty(member, name) ?? effectiveProperty(member, name)) : undefined;
}

/** The source has the exact location, and is readable even if the options contain a secret. */
function literalProperty({ jvm }: Member, name: string): { text: string; span: Span } | undefined {
  const span = jvm.get("options")?.valueSpan;
  const start = `-D${name}=`;
  const at = span === undefined ? -1 : spanText(span).indexOf(start);
  if (span === undefined || at < 0) return undefined;
  const [text] = /^\d+(?![\d$])/.exec(spanText(span).slice(at + start.length)) ?? [];
  return text === undefined
    ? undefined
    : { text, span: partOf(span, at + start.length, at + start.length + text.length) };
}

/** A property from a `let`, or from a variable such as `JVMFLAGS`. A variable such as `JMXPORT` is a port of its own. */
function effectiveProperty(member: Member, name: string): { text: string; span: Span | undefined } | undefined {
  if (member.jvm.size + member.environment.length === 0) return undefined;
  const found = effectiveAssignments(jvmCommandLine(member)).get(`-D${name}`);
  const isListed = member.role.target.ports.some(({ setting }) => found?.key !== undefined && found.key === setting);
  return found === undefined || isListed ? undefined : { text: found.value, span: found.span };
}

function portOfServer(member: Member, key: string): number | undefined {
  return key === "peerPort" || key === "electionPort" ? serverOf(member)?.[key] : undefined;
}

/** On Linux, a lower port requires root or a capability. */
export const firstUnprivilegedPort = 1024;
