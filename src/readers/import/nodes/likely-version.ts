// Infers versions and the operating system from the daemons' configuration when no file states them. The evidence is each
// daemon's options, its init system, and the paths at which it is installed.
import { findNewerSyntax, listServers } from "../../../compiler/record/server-line.ts";
import type { DaemonTarget, LayoutFacts, Platform, Targets } from "../../../compiler/targets/target.ts";
import { bundledVersions } from "../../hosts/containers/container-images.ts";
import type { ConfiguredOption } from "../../hosts/daemon-arguments.ts";
import { resolveOption } from "../../hosts/resolve-option.ts";
import { traceBack } from "../../hosts/syntax/trace-back.ts";
import { compareVersions, inVersionRange, type Version } from "../../../compiler/catalog/version.ts";
import { currentVersion, mustBeNamed } from "../../../compiler/checks/versions/lifecycle.ts";
import { isInJavaRange, javaVersionInPath, supportedJava } from "../../../compiler/model/java/java-runtime.ts";
import { firstOfEach, groupBy } from "../../../support/group-by.ts";
import { productVersions } from "../../../compiler/targets/facts/product-versions.ts";
import { defaultPlatform } from "../../../compiler/targets/defaults.ts";
import type { ImportedDaemon } from "./imported-node.ts";

/**
 * The version that `init` would choose among the plausible ones that run on the daemons' Java, or else the newest of them.
 * `mastersVersion` is the Mesos version with which the daemons must be compatible.
 */
export function likelyVersion(daemons: readonly ImportedDaemon[], mastersVersion?: Version): Version {
  const target = daemons[0]?.target;
  if (target === undefined) return "";
  const javas = [...new Set(daemons.flatMap((daemon) => statedJava(daemon) ?? []))];
  const releases = keepLowest(plausibleVersions(daemons, mastersVersion), (version) => {
    const supported = supportedJava(target, version);
    return javas.filter((java) => supported !== undefined && !isInJavaRange(supported, java)).length;
  });
  return currentVersion({ ...target, releases, testedReleases: [] }) ?? releases.at(-1) ?? target.defaultRelease;
}

/** Undefined if the files don't show it. A container doesn't use the host's Java. */
function statedJava({ container, environment, hostJava }: ImportedDaemon): number | undefined {
  if (container !== undefined) return undefined;
  const home = environment.get("JAVA_HOME");
  return home === undefined ? hostJava : javaVersionInPath(home);
}

/**
 * The versions that fit the daemons of one program best, from the oldest to the newest. Each step chooses among the results
 * of the previous one, so the strongest evidence comes first.
 *
 * For example, a zoo.cfg that sets `metricsProvider.className` leaves ZooKeeper 3.6.0 and later, which have that option.
 */
export function plausibleVersions(daemons: readonly ImportedDaemon[], mastersVersion?: Version): readonly Version[] {
  const target = daemons[0]?.target;
  if (target === undefined) return [];
  const compatible = target.releases.filter((version) => isCompatibleWithMasters(target, version, mastersVersion));
  const byInstallation = preferMatchingInstallation(compatible, daemons).toSorted(compareVersions);
  const options = listDistinctOptions(daemons);
  const byOptions = keepLowest(byInstallation, (version) => countUnknownOptions(options, () => version));
  return preferReadableServerLines(byOptions, daemons, target);
}

/** A version of a framework, for example, accepts only a range of versions of the Mesos masters. */
function isCompatibleWithMasters(
  { contracts }: DaemonTarget,
  version: Version,
  mastersVersion: Version | undefined,
): boolean {
  if (mastersVersion === undefined) return true;
  const requirements =
    contracts.releases?.filter((each) => each.of === "masters" && inVersionRange(each, version)) ?? [];
  return requirements.every(({ accepts }) => inVersionRange(accepts, mastersVersion));
}

function preferMatchingInstallation(
  versions: readonly Version[],
  daemons: readonly ImportedDaemon[],
): readonly Version[] {
  // Different images can have the same layout.
  const installations = [...groupBy(daemons, ({ layout }) => layout).values()].flatMap((ofLayout) =>
    firstOfEach(ofLayout, ({ container }) => container?.image ?? ""),
  );
  let matching = versions;
  for (const { layout, target, container } of installations) {
    const ranges = [layout, ...layoutsWithCommandOf(layout, target)];
    matching = matching.filter((version) => ranges.some((range) => inVersionRange(range, version)));
    // A daemon that is part of another product, like the ZooKeeper in Kafka, has a version that this product has bundled.
    const bundled = productVersions(target, layout) ?? bundledVersions(container?.image ?? "", target);
    if (bundled !== undefined)
      matching = matching.filter((version) => bundled.some(({ release }) => release === version));
  }
  // A container's layout is only assumed, so it can wrongly rule out every version.
  return matching.length > 0 ? matching : versions;
}

/** Mesos 1.0 renamed `mesos-slave`, but still installs it, so that name is no evidence of an older version. */
function layoutsWithCommandOf(layout: LayoutFacts, { packagings }: DaemonTarget): readonly LayoutFacts[] {
  const command = layout.service.command.join(" ");
  const ofPackaging = Object.values(packagings).find((layouts) => layouts.includes(layout)) ?? [];
  return ofPackaging.filter(({ service }) => service.otherCommands?.some((other) => other.join(" ") === command));
}

