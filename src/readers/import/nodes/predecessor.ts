// Determines what runs an imported daemon, so that the first rollout can hand the daemon over to the generated service.
//
// That is the daemon's predecessor. For a ZooKeeper in the unit `zk.service`, it is `{ kind: "service", name: "zk" }`. If
// /etc/rc.local starts the daemon, it is `{ kind: "process", bootFiles: ["/etc/rc.local"] }`. Only a process that collect.sh has
// recorded adds its main class and its configuration file.
import type { Predecessor } from "../../../compiler/record/record.ts";
import type { Platform } from "../../../compiler/targets/target.ts";
import type { DaemonArguments } from "../../hosts/daemon-arguments.ts";
import { commandNames } from "../../hosts/layouts/layouts.ts";
import { nameOf, type NodeFiles } from "../../hosts/files/node-files.ts";
import {
  readCollectionProblem,
  launcherService,
  ownJobOf,
  processFact,
  wordsIn,
} from "../../hosts/processes/process-facts.ts";
import { runningProcesses } from "../../hosts/processes/processes.ts";

type Launcher = Pick<Predecessor, "kind" | "name">;

/** The result can be the generated service itself, whose name is only known later; see `unlessManaged`. */
export function predecessorOf(
  daemon: DaemonArguments,
  hostFiles: NodeFiles,
  platform: Platform | undefined,
): Predecessor | undefined {
  const files = hostFiles.untracked();
  const launcher = launcherOf(daemon, files, platform);
  if (launcher === undefined) return undefined;
  const words = daemon.process === undefined || daemon.container !== undefined ? [] : wordsIn(daemon.process, files);
  // The init system `other` stands for runit, supervisord, rc.local, cron and containers.
  const startFile =
    daemon.init === "other" && launcher.kind !== "service" && !isOnlyProcess(daemon) ? daemon.definedIn : undefined;
  const composeFiles = runningProcesses(hostFiles).find(({ file }) => file === daemon.commandLineFile)?.inspected
    ?.composeFiles;
  return {
    ...launcher,
    image: daemon.container?.image,
    entryPoint: entryPointIn(words),
    configuration: configurationIn(words, daemon),
    bootFiles: [...new Set([startFile ?? [], composeFiles ?? [], startEntries(daemon, files)].flat())],
  };
}

/** A service with the name of the generated one needs no handover, because the rollout replaces its definition. */
export function unlessManaged(predecessor: Predecessor | undefined, managed: string): Predecessor | undefined {
  return predecessor?.kind === "service" && predecessor.name === managed ? undefined : predecessor;
}

function launcherOf(daemon: DaemonArguments, files: NodeFiles, platform: Platform | undefined): Launcher | undefined {
  const { service, init, definedIn, process, container } = daemon;
  const unit =
    process === undefined || container !== undefined
      ? undefined
      : (processFact(process, "services", files) ?? ownJobOf(process, files));
  const noService: Launcher = { kind: container === undefined ? "process" : "container" };
  // No file defines a service that is only started by name, as with `service zookeeper start` in rc.local.
  if (init === "other")
    return supervisorOf(daemon, files) ?? (definedIn === undefined ? { kind: "service", name: service } : noService);
  // `launcherService` matches units such as sshd and cron, which start processes on behalf of others.
  if (unit !== undefined && !launcherService.test(unit)) return { kind: "service", name: unit };
  if (isOnlyProcess(daemon) || launcherService.test(service)) return noService;
  // The service may be defined, although somebody has started its daemon manually. The process is then in a unit such as
  // sshd, or in none.
  const runsOutsideService = unit !== undefined || (container === undefined && showsUnits(daemon, files, platform));
  if (runsOutsideService && service === daemon.layout.service.name) return noService;
  return definedIn === undefined && init === undefined ? undefined : { kind: "service", name: service };
}

/** Whether the daemon was found only in the collector's records, such as `/mesosc/processes/7`, and no file starts it. */
function isOnlyProcess({ definedIn }: DaemonArguments): boolean {
  return definedIn?.startsWith("/mesosc/") === true;
}

/** Whether the collector would have recorded the unit of the daemon's process. */
function showsUnits({ init, process }: DaemonArguments, files: NodeFiles, platform: Platform | undefined): boolean {
  if (process === undefined || files.resolve("/mesosc/services") === undefined) return false;
  if (init !== "sysv") return init === "systemd";
  // systemd runs a SysV script as a unit, but a host can boot with a different init system than its platform's default.
  const { systemd, upstart } = platform?.inits ?? {};
  return systemd !== undefined && upstart === undefined && readCollectionProblem(files, "units") === undefined;
}

function supervisorOf({ service, definedIn }: DaemonArguments, files: NodeFiles): Launcher | undefined {
  if (definedIn === undefined) return undefined;
  if (nameOf(definedIn) === "run") return { kind: "runit", name: service };
  return files.read(definedIn)?.includes(`[program:${service}]`) === true
    ? { kind: "supervisor", name: service }
    : undefined;
}

/** The main class, the JAR file, the file with Java's arguments, or the executable. */
function entryPointIn(words: readonly string[]): string | undefined {
  const word =
    words.find((each) => /^(?:[a-z]\w*\.)+[A-Z][\w$]*$/.test(each)) ??
    words.find((each, index) => words[index - 1] === "-jar" || each.startsWith("@")) ??
    words[0];
  return word === undefined ? undefined : nameOf(word);
}

/** The last word of the command line, if options were read from that file, as in `java … QuorumPeerMain /etc/zoo.cfg`. */
function configurationIn(words: readonly string[], { options }: DaemonArguments): string | undefined {
  const last = words.at(-1);
  return options.values().some(({ file }) => file === last) ? last : undefined;
}

/** Commands that start other things too. */
const sharedCommand = /^(?:start|java|env|docker|mesos-init-wrapper)$/;

/** `rc.local` and the crontabs, if they start the daemon at boot or as a watchdog. */
function startEntries({ target }: DaemonArguments, files: NodeFiles): readonly string[] {
  const folders = ["/etc/cron.d", "/var/spool/cron", "/var/spool/cron/crontabs"];
  const local = files.resolve("/etc/rc.local") === undefined ? "/etc/rc.d/rc.local" : "/etc/rc.local";
  const all = [
    local,
    "/etc/crontab",
    ...folders.flatMap((folder) => files.list(folder).map((name) => `${folder}/${name}`)),
  ];
  // cron ignores files such as `zookeeper.bak`.
  const paths = all.filter((path) => !/^\/etc\/cron\.d\/.*[^\w-]/.test(path));
  const isStart = (word: string): boolean =>
    !sharedCommand.test(nameOf(word)) && commandNames(target).includes(nameOf(word));
  const startsDaemon = (line: string): boolean =>
    !/^\s*#|\bstatus\b/.test(line) && line.split(/[\s;&|]+/).some(isStart);
  return paths.filter((path) => files.read(path)?.split("\n").some(startsDaemon) === true);
}
