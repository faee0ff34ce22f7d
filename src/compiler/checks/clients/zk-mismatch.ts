// zk-mismatch: a ZooKeeper URL that differs from the URL that other services use.
import { replaceText } from "../../diagnostics/code.ts";
import type { Cluster, Setting } from "../../model/cluster.ts";
import { nodeNames, roleTitle } from "../../model/role-title.ts";
import type { ExistingFiles } from "../../text/existing-files.ts";
import { type Span, partOf, spanText } from "../../text/source.ts";
import { type Finding, declareCheck } from "../check.ts";
import { removeSetting } from "../fixes.ts";
import { keyInSource, settingSpan, writtenKey } from "../../model/spans.ts";
import { ensembleNameOf } from "../../model/clients/zk-state.ts";
import type { ZkUse } from "../../model/clients/zk-uses.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { comparePaths, findUrlMismatches, formatServer, type Difference, type UrlMismatch } from "./compare-urls.ts";
import { findForeignServers } from "./foreign-servers.ts";
import { hasWrittenCredentials, replaceLocation, showReference } from "./keep-credentials.ts";
import { findRepeatedServers } from "./repeated-servers.ts";

export default declareCheck({
  code: "zk-mismatch",
  severity: "error",
  appliesDuringRollout: true,
  existingFiles: {},
  title: "mismatched ZooKeeper URLs",
  why: `Agents and frameworks find the leading master only if they use the same ensemble and the same path as the masters. An agent with a different path logs "Finished recovery" and then waits forever. It reports no error, and it never appears in the cluster. A master with a different path elects itself there, so the cluster has two leaders, and that master exits after a minute without a quorum. A server that is missing from the URL matters only when the listed servers are down. An extra server or a host name that does not resolve makes older Mesos versions abort immediately, even if the other servers are fine.

Instances of Marathon or Chronos also find each other only through their ensemble and path. With different URLs, they elect two leaders.

If the cluster has no masters, the URLs of the agents and frameworks are compared with each other. A role with an entirely different URL may belong to another Mesos cluster, so that is only a warning.

An alias (\`alias_of\`) must not list a server of a different ensemble. That is an error if it separates services that have to find each other, and otherwise a warning.`,
  bad: `
agents on a* { master = zk://10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181/meso }
                                                                      ^^^^^ should be /mesos`,
  good: "agents on a*",
  *run(cluster) {
    for (const mismatch of findUrlMismatches(cluster)) {
      const { use, differences } = mismatch;
      const span = narrowToWrongPart(settingSpan(use.setting, use.role), differences);
      const files = existingFilesAt(span);
      yield {
        span,
        message: `${summarize(mismatch, nameServices(use, files))}: ${listDifferences(differences)}`,
        label: chooseLabel(mismatch),
        severity: mismatch.mayBeIntended === true ? "warning" : undefined,
        ...(files === undefined ? suggestGeneratedUrl(mismatch, cluster) : suggestLiteralUrl(mismatch, files)),
      };
    }
    yield* findRepeatedServers(cluster);
    yield* findForeignServers(cluster);
  },
});

/** Keeps the whole value, unless exactly one part is wrong and that part appears in the source. */
function narrowToWrongPart(span: Span, differences: readonly Difference[]): Span {
  const [part, otherPart] = differences.flatMap(({ wrongPart }) => wrongPart ?? []);
  if (part === undefined || otherPart !== undefined) return span;
  // A path is searched from the end, because `/zk` also occurs at the start of `zk://zk1:2181/zk`.
  const start = part.startsWith("/") ? spanText(span).lastIndexOf(part) : spanText(span).indexOf(part);
  return start < 0 ? span : partOf(span, start, start + part.length);
}

/** A different path always separates the services. A different list of servers may still lead to the same ensemble. */
function summarize({ use, against, expected, mayBeIntended }: UrlMismatch, services: string): string {
  if (use.purpose === "masters" && use.servers === undefined)
    return `${services} can't follow the leading master without a ZooKeeper URL`;
  if (use.purpose === "masters" && mayBeIntended !== true && comparePaths(use.path, expected?.path).length > 0)
    return `${services} can't find the masters, because their ZooKeeper URLs differ`;
  return `the ZooKeeper URL of ${services} doesn't match ${against}`;
}

