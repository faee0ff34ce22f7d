// The changes to a client's ZooKeeper session.
//
// If step 1 changes `clientPort`, the result is one change, with `after: 1` and `before: 1`, and the action "in its server list,
// change port 2181 to 2182". The new port works after that step, which also ends the old one.
import { addressOf } from "../../clients/connection-settings.ts";
import { accessValue } from "../../../compiler/record/access-parts.ts";
import type { ClientRecord } from "../../../compiler/record/record.ts";
import { parseClientAddress } from "../../../compiler/record/server-line.ts";
import { caChange, proofChange, requires, sessionCredentials } from "./authentication.ts";
import { timingOf, type RequiredChange } from "./client-change.ts";
import { addressChange, countReachable, endpointsOf, likelyTls, listText, type Endpoint } from "./endpoints.ts";
import { staleList, staleListText } from "./stale-lists.ts";
import { settingText, type Server, type Timeline } from "./timeline.ts";

/** `old` is undefined if the baseline doesn't record the client. `timelineOf` takes the name of an ensemble. */
export function sessionChanges(
  old: ClientRecord | undefined,
  next: ClientRecord,
  timelineOf: (ensemble: string) => Timeline,
): readonly RequiredChange[] {
  const timeline = timelineOf(next.ensemble);
  // An alias of an ensemble has a different name, but the same timeline object.
  const isMove = old !== undefined && old.ensemble !== next.ensemble && timelineOf(old.ensemble) !== timeline;
  // A renamed ensemble seems to be a different one too, but the client keeps some of its addresses.
  if (isMove && !old.servers.some((each) => next.servers.includes(each)))
    return [move(timelineOf(old.ensemble), timeline, next)];
  if (timeline.first.length === 0 && timeline.last.length > 0)
    return [{ subject: "addresses", urgency: "should", after: readyAfter(timeline, next), action: connectText(next) }];
  const hadTls = old?.tls ?? likelyTls(timeline, "session", next.tls);
  const title = `ensemble ${next.ensemble}`;
  return [
    ...serverChanges(old, next, hadTls, timeline),
    // The client has to trust the servers' CA, and may need a client certificate that their truststore accepts.
    ...(hadTls && next.tls ? [...caChange(timeline, title), ...proofChange(timeline, "truststore", title)] : []),
    ...(old === undefined ? unrecordedChanges(next, timeline) : recordedChanges(old, next, timeline)),
  ];
}

function connectText({ servers, path, tls }: ClientRecord): string {
  return `connect to \`${servers.join(",")}${path}\`${tls ? " with TLS" : ""}`;
}

/** The step after which all of the client's new addresses work. */
function readyAfter({ states, last }: Timeline, { tls }: ClientRecord): number {
  const endpoints = endpointsOf(last, "session", tls);
  return states.findLastIndex((servers) => countReachable(endpoints, servers, "session") < endpoints.length) + 1;
}

/** The old settings work while the old ensemble has servers. If mesosc manages none of them, they keep working. */
function move(from: Timeline, to: Timeline, next: ClientRecord): RequiredChange {
  const timing = timingOf(
    from.states,
    (servers) => servers.length > 0 || from.first.length === 0,
    () => true,
  );
  const action = `${connectText(next)}; its data doesn't move to ensemble ${next.ensemble}, so copy its znodes first`;
  return behindFirewall({ subject: "path", ...timing, after: readyAfter(to, next), action }, from, to);
}

/**
 * A firewall admits a client only at the port that it is declared to use, even if the servers keep its old port. So the client
 * has to change between the steps that open the new port and close the old one. `closePortsStep` is 0 if no port closes.
 */
function behindFirewall(
  change: RequiredChange,
  { closePortsStep }: Timeline,
  { openPortsStep }: Timeline,
): RequiredChange {
  const after = Math.max(change.after, openPortsStep);
  return closePortsStep === 0
    ? { ...change, after }
    : { ...change, urgency: "must", after, before: change.before ?? closePortsStep };
}

function serverChanges(
  old: ClientRecord | undefined,
  next: ClientRecord,
  hadTls: boolean,
  timeline: Timeline,
): readonly RequiredChange[] {
  const available = endpointsOf(timeline.first, "session", hadTls);
  const wanted = endpointsOf(timeline.last, "session", next.tls);
  // After an interrupted rollout, some servers already have addresses that the client lacks.
  const listed = available.filter((each) => old?.servers.includes(addressOf(each)));
  const switchesPort = hadTls !== next.tls && available[0]?.port !== wanted[0]?.port;
  const [change] = addressChange(
    listed.length > 0 ? [...listed, ...departed(old, next, listed)] : available,
    wanted,
    timeline,
    "session",
    "its server list",
  ).map((each) => (switchesPort ? behindFirewall(each, timeline, timeline) : each));
  if (change === undefined) {
    if (old === undefined || (old.tls === next.tls && old.servers.toSorted().join() === next.servers.toSorted().join()))
      return [];
    // An alias or an external ensemble, whose addresses no step changes.
    const overlaps = old.tls === next.tls && old.servers.some((each) => next.servers.includes(each));
    return [{ subject: "addresses", urgency: overlaps ? "should" : "verify", after: 0, action: connectText(next) }];
  }
  const isAlias = wanted.length > 0 && !wanted.some((each) => next.servers.includes(addressOf(each)));
  const reworded = isAlias
    ? { ...change, action: `${connectText(next)}, and make those addresses lead to ${listText(wanted)}` }
    : change;
  const stale = staleList(timeline);
  // A client may still have the server list from before some servers joined. If that list certainly loses its last server, and
  // does so before this change is due, the client gets its own warning. Otherwise, the plan has one reminder for all clients.
  if (stale?.isCertain !== true || (change.before ?? Infinity) <= stale.step) return [reworded];
  const action = staleListText(stale, "its");
  return [{ subject: "addresses", urgency: "must", after: 0, before: stale.step, action }, reworded];
}

