// Converts a containerized daemon's configuration to host paths, and reports what is lost along with the container.
//
// With `-v /srv/zk:/data`, `dataDir=/data` becomes `dataDir=/srv/zk`. Without that mount, the data would be lost, so an entry in
// `importIssues` asks where to keep it. If the image's `packaging` is "container", mesosc will run the daemon in a container of
// its own, and otherwise from a package.
import { optionIn } from "../../../compiler/catalog/option.ts";
import { inVersionRange, type Version } from "../../../compiler/catalog/version.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { groupBy } from "../../../support/group-by.ts";
import type { Platform } from "../../../compiler/targets/target.ts";
import { collectedPathOf, hostPathOf, type ContainerizedService } from "./containerized-service.ts";
import { ignoresVariable, imageName, versionOfImage } from "./container-images.ts";
import { unknownMarker } from "../syntax/shell-words.ts";
import type { ConfiguredOption, DaemonArguments, ImportIssue } from "../daemon-arguments.ts";

interface ContainerizedDaemon extends ContainerizedService {
  readonly daemon: DaemonArguments;
  /** The file that starts the container. */
  readonly file: string;
  /** The image's version, or else the default. */
  readonly version: Version;
}

/** Options that were mapped to host paths, and reports for those that have no host path. */
interface MovedOptions {
  readonly options: ReadonlyMap<string, ConfiguredOption>;
  readonly importIssues: readonly ImportIssue[];
}

export function withoutContainer(
  daemon: DaemonArguments,
  containerized: ContainerizedService,
  platform: Platform | undefined,
): DaemonArguments {
  const { container, imageFacts, service } = containerized;
  const { target, definedIn: file = "" } = daemon;
  const { image } = container;
  const version = versionOfImage(image, target);
  const inside: ContainerizedDaemon = { ...containerized, daemon, file, version: version ?? target.defaultRelease };
  const given = moveGivenPaths(inside);
  const defaults = moveDefaultPaths(inside);
  const options = new Map([...given.options, ...defaults.options]);
  const ofImage = variablesOfImage(inside);
  const packaged = target.packagings[imageFacts?.packaging ?? ""]?.find((each) => inVersionRange(each, inside.version));
  const layout = packaged ?? daemon.layout;
  // Kafka's start script accepts no remote JMX clients. In the image that replaces it, that takes variables.
  const replacing = Object.entries(layout.service.environment ?? {}).filter(
    ([name]) => daemon.layout.service.environment?.[name] === undefined,
  );
  return {
    ...daemon,
    layout,
    service: service.name === "" ? layout.service.name : service.name,
    options,
    environment: new Map([...replacing, ...daemon.environment].filter(([name]) => !ofImage.names.includes(name))),
    importIssues: [
      ...daemon.importIssues.map((each) => ({ ...each, file: fileOnHost(each.file, inside) })),
      ...(service.importIssues ?? []),
      ...missingVariableFiles(inside),
      ...lostSettings(inside),
      replacedContainer(inside),
      ...missingOnPlatform(inside, platform),
      ...given.importIssues,
      ...defaults.importIssues,
      ...openedPort(options, inside),
      ofImage,
      ignoredVariables(inside),
    ],
    // A user in the container isn't one of the host's users. `--user` is among the lost settings.
    user: undefined,
    prefix: undefined,
    container: {
      image,
      version,
      packaging: imageFacts?.packaging,
      hosts: container.hosts,
      // A running process shows the settings of any image. Otherwise, the facts must be about this very image. `ofAnybody` also
      // matches the images of other owners, whose scripts can differ.
      isKnown:
        daemon.process !== undefined ||
        (imageFacts !== undefined && (imageFacts.ofAnybody !== true || imageFacts.names.includes(imageName(image)))),
    },
  };
}

/**
 * The file to name in a report: the collected copy of a mounted file, or else the file that starts the container. The engine
 * reads an `--env-file` on the host, so that path needs no mapping.
 */
