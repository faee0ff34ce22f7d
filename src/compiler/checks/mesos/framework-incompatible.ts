// framework-incompatible: a framework version that is incompatible with the masters or with its other instances.
import { compareVersions } from "../../catalog/version.ts";
import { advise, assignment, either } from "../../diagnostics/advice.ts";
import { formatList } from "../../diagnostics/wording.ts";
import type { Cluster, Framework, Member } from "../../model/cluster.ts";
import { libraryOf } from "../../model/libraries.ts";
import { suggestVersion, requiredMesosAdvice } from "../member-advice.ts";
import { roleTitle } from "../../model/role-title.ts";
import { libraryConflict, versionConflicts, type VersionConflict } from "./version-conflicts.ts";
import { declareCheck, mergeNodes, type Finding } from "../check.ts";
import { spellMarked } from "../../diagnostics/spell.ts";

export default declareCheck({
  code: "framework-incompatible",
  severity: "error",
  appliesDuringRollout: true,
  existingFiles: { about: "daemon", needs: ["all versions"] },
  title: "incompatible framework version",
  why: `Marathon checks the version of libmesos at startup, and the master's version when it registers. Marathon 1.4 and later exits if either is older than 1.1.0, and 1.7 and later exits if either is older than 1.5.0. The service then enters a restart loop. A framework loads the libmesos of its own node, which has the version of the master or agent there. On other nodes, mesosc assumes the version of the masters.

Marathon 1.3 and Chronos 2.5 bundle the Mesos 1.0 Java library, which libmesos up to 0.28.2 refuses to load: "Mesos JAR version 1.0.0 is not backwards compatible with Mesos native library version 0.25.0".

All instances of a framework must take part in the same leader election. Marathon 1.3 and Chronos 2.3.2 changed how they elect a leader, so older and newer instances do not see each other. Both groups elect a leader, and two Marathons then work on the same state. To upgrade across these versions, stop all old instances first.`,
  bad: `
cluster c { os = centos7  versions { mesos = 1.4.3  marathon = 1.11.24 } }
framework marathon on m[1..2]
^^^^^^^^^^^^^^^^^^ requires Mesos 1.5.0`,
  good: ["1.11.24", "1.6.567"],
  *run(cluster) {
    for (const framework of cluster.frameworks) {
      yield* checkMesos(framework, cluster);
      yield* checkElection(framework);
    }
  },
});

function* checkMesos(framework: Framework, cluster: Cluster): Generator<Finding> {
  const { masters } = cluster;
  const withMasters = masters === undefined ? [] : versionConflicts(framework, masters);
  for (const conflict of withMasters)
    yield describeConflict(cluster, conflict, `the masters run ${conflict.other.version}`);

  const withLibraries = framework.members.flatMap((member) => {
    const provider = libraryOf(cluster, member);
    const isReported = withMasters.some((conflict) => conflict.member.version === member.version);
    return provider === undefined || isReported ? [] : (libraryConflict(member, provider) ?? []);
  });
  for (const conflict of mergeNodes(withLibraries, ({ member, other }) => `${member.version} ${other.version}`)) {
    const { role, version } = conflict.other;
    if (role === masters) {
      yield describeConflict(cluster, conflict, `the masters run ${version}`);
      continue;
    }
    const { nodes } = conflict;
    const found = `loads libmesos ${version} from the package of ${roleTitle(role)} on ${formatList(nodes)}`;
    yield { ...describeConflict(cluster, conflict, found), nodes };
  }
}

function describeConflict(cluster: Cluster, conflict: VersionConflict, found: string): Finding {
  const { member, other, accepts, needs, otherwise, severity } = conflict;
  const than = accepts.since === undefined ? "older" : "newer";
  const own = suggestVersion(cluster, member, (each) => fitsMesos(cluster, each));
  const mesos = requiredMesosAdvice(cluster, conflict);
  const versions = either([advise`Mesos ${mesos}`, own && advise`${member.role.target.title} ${own}`]);
  return {
    span: member.role.span,
    severity,
    message: `${roleTitle(member.role)} ${member.version} requires Mesos ${needs.version} or ${than}${needs.remark}, but ${found}`,
    label: `requires Mesos ${needs.version}`,
    help: advise`otherwise ${spellMarked(member.role, otherwise)}; use ${versions}`,
    related: [member, other].flatMap(({ versionOrigin }) =>
      versionOrigin.kind === "written" ? [{ span: versionOrigin.span, message: "version set here" }] : [],
    ),
  };
}

/** Whether a framework accepts the masters, and the libmesos of its node. */
function fitsMesos(cluster: Cluster, member: Member): boolean {
  const provider = libraryOf(cluster, member);
  if (provider !== undefined && libraryConflict(member, provider) !== undefined) return false;
  const role = { ...member.role, members: [member] };
  return cluster.masters === undefined || versionConflicts(role, cluster.masters).length === 0;
}

function* checkElection(framework: Framework): Generator<Finding> {
  const { electionsSince: since } = framework.target.contracts;
  if (since === undefined) return;
  const isNew = ({ version }: Member): boolean => compareVersions(since, version) <= 0;
  const name = ({ node, version }: Member): string => `${node.name} (${version})`;
  const older = framework.members.filter((member) => !isNew(member)).map(name);
  const newer = framework.members.filter(isNew).map(name);
  if (older.length === 0 || newer.length === 0) return;
  const versions = [framework.members.find(isNew), framework.members.find((member) => !isNew(member))].map(
    (member) => member && assignment(framework, "version", member.release),
  );
  yield {
    span: framework.span,
    message: `${roleTitle(framework)} would elect two leaders, because ${formatList(older)} cannot see ${formatList(newer)}`,
    label: `mixes versions before and after ${since}`,
    help: advise`use one version on all instances: set ${either(versions, " or ")} in ${roleTitle(framework)}, and remove its overrides`,
  };
}