/** The servers in the client's list that an interrupted rollout has removed. */
function departed(old: ClientRecord | undefined, next: ClientRecord, listed: readonly Endpoint[]): readonly Endpoint[] {
  const kept = [...next.servers, ...listed.map(addressOf)].map((address) => splitAddress(address).host);
  const all = old?.servers.map((address) => ({
    ...splitAddress(address),
    node: address,
    isBound: false,
    tls: old.tls,
  }));
  return all?.filter(({ host }) => !kept.includes(host)) ?? [];
}

function splitAddress(address: string): Pick<Endpoint, "host" | "port"> {
  const { host = "", port } = parseClientAddress(address) ?? {};
  return { host, port: Number(port) };
}

function recordedChanges(old: ClientRecord, next: ClientRecord, timeline: Timeline): readonly RequiredChange[] {
  const found = [...sessionCredentials(timeline, old.user, next.user), ...tlsVersionChange(old, next, timeline)];
  const should = (subject: RequiredChange["subject"], action: string): void => {
    found.push({ subject, urgency: "should", after: 0, action });
  };
  if (old.path !== next.path)
    should(
      "path",
      `use path \`${next.path || "/"}\` instead of \`${old.path || "/"}\`; its data doesn't move, so copy its znodes first`,
    );
  if (old.timeout !== next.timeout)
    should(
      "timeout",
      `set its session timeout to ${next.timeout === undefined ? "the default" : `${next.timeout} ms`}`,
    );
  return old.maxBuffer === next.maxBuffer ? found : [...found, bufferChange(next, timeline)];
}

/**
 * For a client whose old settings are unknown. It may use any that the deployed servers accept, so this assumes the worst: those
 * that stop working during the rollout.
 */
function unrecordedChanges(next: ClientRecord, timeline: Timeline): readonly RequiredChange[] {
  const { first, last } = timeline;
  // A JAAS file may be only for authentication between the servers.
  const mayAuthenticate = next.user !== undefined || first.some((each) => requires(each, "credentials"));
  const hadUsers =
    mayAuthenticate && first.some(({ service, target }) => accessValue(service, target, "credentials") !== undefined);
  // The users that the client may have: its new one, or "" for an unknown name, and undefined for no credentials.
  const users = [
    ...(hadUsers ? [next.user ?? ""] : []),
    ...(first.every((each) => requires(each, "credentials")) ? [] : [undefined]),
  ];
  const credentials = users.flatMap((user) => sessionCredentials(timeline, user, next.user));
  const action = `its settings aren't recorded yet; compare them with \`mesosc client-config --for ${next.name}\``;
  return [
    // If it may already authenticate, only settings that stop working are worth a change. The first such change is enough.
    ...credentials.filter(({ before }) => before !== undefined || !hadUsers).slice(0, 1),
    ...(first.every((server) => bufferOf(server) === bufferOf(last[0])) ? [] : [bufferChange(next, timeline)]),
    { subject: "earlier-settings", urgency: "verify", after: 0, action },
  ];
}

/** The settings that `client-config` prints enable every version, but a client's own may not. */
function tlsVersionChange(
  old: ClientRecord,
  { tlsVersions }: ClientRecord,
  { states, first }: Timeline,
): readonly RequiredChange[] {
  const lost = old.tlsVersions?.filter((each) => tlsVersions?.includes(each) === false) ?? [];
  if (tlsVersions === undefined || lost.length === 0) return [];
  // The old TLS versions may end with the first step that changes any server.
  const { before } = timingOf(
    states,
    (servers) => servers.every((each) => first.includes(each)),
    () => true,
  );
  const action = `enable ${tlsVersions.join(" or ")}; the servers stop accepting ${lost.join(" and ")}`;
  return [{ subject: "tls-version", urgency: "verify", after: 0, before, action }];
}

function bufferOf(server: Server | undefined): string | undefined {
  return server && settingText(server, server.target.rollout.access?.maxBuffer);
}

/** The new size applies once all servers have their final one. */
function bufferChange({ maxBuffer }: ClientRecord, { states, last }: Timeline): RequiredChange {
  const timing = timingOf(
    states,
    () => true,
    (servers) => servers.every((server) => bufferOf(server) === bufferOf(last[0])),
  );
  const size = maxBuffer === undefined ? "the default" : `${maxBuffer} bytes`;
  return {
    subject: "buffer",
    ...timing,
    action: `set its buffer size to ${size}; a message above either side's limit closes the connection`,
  };
}
