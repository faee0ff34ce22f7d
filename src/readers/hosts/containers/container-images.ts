// Derives the daemon, its version and the behavior of its tag from an image reference.
//
// `ImageFacts` is an entry of `images` in the daemon's target.yaml: the image's command, its variables and the files that it
// writes. Usually, the tag is the daemon's version: `zookeeper:3.8` has the newest 3.8.x. But an image with `partOf` is tagged
// with the versions of another product. `{ since: 7.4.0, release: 3.6.4 }` says that `confluentinc/cp-zookeeper:7.4.0` contains
// ZooKeeper 3.6.4.
import {
  compareVersions,
  entryForVersion,
  inVersionRange,
  seriesOf,
  type Version,
} from "../../../compiler/catalog/version.ts";
import type { ImageChange, ImageFacts, DaemonTarget, Targets } from "../../../compiler/targets/target.ts";
import { dataVersion, knownVersion } from "../../../compiler/catalog/newer-version.ts";
import { memoizeByText } from "../../../support/memoize.ts";
import { unknownMarker } from "../syntax/shell-words.ts";

/** The parts of `registry.example.com:5000/mesosphere/marathon:v1.4.13@sha256:…`. */
interface ImageReference {
  /** Undefined for Docker Hub. */
  readonly registry: string | undefined;
  readonly name: string;
  readonly tag: string | undefined;
  readonly digest: string | undefined;
}

export function parseImage(image: string): ImageReference {
  const [tagged = "", digest] = image.split("@");
  const segments = tagged.split("/");
  const [last = "", tag] = (segments.pop() ?? "").split(":");
  const hasRegistry = /[.:]|^localhost$/.test(segments[0] ?? "");
  const host = hasRegistry ? segments.shift() : undefined;
  const registry = /(?:^|\.)docker\.io$/.test(host ?? "") ? undefined : host;
  if (segments[0] === "library") segments.shift();
  return { registry, name: [...segments, last].join("/"), tag, digest };
}

/** `mesosphere/mesos-slave` for `registry.example.com/mesosphere/mesos-slave:1.0.1`. */
export function imageName(image: string): string {
  return parseImage(image).name;
}

export interface KnownImage {
  readonly imageFacts: ImageFacts;
  readonly target: DaemonTarget;
  /** The default version if the tag doesn't specify one. */
  readonly version: Version;
}

export function findImage(image: string, { daemons }: Targets): KnownImage | undefined {
  for (const target of daemons.values()) {
    const imageFacts = factsOfTag(target, image);
    if (imageFacts !== undefined)
      return { imageFacts, target, version: versionOfImage(image, target) ?? target.defaultRelease };
  }
  return undefined;
}

/** The facts with the changes for the image's tag. An unknown version gets those of the default one. */
export const factsOfTag = memoizeByText((target: DaemonTarget, image): ImageFacts | undefined => {
  const named = versionOfImage(image, target) ?? versionOfLatest(image, target) ?? target.defaultRelease;
  const number = numberOfTag(image);
  // A tag with the full version is taken literally. One like `3.9` can't be newer than the last image that was published.
  const published = number === named ? named : limitToPublished(image, target, named);
  // A version that is newer than mesosc's data gets the facts of the closest known one.
  const version = dataVersion(target, published);
  const imageFacts = imageFactsOf(image, target).find((each) => inVersionRange(each, version));
  // `changes` are listed by tag, which with `partOf` is the other product's version. Without a number, it is the newest one.
  const tag = imageFacts?.partOf === undefined ? version : (number ?? imageFacts.partOf.at(-1)?.since ?? "");
  const changes = imageFacts?.changes?.filter(({ tags }) => tags.some((range) => inVersionRange(range, tag))) ?? [];
  return imageFacts && changes.reduce(applyChange, imageFacts);
});

function applyChange(imageFacts: ImageFacts, change: ImageChange): ImageFacts {
  return {
    ...imageFacts,
    ...change,
    environment: { ...imageFacts.environment, ...change.environment },
    lists: { ...imageFacts.lists, ...change.lists },
    ignores: [...(imageFacts.ignores ?? []), ...(change.ignores ?? [])],
    rules: [...(change.rules ?? []), ...(imageFacts.rules ?? [])],
  };
}

export function ignoresVariable(imageFacts: ImageFacts | undefined, name: string): boolean {
  return (imageFacts?.ignores ?? []).some((each) =>
    each.endsWith("*") ? name.startsWith(each.slice(0, -1)) : name === each,
  );
}

/**
 * A tag such as `3.9` or `latest` stays at the last version that its registry received: 3.9.3 for `bitnami/zookeeper:3.9`.
 * `moved.last` records that version only for Docker Hub, so an image from another registry isn't limited.
 */
export function limitToPublished(image: string, target: DaemonTarget, version: Version): Version {
  const last = parseImage(image).registry === undefined ? imageFactsOf(image, target)[0]?.moved?.last : undefined;
  return last !== undefined && compareVersions(last, version) < 0 ? last : version;
}

