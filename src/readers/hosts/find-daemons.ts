// Finds the daemons that services start, on the host or in containers, and determines how each was installed.
//
// `/opt/zk/bin/zkServer.sh start-foreground` matches the layouts of `debian`, `tarball` and `bigtop`, of which the tarball, with
// the `prefix` /opt/zk, fits best. `java -cp /srv/zk/app.jar …QuorumPeerMain zoo.cfg` gets the generic packaging, which keeps the
// class path and the main class in `launch`.
//
// A layout fits exactly if it would start the daemon in the same way as the host does. Otherwise, it is only the closest one, and
// import asks about the installation.
import type { Version } from "../../compiler/catalog/version.ts";
import type { Platform, DaemonTarget, Targets } from "../../compiler/targets/target.ts";
import { layoutsByDaemon, type BestLayouts } from "./layouts/best-layouts.ts";
import { simulateContainerStart, type ContainerizedService } from "./containers/containerized-service.ts";
import { versionOfImage } from "./containers/container-images.ts";
import { containerIn, type Container } from "./containers/docker-run.ts";
import { explainsProcess, fitsExactly, keepExactFits } from "./layouts/exact-fit.ts";
import type { ServiceDefinition } from "./init/service-definition.ts";
import { commandNames, isGeneratedFile, layoutsOf, instanceLayout, daemonsIn } from "./layouts/layouts.ts";
import { matchLayout, type LayoutMatch } from "./layouts/match-layout.ts";
import { nameOf, type NodeFiles } from "./files/node-files.ts";
import { otherCommands } from "./init/other-commands.ts";
import type { DaemonArguments, ImportIssue } from "./daemon-arguments.ts";
import { readDaemon } from "./read-daemon.ts";
import type { FoundDaemon } from "./processes/running.ts";
import { commandsOf, type StartCommand } from "./init/start-commands.ts";
import { withoutContainer } from "./containers/without-container.ts";
import { memoize } from "../../support/memoize.ts";
import { memoizeFiles } from "./files/memoize-files.ts";
import { matchCommand } from "./layouts/match-command.ts";
import { withReportedSettings } from "./processes/reported-settings.ts";
import { withoutUnknownPaths } from "./unknown-values.ts";

/** Returns the version of a target's daemon in a service, if known. */
export type KnownVersion = (target: DaemonTarget, service: string) => Version | undefined;

/** A host's files, and the known facts about it. */
export interface HostContext {
  readonly files: NodeFiles;
  readonly targets: Targets;
  readonly version: KnownVersion;
  readonly platform: Platform | undefined;
}

/** Where a service's commands run: directly on the host, or in a container with its own files. */
interface Runtime {
  readonly service: ServiceDefinition;
  readonly files: NodeFiles;
  readonly commands: readonly StartCommand[];
  readonly containerized: ContainerizedService | undefined;
}

/** A daemon that a service starts, before one of its layouts is chosen. */
interface StartedDaemon {
  readonly runtime: Runtime;
  readonly layouts: BestLayouts;
  /** The service's other commands. They are reported only with its first daemon. */
  readonly others: readonly ImportIssue[];
}

export function findDaemons(services: readonly ServiceDefinition[], context: HostContext): readonly FoundDaemon[] {
  const all = services
    .flatMap((service) => runtimesOf(service, context))
    .flatMap((runtime) => startedOn(runtime, context));
  // Some packagings are indistinguishable for a master, but the agent and master on a host come from the same package.
  const packagings = new Map<string, string>();
  for (const { layouts } of all) {
    if (layouts.length === 1) packagings.set(layouts[0].target.program, layouts[0].packaging);
  }
  return all.map((started) => readStarted(started, packagings, context));
}

function runtimesOf(service: ServiceDefinition, { files, targets }: HostContext): readonly Runtime[] {
  const inContainer = (container: Container, run?: StartCommand): Runtime => {
    const containerized = simulateContainerStart(container, service, files, targets, run?.traced);
    const commands = commandsOf(containerized.service, containerized.files, targets);
    return { service: containerized.service, files: containerized.files, commands, containerized };
  };
  // This is a running container, which `docker inspect` has described.
  if (service.inspected !== undefined) return [inContainer(service.inspected.container)];
  const onHost: StartCommand[] = [];
  const containers: Runtime[] = [];
  const all = commandsWith(targets)(service)(files);
  for (const command of all) {
    const container = containerIn(command.words, service.environment, files);
    if (container === undefined) onHost.push(command);
    else containers.push(inContainer(container, command));
  }
  if (containers.length === 0) return [{ service, files, commands: all, containerized: undefined }];
  if (onHost.length === 0) return containers;
  return [{ service, files, commands: onHost, containerized: undefined }, ...containers];
}

/** Hosts with the same service share one list of commands, and therefore the same matches. */
const commandsWith = memoize((targets: Targets) =>
  memoize((service: ServiceDefinition) => memoizeFiles((files) => commandsOf(service, files, targets))),
);

function startedOn(runtime: Runtime, context: HostContext): readonly StartedDaemon[] {
  const daemons = layoutsByDaemon(ofImage(layoutMatchesOn(runtime, context), runtime), runtime.files);
  const bestMatches = daemons.map(([first]) => first);
  const left = runtime.commands.filter((command) => !bestMatches.some((daemon) => belongsTo(command, daemon)));
  return daemons.map((layouts, index) => ({
    runtime,
    layouts,
    others: index === 0 ? otherCommands(layouts[0], left) : [],
  }));
}

/**
 * A running Java process fits several layouts. In a container, this prefers those whose start script the image runs, because the
 * layout determines which JVM arguments count as added by the script, and not by the user.
 */
