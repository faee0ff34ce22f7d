// ZooKeeper connection strings (`zk://host:port,…/path` or `host:port,…`), paths, and the address of the master.
import { diagnose } from "../../diagnostics/code.ts";
import { strayPasswordIn } from "../../diagnostics/stray-password.ts";
import { emptyValue, withheld, wrongType, zkMalformed, type ZkFault } from "../codes.ts";
import { partSpan, plainText, type Datum } from "../datum.ts";
import { groupBy } from "../../../support/group-by.ts";
import { isKnown, joinTexts, revealOutline, Secret, type Text } from "../../../support/secret.ts";
import type { Option } from "../option.ts";
import type { HostPort, Value } from "../value.ts";
import type { Report, ValueType } from "../value-type.ts";
import { publicEnd, publicStart, showCredentials, spanAfterCredentials } from "../zk-reference.ts";
import { hasSlashInPassword, splitZkUrl } from "../zk-url.ts";
import { isPrintable, printableText, rejectValue, textType } from "./text.ts";

/** Ports that are often used by mistake: ZooKeeper's peer and election ports, and those of masters and agents. */
const peerPorts = new Set([2888, 3888, 5050, 5051]);

/** Reads `host:port,host:port` at `offset` in the datum. Reports only the first problem of each kind. */
function readServers(
  datum: Datum,
  text: string,
  offset: number,
  option: Option,
  report: Report,
  credentials?: string,
): HostPort[] | undefined {
  const servers: HostPort[] = [];
  const faults: { readonly kind: ZkFault; readonly start: number; readonly shown: string }[] = [];
  const fault = (kind: ZkFault, start: number, shown: string): void => void faults.push({ kind, start, shown });
  let start = 0;
  for (const part of text.split(",")) {
    const colon = part.lastIndexOf(":");
    const host = part.slice(0, colon);
    const port = part.slice(colon + 1);
    if (part === "") fault("empty-server", Math.min(start, text.length - 1), ",");
    else if (/\s/.test(part)) fault("blank", start, part);
    else if (part.startsWith("[")) fault("brackets", start, part);
    else if (colon < 0 && option.defaultPort !== undefined) servers.push({ host: part, port: option.defaultPort });
    else if (colon < 0 || port === "") fault("missing-port", start, part);
    else if (!/^\d{1,5}$/.test(port) || Number(port) < 1 || Number(port) > 65535)
      fault("bad-port", start + colon + 1, port);
    else if (peerPorts.has(Number(port))) fault("peer-port", start + colon + 1, port);
    else if (host === "") fault("empty-server", start, part);
    else servers.push({ host, port: Number(port) });
    start += part.length + 1;
  }
  for (const [kind, [{ start: at, shown }, ...others]] of groupBy(faults, (each) => each.kind)) {
    const span = partSpan(datum, offset + at, offset + at + Math.max(shown.length, 1));
    report(
      diagnose(zkMalformed, span, { fault: kind, text: shown, key: option.name, more: others.length, credentials }),
    );
  }
  return faults.length === 0 ? servers : undefined;
}

/** Whether the password can't be separated from the URL, because it contains `/` or is repeated for each server. */
function hasMisplacedCredentials(text: string, { slashInPassword = false }: Option): boolean {
  if (!text.startsWith("zk://")) return text.includes("@");
  // With a second `@`, it is unclear where the password ends.
  if (hasSlashInPassword(text)) return !slashInPassword || text.indexOf("@") !== text.lastIndexOf("@");
  return /^zk:\/\/[^/]*@[^/@]*:\d+,[^/]*@/.test(text);
}

/** Whether the daemon would end the servers at a `/` in the credentials. */
function rejectsSlashIn(credentials: string, { slashInPassword = false }: Option): boolean {
  return credentials.includes("/") && !(slashInPassword && /^[^/:]*:[^@]*$/.test(credentials));
}

/** Reports a malformed value without quoting it, because it may contain a password. */
export function reportWithoutText(fault: ZkFault, { span }: Datum, { name: key }: Option, report: Report): undefined {
  const data = { fault, text: withheld, key, credentials: showCredentials(span) };
  return report(diagnose(zkMalformed, span, data, { redact: [span] }));
}

