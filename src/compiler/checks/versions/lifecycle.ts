// Looks up the versions of a cluster in the `lifecycle` tables of their targets.
import { compareVersions, inVersionRange, seriesOf, type Version } from "../../catalog/version.ts";
import { layoutOf } from "../../model/layout-of.ts";
import type { Cluster, Member } from "../../model/cluster.ts";
import type { DaemonTarget, EndOfLife, LayoutFacts } from "../../targets/target.ts";
import type { ExistingFiles } from "../../text/existing-files.ts";
import type { Span } from "../../text/source.ts";
import { groupBy } from "../../../support/group-by.ts";
import { withVersion } from "../../model/role-title.ts";
import { preferTested } from "../../model/recommended-version.ts";

/** A version of a program, such as ZooKeeper 3.8.0, and the first member that runs it. */
export interface VersionInUse {
  readonly member: Member;
  readonly layout: LayoutFacts;
  /** The members that run it, except those that are deployed like the previous one. */
  readonly members: readonly [Member, ...Member[]];
  /** `Mesos` */
  readonly name: string;
  /** `Mesos 1.11.0` */
  readonly title: string;
  /** The setting that selects the version. */
  readonly span: Span;
}

/** One entry for each version of a program that matches, however many roles and nodes run it. */
export function versionsInUse({ roles }: Cluster, matches: (use: VersionInUse) => boolean): readonly VersionInUse[] {
  const uses: VersionInUse[] = [];
  for (const { members, target, span } of roles) {
    // Masters and agents are one program.
    const name = target.program === target.name ? target.title : target.title.replace(/ \S+$/, "");
    for (const member of members.filter((each, index) => !isDeployedLike(each, members[index - 1]))) {
      const layout = layoutOf(member);
      const written = [member.versionOrigin, member.packagingOrigin].find((origin) => origin.kind === "written");
      if (layout !== undefined)
        uses.push({
          member,
          members: [member],
          layout,
          name,
          title: withVersion(member.role, name, member.release),
          span: written?.span ?? span,
        });
    }
  }
  return Array.from(groupBy(uses.filter(matches), ({ title }) => title).values(), ([first, ...others]) => ({
    ...first,
    members: [first.member, ...others.map(({ member }) => member)],
  }));
}

/** Most members have the same deployment as the previous one. */
function isDeployedLike(member: Member, other: Member | undefined): boolean {
  return (
    member.release === other?.release &&
    member.packaging === other.packaging &&
    member.prefix === other.prefix &&
    member.versionOrigin.kind === other.versionOrigin.kind
  );
}

/** Whether the version number selects what runs, as the directory of a tarball or the tag of an image. */
export function isSelectedByVersion({ prefix, partOf, isImage }: LayoutFacts): boolean {
  return isImage === true || (prefix !== undefined && partOf === undefined);
}

/** Whether the version is too unsafe to follow from the operating system, or to be assumed. */
export function mustBeNamed({ traits }: DaemonTarget, version: Version | undefined): boolean {
  return (
    version !== undefined &&
    traits["cannot-prevent-lost-writes"]?.some((range) => inVersionRange(range, version)) === true
  );
}

export function endOfLifeOf({ lifecycle }: DaemonTarget, version: Version): EndOfLife | undefined {
  return lifecycle?.endOfLife?.find(({ until }) => compareVersions(version, until) <= 0);
}

export function advisoriesOf({ lifecycle }: DaemonTarget, release: Version): readonly string[] {
  return Object.entries(lifecycle?.advisories ?? {})
    .filter(([, affected]) => affected.some((range) => inVersionRange(range, release)))
    .map(([id]) => id);
}

/** The newest supported version without critical advisories. Prefers a tested one, then the series of `version`, then the recommended series. */
export function currentVersion(target: DaemonTarget, version = ""): Version | undefined {
  const current = preferTested(
    target,
    target.releases.filter(
      (each) => endOfLifeOf(target, each) === undefined && advisoriesOf(target, each).length === 0,
    ),
  );
  const newestOf = (series: string | undefined): Version | undefined =>
    current.findLast((each) => seriesOf(each) === series);
  return newestOf(seriesOf(version)) ?? newestOf(target.lifecycle?.recommendedSeries) ?? current.at(-1);
}

/** The advice for existing files, which don't select a packaging. `isAcceptable` judges the daemon in the image's newest tag. */
export function upgradeOfExisting(
  { image }: ExistingFiles,
  { role: { target }, release }: Member,
  wanted: Version,
  isAcceptable: (version: Version) => boolean,
): string {
  const product = `${target.title} ${wanted} or newer`;
  if (image === undefined) return `upgrade to ${product}`;
  const newest = image.newestBundle;
  if (newest === undefined) return `use an image with ${product}`;
  const bundle = `\`${newest.image}\`, which has ${target.title} ${newest.version}`;
  if (newest.version === wanted) return `upgrade to ${bundle}`;
  const other = `switch to an image with ${product}`;
  const isBetter = newest.version !== release && isAcceptable(newest.version);
  return isBetter ? `${other}; the closest tag of this image is ${bundle}` : other;
}
