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

/** Finds a daemon's version in the list of installed packages, under names such as `zookeeper` and `mesosphere-zookeeper`. */
export function packagedVersion(files: NodeFiles, { program, name }: DaemonTarget): string | undefined {
  const installed = installedPackages(files);
  const own = [program, name].find((each) => installed.has(each));
  const other = [...installed.keys()].find((each) => each.endsWith(`-${program}`));
  return installed.get(own ?? other ?? "");
}

/** Like `packagedVersion`, but undefined if the daemon runs from somewhere else. */
export function versionOfPackage(daemon: DaemonArguments, files: NodeFiles): string | undefined {
  const { launch, prefix = "/usr" } = daemon;
  const paths = launch === undefined ? undefined : codeOf(launch);
  const isPackaged =
    paths?.some((path) => /^\/usr\/(?:s?bin|lib|share)\//.test(path)) ?? /^\/usr(?!\/local)/.test(prefix);
  return isPackaged ? packagedVersion(files, daemon.target) : undefined;
}

function codeOf({ classpath = "", jar = "", executable = "" }: Launch): readonly string[] {
  return [...classpath.split(":"), jar, executable].filter((path) => path !== "");
}

const packageRecord = /^Package: (\S+)\n(?:(?!\n\n)[^])*?^Version: (?:\d+:)?(\S+)$/gm;

/** Versions by package, from dpkg's database or the collector's list. */
const installedPackages = memoize((files: NodeFiles): ReadonlyMap<string, string> => {
  const records = (files.read("/var/lib/dpkg/status") ?? "").matchAll(packageRecord);
  const lines = (files.read("/mesosc/packages") ?? "").matchAll(/^(\S+) (?:\d+:)?(\S+)$/gm);
  return new Map([...records, ...lines].map(([, name = "", version = ""]) => [name, version]));
});

/** Takes the version from the most reliable source. `usual` is the version of the operating system's package. */
export function versionOf(
  daemon: DaemonArguments,
  files: NodeFiles,
  installed: string | undefined,
  platformVersion: string | undefined,
): string | undefined {
  const { container, layout } = daemon;
  const loaded = loadedVersion(daemon, files);
  if (container !== undefined) return loaded ?? container.version;
  if (lacksSuffixOf(loaded, installed)) return installed;
  const ofPlatform = layout.ofPlatform === true ? platformVersion : undefined;
  const found = loaded ?? installed ?? libraryVersion(daemon, files) ?? unpackedVersion(daemon, files);
  return found ?? ofPlatform ?? runningVersion(daemon, files);
}

/** The tag of the daemon's image, if the version is only the newest one that a tag such as `3.4` can refer to. */
export function movingTagOf(daemon: DaemonArguments, files: NodeFiles): string | undefined {
  const { container } = daemon;
  if (container === undefined || loadedVersion(daemon, files) !== undefined) return undefined;
  const series = /^v?(\d+(?:\.\d+)*)/.exec(parseImage(container.image).tag ?? "")?.[1];
  return container.version?.startsWith(`${series}.`) === true ? series : undefined;
}

/** The version in the directory where a tarball was unpacked: `/opt/zookeeper-3.4.6`, or a link to it. */
function unpackedVersion(daemon: DaemonArguments, files: NodeFiles): string | undefined {
  const { target, prefix, home = "", layout, launch } = daemon;
  // `/opt/mesos-1.4.1/build/bin/mesos-agent.sh`
  const named = new RegExp(`^.*/(?:apache-)?${target.program}-\\d[^/]*(?=/)`);
  const [source] = codeOf(launch ?? {}).flatMap((path) => named.exec(path) ?? []);
  const directory = prefix ?? source ?? home;
  const version = /-(\d+(?:\.\d+)+)[^/]*\/?$/.exec(files.resolve(directory) ?? directory)?.[1];
  const products = productVersions(target, layout);
  return version === undefined || products === undefined ? version : entryForVersion(products, version)?.release;
}

/** The version of the library in the daemon's installation: `/opt/kafka/libs/zookeeper-3.5.9.jar`. */
function libraryVersion({ target, layout, prefix, home }: DaemonArguments, files: NodeFiles): string | undefined {
  const ofPackage = /^(\/\w+\/.+)\/bin\//.exec(layout.service.command[0] ?? "")?.[1];
  for (const place of new Set([prefix, home, ofPackage])) {
    if (place === undefined) continue;
    for (const name of libraryFolders.flatMap((folder) => files.list(`${place}/${folder}`))) {
      const version = libraryOf(target).exec(`/${name}`)?.[1];
      if (version !== undefined) return version;
    }
  }
  return undefined;
}

const libraryFolders = ["libs", "lib", ".", "share/java/kafka"];

/** Matches `org.apache.zookeeper-zookeeper-3.6.3.jar` and `libmesos-1.11.0.so`, but not `pulsar-zookeeper-2.8.1.jar`. */
const libraryOf = memoize(({ program }: DaemonTarget) => {
  const name = `(?:lib|${program}-)?${program}(?:-assembly)?`;
  return new RegExp(`[/.:\\s\\0]${name}-(\\d+(?:\\.\\d+)+)[^/:]*\\.(?:jar|so)`);
});

/** The version that the running daemon reports, or else the one in the name of a JAR file that it uses. */
function loadedVersion(daemon: DaemonArguments, files: NodeFiles): string | undefined {
  const { target, process, definedIn = "", launch = {} } = daemon;
  const { version, libraries = [] } = installationOf(process, files) ?? {};
  const listed = codeOf(launch).flatMap((path) =>
    path.endsWith("/*") ? files.list(path.slice(0, -2)).map((name) => `/${name}`) : [path],
  );
  const jars = [...libraries.filter((path) => path.endsWith(".jar")), ...listed, files.read(process ?? definedIn)];
  return version ?? libraryOf(target).exec(jars.join(":"))?.[1];
}

/** Undefined if the daemon didn't respond to the collector. */
function runningVersion(daemon: DaemonArguments, files: NodeFiles): string | undefined {
  const { version } = stateOf(daemon, files);
  const { libraries = [] } = installationOf(daemon.process, files) ?? {};
  return typeof version === "string" ? version : libraryOf(daemon.target).exec(libraries.join(":"))?.[1];
}

/**
 * The version that a package version such as `1.4.1-2.0.1` starts with, if a cluster file can name it. Otherwise, the next
 * supported one.
 */
export const closestVersion = memoizeByText((target: DaemonTarget, version): Version | undefined => {
  if (version === "") return undefined;
  const known = versionsInOrder(target);
  const [withSuffix = "", upstream] = /^(\d+(?:\.\d+)*)(?:-\d+(?:\.\d+){0,2})?/.exec(version) ?? [];
  const accepted = [withSuffix, upstream ?? ""].find((each) => knownVersion(target, each) !== undefined);
  const exact = accepted ?? known.findLast((each) => isVersionOf(version, each));
  if (exact !== undefined || upstream === undefined) return exact;
  return known.find((each) => compareVersions(upstream, each) <= 0) ?? known.at(-1);
});

const versionsInOrder = memoize(({ releases }: DaemonTarget) => [...releases].sort(compareVersions));

export function isVersionOf(version: string, supported: Version): boolean {
  return (
    version === supported ||
    version.startsWith(`${supported}-`) ||
    version.startsWith(`${supported}+`) ||
    version.startsWith(`${supported}.`)
  );
}
