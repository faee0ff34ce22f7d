// Models a daemon in a container: what its image does at startup, and which host files are mounted.
//
// Suppose that a service runs `docker run -e ZOO_MY_ID=2 -v /srv/zk:/data zookeeper:3.9.3`:
//
//     docker-run.ts          parses the command               a `Container`, with its image, variables and mounts
//     container-images.ts    looks the image up in targets/   its `imageFacts`: its command, defaults and generated files
//     this file              simulates the start              `zkServer.sh start-foreground`, /conf/zoo.cfg, and 2 in /data/myid
//     ../read-daemon.ts      reads that like a host           dataDir=/data
//     without-container.ts   maps the paths to the host       dataDir=/srv/zk
//
// Compose files (compose/), manifests (kubernetes/) and scripts (run-script.ts) are first converted to such a command.
import { isSecretVariable } from "../../../compiler/model/unit-directives.ts";
import type { ImageFacts, Targets } from "../../../compiler/targets/target.ts";
import { without } from "../../../support/group-by.ts";
import { findImage, ignoresVariable } from "./container-images.ts";
import { projectDirectoryMarker, traceAssignments, type Container } from "./docker-run.ts";
import { linesOf } from "./image-lists.ts";
import type { ServiceDefinition } from "../init/service-definition.ts";
import type { TracedCommand } from "../init/start-commands.ts";
import { createNodeFiles, nameOf, storeOf, type NodeFiles } from "../files/node-files.ts";
import { expandTraced } from "../syntax/shell.ts";
import { unknownMarker } from "../syntax/shell-words.ts";
import { settingVariable } from "./inspected-containers.ts";
import {
  decoded,
  expanded,
  join,
  replaceAll,
  setting,
  toText,
  type TracedSetting,
  type Traceable,
  type Traced,
} from "../syntax/traced.ts";
import { traceVariables, traceWords } from "../syntax/traced-commands.ts";

/** A service in a container, with the container's view of the file system. */
export interface ContainerizedService {
  readonly container: Container;
  /** Undefined for an unrecognized image. */
  readonly imageFacts: ImageFacts | undefined;
  readonly service: ServiceDefinition;
  readonly files: NodeFiles;
  /** The command with which the container starts. The service has the resulting process instead, if that was collected. */
  readonly startCommand: readonly string[];
}

type Variables = ReadonlyMap<string, TracedSetting>;

/** Expands the container's variables in a string from the image's data. */
type Expand = (text: string) => Traced;

/** `service` starts the container with the command `run`, and `files` are the host's files. */
export function simulateContainerStart(
  container: Container,
  service: ServiceDefinition,
  files: NodeFiles,
  targets: Targets,
  run: TracedCommand = { words: [], variables: [] },
): ContainerizedService {
  const { imageFacts, version = "" } = findImage(container.image, targets) ?? {};
  // `MESOSC_SECRET_…` variables hold the secrets of the unit's own commands. `docker run` doesn't pass them on, so they are
  // copied from the unit, or else the service would lose them.
  const ofUnit = [...service.environment].filter(([name]) => isSecretVariable({ name }));
  const environment = new Map([...effectiveVariables(imageFacts, container.environment), ...ofUnit]);
  const assignments = [...run.variables, ...traceAssignments(container, run.words, files)];
  const ignored = assignments.filter(({ origin }) => ignoresVariable(imageFacts, origin.name.text));
  const assigned = traceVariables(environment, without(assignments, ignored));
  // An image's command can contain its version, as in `/opt/zookeeper-$release/bin/zkServer.sh`.
  const variables = new Map<string, Traceable>([...scriptVariables(assigned, imageFacts), ["release", version]]);
  if (
    imageFacts?.heapVariable !== undefined &&
    !appliesHeapVariable(imageFacts, environment, mountsConfiguration(imageFacts, container, files))
  )
    variables.delete(imageFacts.heapVariable);
  const expand: Expand = (text) => expandTraced(text, files, variables);
  const writtenCommand = commandOf(container, run.words, imageFacts, expand);
  const startCommand = writtenCommand.map(toText);
  const inside = filesInside(container, files, writtenFiles(imageFacts, expand, assigned));
  const started = {
    ...service,
    commands: [startCommand],
    environment,
    traced: { ...service.traced, commands: [writtenCommand], variables: [...assigned.values()], ignored },
    environmentFiles: container.environmentFiles,
    // The image has consumed these variables, so they aren't imported as the daemon's environment.
    commandVariables: new Set([...variablesOfImage(imageFacts), ...optionVariables(imageFacts, assigned).keys()]),
    serviceSettings: serviceSettingsOf(container, service),
  };
  const [[executable, ...words] = []] = service.inspected === undefined ? [] : service.commands;
  if (executable === undefined) return { container, imageFacts, startCommand, service: started, files: inside };
  // The container is running, so its process replaces the simulated command. An entry point can compute settings, such as
  // `MESOS_IP`, so those come from the process too. The executable's directory is part of the image.
  const computed = [...service.environment].filter(([name]) => settingVariable.test(name));
  const running = {
    ...started,
    commands: [[nameOf(executable), ...words]],
    environment: new Map([...environment, ...computed]),
    serviceSettings: new Map([...started.serviceSettings, ...service.serviceSettings]),
  };
  return {
    container,
    imageFacts,
    startCommand,
    service: running,
    files: withCopies(inside, files, service.file ?? ""),
  };
}

