// Finds the changes that a rollout requires of clients, and the steps after which it has to wait for them.
//
// Suppose that an ensemble gets `users`, and that its client `app` gets a user. Step 1 restarts the servers with optional
// authentication, and step 2 requires it.
//
//   timeline.ts         lists the servers' settings in three states: before step 1, after step 1, and after step 2
//   sessions.ts         compares the client's old and new settings, with endpoints.ts for its addresses
//   authentication.ts   finds that the new credentials work from state 1 on, and that connecting without any fails in state 2
//   client-change.ts    turns that into `{ urgency: "must", after: 1, before: 2 }`
//   this file           makes the rollout pause for the client after step 1 (`awaitsClients`)
import { needsExistingPath, type Client } from "../../../compiler/model/clients/client.ts";
import type { Cluster, Role } from "../../../compiler/model/cluster.ts";
import { clientRecords } from "../../../compiler/record/client-records.ts";
import { firstOfEach, groupBy } from "../../../support/group-by.ts";
import { memoizeByText } from "../../../support/memoize.ts";
import type { BundleChange } from "../changes/bundle-changes.ts";
import { kindOf } from "../steps/step-kinds.ts";
import type { TimedAction, Step } from "../steps/step.ts";
import { caChange, proofChange } from "./authentication.ts";
import type { ClientChange, RequiredChange } from "./client-change.ts";
import { addressChange, endpointsOf, isVoter, likelyTls, type Purpose } from "./endpoints.ts";
import { withLockouts } from "./lockouts.ts";
import { sessionChanges } from "./sessions.ts";
import { staleList, staleListText } from "./stale-lists.ts";
import { settingText, timelineOf, type Rollout, type RoleSnapshot, type Timeline } from "./timeline.ts";
import { subtractAddresses } from "../../../compiler/catalog/address-ranges.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { addressKind } from "../../../compiler/model/network/connection-sources.ts";
import { addsDynamicRule, isFirewall, parseRule } from "../../../compiler/record/firewall-rules.ts";
import type { NodeRecord } from "../../../compiler/record/record.ts";
import { tryTo } from "../../../support/try-to.ts";
import { earlierClient } from "../../clients/deployed-clients.ts";
import { nodeNamer } from "../../../compiler/link/nodes/node-sets.ts";
import type { NameNodes } from "../../../compiler/link/names/name-sets.ts";

export interface ClientPlan {
  readonly changes: readonly ClientChange[];
  /** The rollout's steps, with their stops for clients. */
  readonly steps: readonly Step[];
  /** For clients that aren't declared. */
  readonly outside: readonly TimedAction[];
}

type RoleName = Pick<Role, "kind" | "name">;

export function planClients(cluster: Cluster, rollout: Rollout, bundles: readonly BundleChange[]): ClientPlan {
  const timelines = new Map<string, Timeline>();
  const timelineFor = ({ kind, name }: RoleName): Timeline => {
    const alias = kind === "ensemble" ? cluster.ensembles.find((each) => each.name === name) : undefined;
    const original = alias?.aliasOf ?? name;
    const timeline = timelines.get(`${kind} ${original}`) ?? timelineOf(kind, original, rollout);
    timelines.set(`${kind} ${original}`, timeline);
    return timeline;
  };
  const sessions = new Map(clientRecords(cluster).map((each) => [each.name, each]));
  const listChanges = (client: Client): readonly RequiredChange[] => {
    const next = sessions.get(client.name);
    const old = next && earlierClient(rollout.deployed, next);
    const monitored = monitoredRoles(client, cluster, rollout).map(timelineFor);
    // A client without ZooKeeper's Java library has no `jute.maxbuffer` to adjust.
    const hasMaxBuffer = client.product?.ignoresMaxBuffer !== true;
    const session =
      next === undefined ? [] : sessionChanges(old, next, (name) => timelineFor({ kind: "ensemble", name }));
    return [
      ...(old === undefined ? withPathAdvice(session, client) : session),
      ...client.uses.flatMap(({ role, access }) => (access === "api" ? useChanges(timelineFor(role), "api") : [])),
      ...monitored.flatMap((timeline) => useChanges(timeline, "metrics")),
      ...alertChanges(monitored, rollout, bundles),
    ].filter(({ subject }) => subject !== "buffer" || hasMaxBuffer);
  };
  const changes = cluster.clients.flatMap((client) =>
    firstOfEach(listChanges(client), ({ action }) => action).map((change) => ({ client: client.name, ...change })),
  );
  const hasRemovals = rollout.changes.some(({ kind }) => kind === "removed");
  const ownEnsembles = cluster.ensembles.filter(({ external }) => !external);
  return {
    changes,
    steps: withLockouts(withStops(rollout.steps, changes), ownEnsembles.map(timelineFor)),
    outside: [
      ...(hasRemovals ? ownEnsembles.map(timelineFor).flatMap((each) => staleListActions(each, changes)) : []),
      ...blockedSourceActions(bundles, rollout.deployed, nodeNamer(cluster)),
    ],
  };
}

