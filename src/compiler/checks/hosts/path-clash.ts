// path-clash: two services on a node whose state directories are the same or nested.
import { formatList } from "../../diagnostics/wording.ts";
import { type Member, membersOn } from "../../model/cluster.ts";
import { nodeNames, roleTitle } from "../../model/role-title.ts";
import type { Span } from "../../text/source.ts";
import { declareCheck } from "../check.ts";
import { serviceDirectoriesOf, type ServiceDirectory } from "./directories.ts";
import { groupBy } from "../../../support/group-by.ts";
import { isWritten, settingSpan, spanKey } from "../../model/spans.ts";
import { spellName } from "../../diagnostics/spell.ts";

export default declareCheck({
  code: "path-clash",
  severity: "error",
  existingFiles: {},
  title: "overlapping state directories",
  why: `Each service assumes exclusive use of its state directory: it locks the directory and cleans it up, and its recovery instructions tell you to delete it. Two masters in one directory abort immediately ("IO error: lock … Resource temporarily unavailable"). Other combinations seem to work until one of the services is reset, and \`rm -r\` of an agent's work directory also deletes ZooKeeper's snapshots. The services also run as different users, so the second one may not be able to write.

The Mesos packages use /var/lib/mesos for both the master and the agent on a host. These two use separate subdirectories, so mesosc does not report them.

ZooKeeper's snapshots and transaction log can share a directory only under the same path. If a container mounts one volume at both \`dataDir\` and \`dataLogDir\`, the server exits at its second start ("Log directory has snapshot files").`,
  bad: `
ensemble main on m[1..3] { dataDir = "/data" }
masters on m[1..3] { work_dir = "/data" }
                                ^^^^^^^ same as dataDir of ensemble main`,
  good: `
ensemble main on m[1..3] { dataDir = "/data/zookeeper" }
masters on m[1..3] { work_dir = "/data/mesos" }`,
  *run(cluster) {
    const clashes = cluster.nodes.flatMap((node) => clashesIn(membersOn(cluster, node)));
    const groups = groupBy(clashes, (pair) =>
      pair.map((held) => `${spanKey(spanOf(held))} ${held.key} ${held.path}`).join(" "),
    );
    for (const group of groups.values()) {
      const [[first, second]] = group;
      const nodes = nodeNames(group.map(([{ member }]) => member));
      const [one, other] = [roleTitle(first.member.role), roleTitle(second.member.role)];
      const isInside = second.path.startsWith(`${first.path}/`);
      const isSame = first.path === second.path;
      yield {
        span: spanOf(second),
        nodes,
        message: isSame
          ? `${one} and ${other} use the same state directory on ${formatList(nodes)}: ${second.text}`
          : `the state directory ${second.text} of ${other} ${isInside ? "is inside" : "contains"} ${first.text} of ${one} on ${formatList(nodes)}`,
        label: `${isSame ? "same as" : isInside ? "inside" : "contains"} ${spellName(first.member.role, first.key)} of ${one}`,
        help: `use a separate ${spellName(second.member.role, second.key)} for ${other}`,
        related: [
          { span: spanOf(first), message: `${spellName(first.member.role, first.key)} of ${one}: ${first.text}` },
        ],
      };
    }
  },
});

/** Pairs of overlapping directories among a node's services. An explicitly set directory comes second. */
function clashesIn(members: readonly Member[]): readonly (readonly [ServiceDirectory, ServiceDirectory])[] {
  const all = members.length < 2 ? [] : members.flatMap(serviceDirectoriesOf);
  return all.flatMap((directory, index) => {
    const other = all.slice(0, index).find((each) => overlap(each, directory));
    if (other === undefined) return [];
    return [isWritten(directory.setting) || !isWritten(other.setting) ? [other, directory] : [directory, other]];
  });
}

/** By default, the packages use the same directory for a master and an agent, which use separate subdirectories. */
function overlap(first: ServiceDirectory, second: ServiceDirectory): boolean {
  const kinds = [first.member.role.kind, second.member.role.kind];
  if (first.member === second.member || (kinds.includes("masters") && kinds.includes("agents"))) return false;
  return `${first.path}/`.startsWith(`${second.path}/`) || `${second.path}/`.startsWith(`${first.path}/`);
}

function spanOf({ setting, member }: ServiceDirectory): Span {
  return settingSpan(setting, member.role);
}
