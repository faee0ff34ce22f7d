// release-unpackaged: a version that differs from the one that the hosts would run.
import { groupBy } from "../../../support/group-by.ts";
import { dataVersion } from "../../catalog/newer-version.ts";
import { compareVersions, type Version } from "../../catalog/version.ts";
import {
  advise,
  assignment,
  clusterOwner,
  either,
  newValue,
  onEach,
  together,
  type Advice,
} from "../../diagnostics/advice.ts";
import { joinNames } from "../../link/names/collapse-ranges.ts";
import { asProductVersion } from "../../link/roles/deployment.ts";
import { hasTrait } from "../../model/abilities.ts";
import { membersOf, type Cluster, type Member } from "../../model/cluster.ts";
import { layoutOf } from "../../model/layout-of.ts";
import { withRelease } from "../../model/member-settings.ts";
import { spanKey } from "../../model/spans.ts";
import { productVersions } from "../../targets/facts/product-versions.ts";
import { declareCheck, type Finding } from "../check.ts";
import { suggestPackaging } from "../member-advice.ts";
import { findAssumptions, lacksSafeDefault } from "../zookeeper/sync-undecided.ts";
import { mustBeNamed, versionsInUse } from "./lifecycle.ts";

export default declareCheck({
  code: "release-unpackaged",
  severity: "error",
  isAssumption: true,
  // Existing files run the version that they show.
  existingFiles: false,
  title: "version without a package",
  why: `Each version of Debian and Ubuntu packages exactly one version of ZooKeeper. That version would run regardless of what the cluster file specifies, with its own defects, and without the options of newer versions. To run another one, set \`packaging = tarball\`. If you have a package from another source, pin its version, as in \`software { packages = ["zookeeper=3.9.7-1"] }\`.

If the cluster is already deployed, its files were generated for the packaged version, so naming that version changes nothing. The commands that you may need in an outage, such as \`status\`, \`restart\` and \`restore\`, work in spite of this error.

Likewise, each version of Kafka and of Confluent Platform bundles one version of ZooKeeper. If you have replaced the jar files, or if your version of the product is newer than mesosc, accept the error with an \`allow\` comment.`,
  bad: `
cluster c { os = debian12  firewall = none  versions { zookeeper = 3.9.7 } }
                                                                   ^^^^^ debian12 provides 3.8.0
node z[1..3] at 10.0.0.[1..3]
ensemble main on z[1..3]`,
  good: ["on z[1..3]", "on z[1..3] { packaging = tarball }"],
  complete: true,
  *run(cluster) {
    yield* findOverriddenVersions(cluster);
    yield* findUnbundledVersions(cluster);
  },
});

/** One finding for each written version, and each system whose package runs instead. */
function* findOverriddenVersions({ roles }: Cluster): Iterable<Finding> {
  const groups = groupBy(
    membersOf(roles),
    ({ ignoredVersion, node }) =>
      ignoredVersion && `${spanKey(ignoredVersion.span)} ${ignoredVersion.release} ${node.platform.name}`,
  );
  for (const members of groups.values()) {
    const [{ ignoredVersion, release, role, node }] = members;
    if (ignoredVersion === undefined) continue;
    const [install, keep] = [adviseInstalling(members, ignoredVersion.release), advisePackage(members, roles)];
    // An older package may lack what the user chose the version for, or be past its end of life.
    const isOlder = compareVersions(release, ignoredVersion.release) < 0;
    yield {
      span: ignoredVersion.span,
      message: `${node.platform.name} does not package ${role.target.title} ${ignoredVersion.release}, so the hosts would run ${release}`,
      label: `${node.platform.name} provides ${release}`,
      // Only the user knows whether the cluster is deployed, so there is no `fix`. Editors offer both alternatives.
      help: either(isOlder ? [install, keep] : [keep, install], ";\n"),
    };
  }
}

/** Undefined if the version can't run on these nodes. */
function adviseInstalling(members: readonly [Member, ...Member[]], release: Version): Advice | undefined {
  const [{ role }] = members;
  const version = dataVersion(role.target, release);
  const lacksIPv6 = (member: Member): boolean =>
    member.node.address?.kind === "ipv6" && hasTrait(withRelease(member, version), "splits-addresses-at-colons");
  const packaging = members.some(lacksIPv6) ? undefined : suggestPackaging(role, members, version);
  const risk = role.members.length > 1 && lacksSafeDefault(role, version) ? ", which can lose data" : "";
  return packaging && advise`to run ${release}${risk}, set ${onlyOn(members, packaging)}`;
}

/** Moves the settings into an `on` block, if the role has other members, which must keep their packaging and version. */
function onlyOn(members: readonly [Member, ...Member[]], advice: Advice): Advice {
  const [{ role }] = members;
  if (members.length === role.members.length || members.some((member) => member.role !== role)) return advice;
  const section = `on ${joinNames(members.map(({ node }) => node.name))}`;
  const remedies = advice.remedies.map((remedy) => remedy.map((change) => ({ ...change, section })));
  const settings = remedies.flat().map(({ key, value = "" }) => `${key} = ${value}`);
  return { text: `\`${section} { ${settings.join("  ")} }\``, remedies };
}

function advisePackage(members: readonly [Member, ...Member[]], all: Cluster["roles"]): Advice {
  const [{ release, version, versionLevel, role }] = members;
  const { target } = role;
  const roles = [...new Set(members.map((member) => member.role))];
  const others = membersOf(all).filter(
    (each) => each.role.target.program === target.program && each.release !== release,
  );
  const inRoles = onEach(roles, (each) => newValue(each, "version", release));
  const isForAll = versionLevel === "cluster" && others.length === 0;
  const inOwnPlace = others.some((each) => roles.includes(each.role)) ? onlyOn(members, inRoles) : inRoles;
  const packaged = isForAll ? newValue(clusterOwner, ["versions", target.program], release) : inOwnPlace;
  const assumptions = roles.flatMap((each) =>
    findAssumptions(each).map(({ option, value }) => assignment(each, option, value)),
  );
  const statements = assumptions.length === 0 ? "" : advise` with ${onEach(assumptions, (each) => each)}`;
  const risk = mustBeNamed(target, version) || assumptions.length > 0 ? ", which can lose data" : "";
  return together([advise`to keep the package${risk}, use ${packaged}`, statements], "");
}

/** A daemon that comes with another product exists only in the versions that the product bundles. */
function* findUnbundledVersions(cluster: Cluster): Iterable<Finding> {
  // `version-unpinned` reports a missing version.
  const isUnbundled = (member: Member): boolean =>
    member.versionOrigin.kind === "written" && bundledVersions(member)?.includes(member.release) === false;
  for (const { member, span } of versionsInUse(cluster, (use) => isUnbundled(use.member))) {
    const { role, packaging, release } = member;
    const affected = role.members.filter((each) => each.release === release && isUnbundled(each));
    const installed = `use the version of the installed ${role.target.program}-*.jar; known versions are ${bundledVersions(member)?.join(", ") ?? ""}`;
    yield {
      span,
      message: `no known version of ${packaging} includes ${role.target.title} ${release}`,
      label: `not available with \`packaging = ${packaging}\``,
      help:
        asProductVersion(release, packaging, role, role.target)?.help ??
        either([installed, adviseInstalling([member, ...affected.slice(1)], release)], ";\n"),
    };
  }
}

function bundledVersions(member: Member): readonly Version[] | undefined {
  const layout = layoutOf(member);
  const bundles = layout && productVersions(member.role.target, layout);
  return bundles && [...new Set(bundles.map(({ release }) => release))].sort(compareVersions);
}
