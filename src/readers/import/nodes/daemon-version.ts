// Detects the installed version of a daemon, and maps it to a supported version.
import { compareVersions, entryForVersion, type Version } from "../../../compiler/catalog/version.ts";
import type { Launch } from "../../../compiler/model/launch.ts";
import { productVersions } from "../../../compiler/targets/facts/product-versions.ts";
import type { DaemonTarget } from "../../../compiler/targets/target.ts";
import { memoize, memoizeByText } from "../../../support/memoize.ts";
import { parseImage } from "../../hosts/containers/container-images.ts";
import type { NodeFiles } from "../../hosts/files/node-files.ts";
import type { DaemonArguments } from "../../hosts/daemon-arguments.ts";
import { installationOf } from "../../hosts/processes/process-installation.ts";
import { stateOf } from "./node-facts.ts";
import { knownVersion } from "../../../compiler/catalog/newer-version.ts";
import { lacksSuffixOf } from "../../records/version-suffix.ts";

/**
 * Takes the version from the most reliable source. `installed` is the version that is recorded for the service, or else that of
 * its package. `platformVersion` is the version that the operating system ships.
 *
 * For a service that runs `/opt/zookeeper-3.8.4/bin/zkServer.sh`, the result is `3.8.4` if only that path has a version.
 */
export function detectVersion(
  daemon: DaemonArguments,
  files: NodeFiles,
  installed: string | undefined,
  platformVersion: string | undefined,
): string | undefined {
  const { container, layout } = daemon;
  const inUse = findVersionInUse(daemon, files);
  if (container !== undefined) return inUse ?? container.version;
  // A daemon from the package `1.11.0-0.9.0` reports only `1.11.0`, so the package's version is more precise.
  if (lacksSuffixOf(inUse, installed)) return installed;
  const fromPlatform = layout.ofPlatform === true ? platformVersion : undefined;
  return (
    inUse ??
    installed ??
    findLibraryVersion(daemon, files) ??
    findTarballVersion(daemon, files) ??
    fromPlatform ??
    findFallbackVersion(daemon, files)
  );
}

/** The version that the collector recorded for the daemon's process, or else the one in the name of a JAR file that it uses. */
function findVersionInUse(daemon: DaemonArguments, files: NodeFiles): string | undefined {
  const { target, process, definedIn = "", launch = {} } = daemon;
  const { version, libraries = [] } = installationOf(process, files) ?? {};
  const openJars = libraries.filter((path) => path.endsWith(".jar"));
  const codePaths = listCodePaths(launch).flatMap((path) =>
    path.endsWith("/*") ? files.list(path.slice(0, -"/*".length)).map((name) => `/${name}`) : [path],
  );
  // The process's command line or the service's definition can name the JAR file in a class path.
  const commandText = files.read(process ?? definedIn);
  // The first match wins, so the files that the process has open come first.
  const searchText = [...openJars, ...codePaths, commandText].join(":");
  return version ?? buildLibraryPattern(target).exec(searchText)?.[1];
}

/** Captures `/usr/share/zookeeper` in `/usr/share/zookeeper/bin/zkServer.sh`. Doesn't match `/usr/bin/java`. */
const homeBeforeBin = /^(\/\w+\/.+)\/bin\//;

/** The version of the library in the daemon's installation: `/opt/kafka/libs/zookeeper-3.5.9.jar`. */
function findLibraryVersion({ target, layout, prefix, home }: DaemonArguments, files: NodeFiles): string | undefined {
  const packageHome = homeBeforeBin.exec(layout.service.command[0] ?? "")?.[1];
  for (const directory of new Set([prefix, home, packageHome])) {
    if (directory === undefined) continue;
    for (const name of libraryFolders.flatMap((folder) => files.list(`${directory}/${folder}`))) {
      const version = buildLibraryPattern(target).exec(`/${name}`)?.[1];
      if (version !== undefined) return version;
    }
  }
  return undefined;
}

const libraryFolders = ["libs", "lib", ".", "share/java/kafka"];

/** Matches `org.apache.zookeeper-zookeeper-3.6.3.jar` and `libmesos-1.11.0.so`, but not `pulsar-zookeeper-2.8.1.jar`. */
const buildLibraryPattern = memoize(({ program }: DaemonTarget) => {
  const name = `(?:lib|${program}-)?${program}(?:-assembly)?`;
  return new RegExp(`[/.:\\s\\0]${name}-(\\d+(?:\\.\\d+)+)[^/:]*\\.(?:jar|so)`);
});

const versionInLastSegment = /-(\d+(?:\.\d+)+)[^/]*\/?$/;

/** The version in the directory where a tarball was unpacked: `/opt/zookeeper-3.4.6`, or a link to it. */
function findTarballVersion(daemon: DaemonArguments, files: NodeFiles): string | undefined {
  const { target, prefix, home = "", layout, launch } = daemon;
  // Matches `/opt/mesos-1.4.1` in `/opt/mesos-1.4.1/build/bin/mesos-agent.sh`.
  const versionedDirectory = new RegExp(`^.*/(?:apache-)?${target.program}-\\d[^/]*(?=/)`);
  const [codeDirectory] = listCodePaths(launch ?? {}).flatMap((path) => versionedDirectory.exec(path) ?? []);
  const directory = prefix ?? codeDirectory ?? home;
  const version = versionInLastSegment.exec(files.resolve(directory) ?? directory)?.[1];
  // If a product such as Kafka bundles the daemon, the directory is named after the product's version.
  const products = productVersions(target, layout);
  return version === undefined || products === undefined ? version : entryForVersion(products, version)?.release;
}