function ofImage(matches: readonly LayoutMatch[], { containerized }: Runtime): readonly LayoutMatch[] {
  if (containerized?.service.isRunning !== true) return matches;
  const started = matches.filter(
    (candidate) => matchCommand(containerized.startCommand, candidate)?.isAtLayoutPath === true,
  );
  return started.length > 0 ? started : matches;
}

/** Whether a command starts the daemon, or is in one of its package's scripts. */
function belongsTo(command: StartCommand, daemon: LayoutMatch): boolean {
  if (command === daemon.command) return true;
  // A package's script stays, with all of its commands. A generated one is replaced, so its other commands would be lost.
  if (command.file === daemon.executablePath && !isGeneratedFile(command.file, daemon)) return true;
  return commandNames(daemon.target).includes(nameOf(command.words[0] ?? ""));
}

function layoutMatchesOn(
  { service, files, commands, containerized }: Runtime,
  context: HostContext,
): readonly LayoutMatch[] {
  const { targets, platform } = context;
  const versionOf = (target: DaemonTarget): Version | undefined =>
    containerized === undefined
      ? context.version(target, service.name)
      : versionOfImage(containerized.container.image, target);
  const possible = daemonsIn(commands, targets)
    .flatMap((target) => layoutsOf(target, versionOf(target)))
    .filter(({ layout: { families } }) => platform === undefined || (families?.includes(platform.family) ?? true));
  // `zookeeper-server` is a package's service, not an instance named `server`.
  const isPackaged = possible.some(({ layout }) => layout.service.name === service.name);
  const layouts = isPackaged ? possible : possible.map((layout) => instanceLayout(layout, service.name, files));
  const matches = layouts.flatMap((layout) => matchLayout(layout, service, commands) ?? []);
  // The paths of an installation in a container don't exist on the host. They can't be checked for an exact fit, and the generic
  // packaging, whose `launch` would keep them, isn't an option.
  return containerized === undefined ? keepExactFits(matches, files) : matches.filter(({ launch }) => !launch);
}

/** `packagings` maps daemons to the packagings that are certain on this host. */
function readStarted(
  { runtime, layouts, others }: StartedDaemon,
  packagings: ReadonlyMap<string, string>,
  { platform, files: hostFiles }: HostContext,
): FoundDaemon {
  const { service, files, commands, containerized } = runtime;
  const fitting = layouts.find(({ target, packaging }) => packagings.get(target.program) === packaging);
  const candidate = chooseVersionRange(fitting ?? layouts[0], layouts, runtime);
  const isPackagingKnown = fitting !== undefined || layouts.every(({ packaging }) => packaging === candidate.packaging);
  const read = (layoutMatch: LayoutMatch, isExact = fitsExactly(layoutMatch, files)): DaemonArguments => {
    const daemon = withReportedSettings(readDaemon(layoutMatch, service, files), hostFiles);
    return { ...daemon, importIssues: [...daemon.importIssues, ...others], isPackagingKnown, fitsExactly: isExact };
  };
  if (containerized !== undefined) {
    // A container has its own files, so the layout of a service on the host doesn't apply.
    const daemon = withoutUnknownPaths(withoutContainer(read(candidate), containerized, platform));
    return { daemon, readAs: () => daemon };
  }
  const daemon = read(candidate);
  return {
    daemon,
    // This is only called if `daemon` is a running process, whose command line often fits several layouts. processes/running.ts
    // pairs the process with its service, and calls this to read it again with that service's layout and prefix.
    readAs({ target, packaging, layout, instance, prefix, definedIn, home }) {
      const known = { target, packaging, layout, instance };
      // If the command line doesn't match that layout, the first match is reused, without its `launch` and `prefix`.
      const running = matchLayout(known, service, commands) ?? { ...candidate, ...known, ...withoutLaunch };
      // If the service's prefix is a link to the directory of the process, the service's spelling is kept.
      const isSamePlace = running.prefix === undefined || running.prefix === files.resolve(prefix ?? "");
      const runningMatch = { ...running, prefix: isSamePlace ? prefix : running.prefix };
      // If the service would start a different installation than the running one, the first reading stays. An inexact one is only
      // assumed, so the service's layout replaces it anyway.
      if (daemon.fitsExactly && !explainsProcess(runningMatch, { definedIn, home }, files)) return daemon;
      // The service has determined the packaging, so it counts as an exact fit if its location is known. A tarball needs a prefix
      // for that, whereas a system package has fixed paths.
      const isLocated = runningMatch.prefix !== undefined || layout.prefix === undefined;
      return read(runningMatch, isLocated);
    },
  };
}

const withoutLaunch = { launch: undefined, jvm: undefined, prefix: undefined, isAtLayoutPath: false } as const;

/**
 * Picks the latest matching version range, unless the daemon depends on an `implied` option of an earlier one. Marathon's package
 * up to 1.4 takes `master` and `zk` from /etc/mesos/zk. If that file exists, and nothing else sets either option, that range
 * is chosen.
 */
function chooseVersionRange(first: LayoutMatch, layouts: BestLayouts, { service, files }: Runtime): LayoutMatch {
  const ranges = layouts.filter(({ target, packaging }) => target === first.target && packaging === first.packaging);
  const last = ranges.at(-1) ?? first;
  const withImplied = ranges.findLast(({ layout }) =>
    layout.implied?.some(({ path }) => files.resolve(path) !== undefined),
  );
  if (withImplied === undefined || withImplied === last) return last;
  const { options } = readDaemon(last, service, files);
  const isSetExplicitly = withImplied.layout.implied?.some(({ option }) => options.has(option)) === true;
  return isSetExplicitly ? last : withImplied;
}
