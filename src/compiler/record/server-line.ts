// The only parser of `server.N`: the key, and values such as `zk1:2888:3888|zk1b:2888:3888:observer;0.0.0.0:2181`.
// It follows `QuorumPeer.QuorumServer`, and `QuorumPeerConfig` of the versions before dynamic configuration.
import { isIPv6 } from "../catalog/ip-address.ts";
import { nearest } from "../diagnostics/nearest.ts";
import type { Traits } from "../targets/target.ts";

export interface ListedServer extends ServerValue {
  readonly id: number;
  /** `server.1` */
  readonly key: string;
}

/** The parts of an invalid value are a best guess at what its author meant. */
export interface ServerValue {
  readonly text: string;
  /** The host of the first address. */
  readonly host: string;
  readonly addresses: readonly [PeerAddress, ...PeerAddress[]];
  readonly role: ServerRole;
  readonly client: ClientAddress | undefined;
  /** The address for TLS, after a second `;`. */
  readonly secureClient: ClientAddress | undefined;
  /** Everything that some version rejects, or can't use. */
  readonly faults: readonly ServerFault[];
  /** The text without the faults that have an evident correction. */
  readonly corrected: string;
}

/** An address at which the other servers reach a server. */
export interface PeerAddress {
  /** Without the role. */
  readonly text: string;
  /** Without the brackets of an IPv6 address. */
  readonly host: string;
  /** As written. A valid address has the quorum port and the election port. */
  readonly ports: readonly string[];
}

/** The part after `;`. */
export interface ClientAddress {
  /** Empty if only the port is written. */
  readonly host: string;
  readonly port: string;
}

const roles = ["participant", "observer"] as const;

export type ServerRole = (typeof roles)[number];

export interface ServerFault {
  readonly kind: FaultKind;
  /** The offending text. */
  readonly part: string;
  /** Whether the value's `corrected` text is free of this fault. */
  readonly isCorrected: boolean;
}

export type FaultKind =
  | (typeof corrections)[number][0]
  | "bare-ipv6"
  | "misspelled-role"
  | "several-servers"
  | "no-ports"
  | "no-election-port"
  | "invalid-port"
  | "zero-quorum-port"
  | "zero-election-port"
  | "equal-ports"
  | "third-port"
  | "invalid-role"
  | "text-after-role"
  | "mixed-roles"
  | "unclosed-bracket"
  | "invalid-host"
  | "invalid-client"
  | "secure-client-port";

const prefix = "server.";

/** For a regular expression that recognizes a `zoo.cfg` without parsing it. */
export const serverKeyPattern = String.raw`server\.\d+`;

/** The key of a server whose ID is unknown matches no line. */
export function serverKey(id: number | string | undefined): string {
  return prefix + String(id);
}

/** ZooKeeper takes every key with this prefix for a server, and exits if no valid ID follows. */
export function isServerKey(key: string): boolean {
  return key.startsWith(prefix);
}

/** Undefined if the key isn't that of a server, or has no valid ID. Java reads `01` and `+1` as 1. */
export function parseServerId(key: string): number | undefined {
  const id = isServerKey(key) ? key.slice(prefix.length) : "";
  return /^[+-]?\d+$/.test(id) && BigInt.asIntN(64, BigInt(id)) === BigInt(id) ? Number(id) : undefined;
}

export function hasServerId(key: string): boolean {
  return parseServerId(key) !== undefined;
}

/** The servers among a daemon's options, in the same order. */
export function listServers(
  options: Iterable<readonly [string, { readonly text?: string | undefined }]>,
): readonly ListedServer[] {
  const servers: ListedServer[] = [];
  for (const [key, { text = "" }] of options) {
    const id = parseServerId(key);
    if (id !== undefined) servers.push({ id, key, ...parseServerValue(text) });
  }
  return servers;
}

export function parseServerValue(text: string): ServerValue {
  const faults: ServerFault[] = [];
  const report: Report = (kind, part, isCorrected = false) => faults.push({ kind, part, isCorrected });
  const corrected = correctNotation(text, report);
  const [peers = "", ...afterPeers] = firstServerIn(corrected, report).split(";");
  const [firstText = "", ...otherTexts] = peers.split("|");
  const [first, others] = [parsePeer(firstText, report), otherTexts.map((each) => parsePeer(each, report))];
  const written = new Set([first, ...others].flatMap(({ role }) => role ?? []));
  if (written.size > 1) report("mixed-roles", peers);
  const secure = afterPeers.length === 2 ? parseClientAddress(afterPeers[1] ?? "") : undefined;
  return {
    text,
    host: first.address.host,
    addresses: [first.address, ...others.map(({ address }) => address)],
    role: written.has("observer") ? "observer" : "participant",
    client: afterPeers.length === 0 ? undefined : parseClientPart(afterPeers.join(";"), report),
    secureClient: secure !== undefined && parsePort(secure.port) !== undefined ? secure : undefined,
    faults,
    corrected,
  };
}

