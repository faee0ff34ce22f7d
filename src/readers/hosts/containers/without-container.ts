// Converts a containerized daemon's configuration to host paths, and reports what is lost along with the container.
//
// With `-v /srv/zk:/data`, `dataDir=/data` becomes `dataDir=/srv/zk`. Without that mount, the data would be lost, so an entry in
// `unused` asks where to keep it. `facts` describes a recognized image. If its `packaging` is "container", mesosc will run the
// daemon in a container of its own, and otherwise from a package.
import { optionIn } from "../../../compiler/catalog/option.ts";
import { inVersionRange, type Version } from "../../../compiler/catalog/version.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { groupBy } from "../../../support/group-by.ts";
import type { Platform } from "../../../compiler/targets/target.ts";
import { collectedPathOf, hostPathOf, type ContainedService } from "./contained-service.ts";
import { ignoresVariable, imageName, versionOfImage } from "./container-images.ts";
import { unknownText } from "../syntax/shell-words.ts";
import type { GivenOption, DaemonArguments, Unused } from "../daemon-arguments.ts";

interface ContainedDaemon extends ContainedService {
  readonly daemon: DaemonArguments;
  /** The file that starts the container. */
  readonly file: string;
  /** The image's version, or else the default. */
  readonly version: Version;
}

/** Options that were mapped to host paths, and reports for those that have no host path. */
interface MovedOptions {
  readonly options: ReadonlyMap<string, GivenOption>;
  readonly unused: readonly Unused[];
}

export function withoutContainer(
  daemon: DaemonArguments,
  contained: ContainedService,
  platform: Platform | undefined,
): DaemonArguments {
  const { container, facts, service } = contained;
  const { target, definedIn: file = "" } = daemon;
  const { image } = container;
  const version = versionOfImage(image, target);
  const inside: ContainedDaemon = { ...contained, daemon, file, version: version ?? target.defaultRelease };
  const given = moveGivenPaths(inside);
  const defaults = moveDefaultPaths(inside);
  const options = new Map([...given.options, ...defaults.options]);
  const ofImage = variablesOfImage(inside);
  const packaged = target.packagings[facts?.packaging ?? ""]?.find((each) => inVersionRange(each, inside.version));
  const layout = packaged ?? daemon.layout;
  return {
    ...daemon,
    layout,
    service: service.name === "" ? layout.service.name : service.name,
    options,
    environment: new Map([...daemon.environment].filter(([name]) => !ofImage.names.includes(name))),
    unused: [
      ...daemon.unused.map((each) => ({ ...each, file: fileOnHost(each.file, inside) })),
      ...(service.unused ?? []),
      ...missingVariableFiles(inside),
      ...lostSettings(inside),
      replacedContainer(inside),
      ...missingOnPlatform(inside, platform),
      ...given.unused,
      ...defaults.unused,
      ...openedPort(options, inside),
      ofImage,
      ignoredVariables(inside),
    ],
    // A user in the container isn't one of the host's users. `--user` is among the lost settings.
    user: "root",
    prefix: undefined,
    container: {
      image,
      version,
      packaging: facts?.packaging,
      hosts: container.hosts,
      // A running process shows the settings of any image. Otherwise, the facts must be about this very image. `ofAnybody` also
      // matches the images of other owners, whose scripts can differ.
      isKnown:
        daemon.process !== undefined ||
        (facts !== undefined && (facts.ofAnybody !== true || facts.names.includes(imageName(image)))),
    },
  };
}

/**
 * The file to name in a report: the collected copy of a mounted file, or else the file that starts the container. The engine
 * reads an `--env-file` on the host, so that path needs no mapping.
 */
function fileOnHost(path: string, { container, file }: ContainedDaemon): string {
  return container.environmentFiles.includes(path) ? path : (collectedPathOf(path, container) ?? file);
}

function missingVariableFiles({ container, files, daemon }: ContainedDaemon): readonly Unused[] {
  const reason = `${daemon.target.title} reads variables from this file, but it is missing from the host's files`;
  const missing = container.environmentFiles.filter((path) => files.resolve(path) === undefined);
  return missing.map((file) => ({ names: [file], file, reason }));
}

/** Reports the container settings that a cluster file can't express, under their names in the source files. */
function lostSettings({ container, facts, service, daemon, file }: ContainedDaemon): readonly Unused[] {
  const keys = service.compose?.keys ?? [];
  // A Compose key without an equivalent option of `docker run` is one that mesosc doesn't recognize.
  const lost = keys.filter(({ option }) => option === undefined).map(({ name, file }) => ({ name, file }));
  // Outside a container, a daemon has the privileges of `--privileged` and the like anyway. In mesosc's container, it lacks them.
  const options =
    facts?.packaging === "container" ? [...container.unsupported, ...container.privileges] : container.unsupported;
  for (const text of options) {
    const [option = ""] = text.split("=");
    const key = keys.findLast((each) => each.option === option);
    lost.push({ name: (key?.name ?? option) + text.slice(option.length), file: key?.file ?? file });
  }
  return [...groupBy(lost, (each) => each.file)].map(([path, own]) => {
    const names = [...new Set(own.map(({ name }) => name))];
    return { names, file: path, reason: `mesosc starts ${daemon.target.title} without ${names.join(", ")}` };
  });
}

