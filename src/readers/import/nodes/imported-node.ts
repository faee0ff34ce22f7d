// Reads a node from its files: facts about the host, and the daemons on it.
//
// The files come from a backup, from a compile, or from the collector, a script that copies a running host's configuration and
// records its processes under /mesosc.
//
// Suppose that `zk.service` on the node z1 runs /opt/zookeeper-3.8.4/bin/zkServer.sh, and that its zoo.cfg has
// `server.1=z1.example.com:2888:3888`. `readNode` uses the first three files below. The others run once all nodes are read.
//
//     node-facts.ts       reads /etc/os-release and /mesosc/addresses     debian12, 192.0.2.1
//     daemon-version.ts   finds the version, here in the path             3.8.4
//     predecessor.ts      finds what runs the daemon now                  { kind: "service", name: "zk" }
//     identify-hosts.ts   maps names and addresses to nodes               z1.example.com → z1, 192.0.2.1 → z1
//     node-addresses.ts   chooses one of them for each node               192.0.2.1
//     running-names.ts    prefers the name in the server lists            z1.example.com
import { locateExpansionErrors } from "../../hosts/expansion-limit.ts";
import { createNodeFiles, nameOf, type FileStore, type NodeFiles } from "../../hosts/files/node-files.ts";
import type { DaemonArguments } from "../../hosts/daemon-arguments.ts";
import { withVendorProperties } from "../../hosts/read-launch.ts";
import type { ServiceDefinition } from "../../hosts/init/service-definition.ts";
import { daemonsOf, readDaemons } from "../../hosts/read-daemons.ts";
import { inVersionRange, type Version } from "../../../compiler/catalog/version.ts";
import { findOption } from "../../../compiler/link/roles/option-lookup.ts";
import type { Predecessor } from "../../../compiler/record/record.ts";
import type { DaemonTarget, Platform, Targets } from "../../../compiler/targets/target.ts";
import { deployedBackupOf, unreadBackups, type DeployedBackup } from "../settings/backup-settings.ts";
import { firewallIn } from "./deployed-firewall.ts";
import { withImpliedOptions } from "../settings/implied-options.ts";
import { linesWith } from "../report/lines-with.ts";
import { addressesIn, javaVersionIn, knownAddress, platformIn, systemsIn } from "./node-facts.ts";
import { overridingFiles } from "../report/overriding-files.ts";
import {
  isVersionOf,
  findMovingTag,
  findPackageVersion,
  findVersionIfPackaged,
  closestVersion,
  detectVersion,
} from "./daemon-version.ts";
import { predecessorOf } from "./predecessor.ts";
import { separateInstances } from "../roles/separate-instances.ts";
import { unknownServices } from "../report/unknown-services.ts";
import { reportStrayCharacters, unreadFiles, type UnimportedFile } from "../report/unread-files.ts";
import { platformNamed } from "../../../compiler/targets/newer-platform.ts";
import { findCollectionProblem } from "../../hosts/processes/stopped-daemons.ts";
import { parseJavaCommand } from "../../hosts/syntax/java-command.ts";
import { genericLayoutsOf, isJarOf } from "../../hosts/layouts/layouts.ts";
import { matchLayout } from "../../hosts/layouts/match-layout.ts";
import { runningProcesses } from "../../hosts/processes/processes.ts";
import { commandsOf } from "../../hosts/init/start-commands.ts";

/** The files of one node, plus facts from other sources, such as the manifest of a compile. */
export interface NodeSource {
  readonly name: string;
  readonly files: FileStore;
  readonly address?: string | undefined;
  readonly os?: string | undefined;
  /** Keyed by service name. */
  readonly releases?: Readonly<Record<string, Version>>;
  /** Set if only these services count, because the files aren't those of a host. */
  readonly onlyServices?: readonly ServiceDefinition[] | undefined;
}