/** Reads `zk://[auth@]host:port,…[/path]`. The path may be empty here; the check `zk-path-missing` reports that. */
function readZkUrl(datum: Datum, option: Option, report: Report): Value | undefined {
  const text = plainText(datum);
  if (text === undefined) return rejectValue(datum, option, zk.expects(option), report);
  if (text === "") return report(diagnose(emptyValue, datum.span, { key: option.name }));
  if (hasMisplacedCredentials(text, option))
    return reportWithoutText(text.startsWith("zk://") ? "misplaced-credentials" : "scheme", datum, option, report);
  if (strayPasswordIn(text) !== undefined) return reportWithoutText("stray-colon", datum, option, report);
  const url = splitZkUrl(text);
  if (url === undefined)
    return report(diagnose(zkMalformed, partSpan(datum, 0, text.length), { fault: "scheme", text, key: option.name }));
  const { credentials, servers, path } = url;
  // An apparent server without a port may be the start of misplaced credentials.
  if (path.includes("@") && servers.some((name) => !name.includes(":")))
    return reportWithoutText("misplaced-credentials", datum, option, report);
  const start = text.length - path.length - servers.join(",").length;
  if (credentials === undefined) return readLocation(datum, start, option, report, undefined);
  // The apparent servers may be the end of a password with `@`, as in `zk://mesos:hunter@2/mesos`.
  const withhold: Report = ({ data }) => reportWithoutText((data as { fault: ZkFault }).fault, datum, option, report);
  const value = readLocation(datum, start, option, withhold, undefined);
  return value && { ...value, credentials: new Secret(credentials) };
}

type ZkUrlValue = Extract<Value, { kind: "zk" }>;

/** Reads `host:port,…[/path]` from `start` to the end of a plain datum. `credentials` is for the help. */
function readLocation(
  datum: Datum,
  start: number,
  option: Option,
  report: Report,
  credentials: string | undefined,
): ZkUrlValue | undefined {
  const text = plainText(datum) ?? "";
  const fail = (fault: ZkFault, from: number, to = text.length): undefined => {
    const data = { fault, text: text.slice(from, to), key: option.name, credentials };
    return report(diagnose(zkMalformed, partSpan(datum, from, to), data));
  };
  const slash = text.includes("/", start) ? text.indexOf("/", start) : text.length;
  const [hosts, path] = [text.slice(start, slash), text.slice(slash)];
  const [second, double] = [text.indexOf("zk://", Math.min(start, "zk://".length)), path.indexOf("//")];
  if (second >= 0) return fail("second-scheme", second, second + 5);
  if (/,[^,/]*:\d+/.test(path)) return fail("path-per-server", slash);
  if (double >= 0) return fail("double-slash", slash + double, slash + double + 2);
  if (/\s/.test(path)) return fail("blank", slash);
  if (hosts === "")
    return text.includes("@") ? reportWithoutText("no-servers", datum, option, report) : fail("no-servers", 0);
  const servers = readServers(datum, hosts, start, option, report, credentials);
  // Mesos ignores a trailing slash, but Marathon rejects it.
  return servers && { kind: "zk", servers, path: path.replace(/(?<=.)\/$/, "") };
}

/**
 * Formats a URL for Mesos and Marathon, or only the servers for Chronos and ZooKeeper's own clients. IPv6 addresses have
 * no brackets, because clients split at the last colon.
 */
export function printZk({ servers, path, credentials }: ZkUrlValue, { type }: Option): Text {
  if (type === "zk-path") return path;
  const hosts = servers.map(({ host, port }) => `${host}:${port}`).join(",");
  const userInfo = credentials === undefined ? [] : [credentials, "@"];
  return joinTexts(type === "zk-hosts" ? [...userInfo, hosts] : ["zk://", ...userInfo, hosts, path]);
}

type SecretDatum = Extract<Datum, { kind: "secret" }>;

/** Reads `"zk://mesos:${password}@zk1:2181/mesos"`. `location` is the public text after the `@`, which is checked as usual. */
function readUrlAround(datum: SecretDatum, location: string, option: Option, report: Report): Value | undefined {
  const outline = revealOutline(datum.text);
  const span = spanAfterCredentials(datum.span, location) ?? datum.span;
  const value = readLocation({ kind: "string", text: location, span }, 0, option, report, showCredentials(datum.span));
  if (value === undefined) return undefined;
  if (!outline.startsWith("zk://")) {
    const mayHaveScheme = publicStart(datum) === "" && !isKnown(datum.text);
    return mayHaveScheme ? { kind: "text", text: datum.text } : reportWithoutText("scheme", datum, option, report);
  }
  const credentials = outline.slice("zk://".length, -location.length - 1);
  if (rejectsSlashIn(credentials, option)) return reportWithoutText("slash-in-credentials", datum, option, report);
  if (hasMisplacedCredentials(outline, option))
    return reportWithoutText("misplaced-credentials", datum, option, report);
  return { ...value, credentials: new Secret(credentials) };
}

/**
 * Reads a ZooKeeper URL with a secret. Only the part before `@` is treated as secret in the value. If the secret covers more than
 * that, problems are reported without their position, because the message would quote the secret.
 */