function fileOnHost(path: string, { container, file }: ContainerizedDaemon): string {
  return container.environmentFiles.includes(path) ? path : (collectedPathOf(path, container) ?? file);
}

function missingVariableFiles({ container, files, daemon }: ContainerizedDaemon): readonly ImportIssue[] {
  const reason = `${daemon.target.title} reads variables from this file, but it is missing from the host's files`;
  const missing = container.environmentFiles.filter((path) => files.resolve(path) === undefined);
  return missing.map((file) => ({ names: [file], file, reason }));
}

/** Reports the container settings that a cluster file can't express, under their names in the source files. */
function lostSettings({ container, imageFacts, service, daemon, file }: ContainerizedDaemon): readonly ImportIssue[] {
  const keys = service.compose?.keys ?? [];
  // A Compose key without an equivalent option of `docker run` is one that mesosc doesn't recognize.
  const lost = keys.filter(({ option }) => option === undefined).map(({ name, file }) => ({ name, file }));
  // Outside a container, a daemon has the privileges of `--privileged` and the like anyway. In mesosc's container, it lacks them.
  const options =
    imageFacts?.packaging === "container" ? [...container.unsupported, ...container.privileges] : container.unsupported;
  for (const text of options) {
    const [option = ""] = text.split("=");
    const key = keys.findLast((each) => each.option === option);
    lost.push({ name: (key?.name ?? option) + text.slice(option.length), file: key?.file ?? file });
  }
  return [...groupBy(lost, (each) => each.file)].map(([path, lostInFile]) => {
    const names = [...new Set(lostInFile.map(({ name }) => name))];
    return { names, file: path, reason: `mesosc starts ${daemon.target.title} without ${names.join(", ")}` };
  });
}

function replacedContainer({ container: { image }, imageFacts, daemon, file }: ContainerizedDaemon): ImportIssue {
  const instead =
    imageFacts?.packaging === undefined
      ? "it from a package; install the package and remove the container"
      : `its own container (packaging = ${imageFacts.packaging}); remove the old one`;
  const reason = `${daemon.target.title} runs in a container of ${image.replaceAll(unknownMarker, "…")}, but mesosc starts ${instead}`;
  return { names: [image], file, reason };
}

function missingOnPlatform(
  { imageFacts, file }: ContainerizedDaemon,
  platform: Platform | undefined,
): readonly ImportIssue[] {
  const packaging = imageFacts?.packaging ?? "";
  const missing = platform?.lacks?.[packaging];
  if (platform === undefined || missing === undefined) return [];
  const reason = `packaging = ${packaging} requires ${missing}, which ${platform.title} doesn't have; choose another packaging, or upgrade the operating system`;
  return [{ names: [packaging], file, reason }];
}

/** Maps the paths in explicitly set options to the host. */
function moveGivenPaths(inside: ContainerizedDaemon): MovedOptions {
  const { container, imageFacts, daemon, file } = inside;
  const { target } = daemon;
  const options = new Map<string, ConfiguredOption>();
  const importIssues: ImportIssue[] = [];
  // A path that occurs in the user's variables or arguments was chosen by the user. Any other is the image's default.
  const userTexts = [...container.environment.values(), ...container.words];
  for (const [name, given] of daemon.options) {
    const { text = "" } = given;
    const [, scheme = "", path] = /^(file:\/\/)?(\/[^]*)$/.exec(text) ?? [];
    const outside = path === undefined ? undefined : hostPathOf(path, container);
    const isUnmounted = path !== undefined && outside === undefined;
    const isOfImage = isUnmounted && !userTexts.some((each) => each.includes(text));
    if (isUnmounted && target.stateDirectories.includes(name)) {
      importIssues.push(lostState(name, path, inside));
      // A path that the user chose can be kept on the host, unlike the image's default.
      if (isOfImage) continue;
    }
    // The image's default log directory is dropped without a report, because those logs never outlived a container.
    if (isOfImage && name === "log_dir" && imageFacts?.packaging === "container") continue;
    // The generated container mounts only the daemon's own directories. `outside` has no leading slash if its location is
    // unknown, as in a named volume.
    const isFile = target.options.get(name)?.file === true && given.content === undefined;
    if (isFile && imageFacts?.packaging === "container" && outside?.startsWith("/") === true) {
      const reason = `${name} references ${outside}, which the new ${target.title} container doesn't mount; move the file into /etc/${daemon.layout.service.name}`;
      importIssues.push({ names: [name], file, reason });
    }
    const moved = outside === undefined ? given.text : scheme + outside;
    options.set(name, { ...given, text: moved, file: fileOnHost(given.file, inside) });
  }
  return { options, importIssues };
}