export interface ImportedDaemon extends DaemonArguments {
  /** Undefined if the files don't state the version. */
  readonly version: Version | undefined;
  /** The installed version, if it is unsupported or incomplete, and `version` is only the closest match. */
  readonly unknownVersion: string | undefined;
  /** Whether the version matches the operating system's package. */
  readonly hasPlatformVersion: boolean;
  /** The major version of the `java` on the host's `PATH`. */
  readonly hostJava: number | undefined;
  /** The line numbers of the options that this version may not support. */
  readonly lines: ReadonlyMap<string, readonly number[]>;
  readonly predecessor: Predecessor | undefined;
  /** Set if mesosc has deployed backups for this service. */
  readonly backup: DeployedBackup | undefined;
  /** Set for a user's own files. Maps a path on the host, as in a recorded position, to the file that was read for it. */
  readonly realPathOf?: (place: string) => string | undefined;
}

export interface ImportedNode {
  readonly name: string;
  readonly address: string | undefined;
  /** All of the host's addresses. */
  readonly addresses: readonly string[];
  /** The contents of `/etc/hosts`, plus the containers' own entries. */
  readonly hostsFile?: string | undefined;
  /** Names that resolve to a loopback address on this host and on another one, so that they identify no host. */
  readonly localNames?: ReadonlySet<string>;
  readonly platform: Platform | undefined;
  /** The name of the operating system, if it is unsupported. */
  readonly unknownSystem?: string | undefined;
  readonly daemons: readonly ImportedDaemon[];
  /** Servers of the same ensemble that share this host. */
  readonly colocated: readonly ImportedDaemon[];
  /** Set if the host has mesosc's firewall, to the cluster's name in its table. */
  readonly firewall?: string | undefined;
  /** Whether the files are the output of a compile, and so describe no running host. */
  readonly isCompiled?: boolean;
  /** Why the collector couldn't see everything that runs. */
  readonly collectionProblem?: string | undefined;
  /** Files and services that import can't use. */
  readonly unread: readonly UnimportedFile[];
}

/** Creates a node that is known only from other nodes' configuration. */
export function nodeWithoutFiles(name: string, address: string | undefined): ImportedNode {
  return { name, address, addresses: [], platform: undefined, daemons: [], colocated: [], unread: [] };
}

export function readNode(source: NodeSource, targets: Targets): ImportedNode {
  return locateExpansionErrors(
    () => readSource(source, targets),
    (path) => ({ path, displayPath: source.name + path }),
  );
}

function readSource(source: NodeSource, targets: Targets): ImportedNode {
  const files = createNodeFiles(source.files);
  const installedVersion = (target: DaemonTarget, service: string): string | undefined =>
    source.releases?.[service] ?? findPackageVersion(files, target);
  const supportedVersion = (target: DaemonTarget, service: string): Version | undefined =>
    closestVersion(target, installedVersion(target, service) ?? "");
  const platform = platformNamed(targets.platforms, source.os ?? "") ?? platformIn(files, targets);
  const detectedVersion =
    source.onlyServices === undefined
      ? readDaemons(files, targets, supportedVersion, platform)
      : daemonsOf(source.onlyServices, { files, targets, version: supportedVersion, platform });
  const services = detectedVersion.map((daemon) =>
    withVersion(daemon, source.releases?.[daemon.service] ?? findVersionIfPackaged(daemon, files), platform, files),
  );
  if (source.onlyServices !== undefined) {
    const unread = unusedSettings(services, files);
    return { ...nodeWithoutFiles(source.name, knownAddress(files, services)), daemons: services, unread };
  }
  const { daemons, duplicates, colocated } = separateInstances(services);
  return {
    name: source.name,
    address: source.address ?? knownAddress(files, daemons),
    addresses: addressesIn(files),
    hostsFile: hostsFileOf(daemons, files),
    platform,
    unknownSystem: platform === undefined ? systemsIn(files)[0]?.join(" ") : undefined,
    daemons,
    colocated,
    firewall: firewallIn(files),
    isCompiled: source.releases !== undefined,
    collectionProblem: findCollectionProblem(files, services),
    unread: [
      ...unknownServices(files, targets, services, platform),
      ...unsupportedProcesses(files, targets),
      ...duplicates.map((daemon) => ({
        path: startLocationOf(daemon),
        reason: `starts ${daemon.target.title} a second time on this node`,
      })),
      ...unusedSettings(daemons, files),
      ...overridingFiles(files, targets, daemons, platform),
      ...unreadFiles(files, targets, [...daemons, ...colocated]),
      ...unreadBackups(daemons, files),
      ...reportStrayCharacters(files),
    ],
  };
}

