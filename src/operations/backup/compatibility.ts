// Chooses the ensemble for a backup, and decides whether its servers can start from that backup.
import { compareVersions, inVersionRange, versionParts, type Version } from "../../compiler/catalog/version.ts";
import type { Ensemble, Member } from "../../compiler/model/cluster.ts";
import { applies } from "../../compiler/model/conditions.ts";
import type { UnreadableBackupFacts } from "../../compiler/targets/facts/rollout-facts.ts";
import { incompatible, otherEnsemble } from "./archive-codes.ts";
import { refusal, type VerifiedBackup } from "./verify.ts";

/** Throws `OutputError` if a server can't read the backup, with its version and options in the cluster file. */
export function requireCompatible(backup: VerifiedBackup, { members, target }: Ensemble): void {
  const { archive, metadata } = backup;
  for (const member of members) {
    const found =
      target.rollout.unreadableBackups?.find((rule) => describes(rule, backup) && applies(rule, member)) ??
      unknownFormat(metadata.version, member);
    if (found === undefined) continue;
    const fill = (text: string): string => text.replaceAll("{version}", metadata.version);
    const reader = `${target.title} ${member.release} on ${member.node.name}`;
    throw refusal(incompatible, { archive, reader, problem: fill(found.problem), help: fill(found.help) });
  }
}

function describes(
  { takenBy = {}, snapshot }: UnreadableBackupFacts,
  { metadata, snapshots }: VerifiedBackup,
): boolean {
  if (!inVersionRange(takenBy, metadata.version)) return false;
  if (snapshot === undefined) return true;
  if (snapshot === "none") return snapshots.length === 0;
  const [name, end] = [new RegExp(snapshot.name ?? ""), new RegExp(`${snapshot.end ?? ""}$`)];
  return snapshots.some((each) => name.test(each.name) && end.test(each.tail.toString("hex")));
}

/** The target has no facts about a newer minor version, so only that version or a later one is known to read its data. */
function unknownFormat(writer: Version, member: Member): Pick<UnreadableBackupFacts, "problem" | "help"> | undefined {
  const minor = (version: Version): Version => versionParts(version).slice(0, 2).join(".");
  const known = [...member.role.target.releases, member.release];
  if (known.some((version) => compareVersions(minor(version), minor(writer)) >= 0)) return undefined;
  return {
    problem: "version {version} took it, whose data format this version of mesosc has no information about",
    help: "set `version = {version}` in the ensemble, or upgrade mesosc",
  };
}

/**
 * `candidates` are the ensembles of the cluster that the operator's flags permit. Throws `OutputError` if the backup
 * belongs to none of them, unless `clone` is set and the choice is unambiguous.
 */
export function chooseEnsemble(
  { archive, metadata }: VerifiedBackup,
  cluster: string,
  candidates: readonly Ensemble[],
  { clone }: { readonly clone: boolean },
): Ensemble {
  const namesake = candidates.find(({ name }) => name === metadata.ensemble);
  if (namesake !== undefined && metadata.cluster === cluster) return namesake;
  const chosen = namesake ?? (candidates.length === 1 ? candidates[0] : undefined);
  if (chosen !== undefined && clone) return chosen;
  const names = chosen?.name ?? candidates.map(({ name }) => name).join(" or ");
  throw refusal(otherEnsemble, {
    archive,
    source: `ensemble ${metadata.ensemble} in cluster ${metadata.cluster}`,
    target: `ensemble ${names} in cluster ${cluster}`,
    flags: [...(clone ? [] : ["--clone"]), ...(chosen === undefined ? ["--ensemble NAME"] : [])].join(" and "),
  });
}