/** The same image with a tag that has this version of the daemon, or else the closest one before it. */
export function withVersion(image: string, target: DaemonTarget, version: Version): string {
  if (versionOfImage(image, target) === version && !isSeries(image)) return image;
  const bundles = bundledVersions(image, target)?.toSorted((left, right) =>
    compareVersions(left.release, right.release),
  );
  const bundle = bundles?.findLast(({ release }) => compareVersions(release, version) <= 0) ?? bundles?.[0];
  return withTag(image, bundle?.since ?? version);
}

/** The same image with each later tag, in ascending order. Empty if its tag has no version. */
export function listLaterTags(image: string, target: DaemonTarget): readonly string[] {
  const bundles = bundledVersions(image, target);
  const tagVersion = bundles === undefined ? versionOfImage(image, target) : numberOfTag(image);
  const tags = bundles?.map(({ since }) => since) ?? target.releases;
  return tags
    .filter((tag) => tagVersion !== undefined && compareVersions(tag, tagVersion) > 0)
    .map((tag) => withTag(image, tag));
}

function withTag(image: string, tag: string): string {
  return `${image.replace(/(?::[^:/@]*)?(?:@.*)?$/, "")}:${tag}`;
}

function isSeries(image: string): boolean {
  return (numberOfTag(image) ?? "").split(".").length < 3;
}

/** `3.9` for `zookeeper:3.9-jre-17`. */
export function numberOfTag(image: string): string | undefined {
  return /^v?(\d+(?:\.\d+)*)/.exec(parseImage(image).tag ?? "")?.[1];
}

const officialOwner = /^(?:library|amd64|arm64v8|i386|ppc64le|s390x)\//;

/** A target's facts about the image, one entry per version range. */
export function imageFactsOf(image: string, { images }: DaemonTarget): readonly ImageFacts[] {
  const name = imageName(image);
  const withoutOwner = name.slice(name.lastIndexOf("/") + 1);
  // A mirror puts its own path before the name. The official images have the owner `library`, or an architecture.
  const original = name.split("/").slice(-2).join("/").replace(officialOwner, "");
  // With `ofAnybody`, the owner doesn't matter: `example/marathon` is assumed to behave like `mesosphere/marathon`.
  return images.filter(({ names, ofAnybody }) => names.includes(ofAnybody === true ? withoutOwner : original));
}

/**
 * The tag `v1.4` means the newest 1.4.x version, and `1.0.1-2.0.93.ubuntu1404` means 1.0.1. Without a number, the version is
 * known only for an image that gets no more updates, whose facts have `latest`: 3.4.13 for `wurstmeister/zookeeper`.
 */
export function versionOfImage(image: string, target: DaemonTarget): Version | undefined {
  const { tag = "", digest } = parseImage(image);
  // The version isn't known yet, so it can't select an entry. An image with `latest` or `partOf` has only one.
  const { latest, partOf } = imageFactsOf(image, target)[0] ?? {};
  const version = tag.replace(/^v/, "");
  const numbers = numberOfTag(image);
  // A digest can refer to any version.
  if (numbers === undefined) return digest === undefined ? latest : undefined;
  if (partOf !== undefined) return entryForVersion(partOf, numbers)?.release;
  const named = target.releases.findLast(
    (known) => version === known || version.startsWith(`${known}-`) || known.startsWith(`${version}.`),
  );
  return named ?? (knownVersion(target, numbers) === undefined ? undefined : numbers);
}

/** True for `zookeeper`, `zookeeper:latest` and `cp-kafka:latest-ubi8`. A digest can refer to any version. */
export function isLatest(image: string): boolean {
  const { tag = "latest", digest } = parseImage(image);
  return digest === undefined && /^latest\b/.test(tag) && !image.includes(unknownMarker);
}

/**
 * The version that pulling `latest` yields today: 3.9.3 for `bitnami/zookeeper`. Undefined for other tags. `import` doesn't
 * assume this version, because a running container can have been pulled years ago.
 */
export function versionOfLatest(image: string, target: DaemonTarget): Version | undefined {
  if (!isLatest(image)) return undefined;
  // The last entry has the newest range of versions. With `followsReleases`, each release of the daemon gets an image.
  const { latest, followsReleases, latestSeries, partOf } = imageFactsOf(image, target).at(-1) ?? {};
  if (followsReleases !== true) return latest;
  const isPublished = (version: Version): boolean => latestSeries === undefined || seriesOf(version) === latestSeries;
  const newest = partOf?.at(-1)?.release ?? target.releases.findLast(isPublished);
  return newest && limitToPublished(image, target, newest);
}

/** The daemon's versions that were bundled in another product's images. */
export function bundledVersions(image: string, target: DaemonTarget): ImageFacts["partOf"] {
  return imageFactsOf(image, target)[0]?.partOf;
}
