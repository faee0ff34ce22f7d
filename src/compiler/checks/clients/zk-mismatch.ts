// zk-mismatch: a ZooKeeper URL that differs from the URL that other services use.
import { replaceText, type Fix } from "../../diagnostics/code.ts";
import type { Cluster, Ensemble, Role, Setting } from "../../model/cluster.ts";
import { nodeNames, roleTitle } from "../../model/role-title.ts";
import type { ExistingFiles } from "../../text/existing-files.ts";
import { type Span, partOf, spanText } from "../../text/source.ts";
import { type Finding, declareCheck } from "../check.ts";
import { removeSetting } from "../fixes.ts";
import { isWritten, keyInSource, settingSpan, writtenKey } from "../../model/spans.ts";
import { resolveAliases, sameHost, zkUses, type SameHost, type ZkUse } from "../../model/clients/zk-uses.ts";
import type { HostPort } from "../../catalog/value.ts";
import { groupBy } from "../../../support/group-by.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";
import { formatList } from "../../diagnostics/wording.ts";

export default declareCheck({
  code: "zk-mismatch",
  severity: "error",
  appliesDuringRollout: true,
  existingFiles: {},
  title: "mismatched ZooKeeper URLs",
  why: `Agents and frameworks find the leading master only if they use the same ensemble and the same path as the masters. An agent with a different path logs "Finished recovery" and then waits forever. It reports no error, and it never appears in the cluster. A master with a different path elects itself there, so the cluster has two leaders, and that master exits after a minute without a quorum. A server that is missing from the URL matters only when the listed servers are down. An extra server or a host name that does not resolve makes older Mesos versions abort immediately, even if the other servers are fine.

Instances of Marathon or Chronos also find each other only through their ensemble and path. With different URLs, they elect two leaders.`,
  bad: `
agents on a* { master = zk://10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181/meso }
                                                                      ^^^^^ should be /mesos`,
  good: "agents on a*",
  *run(cluster) {
    const same = sameHost(cluster);
    const findEnsemble = ensembleFinder(cluster, same);
    const resolve = resolveAliases(cluster);
    const usesOf = (role: Role): readonly ZkUse[] =>
      zkUses(role).map((use) => ({ ...use, servers: use.servers && resolve(use.servers) }));
    const masters = cluster.masters === undefined ? undefined : mostCommon(usesOf(cluster.masters));
    for (const role of cluster.roles) {
      const uses = usesOf(role);
      const peers = mostCommon(uses.filter(({ purpose }) => purpose === "state"));
      for (const use of uses) {
        // The daemon's own default, which is localhost, works if ZooKeeper runs on the same host.
        if (!isWritten(use.setting) || existingFilesAt(use.setting.keySpan)?.sets(keyInSource(use.setting)) === false)
          continue;
        const found = use.purpose === "masters" ? compareToMasters(use, masters) : compareToEnsemble(use, peers);
        if (found !== undefined && found.differences.length > 0) yield report(use, found);
      }
    }

    function compareToEnsemble(use: ZkUse, peers: ZkUse | undefined): Comparison | undefined {
      const ensemble = use.servers && findEnsemble(use.servers);
      // Members without their own path use their peers' path.
      const instead =
        ensemble === undefined || use.path === undefined ? undefined : `${ensemble.name}${peers?.path ?? use.path}`;
      const path = pathDifference(use.path, peers?.path);
      if (use.servers !== undefined && ensemble !== undefined) {
        const servers = serverDifferences(use.servers, expectedOf(ensemble), same);
        if (servers.length > 0) {
          const expected = { servers: addressesOf(expectedOf(ensemble)), path: peers?.path };
          return { against: roleTitle(ensemble), differences: [...servers, ...path], instead, expected };
        }
      }
      const against = "the URL on the other nodes";
      if (path.length > 0) return { against, differences: path, instead, expected: { path: peers?.path } };
      // Each URL matches an ensemble, but the members use different ones.
      if (use.servers === undefined || peers?.servers === undefined || peers.key !== use.key) return undefined;
      const differences = serverDifferences(use.servers, peers.servers.map(required), same);
      const isOther = differences.some(({ label }) => label === undefined);
      const expected = { servers: addressesOf(peers.servers) };
      return isOther ? { against, differences, expected } : undefined;
    }

    function compareToMasters(use: ZkUse, reference: ZkUse | undefined): Comparison | undefined {
      if (reference?.servers === undefined) return undefined;
      const against = "the masters' URL";
      if (use.servers === undefined) return { against, differences: directMasterAddress(use.setting, reference.role) };
      // If only the masters' own URL is wrong, it is already reported there.
      const ensemble = findEnsemble(use.servers);
      const isRight = ensemble !== undefined && ensemble === findEnsemble(reference.servers);
      const isValid = isRight && serverDifferences(use.servers, expectedOf(ensemble), same).length === 0;
      const servers = isValid ? [] : serverDifferences(use.servers, reference.servers.map(required), same);
      const expected = {
        servers: servers.length === 0 ? undefined : addressesOf(reference.servers),
        path: reference.path,
      };
      return { against, differences: [...servers, ...pathDifference(use.path, reference.path)], expected };
    }
  },
});