/** The container's variables that the image reads, and the image's defaults for the others. */
export function effectiveVariables(
  imageFacts: ImageFacts | undefined,
  given: ReadonlyMap<string, string>,
): ReadonlyMap<string, string> {
  const defaults = Object.entries(imageFacts?.environment ?? {}).filter(([, value]) => value !== "");
  const read = [...given].filter(
    ([name, value]) => !ignoresVariable(imageFacts, name) && (value !== "" || imageFacts?.emptyVariables !== "default"),
  );
  return new Map([...defaults, ...read]);
}

/**
 * Bitnami's scripts leave `JVMFLAGS="-Xms1g -Xmx2g"` alone, but append heap flags from `ZOO_HEAP_SIZE` to `JVMFLAGS=-Xmx2g`.
 * They skip that step if zoo.cfg is mounted. Flags with an unknown part may already contain both sizes.
 */
export function appliesHeapVariable(
  { jvmVariable = "" }: ImageFacts,
  variables: ReadonlyMap<string, string>,
  isConfigurationMounted: boolean,
): boolean {
  const flags = variables.get(jvmVariable) ?? "";
  return !isConfigurationMounted && !/-Xm[xs].*-Xm[xs]/s.test(flags) && !flags.includes(unknownMarker);
}

function mountsConfiguration({ writes = {} }: ImageFacts, container: Container, host: NodeFiles): boolean {
  const [path = ""] = Object.keys(writes);
  return findMountedFile(path, container, host) !== undefined;
}

/** As the scripts of Bitnami's images read a switch. */
export function isSwitchOn(value: string): boolean {
  return /^(?:yes|true|1)$/i.test(value);
}

/** Prefers the files that the collector copied from the root directory of a process. */
function withCopies(inside: NodeFiles, host: NodeFiles, process: string): NodeFiles {
  const root = `/mesosc/roots/${nameOf(process)}`;
  return {
    ...inside,
    read(path) {
      // Reading a mounted file marks it as used.
      const mounted = inside.read(path);
      return host.read(root + path) ?? mounted;
    },
    trace(path) {
      const mounted = inside.trace(path);
      return host.trace(root + path) ?? mounted;
    },
    resolve: (path) => inside.resolve(path) ?? host.resolve(root + path)?.slice(root.length),
    untracked: () => withCopies(inside.untracked(), host.untracked(), process),
  };
}

/** The container can replace the image's command, its arguments, or both. */
function commandOf(
  { entryPoint, words }: Container,
  run: readonly Traced[],
  imageFacts: ImageFacts | undefined,
  expand: Expand,
): readonly Traced[] {
  const start = entryPoint === undefined ? (imageFacts?.command ?? []).map(expand) : [{ text: entryPoint }];
  const rest = words.length === 0 ? (imageFacts?.arguments ?? []).map((text) => ({ text })) : traceWords(words, run);
  return [...start, ...rest];
}

/** The files that the image's scripts write before they start the daemon. */
function writtenFiles(imageFacts: ImageFacts | undefined, expand: Expand, environment: Variables): NodeFiles {
  const options = new Map(
    [...optionVariables(imageFacts, environment)].map(([name, option]) => [option, environment.get(name)]),
  );
  const contents = new Map<string, Traced>();
  for (const [path, lines] of Object.entries(imageFacts?.writes ?? {})) {
    const kept = lines.filter((line) => !options.has(line.split("=")[0] ?? ""));
    // `clientPort=` comes from a variable that isn't set.
    const nonEmptyLines = replaceAll(expand(kept.join("\n")), /^[^=\n]+=$/gm, () => "");
    // The options from variables go only into the first file, which is the main configuration.
    const added = contents.size === 0 ? [...options].map(([option, value = ""]) => join([option, "=", value])) : [];
    contents.set(expand(path).text, join([nonEmptyLines, ...added], "\n"));
  }
  return createWrittenFiles(contents);
}

/** The text of these files has the positions of the variables that it comes from. */
function createWrittenFiles(contents: ReadonlyMap<string, Traced>): NodeFiles {
  const files = createNodeFiles(
    storeOf([...contents].map(([path, { text }]) => ({ kind: "file", path, content: text }))),
  );
  return {
    ...files,
    trace(path) {
      const text = files.read(path);
      return text === undefined ? undefined : decoded(contents.get(files.resolve(path) ?? "") ?? { text }, text);
    },
    untracked: () => createWrittenFiles(contents),
  };
}

