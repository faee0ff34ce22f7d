// Reads the settings that depend on a daemon's working directory, and those of the generic packaging.
//
// The generic packaging (`custom`) is for an installation that fits no other packaging, and keeps its command. Only it has a
// `launch`, such as `{ classpath: "/srv/zk/app.jar", main_class: "…QuorumPeerMain", working_directory: "/srv/zk" }`.
import type { Version } from "../../compiler/catalog/version.ts";
import { absolutePath, type Launch } from "../../compiler/model/launch.ts";
import { addOption } from "./add-option.ts";
import type { DaemonArguments } from "./daemon-arguments.ts";
import type { DaemonDraft } from "./daemon-draft.ts";
import { resolveOption } from "./resolve-option.ts";
import { fillNames } from "./layouts/layouts.ts";
import { normalize } from "./files/node-files.ts";

/** Paths that don't survive a reboot, and a directory that was deleted while the process ran. */
export const temporaryPath = /^\/(?:var\/)?run(?:\/|$)|^\/tmp(?:\/|$)| \(deleted\)$/;

/** The part of the daemon's `launch` that goes into the cluster file. Undefined unless the packaging is the generic one. */
export function launchToKeep(daemon: DaemonDraft, user: string): Launch | undefined {
  const { layoutMatch, hostFiles } = daemon;
  if (layoutMatch.launch === undefined) return undefined;
  const start = fillNames(layoutMatch.layout.service.command[0] ?? "", layoutMatch);
  // `start` is the script that mesosc generates. If it exists, mesosc has deployed this service, and all settings are deliberate.
  if (hostFiles.resolve(start) !== undefined) return layoutMatch.launch;
  // The new service gets its own configuration file, so that the old installation stays intact.
  const { config_file: _, ...launch } = layoutMatch.launch;
  const directory = launch.working_directory;
  return directory === undefined || canStartIn(directory, user) ? launch : { ...launch, working_directory: "/" };
}

/** `sudo` keeps its caller's working directory, which a service of a different user can't enter. */
function canStartIn(directory: string, user: string): boolean {
  const [, owner = user] = /^\/(?:home\/)?((?<=home\/)[^/]+|root)\/?$/.exec(directory) ?? [];
  return !temporaryPath.test(directory) && (owner === user || user === "root");
}

/** Resolves options such as Pulsar's `dataDir=data/zookeeper` against the working directory. */
export function resolveRelativePaths(daemon: DaemonDraft): void {
  const { layoutMatch, options } = daemon;
  const directory = layoutMatch.command?.directory;
  // A packaged start script may change the directory, so only its process shows the final one.
  if (directory === undefined || (layoutMatch.launch === undefined && daemon.service.isRunning !== true)) return;
  for (const [name, { text = "", file, traced }] of options) {
    if (layoutMatch.target.options.get(name)?.type !== "path" || /^(?:\/|\w+:|$)/.test(text)) continue;
    addOption(daemon, name, normalize(absolutePath(text, directory)), file, traced);
  }
}

/**
 * Keeps the system properties that aren't options in this version as JVM options, because a vendor may have backported them.
 * That applies only to the generic packaging, which can run any build, and for which read-java.ts records `property`.
 */
export function withVendorProperties(daemon: DaemonArguments, version: Version | undefined): DaemonArguments {
  if (daemon.launch === undefined || version === undefined) return daemon;
  const [jvm, options] = [[...daemon.jvm], new Map(daemon.options)];
  for (const [name, given] of [...daemon.options].reverse()) {
    if (given.property === undefined || resolveOption(daemon.target, version, name, given) !== undefined) continue;
    jvm.splice(given.property.index, 0, given.property.word);
    options.delete(name);
  }
  return { ...daemon, jvm, options };
}