function addressesOf(servers: readonly HostPort[]): readonly string[] {
  return servers.map(({ host, port }) => `${host}:${port}`);
}

interface Comparison {
  /** The parts of the correct URL. The others can stay as they are. */
  readonly expected?: { readonly servers?: readonly string[] | undefined; readonly path?: string | undefined };
  /** The reference for the comparison: `ensemble main`, `the masters' URL`, `the URL on the other nodes`. */
  readonly against: string;
  readonly differences: readonly Difference[];
  /** The suggested replacement. Undefined if the setting should be removed. */
  readonly instead?: string | undefined;
}

/** A direct master address, such as `10.0.0.1:5050`, works only until a different master becomes the leader. */
function directMasterAddress({ value, text }: Setting, { members }: Role): readonly Difference[] {
  if (value.kind !== "text" || !/^(?:https?:\/\/)?[^/]+:\d+$/.test(text) || members.length < 2) return [];
  const label = `only one of ${members.length} masters`;
  return [{ wrong: text, message: `${text} is ${label}, and the leader can change`, label }];
}

/** The maximum number of differences that a message lists. */
const maxListed = 4;

function report(use: ZkUse, { against, differences, instead, expected }: Comparison): Finding {
  const { setting, role } = use;
  const [first, second] = differences;
  const isMixed = second?.wrong !== undefined;
  const listed = differences.slice(0, maxListed).map(({ message }) => message);
  if (differences.length > maxListed) listed.push(`and ${differences.length - maxListed} more`);
  const span = wrongPart(settingSpan(setting, role), differences);
  const label = isMixed ? `differs from ${against}` : (first?.label ?? `not in ${against}`);
  const files = existingFilesAt(span);
  const message = `${summarize(use, nameServices(use, files), against, expected?.path)}: ${listed.join(", ")}`;
  if (files !== undefined) return { span, message, label, ...correctUrl(files, setting, expected) };
  return {
    span,
    message,
    label,
    help:
      instead === undefined
        ? `remove the \`${writtenKey(setting)}\` setting, and mesosc generates the correct URL for every node`
        : `write \`${instead}\` to use the servers of the ensemble; declare external servers with \`ensemble NAME { servers = [...] }\`, and with \`alias_of\` if they are other addresses of the same ensemble`,
    fix: fixFor(setting, instead),
  };
}

/** A different path always separates the services. A different list of servers may still lead to the same ensemble. */
function summarize(use: ZkUse, services: string, against: string, expectedPath: string | undefined): string {
  if (use.purpose === "masters" && use.servers === undefined)
    return `${services} can't follow the leading master without a ZooKeeper URL`;
  if (use.purpose === "masters" && pathDifference(use.path, expectedPath).length > 0)
    return `${services} can't find the masters, because their ZooKeeper URLs differ`;
  return `the ZooKeeper URL of ${services} doesn't match ${against}`;
}

/** `the agents`, `framework marathon`, or `the Mesos agent on a2` if the URL doesn't apply to the whole role. */
function nameServices({ role, members }: ZkUse, files: ExistingFiles | undefined): string {
  const article = role.kind === "masters" || role.kind === "agents" ? "the " : "";
  if (files === undefined && members.length === role.members.length) return article + roleTitle(role);
  const plural = article !== "" && files === undefined && members.length > 1 ? "s" : "";
  return `${article}${role.target.title}${plural} on ${files?.host ?? formatList(nodeNames(members))}`;
}

/** Existing files spell out the URL on each host. */
function correctUrl(
  files: ExistingFiles,
  setting: Setting,
  expected: Comparison["expected"],
): Pick<Finding, "help" | "fix"> {
  const { value, valueSpan } = setting;
  if (expected === undefined || valueSpan === undefined) return { help: "use the same ZooKeeper URL on every host" };
  const own = value.kind === "zk" ? value : undefined;
  const servers = expected.servers ?? addressesOf(own?.servers ?? []);
  const address =
    setting.option.type === "zk-hosts" ? servers.join(",") : servers.join(",") + (expected.path ?? own?.path ?? "");
  const hasCredentials = own?.credentials !== undefined;
  const scheme = own === undefined || setting.option.type === "zk-hosts" ? "" : "zk://";
  // The credentials stay out of the help, so there is no fix for a URL that has them.
  const url = scheme + (hasCredentials ? "…@" : "") + address;
  return {
    help: files.instruction(keyInSource(setting), url),
    fix: hasCredentials ? undefined : replaceText(valueSpan, url),
  };
}