/** Old versions of ZooKeeper can't parse some `server.N` lines, such as one with a client port. */
function preferReadableServerLines(
  versions: readonly Version[],
  daemons: readonly ImportedDaemon[],
  { traits }: DaemonTarget,
): readonly Version[] {
  const serverLines = daemons.flatMap(({ options }) => listServers(options));
  // Newer syntax is identified by the limitation that it exceeds, such as `has-no-client-port-in-server-lines`.
  const limitations = new Set(serverLines.flatMap(findNewerSyntax));
  const tooOldRanges = [...limitations].flatMap((limitation) => traits[limitation] ?? []);
  return keepLowest(versions, (version) => tooOldRanges.filter((range) => inVersionRange(range, version)).length);
}

/**
 * The names of the platforms that fit the daemons best, starting with the default one. `unsupportedSystem` is the hosts'
 * operating system if mesosc has no platform for it, such as `ubuntu 15.04`, which yields `ubuntu16.04` if the daemons fit.
 */
export function likelyPlatforms(
  daemons: readonly ImportedDaemon[],
  platforms: Targets["platforms"],
  unsupportedSystem = "",
): readonly [string, ...string[]] {
  const compatible = [...platforms.values()].filter((platform) =>
    daemons.every(
      (daemon) => canRun(platform, daemon) && platform.lacks?.[daemon.container?.packaging ?? ""] === undefined,
    ),
  );
  const options = listDistinctOptions(daemons.filter(isSystemPackage));
  const byOptions = keepLowest(compatible, ({ packages }) =>
    countUnknownOptions(options, (target) => packages?.[target.program]),
  );
  // Every Mesos version supports cgroups v1, so it is the safer assumption.
  const withCgroupsV1 = byOptions.filter(({ cgroups }) => cgroups !== "v2");
  const usesCgroups = daemons.some(({ target }) => target.cgroups.length > 0);
  const byCgroups = usesCgroups && withCgroupsV1.length > 0 ? withCgroupsV1 : byOptions;
  const closest = keepLowest(byCgroups, ({ name }) => measureVersionDistance(name, unsupportedSystem));
  const usual = defaultPlatform(platforms).name;
  const names = closest.map(({ name }) => name).reverse();
  const first = names.includes(usual) ? usual : (names[0] ?? usual);
  const others = names.filter((name) => name !== first);
  // A package that can lose writes needs evidence: the hosts' system, or errors with the usual one.
  const impliesUnsafePackage = daemons
    .filter(isSystemPackage)
    .some(({ target }) => mustBeNamed(target, platforms.get(first)?.packages?.[target.program]));
  const prefersUsual = impliesUnsafePackage && unsupportedSystem === "" && byOptions.some(({ name }) => name === usual);
  return prefersUsual ? [usual, first, ...others] : [first, ...others];
}

/** Whether the platform has the daemon's init system, its paths and, for a system package, its version. */
export function canRun({ inits, family, packages }: Platform, daemon: ImportedDaemon): boolean {
  const { target, init, layout, version } = daemon;
  const hasInit = init === undefined || init === "other" || Object.hasOwn(inits, init);
  const hasLayout = layout.families?.includes(family) ?? true;
  const hasVersion = !isSystemPackage(daemon) || version === undefined || version === packages?.[target.program];
  return hasInit && hasLayout && hasVersion;
}

/** Whether the operating system provides the daemon. Its version is then the one in the platform's `packages`. */
function isSystemPackage({ layout }: ImportedDaemon): boolean {
  return layout.ofPlatform === true;
}

const nameAndVersion = /^([a-z]+) *(.*)/;

/** 1 for `ubuntu16.04` and `ubuntu 15.04`. Infinite for different systems, and for versions that aren't numbers. */
function measureVersionDistance(platform: string, system: string): number {
  const [, platformName = "", platformVersion] = nameAndVersion.exec(platform) ?? [];
  const [, systemName, systemVersion = ""] = nameAndVersion.exec(system.toLowerCase()) ?? [];
  const distance = Math.abs(Number(platformVersion) - Number.parseFloat(systemVersion));
  return platformName === systemName && !Number.isNaN(distance) ? distance : Infinity;
}

interface DaemonOption {
  readonly target: DaemonTarget;
  readonly name: string;
}

function listDistinctOptions(daemons: readonly ImportedDaemon[]): readonly DaemonOption[] {
  return [...groupBy(daemons, ({ target }) => target)].flatMap(([target, group]) => {
    const names = new Set(group.flatMap(listConfirmedOptions));
    return [...names].map((name) => ({ target, name }));
  });
}

/** A container's options include its image's defaults. Defaults that are only assumed are no evidence of the version. */
function listConfirmedOptions({ options, container, process }: ImportedDaemon): readonly string[] {
  const hasUnversionedImage = container !== undefined && container.version === undefined;
  const isReadFromProcess = process !== undefined;
  if (!hasUnversionedImage || isReadFromProcess) return [...options.keys()];
  return [...options].filter(([, option]) => isWrittenInFile(option)).map(([name]) => name);
}

function isWrittenInFile({ traced }: ConfiguredOption): boolean {
  return traced !== undefined && traceBack(traced) !== undefined;
}

/** Counts the options that don't exist in the version that `getVersion` returns for their daemon. */
function countUnknownOptions(
  options: readonly DaemonOption[],
  getVersion: (target: DaemonTarget) => Version | undefined,
): number {
  const noValue = { text: undefined, content: undefined, file: "" };
  const isUnknown = ({ target, name }: DaemonOption): boolean =>
    resolveOption(target, getVersion(target) ?? "", name, noValue) === undefined;
  return options.filter(isUnknown).length;
}

/** Returns all items with the smallest measure, in their original order. */
function keepLowest<Item>(items: readonly Item[], measure: (item: Item) => number): readonly Item[] {
  const measures = items.map(measure);
  const least = Math.min(...measures);
  return items.filter((_, index) => measures[index] === least);
}