/** Adds the version, and the other facts of an `ImportedDaemon`. `installed` is the version of the daemon's package, if known. */
function withVersion(
  daemon: DaemonArguments,
  installed: string | undefined,
  platform: Platform | undefined,
  files: NodeFiles,
): ImportedDaemon {
  const platformVersion = platform?.packages?.[daemon.target.program];
  const stated = detectVersion(daemon, files, installed, platformVersion);
  const version = closestVersion(daemon.target, stated ?? "");
  // ZooKeeper 3.3.0 is unsupported, so its `version` is 3.4.5 and its `unknownVersion` is 3.3.0.
  const isAsStated = stated === undefined || version === undefined || isVersionOf(stated, version);
  return {
    ...withImpliedOptions({ ...withVendorProperties(daemon, version), version }, files),
    unknownVersion: isAsStated ? findMovingTag(daemon, files) : stated,
    hasPlatformVersion: version === platformVersion,
    hostJava: javaVersionIn(files),
    lines: linesOfUnknown(daemon, version, files),
    predecessor: predecessorOf(daemon, files, platform),
    backup: deployedBackupOf(daemon, files),
  };
}

function hostsFileOf(daemons: readonly ImportedDaemon[], files: NodeFiles): string {
  const ofContainers = daemons.flatMap(({ container }) => container?.hosts ?? []);
  return [files.read("/etc/hosts") ?? "", ...ofContainers].join("\n");
}

/** The file or service that starts a daemon, for messages. */
export function startLocationOf({ definedIn, service }: ImportedDaemon): string {
  return definedIn ?? `service ${service}`;
}

/** Lists the lines with settings that a cluster file can't express. Entries with a `question` are reported elsewhere. */
function unusedSettings(daemons: readonly ImportedDaemon[], files: NodeFiles): readonly UnimportedFile[] {
  const unread: UnimportedFile[] = [];
  const untracked = files.untracked();
  for (const { importIssues, version } of daemons) {
    for (const { names, file, reason, since, question } of importIssues) {
      const applies = since === undefined || version === undefined || inVersionRange({ since }, version);
      if (names.length === 0 || !applies || question !== undefined) continue;
      unread.push({ path: file, lines: linesWith(names, untracked.read(file) ?? ""), reason });
    }
  }
  return unread;
}

function linesOfUnknown(
  { target, options }: DaemonArguments,
  version: Version | undefined,
  files: NodeFiles,
): ImportedDaemon["lines"] {
  const unknown = [...options].filter(
    ([name]) => findOption(target, version ?? target.defaultRelease, name) === undefined,
  );
  if (unknown.length === 0) return noLines;
  const untracked = files.untracked();
  return new Map(unknown.map(([name, { file }]) => [name, linesWith([name], untracked.read(file) ?? "")]));
}

const noLines: ImportedDaemon["lines"] = new Map();

/** Reports running daemons that mesosc can't manage, such as Mesos tasks and the ZooKeeper server that HBase starts. */
function* unsupportedProcesses(files: NodeFiles, { daemons }: Targets): Iterable<UnimportedFile> {
  for (const id of files.read("/mesosc/tasks")?.match(/\d+/g) ?? [])
    yield { path: `process ${id}`, reason: "it is a Mesos task, which its framework manages" };
  for (const running of runningProcesses(files)) {
    const commands = commandsOf(running, files);
    const java = parseJavaCommand(commands[0]?.words ?? []);
    if (java === undefined) continue;
    const {
      mainClass,
      classpath: [jar = ""],
    } = java;
    for (const target of daemons.values()) {
      const [generic] = genericLayoutsOf(target);
      // The generic layout describes a daemon that is installed at any path. A process that matches it can be imported.
      if (generic === undefined || matchLayout(generic, running, commands) !== undefined) continue;
      const classes = new Map(Object.entries(generic.layout.launch?.unsupportedClasses ?? {}));
      // A command without a main class is `java -jar`.
      const ofJar = isJarOf(jar, target) ? `${nameOf(jar)} has arguments other than a configuration file` : undefined;
      const why = mainClass === undefined ? ofJar : classes.get(mainClass);
      if (why === undefined) continue;
      yield { path: running.file ?? "", reason: `mesosc can't manage this ${target.title}: ${why}` };
    }
  }
}