/** The version in the HTTP response from the daemon's port, or else in the name of any open library, including a native one. */
function findFallbackVersion(daemon: DaemonArguments, files: NodeFiles): string | undefined {
  const { version } = stateOf(daemon, files);
  const { libraries = [] } = installationOf(daemon.process, files) ?? {};
  return typeof version === "string" ? version : buildLibraryPattern(daemon.target).exec(libraries.join(":"))?.[1];
}

/** Finds a daemon's version in the list of installed packages, under names such as `zookeeper` and `mesosphere-zookeeper`. */
export function findPackageVersion(files: NodeFiles, { program, name }: DaemonTarget): string | undefined {
  const installed = readInstalledPackages(files);
  const exactName = [program, name].find((each) => installed.has(each));
  const vendorName = installed.keys().find((each) => each.endsWith(`-${program}`));
  return installed.get(exactName ?? vendorName ?? "");
}

/** The version of the installed package. Undefined if the daemon runs from somewhere else, such as a tarball in `/opt`. */
export function findVersionIfPackaged(daemon: DaemonArguments, files: NodeFiles): string | undefined {
  return runsFromPackage(daemon) ? findPackageVersion(files, daemon.target) : undefined;
}

const packagePrefix = /^\/usr(?!\/local)/;
const packageDirectory = /^\/usr\/(?:s?bin|lib|share)\//;

/** `prefix` is where a tarball is unpacked. `launch` has the paths of an installation that matches no known packaging. */
function runsFromPackage({ launch, prefix = "/usr" }: DaemonArguments): boolean {
  if (launch === undefined) return packagePrefix.test(prefix);
  return listCodePaths(launch).some((path) => packageDirectory.test(path));
}

function listCodePaths({ classpath = "", jar = "", executable = "" }: Launch): readonly string[] {
  return [...classpath.split(":"), jar, executable].filter((path) => path !== "");
}

// Both capture a package's name and its version, without an epoch such as `1:`.
const dpkgRecord = /^Package: (\S+)\n(?:(?!\n\n)[^])*?^Version: (?:\d+:)?(\S+)$/gm;
const collectorLine = /^(\S+) (?:\d+:)?(\S+)$/gm;

/** Versions by package, from dpkg's database or the collector's list. */
const readInstalledPackages = memoize((files: NodeFiles): ReadonlyMap<string, string> => {
  const records = (files.read("/var/lib/dpkg/status") ?? "").matchAll(dpkgRecord);
  const lines = (files.read("/mesosc/packages") ?? "").matchAll(collectorLine);
  return new Map([...records, ...lines].map(([, name = "", version = ""]) => [name, version]));
});

const versionInTag = /^v?(\d+(?:\.\d+)*)/;

/** Returns `3.4` for the image `zookeeper:3.4`, whose patch version is only assumed unless the running daemon shows it. */
export function findMovingTag(daemon: DaemonArguments, files: NodeFiles): string | undefined {
  const { container } = daemon;
  if (container === undefined || findVersionInUse(daemon, files) !== undefined) return undefined;
  const series = versionInTag.exec(parseImage(container.image).tag ?? "")?.[1];
  return container.version?.startsWith(`${series}.`) === true ? series : undefined;
}

/** Matches `1.4.1-2.0.1` in `1.4.1-2.0.1.ubuntu1604`, and captures `1.4.1`. */
const versionWithSuffix = /^(\d+(?:\.\d+)*)(?:-\d+(?:\.\d+){0,2})?/;

/**
 * Converts an installed version to one that a cluster file accepts. Mesos `1.4.1-2.0.1.ubuntu1604` becomes `1.4.1`. An
 * unsupported version becomes the next supported one, or else the newest: ZooKeeper `3.3.0` becomes `3.4.5`.
 */
export const closestVersion = memoizeByText((target: DaemonTarget, version): Version | undefined => {
  if (version === "") return undefined;
  const known = sortVersions(target);
  const [withSuffix = "", upstream] = versionWithSuffix.exec(version) ?? [];
  const accepted = [withSuffix, upstream ?? ""].find((each) => knownVersion(target, each) !== undefined);
  const exact = accepted ?? known.findLast((each) => isVersionOf(version, each));
  if (exact !== undefined || upstream === undefined) return exact;
  return known.find((each) => compareVersions(upstream, each) <= 0) ?? known.at(-1);
});

const sortVersions = memoize(({ releases }: DaemonTarget) => [...releases].sort(compareVersions));

/** True for `3.8.0-11+deb12u2` and `3.8.0`. */
export function isVersionOf(version: string, supported: Version): boolean {
  return (
    version === supported ||
    version.startsWith(`${supported}-`) ||
    version.startsWith(`${supported}+`) ||
    version.startsWith(`${supported}.`)
  );
}
