// Requires that a ZooKeeper server, as the leader, could send its followers a snapshot within `initLimit`.
//
// A new leader gives up unless a quorum has its data within the leader's own limit, and the next leader then begins anew. A
// follower's limit only applies to each read. The planned settings therefore decide: during a rollout, every server has either
// its old `forceSnapshotSync` and `initLimit`, or both new ones. So one rollout can raise the limit and turn snapshots on.
import { settingOf, type Member } from "../../compiler/model/cluster.ts";
import { effectiveText } from "../../compiler/model/member-settings.ts";
import { listenAddress, withoutBrackets } from "../../compiler/model/network/listen-addresses.ts";
import { outsideValue } from "../../compiler/model/option-values.ts";
import { roleTitle } from "../../compiler/model/role-title.ts";
import { settingSpan } from "../../compiler/model/spans.ts";
import { stateDirectoriesOf } from "../../compiler/model/state-directories.ts";
import { formatTime, serverTiming } from "../../compiler/model/timing.ts";
import { initLimitShort } from "./codes.ts";
import { deployedDirectory } from "./paths.ts";
import { failure, type ServiceContext, type ServiceRequirement } from "./requirement.ts";

/** For each copy of a snapshot, on a gigabit network or on a disk. */
const millisecondsPerMegabyte = 10;

/** For serializing a znode on the leader, and for building and saving it on a follower. bench/operations.md has the measurements. */
const microsecondsPerZnode = 20;

export function syncTimeRequirements({ member, service, deployed }: ServiceContext): readonly ServiceRequirement[] {
  const { role, node } = member;
  if (role.kind !== "ensemble" || member.observer || role.members.length < 2 || !prefersSnapshots(member)) return [];
  const { initLimit, tickTime = 0 } = serverTiming(member) ?? {};
  if (initLimit === undefined) return [];
  const address = withoutBrackets(listenAddress(member) ?? node.address?.text ?? node.name);
  const deployedPort = deployed?.options["clientPort"];
  const port = typeof deployedPort === "string" ? deployedPort : (effectiveText(member, "clientPort") ?? "");
  const [data = "", logs = data] = stateDirectoriesOf(member).map(
    (directory) => deployedDirectory(directory, deployed) ?? directory.base,
  );
  // The followers share the leader's network, and then each writes the snapshot to its own disk.
  const copies = role.members.length;
  const numbers = [initLimit, tickTime, copies * millisecondsPerMegabyte, microsecondsPerZnode];
  const limit = `\`initLimit\` (${initLimit} ticks, ${formatTime(initLimit * tickTime)})`;
  const message = `${limit} is too short to send a snapshot of the data, so servers could fail to rejoin or to elect a leader`;
  return [
    {
      test: "sync_time",
      arguments: [deployed?.name ?? service.name, address, port, data, logs, ...numbers.map(String)],
      claim: `${limit} is long enough to send a snapshot`,
      failures: { short: failure(initLimitShort, "error", message, `in ${roleTitle(role)}, set {detail}`) },
      ifUnknown: "compare the size of the data with the times in `mesosc explain init-limit-short`",
      span: settingSpan(settingOf(member, "initLimit"), role),
    },
  ];
}

/** Whether a leader sends a snapshot where it could send transactions: always, or instead of those in its log files. */
function prefersSnapshots(member: Member): boolean {
  const valueOf = (name: string): string => {
    const facts = member.role.target.options.get(name);
    const property = facts && outsideValue(member, facts);
    return settingOf(member, name)?.text ?? (typeof property === "string" ? property : "");
  };
  return valueOf("forceSnapshotSync").toLowerCase() === "true" || Number(valueOf("snapshotSizeFactor")) < 0;
}