/** The part of the value that is wrong, if there is exactly one and it appears in the text. */
function wrongPart(span: Span, differences: readonly Difference[]): Span {
  const [wrong, other] = differences.flatMap((each) => each.wrong ?? []);
  if (wrong === undefined || other !== undefined) return span;
  const at = wrong.startsWith("/") ? spanText(span).lastIndexOf(wrong) : spanText(span).indexOf(wrong);
  return at < 0 ? span : partOf(span, at, at + wrong.length);
}

function fixFor(setting: Setting, instead: string | undefined): Fix | undefined {
  const span = setting.valueSpan;
  if (instead === undefined) return removeSetting(setting);
  return span === undefined || !/^"?zk:\/\//.test(spanText(span)) ? undefined : replaceText(span, instead);
}

/** The URL that most members use. */
function mostCommon(uses: readonly ZkUse[]): ZkUse | undefined {
  const withPath = uses.filter(({ path }) => path !== undefined);
  return withPath.sort((left, right) => right.members.length - left.members.length)[0];
}

function required<T extends object>(server: T): T & { readonly required: true } {
  return { ...server, required: true };
}

/** Clients may list observers, but do not have to. */
function expectedOf(ensemble: Ensemble): ExpectedServer[] {
  return ensemble.servers.map(({ host, clientPort, observer }) => ({ host, port: clientPort, required: !observer }));
}

/**
 * Finds the ensemble with most of a URL's hosts, or the only ensemble if no host matches. Several ensembles can have the same
 * hosts, so ports count too.
 */
function ensembleFinder(
  cluster: Cluster,
  same: SameHost,
): (servers: ZkUse["servers"] & object) => Ensemble | undefined {
  const byAddress = new Map<string, Set<Ensemble>>();
  const keysOf = (host: string, port: number): readonly string[] => [same(host), `${same(host)}:${port}`];
  const ensembles = cluster.ensembles.filter(({ aliasOf }) => aliasOf === undefined);
  for (const ensemble of ensembles) {
    for (const { host, clientPort } of ensemble.servers) {
      for (const key of keysOf(host, clientPort)) {
        byAddress.set(key, (byAddress.get(key) ?? new Set()).add(ensemble));
      }
    }
  }
  return (servers) => {
    const held = new Map<Ensemble, number>();
    for (const key of servers.flatMap(({ host, port }) => keysOf(host, port))) {
      for (const ensemble of byAddress.get(key) ?? []) held.set(ensemble, (held.get(ensemble) ?? 0) + 1);
    }
    const [best] = [...held].sort((left, right) => right[1] - left[1]);
    return best?.[0] ?? (ensembles.length === 1 ? ensembles[0] : undefined);
  };
}

interface Difference {
  /** The source text of the wrong part; undefined if something is missing. */
  readonly wrong?: string;
  /** `the port of 10.0.0.9:2182 should be 2181` */
  readonly message: string;
  /** Undefined for an unexpected server. */
  readonly label?: string;
}

interface ExpectedServer extends HostPort {
  readonly required: boolean;
}

/** The differences in the order of `given`, missing servers last. The order of servers does not matter. */
function serverDifferences(
  given: readonly HostPort[],
  expected: readonly ExpectedServer[],
  same: SameHost,
): readonly Difference[] {
  const byHost = groupBy(expected, ({ host }) => same(host));
  const matched = new Set<ExpectedServer>();
  const wrong = given.flatMap(({ host, port }): readonly Difference[] => {
    const candidates = byHost.get(same(host)) ?? [];
    const server = candidates.find((candidate) => candidate.port === port) ?? candidates[0];
    const text = `${host}:${port}`;
    if (server === undefined) return [{ wrong: text, message: `${text} is not one of its servers` }];
    matched.add(server);
    if (server.port === port) return [];
    const message = `the port of ${text} should be ${server.port}`;
    return [{ wrong: text, message, label: `should be port ${server.port}` }];
  });
  const missing = expected
    .filter((server) => server.required && !matched.has(server))
    .map(({ host, port }) => `${host}:${port} is missing`);
  return [...wrong, ...missing.map((message) => ({ message, label: message }))];
}

/** A missing path is reported by `zk-path-missing`. */
function pathDifference(given: string | undefined, expected: string | undefined): readonly Difference[] {
  if (!given || !expected || given === expected) return [];
  return [{ wrong: given, message: `the path is ${given}, not ${expected}`, label: `should be ${expected}` }];
}