/** Maps a variable such as `ZOO_CFG_admin_enableServer` to its option. */
function optionVariables(imageFacts: ImageFacts | undefined, environment: Variables): ReadonlyMap<string, string> {
  const prefix = imageFacts?.optionPrefix;
  if (prefix === undefined) return new Map();
  // `ZOO_CFG_EXTRA` isn't an option named EXTRA. It belongs to the official image, where it holds whole lines.
  const names = [...environment.keys()].filter((name) => name.startsWith(prefix) && name !== `${prefix}EXTRA`);
  return new Map(names.map((name) => [name, name.slice(prefix.length).replaceAll("_", ".")]));
}

/** The variables that the image sets, and those that its command and files use. */
export function variablesOfImage(imageFacts: ImageFacts | undefined): ReadonlySet<string> {
  const { environment = {}, command = [], writes = {} } = imageFacts ?? {};
  const texts = [...command, ...Object.values(writes).flat()];
  const used = texts.flatMap((text) => text.match(/(?<=\$\{?)\w+/g) ?? []);
  return new Set([...Object.keys(environment), ...used]);
}

/** For `restart`, `open_files` and so on, the container takes precedence, but its service can still restart it. */
function serviceSettingsOf(container: Container, service: ServiceDefinition): ReadonlyMap<string, string> {
  const serviceSettings = new Map([...service.serviceSettings, ...container.serviceSettings]);
  const restart = service.serviceSettings.get("restart");
  if (restart !== undefined && serviceSettings.get("restart") === "no") serviceSettings.set("restart", restart);
  return serviceSettings;
}

/** Converts variables as the image's scripts do: a list gets one line per value, and a flag is `true` or empty. */
function scriptVariables(given: Variables, imageFacts: ImageFacts | undefined): Variables {
  const { lists = {}, switches = [] } = imageFacts ?? {};
  const variables = new Map(given);
  for (const [name, { text, origin }] of given) {
    const list = lists[name];
    if (list !== undefined) variables.set(name, setting("variable", origin.name, linesOf(origin.value, list)));
    else if (switches.includes(name)) {
      const value = expanded(origin.value, isSwitchOn(text) ? "true" : "");
      variables.set(name, setting("variable", origin.name, value));
    }
  }
  return variables;
}

/** Maps a path in the container to the host. Returns undefined if the path isn't mounted. */
export function hostPathOf(path: string, { mounts }: Pick<Container, "mounts">): string | undefined {
  const innermostFirst = [...mounts].sort(([left], [right]) => right.length - left.length);
  for (const [inside, outside] of innermostFirst) {
    if (path === inside || path.startsWith(`${inside}/`)) return outside + path.slice(inside.length);
  }
  return undefined;
}

/**
 * Maps a path in the container to the host's collected files. A relative mount such as `./conf` starts with
 * `projectDirectoryMarker`, because its real location is unknown. Without that marker, it is `/conf`, where the collected files
 * have it.
 */
export function collectedPathOf(path: string, container: Container): string | undefined {
  return hostPathOf(path, container)?.replace(projectDirectoryMarker, "");
}

/**
 * The host's file for `path`, or undefined if the image writes it. A file that is missing from a mounted directory is written by
 * the image. But a file that is mounted by itself exists on the real host, even if it wasn't collected.
 */
function findMountedFile(path: string, container: Container, host: NodeFiles): string | undefined {
  const hostPath = collectedPathOf(path, container);
  const isMounted = hostPath !== undefined && (host.resolve(hostPath) !== undefined || container.mounts.has(path));
  return isMounted ? hostPath : undefined;
}

/** Overlays the files mounted from `node` on the files that `image` writes. */
function filesInside(container: Container, node: NodeFiles, image: NodeFiles): NodeFiles {
  const locate = (path: string): { readonly files: NodeFiles; readonly path: string } => {
    if (container.environmentFiles.includes(path)) return { files: node, path };
    const hostPath = findMountedFile(path, container, node);
    return hostPath === undefined ? { files: image, path } : { files: node, path: hostPath };
  };
  function withLocated<Result>(inside: string, read: (files: NodeFiles, path: string) => Result): Result {
    const { files, path } = locate(inside);
    return read(files, path);
  }
  return {
    read: (inside) => withLocated(inside, (files, path) => files.read(path)),
    trace: (inside) => withLocated(inside, (files, path) => files.trace(path)),
    list: (inside) => withLocated(inside, (files, path) => files.list(path)),
    isDirectory: (inside) => withLocated(inside, (files, path) => files.isDirectory(path)),
    resolve: (inside) => withLocated(inside, (files, path) => files.resolve(path)),
    isPrivate: (inside) => withLocated(inside, (files, path) => files.isPrivate(path)),
    untracked: () => filesInside(container, node.untracked(), image.untracked()),
    seen: node.seen,
    strayCharacters: node.strayCharacters,
  };
}
