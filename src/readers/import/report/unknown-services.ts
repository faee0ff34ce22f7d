// Finds services that appear to start a supported daemon in an unrecognized way.
//
// For a unit `start-mesos-master.service` with `ExecStart=/opt/bin/launch`, the result has the unit's path, and the reason
// "appears to start Mesos master, but import doesn't recognize the command".
import type { Platform, DaemonTarget, Targets } from "../../../compiler/targets/target.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import { imageName } from "../../hosts/containers/container-images.ts";
import { containerIn } from "../../hosts/containers/docker-run.ts";
import { startedByCompose } from "../../hosts/containers/compose/compose.ts";
import type { ServiceDefinition } from "../../hosts/init/service-definition.ts";
import { nameOf, type NodeFiles } from "../../hosts/files/node-files.ts";
import type { DaemonArguments } from "../../hosts/daemon-arguments.ts";
import { runningProcesses } from "../../hosts/processes/processes.ts";
import { definedServices, hasBootInformation, servicesOn } from "../../hosts/init/services.ts";
import { commandsOf } from "../../hosts/init/start-commands.ts";
import { loadsFirewall } from "../nodes/deployed-firewall.ts";
import type { UnimportedFile } from "./unread-files.ts";

interface NodeContext {
  readonly files: NodeFiles;
  readonly targets: Targets;
  /** The daemons that import recognized. */
  readonly daemons: readonly DaemonArguments[];
  readonly services: readonly ServiceDefinition[];
  /** The images of `daemons`, plus those already reported. An image can appear both as a running container and in a service. */
  readonly seenImages: Set<string>;
}

type Words = readonly string[];

export function unknownServices(
  files: NodeFiles,
  targets: Targets,
  daemons: readonly DaemonArguments[],
  platform: Platform | undefined,
): readonly UnimportedFile[] {
  // `servicesOn` has the services that start at boot. If the files show no enabled service, as a copy of a few files may not,
  // every service that they define counts too.
  const services = [...servicesOn(files, platform)];
  if (!hasBootInformation(files)) services.push(...definedServices(files));
  const seenImages = new Set(daemons.map(({ container }) => imageName(container?.image ?? "")));
  const context = { files, targets, daemons, services, seenImages };
  const unrecognized = [...services, ...runningProcesses(files)].flatMap((service) => unknownIn(service, context));
  return firstOfEach(unrecognized, ({ path, reason }) => path + reason);
}

function unknownIn(service: ServiceDefinition, context: NodeContext): readonly UnimportedFile[] {
  const { files, targets, daemons, services } = context;
  const { name, file: path = name, commands } = service;
  // The service of mesosc's own firewall starts no daemon, and becomes `firewall = nftables`.
  if (loadsFirewall(name, files)) return [];
  // A running container, as `docker inspect` describes it.
  if (service.inspected !== undefined)
    return unknownImages([service.inspected.container.image], context).map((reason) => ({ path, reason }));
  // A service without commands stands for a file that couldn't be read, such as a broken Compose file.
  if (commands.length === 0) return unreadableParts(service);
  const isKnown = daemons.some((each) => each.definedIn === path || each.service === name);
  // A Compose file can define several services.
  const hasOwnFile = services.every((other) => other === service || other.file !== service.file);
  if (isKnown && commands.length === 1 && hasOwnFile) return [];

  const started = commandsOf(service, files, targets).map(({ words }) => words);
  const containers = unknownContainers(service, started, context).map((reason) => ({ path, reason }));
  // Only processes have `isRunning`, which is false if their environment wasn't collected. For a process, only the image is
  // reported here. `unsupportedProcesses` in ../nodes/imported-node.ts reports the other processes that mesosc can't manage.
  const isProcess = service.isRunning !== undefined;
  if (containers.length > 0 || isProcess) return containers;

  const composed = daemonsStartedByCompose(service, files, daemons);
  // The advice to remove the service only fits if it runs no other command.
  if (composed.length > 0 && commands.length === 1) {
    return composed.map(({ target }) => ({
      path,
      reason: `starts ${target.title} with Compose; remove this service, because mesosc generates its own`,
    }));
  }
  return suspectedDaemons(service, started, isKnown, context).map(({ title }) => ({
    path,
    reason: `appears to start ${title}, but import doesn't recognize the command`,
  }));
}

