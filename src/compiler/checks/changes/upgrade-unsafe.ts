// upgrade-unsafe: an upgrade that can't be done with a single rolling restart.
import { type Version, compareVersions, entryForVersion } from "../../catalog/version.ts";
import { advise } from "../../diagnostics/advice.ts";
import { versionAdvice } from "../member-advice.ts";
import { recommendedVersion } from "../../model/recommended-version.ts";
import type { DaemonTarget } from "../../targets/target.ts";
import { declareChangeCheck } from "../check.ts";
import { predecessorOf } from "./framework-state.ts";

export default declareChangeCheck({
  code: "upgrade-unsafe",
  severity: "error",
  title: "unsafe rolling upgrade",
  why: `Marathon migrates its state in ZooKeeper when a new version first becomes the leader, and it can migrate only from certain earlier versions. With older state it exits, and so does the next leader. Tasks keep running, but are unmanaged. Upgrade to an intermediate version first, and wait until it is the leader.

Marathon 1.3 and Chronos 2.3.2 changed the leader election, so older instances don't detect newer ones. If old and new instances run side by side, each group elects a leader, and both leaders modify the same state. Stop all old instances before you start the first new one.

Back up the state before you upgrade: an older version can't read state that a newer version has migrated.`,
  bad: {
    before: `
cluster c { versions { marathon = 1.4.9 } }
framework marathon on m[1..2]`,
    "cluster.mesos": `
cluster c { versions { marathon = 1.8.222 } }
framework marathon on m[1..2]
^^^^^^^^^^^^^^^^^^ was 1.4.9`,
  },
  good: `
cluster c { versions { marathon = 1.7.216 } }
framework marathon on m[1..2]  # mesosc: allow order-required deployed by mesosc apply`,
  *compare(cluster, previous) {
    for (const role of cluster.roles) {
      const { target, members, span } = role;
      for (const member of members) {
        const from = predecessorOf(member, previous)?.release;
        const { release: to } = member;
        if (from === undefined || from === to) continue;
        const needsIntermediate = compareVersions(from, to) < 0 && !readsState(target, to, from);
        const between = needsIntermediate
          ? recommendedVersion(members, intermediateVersions(target, from, to))
          : undefined;
        const isSplit = members.length > 1 && usesOldElection(target, from) !== usesOldElection(target, to);
        if (between === undefined && !isSplit) continue;
        yield {
          span,
          ordered: role,
          // The plan stops all old instances first.
          ...(between === undefined && { severity: "warning" }),
          message:
            between === undefined
              ? `${target.title} ${from} and ${to} would both elect a leader during a rolling restart`
              : `${target.title} ${to} can't read the state of ${from}`,
          label: `was ${from}`,
          help:
            between === undefined
              ? "stop all old instances before you start the first new one"
              : advise`upgrade to ${versionAdvice(cluster, [member], between.version, { ...between, qualifier: " first" })}`,
        };
        break;
      }
    }
  },
});

/** Whether this version uses the old leader election, which is incompatible with newer versions. */
function usesOldElection({ contracts: { electionsSince } }: DaemonTarget, version: Version): boolean {
  return electionsSince !== undefined && compareVersions(version, electionsSince) < 0;
}

function readsState({ rollout }: DaemonTarget, version: Version, from: Version): boolean {
  const facts = entryForVersion(rollout.readsStateSince ?? [], version);
  return facts === undefined || compareVersions(facts.oldest, from) <= 0;
}

/** Intermediate versions that read the old state, newest first. Prefers those whose state the target version reads. */
function intermediateVersions(target: DaemonTarget, from: Version, to: Version): readonly Version[] {
  const possible = target.releases.filter(
    (each) => compareVersions(from, each) < 0 && compareVersions(each, to) < 0 && readsState(target, each, from),
  );
  const sufficient = possible.filter((each) => readsState(target, to, each));
  return (sufficient.length > 0 ? sufficient : possible).toReversed();
}