function replacedContainer({ container: { image }, facts, daemon, file }: ContainedDaemon): Unused {
  const instead =
    facts?.packaging === undefined
      ? "it from a package; install the package and remove the container"
      : `its own container (packaging = ${facts.packaging}); remove the old one`;
  const reason = `${daemon.target.title} runs in a container of ${image.replaceAll(unknownText, "…")}, but mesosc starts ${instead}`;
  return { names: [image], file, reason };
}

function missingOnPlatform({ facts, file }: ContainedDaemon, platform: Platform | undefined): readonly Unused[] {
  const packaging = facts?.packaging ?? "";
  const missing = platform?.lacks?.[packaging];
  if (platform === undefined || missing === undefined) return [];
  const reason = `packaging = ${packaging} requires ${missing}, which ${platform.title} doesn't have; choose another packaging, or upgrade the operating system`;
  return [{ names: [packaging], file, reason }];
}

/** Maps the paths in explicitly set options to the host. */
function moveGivenPaths(inside: ContainedDaemon): MovedOptions {
  const { container, facts, daemon, file } = inside;
  const { target } = daemon;
  const options = new Map<string, GivenOption>();
  const unused: Unused[] = [];
  // A path that occurs in the user's variables or arguments was chosen by the user. Any other is the image's default.
  const userTexts = [...container.environment.values(), ...container.words];
  for (const [name, given] of daemon.options) {
    const { text = "" } = given;
    const [, scheme = "", path] = /^(file:\/\/)?(\/[^]*)$/.exec(text) ?? [];
    const outside = path === undefined ? undefined : hostPathOf(path, container);
    const isUnmounted = path !== undefined && outside === undefined;
    const isOfImage = isUnmounted && !userTexts.some((each) => each.includes(text));
    if (isUnmounted && target.stateDirectories.includes(name)) {
      unused.push(lostState(name, path, inside));
      // A path that the user chose can be kept on the host, unlike the image's default.
      if (isOfImage) continue;
    }
    // The image's default log directory is dropped without a report, because those logs never outlived a container.
    if (isOfImage && name === "log_dir" && facts?.packaging === "container") continue;
    // The generated container mounts only the daemon's own directories. `outside` has no leading slash if its location is
    // unknown, as in a named volume.
    const isFile = target.options.get(name)?.file === true && given.content === undefined;
    if (isFile && facts?.packaging === "container" && outside?.startsWith("/") === true) {
      const reason = `${name} references ${outside}, which the new ${target.title} container doesn't mount; move the file into /etc/${daemon.layout.service.name}`;
      unused.push({ names: [name], file, reason });
    }
    const moved = outside === undefined ? given.text : scheme + outside;
    options.set(name, { ...given, text: moved, file: fileOnHost(given.file, inside) });
  }
  return { options, unused };
}

/** Handles unset options whose default path is either mounted from the host or lost with the container. */
function moveDefaultPaths(inside: ContainedDaemon): MovedOptions {
  const { container, daemon, file, version } = inside;
  const options = new Map<string, GivenOption>();
  const unused: Unused[] = [];
  for (const facts of daemon.target.options.values()) {
    const { name } = facts;
    const path = optionIn(facts, version)?.default;
    if (daemon.options.has(name) || typeof path !== "string" || !path.startsWith("/")) continue;
    // A default directory that is neither mounted nor holds state, such as a cache, can be lost without harm.
    if (!container.mounts.has(path) && !daemon.target.stateDirectories.includes(name)) continue;
    const place = hostPathOf(path, container);
    if (place === undefined) unused.push(lostState(name, path, inside));
    else if (place !== path) options.set(name, { text: place, content: undefined, file });
  }
  return { options, unused };
}

function lostState(name: string, path: string, { daemon, file }: ContainedDaemon): Unused {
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
  options: ReadonlyMap<string, GivenOption>,
  { container: { openPorts }, daemon: { target }, file, version }: ContainedDaemon,
): readonly Unused[] {
  const name = target.rollout.health?.port ?? "";
  const facts = target.options.get(name);
  const defaultPort = facts === undefined ? undefined : optionIn(facts, version)?.default;
  const port = options.get(name)?.text ?? defaultPort;
  if (port === undefined || openPorts === undefined) return [];
  if (openPorts.some(({ first, last }) => first <= Number(port) && Number(port) <= last)) return [];
  const reason = `port ${String(port)} of ${target.title} is reachable only from other containers, but will be open to all hosts; restrict it with a firewall`;
  return [{ names: [`port ${String(port)}`], file, reason }];
}

function ignoredVariables({ facts, container, file }: ContainedDaemon): Unused {
  const names = [...container.environment.keys()].filter((name) => ignoresVariable(facts, name));
  return { names, file, reason: `the image ${container.image} ignores ${formatList(names)}` };
}

function variablesOfImage({ facts, daemon, file }: ContainedDaemon): Unused {
  const prefixes = facts?.ownVariables ?? [];
  const names = [...daemon.environment.keys()].filter((name) => prefixes.some((prefix) => name.startsWith(prefix)));
  return { names, file, reason: `mesosc has no setting for ${formatList(names)}, which only the image's scripts read` };
}