function readSecretZk(datum: SecretDatum, option: Option, report: Report): Value | undefined {
  // The servers follow the last `@` before the path.
  const [, location] = /^[^@]*@(?:[^/]*@)?(.*)$/s.exec(publicEnd(datum)) ?? [];
  if (location !== undefined) return readUrlAround(datum, location, option, report);
  // No secret can turn `"mesos:${password}main/mesos"` into a URL, so the mistake is reported even if the secret is missing.
  if (!"zk://".startsWith(publicStart(datum).slice(0, "zk://".length))) {
    const expected = 'a zk:// URL, or a reference such as "mesos:${password}@main/mesos"';
    const hint = "in a reference, only the part before the `@` can contain a secret";
    return report(diagnose(wrongType, datum.span, { key: option.name, expected, found: "this secret", hint }));
  }
  const value = readZkUrl({ ...datum, kind: "string", text: revealOutline(datum.text) }, option, () => undefined);
  if (value?.kind === "zk" && value.credentials !== undefined) {
    const publicParts = [value.path, ...value.servers.map(({ host }) => host)];
    if (publicParts.every(isKnown)) return value;
  }
  // The missing secret covers more than the credentials, so the servers and the path are unknown.
  if (!isKnown(datum.text)) return { kind: "text", text: datum.text };
  const expected = "a secret of the form zk://user:password@host:port/path";
  return report(diagnose(wrongType, datum.span, { key: option.name, expected, found: "this secret" }));
}

/** Reads the credentials of a reference to an ensemble, which precede `@` and `location`. */
export function readCredentials(datum: Datum, location: string, option: Option, report: Report): Secret | undefined {
  const whole = datum.kind === "secret" ? revealOutline(datum.text) : (plainText(datum) ?? "");
  const text = whole.slice(0, -location.length - 1);
  const credentials = new Secret(text);
  if (!isPrintable(text))
    return rejectValue({ kind: "secret", text: credentials, span: datum.span }, option, printableText, report);
  // Without a colon, ZooKeeper takes the password for the user, and shows it in ACLs. A missing secret can contain the colon.
  const lacksColon = !text.includes(":") && isKnown(text);
  if (lacksColon || /^:|^[^:]*:$/.test(text)) {
    const data = { fault: "incomplete-credentials", text: location, key: option.name } as const;
    return report(diagnose(zkMalformed, datum.span, data, { redact: datum.kind === "secret" ? [] : [datum.span] }));
  }
  return rejectsSlashIn(text, option) ? reportWithoutText("slash-in-credentials", datum, option, report) : credentials;
}

export const zk: ValueType = {
  expects: () => "an ensemble's path such as main/mesos, or a zk:// URL",
  read: (datum, option, report) =>
    datum.kind === "secret" ? readSecretZk(datum, option, report) : readZkUrl(datum, option, report),
};

/** Reads `user:password@host:port,…`, which the check `zk-credentials` reports. Undefined if the rest is malformed as well. */
function readWithCredentials(
  datum: Datum,
  text: string,
  option: Option,
): { readonly servers: readonly HostPort[]; readonly credentials: Secret } | undefined {
  const [credentials, hosts, ...others] = text.split("@");
  if (credentials === undefined || hosts === undefined || others.length > 0) return undefined;
  if (credentials.includes("://") || !isKnown(hosts)) return undefined;
  const servers = readServers(datum, hosts, 0, option, () => undefined);
  return servers && { servers, credentials: new Secret(credentials) };
}

export const zkHosts: ValueType = {
  expects: () => "servers such as zk1:2181,zk2:2181",
  read(datum, option, report) {
    const items = datum.kind === "list" ? datum.items : [datum];
    const servers: HostPort[] = [];
    let credentials: Secret | undefined;
    for (const item of items) {
      const whole = item.kind === "secret" ? revealOutline(item.text) : plainText(item);
      if (whole?.includes("@") === true) {
        const withCredentials = readWithCredentials(item, whole, option);
        if (withCredentials === undefined) return reportWithoutText("hosts-credentials", item, option, report);
        servers.push(...withCredentials.servers);
        credentials = withCredentials.credentials;
        continue;
      }
      const text = plainText(item);
      if (text === undefined || text === "") return rejectValue(item, option, this.expects(option), report);
      if (strayPasswordIn(text) !== undefined) return reportWithoutText("stray-colon", item, option, report);
      if (text.includes("://"))
        return report(diagnose(zkMalformed, item.span, { fault: "hosts-scheme", text, key: option.name }));
      const read = readServers(item, text, 0, option, report);
      if (read === undefined) return undefined;
      for (const server of read) servers.push(server);
    }
    if (servers.length > 0) return { kind: "zk", servers, path: "", ...(credentials && { credentials }) };
    return report(diagnose(emptyValue, datum.span, { key: option.name }));
  },
};

export const zkPath = textType(
  "a ZooKeeper path such as /chronos",
  (text) => /^\/[^\s/]+(?:\/[^\s/]+)*$/.test(text),
  "rejected",
);

/** The address of the master for agents and frameworks: a ZooKeeper URL, or host and port. */
export const master: ValueType = {
  expects: () => "an ensemble's path such as main/mesos, a zk:// URL, or host:port",
  read(datum, option, report) {
    const text = plainText(datum);
    // Any other word before `@` could be a password.
    if (text !== undefined && /^(?:https?:\/\/|master@)?[^\s/,:@]+:\d{1,5}$/.test(text)) return { kind: "text", text };
    return zk.read(datum, option, report);
  },
};
