// Finds the services that a host runs, however they are started.
//
// Suppose that the enabled unit zk.service has `LimitNOFILE=4096` and `ExecStart=/opt/start.sh`, and that this script exports
// `ZOO_LOG_DIR` and then runs zkServer.sh:
//
//     unit-files.ts       finds the unit, its drop-ins and its link   zk is enabled
//     systemd.ts          reads them as a `ServiceDefinition`         the command /opt/start.sh, and `open_files` 4096
//     this file           adds the services of the other readers      `servicesOn` returns only zk
//     start-commands.ts   follows the commands into scripts           /opt/start.sh, and then zkServer.sh with `ZOO_LOG_DIR`
//
// ../layouts then determines which daemon those commands start.
import { groupBy } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import type { Platform } from "../../../compiler/targets/target.ts";
import { bootCommands, startedService } from "./boot-commands.ts";
import { compose } from "../containers/compose/compose.ts";
import { runit } from "./runit.ts";
import {
  serviceWith,
  type InitReader,
  type ServiceDefinition,
  type ProcessManagerReader,
} from "./service-definition.ts";
import { supervisor } from "./supervisor.ts";
import { systemd } from "./systemd.ts";
import { unitPath } from "./unit-files.ts";
import { sysv } from "./sysv.ts";
import { jobText, upstart } from "./upstart.ts";
import { memoizeFiles } from "../files/memoize-files.ts";
import type { NodeFiles } from "../files/node-files.ts";
import { ownJobOf, ownUnitOf, processesIn } from "../processes/process-facts.ts";

const inits: readonly InitReader[] = [systemd, upstart, sysv];
const processManagers: readonly ProcessManagerReader[] = [{ services: bootCommands }, runit, supervisor, compose];

/** Returns the services that start at boot. If several init systems define one, the first definition with a command wins. */
export function servicesOn(
  files: NodeFiles,
  platform: Pick<Platform, "inits"> = anyPlatform,
): readonly ServiceDefinition[] {
  return servicesWith(platform.inits)(files);
}

/** If the platform is unknown, all init systems are considered. */
const anyPlatform = { inits: { systemd: "", upstart: "" } };

const servicesWith = memoize((known: Platform["inits"]) => memoizeFiles((files) => findServices(files, known)));

function findServices(files: NodeFiles, known: Platform["inits"]): readonly ServiceDefinition[] {
  const initServices = [...enabledServices(files), ...startedManually(files)].filter((service) =>
    runsOn(service, known),
  );
  const starting = [...initServices, ...bootCommands(files)];
  const started = processManagers.flatMap((reader) =>
    starting.flatMap((service) => reader.startedBy?.(service, files) ?? []),
  );
  // Skip the files that a service already references.
  const isStarted = (file = ""): boolean =>
    started.some((each) => each.file === file || each.compose?.files.includes(file) === true) ||
    initServices.some(({ commands }) => commands.some((words) => words.includes(file)));
  return [
    ...firstOfEach(initServices, files),
    ...started,
    ...otherServices(files).filter(({ file }) => !isStarted(file)),
  ];
}

/** Units and jobs that are running but not enabled. */
function startedManually(files: NodeFiles): readonly ServiceDefinition[] {
  const enabled = enabledServices(files);
  return processesIn(files)
    .flatMap((process) => ownServiceOf(process, files) ?? [])
    .filter(({ name, init }) => !enabled.some((service) => service.name === name && service.init === init));
}

/** The definition of the unit or job that exists to run this process. */
export function ownServiceOf(process: string, files: NodeFiles): ServiceDefinition | undefined {
  const unit = ownUnitOf(process, files);
  if (unit !== undefined) return systemd.read(files, unit);
  const job = ownJobOf(process, files);
  return job === undefined ? undefined : upstart.read(files, job);
}

const enabledServices = memoizeFiles((files) => [
  ...definitionsBy(files, (reader) => reader.enabled(files)),
  ...bootCommands(files).flatMap(({ commands }) => commands.flatMap((words) => serviceStartedBy(words, files))),
]);

/** Services that start at boot outside the init system. */
const otherServices = memoizeFiles((files) => processManagers.flatMap((reader) => reader.services(files)));

/** Whether the files show which services are enabled at boot. */
export function hasBootInformation(files: NodeFiles): boolean {
  return enabledNames(files).length > 0;
}

const enabledNames = memoizeFiles((files) => inits.flatMap((reader) => reader.enabled(files)));

/** All defined services, for files that don't show which are enabled, such as those from a configuration management system. */
export const definedServices = memoizeFiles((files: NodeFiles): readonly ServiceDefinition[] =>
  firstOfEach(
    definitionsBy(files, (reader) => reader.defined(files)),
    files,
  ).map((service) => ({ ...service, init: undefined })),
);

function definitionsBy(
  files: NodeFiles,
  namesFor: (reader: InitReader) => readonly string[],
): readonly ServiceDefinition[] {
  return inits.flatMap((reader) => [...new Set(namesFor(reader))].flatMap((name) => reader.read(files, name) ?? []));
}

/** A service that is not enabled, but that a command starts at boot. */
function serviceStartedBy(words: readonly string[], files: NodeFiles): readonly ServiceDefinition[] {
  const name = startedService(words);
  if (name === undefined) return [];
  const defined = definitionsBy(files, () => [name]).filter(({ file }) => file !== undefined);
  return defined.length > 0 ? defined : [serviceWith({ name, init: "other" })];
}

/** Whether the platform starts a service: every init system runs SysV scripts, but systemd ignores upstart's jobs. */
function runsOn({ init }: ServiceDefinition, known: Platform["inits"]): boolean {
  return (init !== "systemd" && init !== "upstart") || Object.hasOwn(known, init);
}

function firstOfEach(found: readonly ServiceDefinition[], files: NodeFiles): readonly ServiceDefinition[] {
  return [...groupBy(found, ({ name }) => name)]
    .filter(([name]) => unitPath(files, name) !== "/dev/null")
    .map(([, definitions]) => definitions.find(({ commands }) => commands.length > 0) ?? definitions[0]);
}

/** Whether a service that the files don't define is masked or disabled. */
export function isDisabled(files: NodeFiles, name: string): boolean {
  return unitPath(files, name) === "/dev/null" || jobText(files, name).includes("\nmanual");
}
