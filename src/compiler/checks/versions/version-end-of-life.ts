// version-end-of-life: a version that its maintainers no longer fix.
import { advise, either, type Help } from "../../diagnostics/advice.ts";
import { type Cluster } from "../../model/cluster.ts";
import { suggestSystem, versionAdvice } from "../member-advice.ts";
import { declareCheck } from "../check.ts";
import { currentVersion, endOfLifeOf, upgradeOfExisting, versionsInUse, type VersionInUse } from "./lifecycle.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";
import type { Platform } from "../../targets/target.ts";

export default declareCheck({
  code: "version-end-of-life",
  severity: "information",
  // `compile` and `graph` merge the notices with this rank into one line, using `brief`.
  rank: "version",
  // The check also runs on a daemon's own files, such as a zoo.cfg. `existingFilesAt` describes those files, and is undefined
  // for a cluster file that the user wrote.
  existingFiles: { about: "daemon", needs: ["version"] },
  title: "version past its end of life",
  why: `After the end of life of a version, its maintainers publish no fixes for it, and security advisories no longer state whether it is affected. A distribution may still backport fixes to its own package. The dates come from a table in mesosc, so update mesosc to get newer ones.

\`mesosc compile\` and \`mesosc graph\` summarize all notices about versions in one line. This diagnostic never fails \`--strict\`. To enforce it, set its severity to \`error\` in mesosc.json.`,
  bad: `
cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z[1..3] { packaging = tarball  user = zookeeper  version = 3.7.2 }
                                                                            ^^^^^ no longer maintained`,
  good: ["3.7.2", "3.9.7"],
  // The example is a whole cluster file, so no default declarations are added to it.
  complete: true,
  *run(cluster) {
    // Every version is checked, whatever its packaging.
    for (const { member, members, layout, title, span } of versionsInUse(cluster, () => true)) {
      const { target } = member.role;
      const end = endOfLifeOf(target, member.version);
      if (end === undefined) continue;
      const current = currentVersion(target);
      const upgrade = current === undefined ? undefined : upgradeAdvice(cluster, members, current, end.successor);
      const system = member.node.platform.title;
      // The version of a distribution's package (`ofPlatform`) follows from `os`, a setting that only a cluster file has.
      const followsSystem = layout.ofPlatform === true && member.versionOrigin.kind === "default";
      const isMaintained = ({ packages }: Platform): boolean => {
        const packaged = packages?.[target.program];
        return packaged !== undefined && endOfLifeOf(target, packaged) === undefined;
      };
      const newerSystem = followsSystem ? suggestSystem(cluster, members, isMaintained) : undefined;
      yield {
        span,
        brief: { subject: title, remark: "end of life" },
        message: `${title} reached its end of life in ${end.date}`,
        label: layout.ofPlatform === true ? `gets only the fixes that ${system} backports` : "no longer maintained",
        help: either([newerSystem && advise`move to ${newerSystem}`, upgrade]),
      };
    }
  },
});

/** A successor is a different product, which may lack options or support for the hosts. */
function upgradeAdvice(cluster: Cluster, members: VersionInUse["members"], version: string, successor?: string): Help {
  const files = existingFilesAt(members[0].role);
  // For existing files, the advice names a version or a container image instead of a setting. It may mention the image's newest
  // tag, whichever version that has.
  if (successor === undefined && files !== undefined) return upgradeOfExisting(files, members[0], version, () => true);
  if (successor === undefined) return advise`upgrade to ${versionAdvice(cluster, members, version)}`;
  const { program } = members[0].role.target;
  return `migrate to ${successor}; \`mesosc check --as ${program}=${version}\` lists what has to change`;
}