/**
 * A new client may need its ZooKeeper path to exist. This appends ", and run `mesosc client-config --for app`, which prints the
 * command that creates `/app`" to its last change. The change "earlier-settings" already names that command.
 */
function withPathAdvice(changes: readonly RequiredChange[], { name, product, zk }: Client): readonly RequiredChange[] {
  const last = changes.at(-1);
  if (last === undefined || zk === undefined || !needsExistingPath(product, zk.path)) return changes;
  const source =
    last.subject === "earlier-settings" ? "which also" : `and run \`mesosc client-config --for ${name}\`, which`;
  return changes.with(-1, {
    ...last,
    action: `${last.action}, ${source} prints the command that creates \`${zk.path}\``,
  });
}

/** Includes the roles that the rollout removes, which a declaration can no longer name. */
function monitoredRoles({ uses }: Client, { roles }: Cluster, { changes }: Rollout): readonly RoleName[] {
  const used = uses.filter(({ access }) => access === "metrics").map(({ role }) => role);
  if (used.length === 0) return [];
  const all = changes.map(({ target, service }) => ({ kind: target.role, name: service.role ?? "" }));
  const distinct = firstOfEach(all, ({ kind, name }) => `${kind} ${name}`);
  return [
    ...used,
    ...distinct.filter(({ kind, name }) => !roles.some((role) => role.kind === kind && role.name === name)),
  ];
}

/** The same for all clients of a role, because only the role's settings decide how they connect. */
const useChanges = memoizeByText((timeline: Timeline, access): readonly RequiredChange[] => {
  const purpose: Purpose = access === "metrics" ? access : "api";
  const { first, last } = timeline;
  const sample = last[0] ?? first[0];
  if (sample === undefined) return [];
  const title = `\`${sample.service.role ?? sample.service.name}\``;
  const hasEndpoint = (servers: RoleSnapshot, tls: boolean): boolean => endpointsOf(servers, purpose, tls).length > 0;
  const hadTls = likelyTls(timeline, purpose, false);
  const tls = hasEndpoint(last, hadTls) ? hadTls : !hadTls;
  // Clients find the agents through the masters, so an agent that joins or leaves changes none of their settings.
  const isDiscovered = purpose === "api" && sample.target.role === "agents";
  const listed = (own: RoleSnapshot, other: RoleSnapshot): RoleSnapshot => {
    const staying = new Set(other.map(({ node }) => node));
    return isDiscovered ? own.filter(({ node }) => staying.has(node)) : own;
  };
  const [old, next] = [
    endpointsOf(listed(first, last), purpose, hadTls),
    endpointsOf(listed(last, first), purpose, tls),
  ];
  const list = `its ${purpose === "metrics" ? "scrape targets" : "addresses"} for ${title}`;
  // If there is also a plaintext port, the client may not use TLS at all.
  const ifUsed = (change: RequiredChange): RequiredChange =>
    hasEndpoint(first, false) ? { ...change, urgency: "verify" } : change;
  const addressChanges = addressChange(old, next, timeline, purpose, list).map((each) =>
    hadTls ? ifUsed(each) : each,
  );
  if (old.length === 0 || next.length === 0) return addressChanges;
  // ZooKeeper authenticates only sessions.
  if (sample.target.role !== "ensemble") addressChanges.push(...proofChange(timeline, "credentials", title));
  if (!hasEndpoint(first, true) || !hasEndpoint(last, true)) return addressChanges;
  // The client has to trust the servers' CA, and may have to present a certificate that their truststore accepts.
  const certificates = [...caChange(timeline, title), ...proofChange(timeline, "truststore", title)];
  return [...addressChanges, ...certificates.map(ifUsed)];
});

/** The alert rules contain the size of each role, some of its limits, and the interval of its backups. */
function alertChanges(
  monitored: readonly Timeline[],
  { steps }: Rollout,
  bundles: readonly BundleChange[],
): readonly RequiredChange[] {
  if (monitored.length === 0) return [];
  const inputsOf = (servers: RoleSnapshot): string => {
    const limits = servers.map((server) =>
      server.target.rollout.access?.alertSettings
        ?.map((name) => settingText(server, name) ?? server.service.limits?.[name])
        .join(),
    );
    const isScraped = [false, true].some((tls) => endpointsOf(servers, "metrics", tls).length > 0);
    return JSON.stringify([servers.length, servers.filter(isVoter).length, isScraped, limits.sort()]);
  };
  const changesBackup = ({ name, kind, differences }: BundleChange): boolean =>
    name.endsWith("-backup") && (kind !== "changed" || differences.some((each) => each.name === "every"));
  const isChanged =
    monitored.some(({ first, last }) => inputsOf(first) !== inputsOf(last)) || bundles.some(changesBackup);
  if (!isChanged) return [];
  const action = "regenerate its alert rules with `mesosc client-config --for prometheus --alerts`";
  return [{ subject: "alerts", urgency: "should", after: steps.length, action }];
}