/** Returns a reason for each image that is named after a daemon. */
function unknownContainers(
  { environment }: ServiceDefinition,
  started: readonly Words[],
  context: NodeContext,
): readonly string[] {
  return unknownImages(
    started.flatMap((words) => containerIn(words, environment, context.files)?.image ?? []),
    context,
  );
}

function unknownImages(images: readonly string[], { targets, seenImages }: NodeContext): readonly string[] {
  const reasons: string[] = [];
  for (const image of images.filter((each) => !seenImages.has(imageName(each)))) {
    seenImages.add(imageName(image));
    for (const { title } of daemonsNamed([image], targets))
      reasons.push(`import doesn't recognize how the image ${image} starts ${title}`);
  }
  return reasons;
}

/** The daemons that a service's name and commands suggest. `isKnown` is true if import recognized one of its daemons. */
function suspectedDaemons(
  { name, commands }: ServiceDefinition,
  started: readonly Words[],
  isKnown: boolean,
  { targets, daemons }: NodeContext,
): readonly DaemonTarget[] {
  const words = [name, ...started.flat()];
  const named = daemonsNamed(words, targets);
  // A mere mention inside a word counts only if nothing else explains what the service starts.
  const suspected = isKnown || named.length > 0 ? named : firstMentioned(words, targets);

  // A daemon that import has found on this node is reported only if this service seems to start a second one: its own name or one
  // of its executables is the daemon's name. That proves nothing for a recognized service, or for `rc.local` and cron jobs, which
  // have no name, and may start a service that is defined elsewhere.
  const ownWords = isKnown || name === "" ? [] : [name, ...commands.map(([executable = ""]) => executable)];
  const startedDirectly = daemonsNamed(ownWords, targets);
  const isImported = (target: DaemonTarget): boolean => daemons.some((each) => each.target === target);
  return suspected.filter((target) => startedDirectly.includes(target) || !isImported(target));
}

/** The first daemon whose name occurs in any word. */
function firstMentioned(words: Words, { daemons }: Targets): readonly DaemonTarget[] {
  const text = words.join(" ").toLowerCase();
  return [...daemons.values()].filter(({ program }) => text.includes(program)).slice(0, 1);
}

function daemonsStartedByCompose(
  service: ServiceDefinition,
  files: NodeFiles,
  daemons: readonly DaemonArguments[],
): readonly DaemonArguments[] {
  const started = startedByCompose(service, files);
  return daemons.filter((daemon) =>
    started.some(({ name, file }) => daemon.service === name && daemon.definedIn === file),
  );
}

/** An entry's `names` are its subjects, such as unsupported keys or an unreadable file. Without any, it has nothing to report. */
function unreadableParts({ importIssues = [] }: ServiceDefinition): readonly UnimportedFile[] {
  return importIssues.filter(({ names }) => names.length > 0).map(({ file, reason }) => ({ path: file, reason }));
}

function daemonsNamed(words: readonly string[], { daemons }: Targets): readonly DaemonTarget[] {
  // `./bin/mesos-master.sh`, `start-mesos-master` and the image `mesosphere/mesos-master:1.0.1` are `mesos-master`.
  const names = new Set(words.map((word) => nameOf(word).replace(/^(?:start|run)-|[.:].*/gs, "")));
  return [...daemons.values()].filter((target) => namesOf(target).some((each) => names.has(each)));
}

/** `mesos-agent` and `mesos-slave`. */
const namesOf = memoize(({ name, packagings }: DaemonTarget): readonly string[] => {
  const services = Object.values(packagings).flatMap((layouts) => layouts.map(({ service }) => service.name));
  return [...new Set([name, ...services])];
});