type Report = (kind: FaultKind, part: string, isCorrected?: boolean) => void;

/** Mistakes in the notation, each with its replacement. A pattern sees the result of those before it. */
const corrections = [
  // `zk1:2888:3888 # old`, also with `//`, `!` or `;`. A `;` starts no comment before a role or a client address.
  ["comment", /(?<!\s)(?:\s*#|\s+(?:\/\/|!|;(?=\s*[a-z][^:]*$)(?!\s*(?:observer|participant)))).*/gis, ""],
  // `zk1:2888:3888:observer `. It is a separate fault, because more versions accept it than `trailing-blank`.
  ["blank-after-role", /(?<=:(?:observer|participant))\s+$/gi, ""],
  ["trailing-blank", /(?<!\s)\s+$/g, ""],
  // `zk1:2888:3888,`
  ["final-punctuation", /(?<=[\w"'])[,.]$/g, ""],
  ["quotes", /^["'](.*)["']$/g, "$1"],
  // `tcp://zk1:2888:3888`
  ["scheme", /^[a-z]+:\/\/(.*?)\/?$/gi, "$1"],
  // `zk1:2888:3888: observer`
  ["blank-beside-role", /(?<=:)\s+(?=observer|participant)|(?<=:observer|:participant)\s+(?=[;|:])/gi, ""],
  // Before a port (`zk1: 2888:3888`), after one (`zk1:2888 :3888`), or before an IPv6 client address (`; [::1]:2181`).
  ["blank-beside-port", /(?<=[:;])\s+(?=\d+\s*(?:[:;|]|$))|(?=\s)(?<=[:;]\d+|\])\s+(?=[:;|])|(?<=;)\s+(?=\[)/g, ""],
  // `zk1 :2888:3888`
  ["blank-beside-host", /(?<![\s:])\s+(?=:)|(?<=[;|])\s+/g, ""],
  ["final-semicolon", /(?<!;);+$/g, ""],
  // `zk1:2888:3888|`
  ["final-bar", /^([^;]*[^;|])\|+(?=;|$)/g, "$1"],
  // `zk1:2888-3888` or `zk1 2888 3888;2181`, unless the text has two proper ports. Only a role or a client address may follow.
  ["port-separator", /^(?!.*:\d+:\d)([\w.-]+)[:,; ]+(\d{2,5})[-:,./ ]+(\d{2,5})(?=$|[;:][a-z]|;\d)/gi, "$1:$2:$3"],
  // `zk1:2888:3888;observer`
  ["role-separator", /(?<=:\d{1,5}:\d{1,5})(?:[;,. ]+|::+|)(observer|participant)(?=$|;)/gi, ":$1"],
  // `zk1:2888:3888;2181:observer` becomes `zk1:2888:3888:observer;2181`.
  ["role-after-client", /(?<=:\d{1,5}:\d{1,5})(;[^;]*\d):(observer|participant)$/gi, ":$2$1"],
  // `zk1:2888:3888,2181` becomes `zk1:2888:3888;2181`.
  ["client-separator", /(?<=:\d{1,5}:\d{1,5}(?::observer|:participant)?)[, ]+(\d+)$/gi, ";$1"],
] as const;

function correctNotation(written: string, report: Report): string {
  let text = written;
  const correct = (kind: FaultKind, pattern: RegExp, next: string): void => {
    if (next !== text) report(kind, text.match(pattern)?.[0] ?? "", true);
    text = next;
  };
  for (const [kind, pattern, replacement] of corrections) correct(kind, pattern, text.replace(pattern, replacement));
  const bracket = (host: string): string => (isIPv6(host) ? `[${host}]` : host);
  correct("bare-ipv6", bareHost, text.replace(bareHost, bracket));
  const respell = (word: string): string => (parseRole(word) === undefined ? (guessRole(word) ?? word) : word);
  correct("misspelled-role", roleField, text.replace(roleField, respell));
  return text;
}

/** The text before the two ports of an address, or before the client port, if it may be an IPv6 address. */
const bareHost = /(?<=^|\|)[\da-f:]{2,39}(?=:\d+:\d+(?::[a-z]+)?(?:[;|]|$))|(?<=;)[\da-f:]{2,39}(?=:\d+$)/gi;
const roleField = /(?<=:\d{1,5}:\d{1,5}:)[a-z]+(?=[;|]|$)/gi;

function parseRole(text = ""): ServerRole | undefined {
  return roles.find((role) => role === text.toLowerCase());
}

function guessRole(word: string): string | undefined {
  return /^(?:leader|follower|voter)$/i.test(word) ? "participant" : nearest(word.toLowerCase(), roles);
}

/**
 * Matches the end of one server, if another follows, and captures the gap: `,` in `zk1:2888:3888,zk2:2888:3888`. The gap is empty
 * if the next `server.N=` follows directly.
 */
const betweenServers =
  /:\d+:\d+(?::[a-z]+)?(?:;(?:[\w.]+:)?\d+)?([,; ]+|(?=server\.))(?=(?:server\.\d+=)?[\w.-]+:\d+:\d+)/gi;

/**
 * The character after each server but the last, in a text that lists several, such as a variable of an image. A blank or empty
 * gap gives " ".
 */
export function findListSeparators(text: string): readonly string[] {
  return Array.from(text.matchAll(betweenServers), ([, gap = ""]) => gap.trim().charAt(0) || " ");
}

/** A server in the list of any image: `server.1=zk1:2888:3888;2181`, `zk1:2888:3888:observer::7` or `zk1`. */
const listEntry =
  /(?:server\.(\d+)=)?([\w.-]+|\[[\da-f:]+\])(:\d+:\d+)?(:observer|:participant)?(?:::(\d+))?(?:;(?:[\w.-]+:)?\d+(?![\w.:-]))?(?:[\s,;]+|$)/gy;

export const usualPorts = ":2888:3888";

/** Empty unless the whole text is such a list. `rest` has the ports and the role. */
export function parseServerList(text: string): readonly Readonly<Record<"id" | "host" | "rest", string>>[] {
  const matches = [...text.trim().matchAll(listEntry)];
  if (matches.map(([whole]) => whole).join("") !== text.trim()) return [];
  return matches.map(([, first, host = "", ports = usualPorts, role = "", last], index) => ({
    id: first ?? last ?? String(index + 1),
    host,
    rest: ports + role,
  }));
}

function firstServerIn(text: string, report: Report): string {
  const [found] = text.matchAll(betweenServers);
  if (found === undefined) return text;
  const [throughGap, gap = ""] = found;
  const next = found.index + throughGap.length;
  report("several-servers", text.slice(next));
  return text.slice(0, next - gap.length);
}

/** `role` is undefined if the address doesn't state one. */
function parsePeer(text: string, report: Report): { address: PeerAddress; role: ServerRole | undefined } {
  const [host = "", ...fields] = splitFields(text);
  const ports = fields.filter((field) => parseRole(field) === undefined);
  const role = fields.map(parseRole).find((each) => each !== undefined);
  if (text.startsWith("[") && !text.includes("]")) report("unclosed-bracket", text);
  else {
    checkPorts(fields, report);
    checkRole(fields, report);
    if (!isHost(host)) report("invalid-host", host);
  }
  return { address: { text: [text.startsWith("[") ? `[${host}]` : host, ...ports].join(":"), host, ports }, role };
}

/** Splits at the colons outside a leading IPv6 address. Java drops empty fields at the end. */
function splitFields(text: string): readonly string[] {
  const [, ipv6, rest = text] = /^\[(.*?)\](?::|$)(.*)/s.exec(text) ?? [];
  const fields = rest.split(":");
  while (fields.at(-1) === "") fields.pop();
  return ipv6 === undefined ? fields : [ipv6, ...fields];
}

/** Accepts every name that a resolver may know, including one with a placeholder. */
function isHost(text: string): boolean {
  return /^[^\s"'`,;=/@[\]]+$/.test(text);
}

/** Undefined unless Java reads the text as a port. */
export function parsePort(text = ""): number | undefined {
  return /^\+?\d+$/.test(text) && Number(text) <= 65_535 ? Number(text) : undefined;
}

function checkPorts(fields: readonly string[], report: Report): void {
  const ports = fields.slice(0, 2);
  const invalid = ports.find((port) => parsePort(port) === undefined);
  const [quorum, election] = ports.map(parsePort);
  if (ports.length === 0 || parseRole(invalid) !== undefined) report("no-ports", "");
  else if (invalid !== undefined) report("invalid-port", invalid);
  else if (election === undefined) report("no-election-port", "");
  else if (quorum === election) report("equal-ports", String(quorum));
  else if (election === 0) report("zero-election-port", "0");
  else if (quorum === 0) report("zero-quorum-port", "0");
}

function checkRole([, , role, ...rest]: readonly string[], report: Report): void {
  if (role === undefined) return;
  if (parseRole(role) === undefined) report(/^\d+$/.test(role) ? "third-port" : "invalid-role", role);
  else if (rest.length > 0) report("text-after-role", rest.join(":"));
}

/** Returns the plaintext address of `2181`, `HOST:2181` or `2181;HOST:2281`. In `;2281`, there is only a TLS port. */
function parseClientPart(text: string, report: Report): ClientAddress | undefined {
  const [plain = "", secure, ...rest] = text.split(";");
  if (secure !== undefined && rest.length === 0 && parsePort(parseClientAddress(secure)?.port) !== undefined) {
    report("secure-client-port", secure);
    return plain === "" ? undefined : parseClientPart(plain, report);
  }
  const client = text.includes(";") ? undefined : parseClientAddress(text);
  if (client === undefined || parsePort(client.port) === undefined) {
    report("invalid-client", text);
    return undefined;
  }
  if (client.host !== "" && !isHost(client.host)) report("invalid-host", client.host);
  return client;
}

/** Parses `2181` or `HOST:2181`. */
export function parseClientAddress(text: string): ClientAddress | undefined {
  const [port, host = "", ...rest] = splitFields(text).toReversed();
  return port === undefined || rest.length > 0 ? undefined : { host, port };
}

/** The trait of the versions that reject a valid part of the syntax. */
export type NewerSyntax = keyof Traits &
  ("has-no-client-port-in-server-lines" | "has-one-address-per-server" | "splits-addresses-at-colons");

export function findNewerSyntax({ host, client, addresses }: ServerValue): readonly NewerSyntax[] {
  const used: NewerSyntax[] = [];
  if (client !== undefined) used.push("has-no-client-port-in-server-lines");
  if (addresses.length > 1) used.push("has-one-address-per-server");
  if (isIPv6(host)) used.push("splits-addresses-at-colons");
  return used;
}

/** The value in its usual notation, with another first address. */
export function printServerValue(
  { addresses, role, client }: ServerValue,
  host: string,
  ports: readonly (string | number)[],
): string {
  const first = [printHost(host), ...ports, ...(role === "observer" ? [role] : [])].join(":");
  const peers = [first, ...addresses.slice(1).map(({ text }) => text)].join("|");
  if (client === undefined) return peers;
  return `${peers};${client.host === "" ? "" : `${printHost(client.host)}:`}${client.port}`;
}

export function printHost(host: string): string {
  return isIPv6(host) ? `[${host}]` : host;
}

/** ZooKeeper reports every voter with its role. */
export function withoutDefaultRole(text: string): string {
  return text.replace(":participant", "");
}

/** Replaces each field of a template's value that has a placeholder with a valid one, so that the literal fields can be judged. */
export function fillServerValue(text: string, placeholder: string): string {
  if (!text.includes(placeholder)) return text;
  const [peers = "", ...clients] = text.split(";");
  const valid = ["HOST", "2888", "3888", "participant"];
  // The colons of an IPv6 address, or of further addresses, don't separate fields.
  const fields = peers.includes("|") ? [placeholder] : peers.replace(/^\[.*?\]/, "HOST").split(":");
  // A placeholder at the end can stand for the remaining fields.
  while (fields.length < 3 && fields.at(-1)?.includes(placeholder) === true) fields.push(placeholder);
  const filled = fields.map((field, index) => (field.includes(placeholder) ? (valid[index] ?? "") : field));
  return [filled.join(":"), ...clients.map((client) => (client.includes(placeholder) ? "2181" : client))].join(";");
}

/** The ports, role and client address at the end of a template's value. If the ports aren't literal, the usual ones are assumed. */
export function literalEnding(text: string): string {
  const written = /:\d+:\d+(?::[a-z]+)?(?:;[\d.:]*)?\s*$/i.exec(text)?.[0];
  return written ?? `${usualPorts}${/:observer/i.test(text) ? ":observer" : ""}`;
}

/** Whether a script or a template seems to write a server line. */
export function mentionsServerLine(text: string): boolean {
  return /\bserver\.[^=\n]{1,40}=[^\n]{1,200}:\d{4}:\d{4}/.test(text);
}