/** A reminder for undeclared clients that they must list a server that remains (`remaining`) before step `stale.step`. */
function staleListActions(timeline: Timeline, changes: readonly ClientChange[]): readonly TimedAction[] {
  const [stale, [server]] = [staleList(timeline), timeline.last];
  if (stale === undefined || server === undefined) return [];
  const isListed = changes.some(({ subject, before }) => subject === "addresses" && before === stale.step);
  const text = isListed
    ? `make sure that undeclared clients also list ${stale.remaining}`
    : staleListText(stale, "every client's");
  return [{ service: server.service.name, text, before: stale.step }];
}

/** Each stop is as late as possible, so that it serves the most clients. A change that can precede step 1 needs none. */
function withStops(steps: readonly Step[], changes: readonly ClientChange[]): readonly Step[] {
  const result = [...steps];
  // After the last step for services, only node-level steps such as firewalls remain, which a stop doesn't delay.
  const last = result.findLastIndex((step) => !kindOf(step).isNodeLevel);
  for (const change of changes.toSorted((left, right) => (left.before ?? 0) - (right.before ?? 0))) {
    // The window has the steps from `after` up to, but not including, `before`. It is empty if the old settings keep working.
    const { urgency, after, before = 0 } = change;
    const lastInWindow = (test: (step: Step) => boolean): number =>
      result.findLastIndex((step, index) => index + 1 >= after && index + 1 < before && test(step));
    let index = lastInWindow(({ awaitsClients }) => awaitsClients !== undefined);
    // An existing stop is reused. A new one must follow a step that leaves services running and healthy, which "later" doesn't.
    if (index < 0 && urgency === "must" && after > 0)
      index = lastInWindow((step) => kindOf(step).starts === true && step.wait !== "later" && step !== result[last]);
    const step = result[index];
    if (step === undefined) continue;
    const { awaitsClients = "clients can use both their old and their new settings", clientChanges = [] } = step;
    result[index] = { ...step, awaitsClients, clientChanges: [...clientChanges, change] };
  }
  return result;
}

/**
 * The connections from outside the cluster that a firewall change cuts: those of removed, moved and undeclared clients.
 * Compares the rules rather than the clients, because records don't have a client's own addresses.
 */
function blockedSourceActions(
  bundles: readonly BundleChange[],
  deployed: readonly NodeRecord[],
  nameNodes: NameNodes,
): readonly TimedAction[] {
  const changes = bundles.filter(isFirewall);
  const service = changes[0]?.name;
  if (service === undefined) return [];
  const running = deployed.filter(({ services }) => services.length > 0);
  const names = new Set(running.map(({ name }) => name));
  const texts = lostSources(changes, running);
  // A running host gets its first firewall. With "unknown", it may have had one already.
  if (changes.some(({ kind, node, files }) => kind === "added" && files !== "unknown" && names.has(node)))
    texts.push("first check that `mesosc ports` lists every client: closing the ports cuts off all others");
  const restricted = changes.filter(({ node, differences }) => names.has(node) && differences.some(addsDynamicRule));
  if (restricted.length > 0) {
    const nodes = nameNodes(restricted.map(({ node }) => node));
    texts.push(`first check that no other process on ${nodes} needs a port in net.ipv4.ip_local_port_range`);
  }
  return texts.map((text) => ({ service, text }));
}

/** Omits the nodes' own addresses, because the steps stop their services first. */
function lostSources(changes: readonly BundleChange[], nodes: readonly NodeRecord[]): string[] {
  const nodeAddresses = nodes
    .flatMap(({ address }) => address ?? [])
    .filter((address) => addressKind(address) !== "name");
  const byRule = groupBy(
    changes.flatMap(({ differences }) => differences),
    ({ name }) => name,
  );
  return [...byRule].flatMap(([name, differences]) => {
    // A rule has the same new sources on every host that keeps it.
    const kept = differences.filter(({ after }) => after !== undefined);
    const admitted = parseRule(kept[0]?.after)?.sources;
    if (admitted === undefined) return [];
    const old = firstOfEach(kept, ({ before }) => before).flatMap(({ before }) => parseRule(before)?.sources ?? []);
    const lost = tryTo(() => subtractAddresses(old, [...admitted, ...nodeAddresses])) ?? [];
    if (lost.length === 0) return [];
    return `first check that no client is left at ${formatList(lost)}: closing the ports cuts it off (\`${name}\`)`;
  });
}
