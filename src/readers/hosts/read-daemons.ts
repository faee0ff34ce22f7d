// Determines which daemons run on a host, and with which arguments, by reading its files as the start scripts do.
//
// Suppose that zookeeper.service sets `JVMFLAGS=-Xmx2g`, and runs `/opt/zk/bin/zkServer.sh start-foreground`:
//
//     init/              finds the services and their commands   zookeeper
//     find-daemons.ts    matches the commands with layouts       ZooKeeper as a `tarball`, with the prefix /opt/zk
//     read-daemon.ts     reads that layout's files               /opt/zk/conf/zoo.cfg, and `myid` in its dataDir
//     processes/         prefers the values of a running process, if one was collected
//
// The result is one `DaemonArguments`, with the options `dataDir` and `clientPort`, `jvm: ["-Xmx2g"]` and `id: 1`.
import { splitZkUrl } from "../../compiler/catalog/zk-url.ts";
import { listServers } from "../../compiler/record/server-line.ts";
import type { DaemonTarget, LayoutFacts, Platform, Targets } from "../../compiler/targets/target.ts";
import { findDaemons, type KnownVersion, type HostContext } from "./find-daemons.ts";
import { serviceWith, type ServiceDefinition } from "./init/service-definition.ts";
import { fillPath, layoutsOf, startCommandsOf } from "./layouts/layouts.ts";
import type { NodeFiles } from "./files/node-files.ts";
import { runningProcesses } from "./processes/processes.ts";
import type { DaemonArguments } from "./daemon-arguments.ts";
import { isSameDaemon, withProcesses } from "./processes/running.ts";
import { definedServices, hasBootInformation, isDisabled, servicesOn } from "./init/services.ts";
import { withStopped } from "./processes/stopped-daemons.ts";
import { memoize } from "../../support/memoize.ts";
import { memoizeFiles } from "./files/memoize-files.ts";

const wholeSystemFiles = ["/etc/passwd", "/etc/os-release", "/mesosc"];

/**
 * Returns the daemons that start at boot or, if the files don't show that, the daemons that are configured. `version` limits
 * the layouts to those of a known version. Without any, pass `() => undefined`.
 */
export function readDaemons(
  files: NodeFiles,
  targets: Targets,
  version: KnownVersion,
  platform?: Platform,
): readonly DaemonArguments[] {
  const context = { files, targets, version, platform };
  const atBoot = daemonsOf(servicesOn(files, platform), context);
  // The tree can be a copy of a whole system, or a few loose files. These files, or a known platform, indicate the former.
  const isWholeSystem = platform !== undefined || wholeSystemFiles.some((path) => files.resolve(path) !== undefined);
  const definesDaemon = (): boolean => atBoot.length > 0 || daemonsOf(definedServices(files), context).length > 0;
  // In loose files, the start file of an unrelated program doesn't prove that the daemons' start files would be there too.
  const isComplete = hasBootInformation(files) && (isWholeSystem || definesDaemon());
  const services = isComplete ? atBoot : withOthers(atBoot, definedServices(files), context);
  const running = withProcesses(services, findDaemons(runningProcesses(files), context), files);
  // These services have neither a start file nor a process, only a configuration.
  const inferred = isComplete ? usedServers(running, context) : configuredServices(files, targets.daemons.values());
  // `withStopped` sets `state: "stopped"` where the collector's list of processes proves it.
  return withStopped(withoutGeneratedLibrary(withOthers(running, inferred, context)), files);
}

/** The daemons that these services start, whether or not they are enabled or running. */
export function daemonsOf(services: readonly ServiceDefinition[], context: HostContext): readonly DaemonArguments[] {
  return findDaemons(services, context).map(({ daemon }) => daemon);
}

/** Adds the daemons of these services that haven't been found yet. */
function withOthers(
  known: readonly DaemonArguments[],
  services: readonly ServiceDefinition[],
  context: HostContext,
): readonly DaemonArguments[] {
  const others = daemonsOf(services, context).filter((daemon) => !known.some((each) => isSameDaemon(daemon, each)));
  return [...known, ...others];
}