/** `the agents`, `framework marathon`, or `the Mesos agent on a2` if the URL doesn't apply to the whole role. */
function nameServices({ role, members }: ZkUse, files: ExistingFiles | undefined): string {
  const isCommonNoun = role.kind === "masters" || role.kind === "agents";
  const article = isCommonNoun ? "the " : "";
  if (files !== undefined) return `${article}${role.target.title} on ${files.host}`;
  if (members.length === role.members.length) return article + roleTitle(role);
  const plural = isCommonNoun && members.length > 1 ? "s" : "";
  return `${article}${role.target.title}${plural} on ${formatList(nodeNames(members))}`;
}

const maxListed = 4;

function listDifferences(differences: readonly Difference[]): string {
  const listed = differences.slice(0, maxListed).map(({ message }) => message);
  if (differences.length > maxListed) listed.push(`and ${differences.length - maxListed} more`);
  return listed.join(", ");
}

function chooseLabel({ against, differences: [first, second] }: UrlMismatch): string {
  if (second?.wrongPart !== undefined) return `differs from ${against}`;
  return first?.label ?? `not in ${against}`;
}

type Suggestion = Pick<Finding, "help" | "fix">;

const literalUrl = /^"?zk:\/\//;

/** In a cluster file, mesosc generates the URL if the setting is removed or refers to an ensemble. */
function suggestGeneratedUrl(mismatch: UrlMismatch, cluster: Cluster): Suggestion {
  const { masters } = cluster;
  const {
    use: { setting, purpose, servers },
    ensembleReference,
    mayBeIntended,
  } = mismatch;
  if (mayBeIntended === true && servers !== undefined)
    return { help: "use the same URL everywhere, or describe each Mesos cluster in its own cluster file" };
  if (ensembleReference === undefined && purpose === "masters") {
    // mesosc generates this URL only from that of the masters.
    if (masters === undefined)
      return { help: "use the same URL for all agents and frameworks, for example with a `let`" };
    if (masters.members.some(({ unsetOptions }) => unsetOptions.has("zk")))
      return { help: `set \`${writtenKey(setting)}\` to the host and port of the master` };
  }
  if (hasWrittenCredentials(setting)) return suggestWithCredentials(mismatch, cluster);
  if (ensembleReference === undefined) {
    return {
      help: `remove the \`${writtenKey(setting)}\` setting, and mesosc generates the correct URL for every node`,
      fix: removeSetting(setting),
    };
  }
  const { valueSpan } = setting;
  const isLiteral = valueSpan !== undefined && literalUrl.test(spanText(valueSpan));
  return {
    help: adviseReference(ensembleReference),
    fix: isLiteral ? replaceText(valueSpan, ensembleReference) : undefined,
  };
}

/** Removing the setting would remove its credentials too, so this proposes a reference wherever there is an ensemble. */
function suggestWithCredentials(
  { use, against, expected, ensembleReference }: UrlMismatch,
  cluster: Cluster,
): Suggestion {
  const name = ensembleNameOf(cluster, expected?.servers ?? use.servers ?? []);
  const path = expected?.path ?? use.path;
  const location = ensembleReference ?? (name === undefined || path === undefined ? undefined : name + path);
  if (location === undefined) return { help: `keep the credentials, and change the rest to match ${against}` };
  return { help: adviseReference(showReference(use.setting, location)), fix: replaceLocation(use.setting, location) };
}

function adviseReference(reference: string): string {
  return `write \`${reference}\` to use the servers of the ensemble; declare external servers with \`ensemble NAME { servers = [...] }\`, and with \`alias_of\` if they are other addresses of the same ensemble`;
}

/** Existing files have to spell out the URL on each host. */
function suggestLiteralUrl({ use: { setting }, expected }: UrlMismatch, files: ExistingFiles): Suggestion {
  const { value, valueSpan } = setting;
  if (expected === undefined || valueSpan === undefined) return { help: "use the same ZooKeeper URL on every host" };
  const url = formatCorrectedUrl(setting, expected);
  // The corrected URL masks the credentials, so a fix would lose them.
  const hasCredentials = value.kind === "zk" && value.credentials !== undefined;
  return {
    help: files.instruction(keyInSource(setting), url),
    fix: hasCredentials ? undefined : replaceText(valueSpan, url),
  };
}

function formatCorrectedUrl({ value, option }: Setting, expected: NonNullable<UrlMismatch["expected"]>): string {
  const current = value.kind === "zk" ? value : undefined;
  const credentials = current?.credentials === undefined ? "" : "…@";
  const servers = (expected.servers ?? current?.servers ?? []).map(formatServer).join(",");
  if (option.type === "zk-hosts") return credentials + servers;
  // An option that holds only a path has no scheme.
  const scheme = current === undefined ? "" : "zk://";
  return scheme + credentials + servers + (expected.path ?? current?.path ?? "");
}
