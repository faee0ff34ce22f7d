// version-unpinned: a daemon whose version the cluster file has to state, but doesn't.
import { groupBy } from "../../../support/group-by.ts";
import { compareVersions } from "../../catalog/version.ts";
import { advise, clusterOwner, either, newValue, type Advice } from "../../diagnostics/advice.ts";
import type { Fix } from "../../diagnostics/code.ts";
import { joinNames } from "../../link/names/collapse-ranges.ts";
import { membersOf, type Cluster, type Member } from "../../model/cluster.ts";
import { withRelease } from "../../model/member-settings.ts";
import { hasPackage, preferTested } from "../../model/recommended-version.ts";
import { appendItems } from "../../syntax/edits.ts";
import { productVersions } from "../../targets/facts/product-versions.ts";
import { declareCheck } from "../check.ts";
import { addClusterSetting } from "../fixes.ts";
import { supportsCgroups } from "../../model/cgroups-limits.ts";
import { versionAdvice } from "../member-advice.ts";
import { currentVersion, mustBeNamed, versionsInUse, type VersionInUse } from "./lifecycle.ts";

export default declareCheck({
  code: "version-unpinned",
  severity: "error",
  isAssumption: true,
  // Existing files have no such setting. The summary of `check` names what it assumed for them.
  existingFiles: false,
  title: "daemon without a version",
  why: `The version determines which options a daemon has, which defects mesosc has to work around, and the directory of a tarball or the tag of an image. So it has no default, unless the operating system's own package determines it. Set the version that the hosts run, or a current one for a new cluster.

ZooKeeper 3.4 can lose acknowledged writes, and has no setting that prevents it. If the operating system packages that version, as Debian 11 and Ubuntu 22.04 do, use a current tarball, or accept the risk by naming the package's version.

If the cluster was deployed without a version, the quick fix writes the one that its files were generated for, so that nothing changes. The commands that you may need in an outage, such as \`status\`, \`restart\` and \`restore\`, work in spite of this error.`,
  bad: `
cluster c { os = debian11  firewall = none }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z[1..3]
^^^^^^^^^^^^^ no \`version\``,
  good: ["on z[1..3]", "on z[1..3] { packaging = tarball  version = 3.9.7 }"],
  complete: true,
  *run(cluster) {
    for (const use of versionsInUse(cluster, isUnpinned)) {
      const { member, name, title, span } = use;
      const { release, role, node } = member;
      const ofProgram = membersOf(cluster.roles.filter(({ target }) => target.program === role.target.program));
      const current = adviseCurrent(cluster, use, ofProgram);
      const assumed = advise`\`versions { ${role.target.program} = ${newValue(clusterOwner, ["versions", role.target.program], release)} }\``;
      const fix = pinAssumed(cluster, member, ofProgram);
      if (isDeterminedByPackage(use)) {
        yield {
          span,
          message: `${node.platform.title} packages ${title}, which can lose acknowledged writes and has no setting to prevent that`,
          label: "no `version`",
          help: either(
            [
              advise`use ${current}`,
              advise`keep the package, and accept the risk, with ${assumed} in the cluster block`,
            ],
            ";\nor ",
          ),
          fix,
        };
      } else {
        yield {
          span,
          message: `the version of ${name} isn't set`,
          label: "no `version`",
          help: advise`use ${current}`,
          helpIfDeployed: either(
            [
              advise`set the version that the hosts run`,
              advise`for a new cluster, use ${current}`,
              advise`if the cluster was deployed without a version, ${assumed} in the cluster block keeps its files`,
            ],
            ";\n",
          ),
          fix,
        };
      }
    }
  },
});

function isUnpinned(use: VersionInUse): boolean {
  const { versionOrigin, ignoredVersion, version, role } = use.member;
  // `release-unpackaged` reports a version that the package overrides.
  if (versionOrigin.kind !== "default" || ignoredVersion !== undefined) return false;
  return isDeterminedByPackage(use) ? mustBeNamed(role.target, version) : role.target.requiresVersion;
}

/** False if the platform doesn't list its package's version. Debian 7's ZooKeeper is older than any that mesosc supports. */
function isDeterminedByPackage({ member: { node, role }, layout }: VersionInUse): boolean {
  return layout.ofPlatform === true && node.platform.packages?.[role.target.program] !== undefined;
}

/** The version for a new cluster: the newest tested one that the hosts can run. For a framework, a package for them matters more. */
function adviseCurrent(
  cluster: Cluster,
  { member, members, layout }: VersionInUse,
  ofProgram: readonly Member[],
): Advice {
  const { target } = member.role;
  const bundled = productVersions(target, layout)
    ?.map(({ release }) => release)
    .sort(compareVersions)
    .at(-1);
  if (bundled !== undefined)
    return advise`${newValue(member.role, "version", bundled)}, which the newest ${member.packaging} includes`;
  const candidates = [currentVersion(target) ?? [], target.releases.toReversed()].flat();
  const hosts = [...groupBy(ofProgram, ({ role, node }) => `${role.name} ${node.cgroups}`).values()].map(
    ([first]) => first,
  );
  const running = candidates.filter((version) => hosts.every((each) => supportsCgroups(withRelease(each, version))));
  const packaged = running.filter((version) => members.every((each) => hasPackage(each, version)));
  const [best] = preferTested(target, member.role.kind === "framework" && packaged.length > 0 ? packaged : running);
  return versionAdvice(cluster, members, best ?? member.release);
}

/** States the member's version for exactly the members that get it in the same way. Nodes can have different packages. */
function pinAssumed(cluster: Cluster, { release, role }: Member, ofProgram: readonly Member[]): Fix | undefined {
  const unpinned = ofProgram.filter(
    (member) => member.versionOrigin.kind !== "written" && member.ignoredVersion === undefined,
  );
  const members = unpinned.filter((member) => member.release === release);
  if (members.length === unpinned.length)
    return addClusterSetting(cluster, `${role.target.program} = ${release}`, "versions");
  const setting = `version = ${release}`;
  const edits = Array.from(
    groupBy(members, ({ role }) => role),
    ([each, own]) => {
      const nodes = joinNames(own.map(({ node }) => node.name));
      return appendItems(each.syntax, [own.length === each.members.length ? setting : `on ${nodes} { ${setting} }`]);
    },
  );
  return { title: `Add \`${setting}\``, edits };
}