/** Handles unset options whose default path is either mounted from the host or lost with the container. */
function moveDefaultPaths(inside: ContainerizedDaemon): MovedOptions {
  const { container, daemon, file, version } = inside;
  const options = new Map<string, ConfiguredOption>();
  const importIssues: ImportIssue[] = [];
  for (const optionFacts of daemon.target.options.values()) {
    const { name } = optionFacts;
    const path = optionIn(optionFacts, version)?.default;
    if (daemon.options.has(name) || typeof path !== "string" || !path.startsWith("/")) continue;
    // A default directory that is neither mounted nor holds state, such as a cache, can be lost without harm.
    if (!container.mounts.has(path) && !daemon.target.stateDirectories.includes(name)) continue;
    const place = hostPathOf(path, container);
    if (place === undefined) importIssues.push(lostState(name, path, inside));
    else if (place !== path) options.set(name, { text: place, content: undefined, file });
  }
  return { options, importIssues };
}

function lostState(name: string, path: string, { daemon, file }: ContainerizedDaemon): ImportIssue {
  const [first = name] = daemon.target.stateDirectories;
  const into = name === first ? `the new ${name}` : `the new ${name} (${first} if that is unset)`;
  const question = {
    ask: `Where should ${daemon.target.title} keep the data of ${name}`,
    help: `Before the first rollout, copy ${path} from the container to ${into}.`,
  };
  return { names: [name], file, reason: "The directory isn't mounted from the host.", question };
}

/** Reports the daemon's port if the container doesn't publish it. */
function openedPort(
  options: ReadonlyMap<string, ConfiguredOption>,
  { container: { openPorts }, daemon: { target }, file, version }: ContainerizedDaemon,
): readonly ImportIssue[] {
  const name = target.rollout.health?.port ?? "";
  const optionFacts = target.options.get(name);
  const defaultPort = optionFacts === undefined ? undefined : optionIn(optionFacts, version)?.default;
  const port = options.get(name)?.text ?? defaultPort;
  if (port === undefined || openPorts === undefined) return [];
  if (openPorts.some(({ first, last }) => first <= Number(port) && Number(port) <= last)) return [];
  const reason = `port ${String(port)} of ${target.title} is reachable only from other containers, but will be open to all hosts; restrict it with a firewall`;
  return [{ names: [`port ${String(port)}`], file, reason }];
}

function ignoredVariables({ imageFacts, container, file }: ContainerizedDaemon): ImportIssue {
  const names = [...container.environment.keys()].filter((name) => ignoresVariable(imageFacts, name));
  return { names, file, reason: `the image ${container.image} ignores ${formatList(names)}` };
}

function variablesOfImage({ imageFacts, daemon, file }: ContainerizedDaemon): ImportIssue {
  const prefixes = imageFacts?.ownVariables ?? [];
  const names = [...daemon.environment.keys()].filter((name) => prefixes.some((prefix) => name.startsWith(prefix)));
  return { names, file, reason: `mesosc has no setting for ${formatList(names)}, which only the image's scripts read` };
}