/** Finds local ZooKeeper servers that the host's daemons use. They must be running, even if no file shows what starts them. */
function usedServers(daemons: readonly DaemonArguments[], context: HostContext): readonly ServiceDefinition[] {
  // Reading a file marks it as imported. These reads must not, because the server may turn out to be unused.
  const files = context.files.untracked();
  const targets = [...context.targets.daemons.values()].filter(({ role }) => role === "ensemble");
  return configuredServices(files, targets).filter((service) =>
    daemonsOf([service], { ...context, files }).some((server) => isUsedBy(daemons, server, files)),
  );
}

function isUsedBy(daemons: readonly DaemonArguments[], { options, id }: DaemonArguments, files: NodeFiles): boolean {
  const valuesOf = (name: string): readonly string[] => daemons.flatMap((each) => each.options.get(name)?.text ?? []);
  const used = [...valuesOf("zk"), ...valuesOf("master")].flatMap((url) => splitZkUrl(url)?.servers ?? []);
  const listed = listServers(options).map(({ host }) => host);
  const hostNames = [...valuesOf("ip"), ...valuesOf("hostname"), files.read("/etc/hostname")?.trim()];
  // Any host can have a copy of zoo.cfg. A server also has a `myid`, or is in the list under one of its own names.
  const isServer = id !== undefined || listed.some((host) => hostNames.includes(host));
  return isServer && used.some((server) => listed.includes(server.replace(/:\d+$/, "")));
}

/** Drops the variable that points frameworks to a tarball's libmesos on the same host, because mesosc generates it. */
function withoutGeneratedLibrary(daemons: readonly DaemonArguments[]): readonly DaemonArguments[] {
  const owner = daemons.find(({ layout }) => layout.libmesos !== undefined);
  if (owner === undefined) return daemons;
  const library = fillPath(owner.layout.libmesos ?? "", owner);
  return daemons.map((daemon) => {
    const isOwn = (name: string, value: string): boolean =>
      value === library && daemon.layout.service.environment?.[name] === "{libmesos}";
    return { ...daemon, environment: new Map([...daemon.environment].filter((each) => !isOwn(...each))) };
  });
}

/**
 * Infers services from their configuration files when no start file defines them.
 * Finds the packaged services whose configuration on the host differs from the package's defaults.
 */
function configuredServices(files: NodeFiles, daemons: Iterable<DaemonTarget>): readonly ServiceDefinition[] {
  return [...daemons].flatMap((target) => finderFor(target)(files));
}

const finderFor = memoize((target: DaemonTarget) => memoizeFiles((files) => findServices(target, files)));

function findServices(target: DaemonTarget, files: NodeFiles): readonly ServiceDefinition[] {
  const layouts = layoutsOf(target).map(({ layout }) => layout);
  const installed = layouts.filter((layout) =>
    startCommandsOf(layout).some(([path = ""]) => files.resolve(path) !== undefined),
  );
  // Several packages use the same files in /etc. Prefer the installed package, or else take the first.
  const names = new Map<string, string>();
  for (const layout of [...installed, ...layouts]) {
    const path = customizedFileOf(layout, files);
    if (path !== undefined && !names.has(path)) names.set(path, layout.service.name);
  }
  return [...new Set(names.values())].filter((name) => !isDisabled(files, name)).map((name) => serviceWith({ name }));
}

/**
 * The layout's first file that exists on the host and differs from the packaged default. Only the main instance is searched, for
 * which `{instance}` is empty. A `shared` file, such as /etc/mesos/zk, doesn't show which of several daemons is configured.
 */
function customizedFileOf(layout: LayoutFacts, files: NodeFiles): string | undefined {
  for (const facts of layout.files) {
    const place = facts.path.replace("{instance}", "");
    if (facts.shared === true || facts.link !== undefined || place.includes("{")) continue;
    // If a file has a `layout` of its own ("file-per-option"), its path is a directory, such as /etc/mesos-master.
    const paths = facts.layout === undefined ? [place] : files.list(place).map((name) => `${place}/${name}`);
    const customized = paths.find(
      (path) => files.resolve(path) !== undefined && files.read(path) !== layout.packaged?.[path],
    );
    if (customized !== undefined) return customized;
  }
  return undefined;
}
