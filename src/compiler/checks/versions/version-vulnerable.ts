// version-vulnerable: a version with critical security advisories.
import { entryForVersion } from "../../catalog/version.ts";
import { advise, type Help } from "../../diagnostics/advice.ts";
import type { Cluster } from "../../model/cluster.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { versionAdvice } from "../member-advice.ts";
import { declareCheck } from "../check.ts";
import {
  advisoriesOf,
  currentVersion,
  isSelectedByVersion,
  upgradeOfExisting,
  versionsInUse,
  type VersionInUse,
} from "./lifecycle.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";

export default declareCheck({
  code: "version-vulnerable",
  severity: "information",
  rank: "version",
  // The check also runs on a daemon's own files, such as a zoo.cfg. `existingFilesAt` describes those files, and is undefined
  // for a cluster file that the user wrote.
  existingFiles: { about: "daemon", needs: ["version"] },
  title: "version with critical security advisories",
  why: `The daemon's maintainers rate these advisories as critical. Some apply only to certain configurations, so read them before you allow this diagnostic. The list comes from a dated table in mesosc: it lacks newer advisories, and those of lower severity.

The packages of Debian and Ubuntu aren't reported, because distributions backport fixes without changing the version. Consult their security trackers instead.

\`mesosc compile\` and \`mesosc graph\` summarize all notices about versions in one line. This diagnostic never fails \`--strict\`. To enforce it, set its severity to \`error\` in mesosc.json.`,
  bad: `
cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z[1..3] { packaging = tarball  user = zookeeper  version = 3.9.5 }
                                                                            ^^^^^ as of 2026-12-28`,
  good: ["3.9.5", "3.9.7"],
  complete: true,
  *run(cluster) {
    for (const { member, members, title, span } of versionsInUse(cluster, isKnownUpstreamVersion)) {
      const { target } = member.role;
      // `release` is the installed version. `version` is the same, unless the release is newer than mesosc's data.
      const advisories = advisoriesOf(target, member.release);
      if (advisories.length === 0) continue;
      const current = currentVersion(target, member.version);
      const noun = advisories.length === 1 ? "a critical security advisory" : "critical security advisories";
      yield {
        span,
        // The user has spelled out the default `prefix`, but no version. Existing pipelines rely on that to pass, so this
        // finding stays a notice even if mesosc.json raises its severity.
        isExplicit: member.versionOrigin.kind === "default" && member.prefix !== undefined,
        brief: { subject: title, remark: "critical security advisories" },
        message: `${title} has ${noun}: ${formatList(advisories)}`,
        label: `as of ${target.lifecycle?.asOf ?? ""}`,
        help: current === undefined ? undefined : upgradeAdvice(cluster, members, current),
      };
    }
  },
});

function upgradeAdvice(cluster: Cluster, members: VersionInUse["members"], version: string): Help {
  const [member] = members;
  const files = existingFilesAt(member.role);
  const isSafe = (other: string): boolean => advisoriesOf(member.role.target, other).length === 0;
  // For existing files, the advice names a version or a container image instead of a setting.
  if (files !== undefined) return upgradeOfExisting(files, member, version, isSafe);
  return advise`upgrade to ${versionAdvice(cluster, members, version, { qualifier: " or newer" })}`;
}

/** Whether the member certainly runs the maintainers' own release. Distributions (`ofPlatform`) backport fixes. */
function isKnownUpstreamVersion({ member, layout }: VersionInUse): boolean {
  if (layout.ofPlatform === true) return false;
  if (member.versionOrigin.kind !== "default") return true;
  // A default version is only an assumption, unless it selects what runs, as the tag of an image or the directory of a tarball.
  // A different `prefix` can contain any version.
  const defaultPrefix = entryForVersion(layout.prefix ?? [], member.version)?.path.replaceAll(
    "{release}",
    member.release,
  );
  return isSelectedByVersion(layout) && (member.prefix === undefined || member.prefix === defaultPrefix);
}
