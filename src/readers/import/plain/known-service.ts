// Rewrites a container's `docker run` command so that the importer can read it: with a known image, and with unknown values for
// the variables that the user's files don't determine.
//
//     before   docker run --env=ZOO_MY_ID=1 acme/zk
//     after    docker run --env=ZOO_MY_ID=1 --env=ZOO_SERVERS=<unknownText> zookeeper
//
// The result also has doubts, which are reasons why the real settings can differ: here, "the image is only assumed to work like
// zookeeper". A doubt's `names` are the settings that a start script may change, and `hidesDefaults` tests whether it makes the
// image's defaults unknown. `facts` is mesosc's data on the image:
//
//     writes      the lines of each file that the image's script generates from variables. The first file is the configuration.
//     template    the template of that configuration, if the image has one
//     changes     how some of its tags differ
//     ofAnybody   whether images with this name behave alike, whoever publishes them
import type { Version } from "../../../compiler/catalog/version.ts";
import type { DaemonTarget, ImageFacts, Targets } from "../../../compiler/targets/target.ts";
import { effectiveVariables, hostPathOf, variablesOfImage } from "../../hosts/containers/contained-service.ts";
import { findImage, parseImage, withVersion } from "../../hosts/containers/container-images.ts";
import { containerIn, copiedDirectory, type Container } from "../../hosts/containers/docker-run.ts";
import type { Unused } from "../../hosts/daemon-arguments.ts";
import { nameOf, type NodeFiles } from "../../hosts/files/node-files.ts";
import type { ServiceDefinition } from "../../hosts/init/service-definition.ts";
import { unknownText } from "../../hosts/syntax/shell-words.ts";
import { expandText } from "../../hosts/syntax/shell.ts";
import type { HostReader, PlainContainer } from "./read-host.ts";
import { findScriptDoubts, findServiceDoubts } from "./find-doubts.ts";
import { hidesDefaults, type Doubt } from "../../hosts/containers/doubt.ts";
import { serverKey } from "../../../compiler/record/server-line.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";

export interface KnownService {
  readonly service: ServiceDefinition;
  readonly container: PlainContainer;
  readonly doubts: readonly Doubt[];
}

/** Undefined if the service resembles no known image. */
export function knownService(
  written: ServiceDefinition,
  files: NodeFiles,
  reader: HostReader,
): KnownService | undefined {
  const { targets, stated } = reader;
  const [words = []] = written.commands;
  const container = containerIn(words, new Map(), files);
  if (container === undefined) return undefined;
  const isKnown = findImage(container.image, targets) !== undefined;
  const named = isKnown ? container.image : similarImage(written, container, targets);
  const image = named === undefined ? undefined : withStatedVersion(named, stated, targets);
  const known = image === undefined ? undefined : findImage(image, targets);
  if (image === undefined || known === undefined) return undefined;
  const { facts } = known;

  // A ZooKeeper image can have a custom command. Unless that only runs a client, it usually ends with the image's own command. It
  // is therefore dropped below, and only causes doubts.
  const command = commandOf(container);
  const replacesScript = facts.writes !== undefined && command !== "";
  if (replacesScript && isClient(command)) return withoutDaemon(written);
  const keptFiles = findKeptFiles(facts, container, files);
  const mountsConfiguration = keptFiles.mountsConfiguration === true;
  const guess: Doubt = {
    cause: "guessed-image",
    reason: `the image is only assumed to work like ${isKnown ? parseImage(image).name : image}`,
  };
  const doubts = [
    ...(isKnown && !mayBeOwnBuild(container, facts) ? [] : [guess]),
    ...(replacesScript ? findScriptDoubts(container, facts, files, mountsConfiguration) : []),
    ...findServiceDoubts(written, container, files),
    ...findUnreadConfiguration(facts, container, files),
  ].map((doubt) => withOnlySettings(doubt, facts, known.target));
  // The options between `docker run` and the image. `container.words` are those after the image.
  const given = words.slice(2, words.length - container.words.length - 1);
  const options = given.filter((word) => !replacesScript || !word.startsWith("--entrypoint="));
  const mountsIdFile = pathOnHost(idFileOf(facts)?.path ?? "", facts, container, files) !== undefined;
  const computed = [...variablesFromFiles(facts, container), ...variablesFromScript(doubts)];
  const unknown = [...unknownDefaults(facts, container, doubts, mountsIdFile), ...computed].map(
    (name) => `--env=${name}=${unknownText}`,
  );
  const service = {
    ...written,
    commands: [["docker", "run", ...options, ...unknown, image, ...(replacesScript ? [] : container.words)]],
    // The import's report mentions each service once, so the first doubt is enough.
    unused: [...(written.unused ?? []), ...doubts.slice(0, 1).map((doubt) => unseenSettings(written, doubt))],
  };
  const memory = given.findLast((word) => word.startsWith("--memory="))?.slice("--memory=".length);
  return {
    service,
    container: {
      variables: new Map([...container.environment, ...computed.map((name) => [name, unknownText] as const)]),
      memory,
      mountsIdFile,
      ...keptFiles,
    },
    doubts,
  };
}

/**
 * Podman names a local build `localhost/zookeeper`. `example.com/zookeeper` can be a build or a mirror, and only a variable of the
 * official image shows that it is a mirror.
 */
function mayBeOwnBuild({ image, environment }: Container, { ofAnybody }: ImageFacts): boolean {
  const { registry } = parseImage(image);
  if (registry === undefined || ofAnybody === true || image.split("/").length > 2) return false;
  return registry === "localhost" || ![...environment.keys()].some((name) => name.startsWith("ZOO_"));
}

/** The version that the user states also selects the tag, if the image's tags differ in what they read. */
function withStatedVersion(image: string, stated: ReadonlyMap<string, Version> | undefined, targets: Targets): string {
  const known = findImage(image, targets);
  const version = stated?.get(known?.target.program ?? "");
  return known?.facts.changes === undefined || version === undefined
    ? image
    : withVersion(image, known.target, version);
}

/** `ZOO_SERVERS` for `ZOO_SERVERS_FILE`. */
function variablesFromFiles({ fileSuffix, writes = {} }: ImageFacts, { environment }: Container): readonly string[] {
  if (fileSuffix === undefined) return [];
  // The value of some variables with this suffix is the path itself.
  const lines = Object.values(writes).flat();
  const names = [...environment.keys()].filter(
    (name) => name.endsWith(fileSuffix) && !lines.some((line) => line.includes(name)),
  );
  return names.map((name) => name.slice(0, -fileSuffix.length));
}

/** An image without a template writes a file only if it is missing, so a volume keeps the first version. */
function findKeptFiles(
  facts: ImageFacts,
  container: Container,
  files: NodeFiles,
): Pick<PlainContainer, "keptIdFile" | "keptConfiguration" | "mountsConfiguration"> {
  const [configuration] = Object.keys(facts.writes ?? {});
  if (configuration === undefined || facts.template !== undefined) return {};
  const ifKept = (written: string): string | undefined => {
    const path = expandPath(written, facts, container, files);
    const isInVolume = facts.volumes?.some((volume) => path.startsWith(`${volume}/`)) === true;
    return isInVolume || hostPathOf(path, container) !== undefined ? path : undefined;
  };
  const mountsConfiguration = pathOnHost(configuration, facts, container, files) !== undefined;
  return {
    keptIdFile: ifKept(idFileOf(facts)?.path ?? ""),
    keptConfiguration: mountsConfiguration ? undefined : ifKept(configuration),
    mountsConfiguration,
  };
}

function withoutDaemon(written: ServiceDefinition): KnownService {
  return {
    service: { ...written, commands: [] },
    container: { variables: new Map(), memory: undefined, mountsIdFile: false },
    doubts: [],
  };
}

function commandOf({ entryPoint = "", words }: Container): string {
  return [entryPoint, ...words].join(" ").trim();
}

const startsServer = /zkServer\.sh|zookeeper-server-start|\/run(?:\.sh)?\b/;

function isClient(command: string): boolean {
  return /zkCli|zookeeper-shell|\bcub /.test(command) && !startsServer.test(command);
}

/** Reduces the words of a script to those that name a setting. */
function withOnlySettings(doubt: Doubt, facts: ImageFacts, target: DaemonTarget): Doubt {
  if (doubt.names === undefined) return doubt;
  const ofImage = variablesOfImage(facts);
  const isVariable = (name: string): boolean => ofImage.has(name) || /^(?:ZOO|KAFKA_|JMX)|JVMFLAGS$/.test(name);
  // Options such as `log_dir` exist only in a cluster file.
  const isOption = (name: string): boolean => target.options.has(name) && !name.includes("_");
  const isSetting = (name: string): boolean =>
    name === "myid" || name === serverKey("N") || isOption(name) || isVariable(name);
  const names = new Set([...doubt.names].filter(isSetting));
  const shown = [...names].slice(0, 2).map((name) => `\`${name}\``);
  const mentioned = formatList(names.size > shown.length ? [...shown, "more"] : shown);
  const reason = names.size === 0 ? doubt.reason : `${doubt.reason}, which may set ${mentioned}`;
  if (names.has("myid")) names.add(idFileOf(facts)?.variable ?? "myid");
  return { ...doubt, reason, names };
}

/** The directory of the configuration file keeps its default, so that the daemon is still recognized. */
function variablesFromScript(doubts: readonly Doubt[]): readonly string[] {
  const names = doubts.flatMap((doubt) => [...(doubt.names ?? [])]);
  return names.filter((name) => /^[A-Z]/.test(name) && name !== "ZOO_CONF_DIR" && name !== "ZOOCFGDIR");
}

function unseenSettings({ compose, file = "" }: ServiceDefinition, doubt: Doubt): Unused {
  const reason = `the service may have more settings, because ${doubt.reason}`;
  return { names: [compose?.name ?? ""], file, reason };
}

/** The image writes its configuration only if the host's directory doesn't have one. */
function* findUnreadConfiguration(facts: ImageFacts, container: Container, files: NodeFiles): Iterable<Doubt> {
  const cause = "unread-configuration";
  if (hostPathOf(facts.template ?? "", container) !== undefined)
    yield { cause, reason: "the template of its configuration is mounted" };
  const [configuration = ""] = Object.keys(facts.writes ?? {});
  const path = pathOnHost(configuration, facts, container, files);
  // A relative mount such as `./conf` starts with the marker `copiedDirectory`. Without it, the path is that in `files`.
  const isMissing = path !== undefined && files.resolve(path.replace(copiedDirectory, "")) === undefined;
  if (isMissing) yield { cause, reason: "its configuration is mounted from the host" };
}

/** Undefined if the file isn't mounted, or is in a named volume, which starts empty. */
function pathOnHost(path: string, facts: ImageFacts, container: Container, files: NodeFiles): string | undefined {
  const outside = hostPathOf(expandPath(path, facts, container, files), container);
  // Only the container engine has the location of a named volume, so it is `unknownText`.
  return outside?.startsWith(`${unknownText}/`) === true ? undefined : outside;
}

function expandPath(path: string, facts: ImageFacts, { environment }: Container, files: NodeFiles): string {
  return expandText(path, files, effectiveVariables(facts, environment));
}

/** The variables whose defaults may not apply: those for the server's ID and for the list of servers. */
function unknownDefaults(
  facts: ImageFacts,
  container: Container,
  doubts: readonly Doubt[],
  mountsIdFile: boolean,
): readonly string[] {
  const hasDoubt = doubts.some(hidesDefaults);
  const id = hasDoubt || mountsIdFile ? idFileOf(facts)?.variable : undefined;
  const list = hasDoubt ? listVariableOf(facts) : undefined;
  return [id, list].filter((name) => name !== undefined).filter((name) => !container.environment.has(name));
}

/** Where the image writes `myid`, and from which variable. */
export function idFileOf({
  writes = {},
}: ImageFacts): { readonly path: string; readonly variable: string } | undefined {
  const [path, lines] = Object.entries(writes).find(([each]) => nameOf(each) === "myid") ?? [];
  const variable = /\w+/.exec(lines?.[0] ?? "")?.[0];
  return path === undefined || variable === undefined ? undefined : { path, variable };
}

export function listVariableOf({ lists = {} }: ImageFacts): string | undefined {
  return Object.keys(lists).find((name) => name.endsWith("SERVERS"));
}

/** Recognizes a copy of a known image. An image's own tag can be the version of anything. */
function similarImage(written: ServiceDefinition, container: Container, { daemons }: Targets): string | undefined {
  const { image, environment } = container;
  const { tag = "" } = parseImage(image);
  // ZooKeeper's own versions are 3.x, and those of Confluent Platform go up to 7.x.y.
  const hasVersion = /^(?:3\.\d|[4-7]\.\d+\.\d)/.test(tag) && image.includes("zookeeper");
  for (const target of daemons.values()) {
    const byId = target.images.find((facts) => {
      // Many unrelated images have a variable such as `SERVER_ID`.
      const { variable = "" } = idFileOf(facts) ?? {};
      return variable.startsWith("ZOO") && environment.has(variable);
    });
    if (byId !== undefined) return hasVersion ? `${byId.names[0]}:${tag}` : byId.names[0];
    const byName = image.includes(unknownText) ? imageNamedLike(written, container, target) : undefined;
    if (byName !== undefined) return byName;
  }
  return undefined;
}

/** `mesos-master` for the service `master1`, if it has a variable for an option of that daemon. */
function imageNamedLike(
  { compose }: ServiceDefinition,
  { environment }: Container,
  { images, environmentPrefix }: DaemonTarget,
): string | undefined {
  const hasOptions =
    environmentPrefix !== undefined && [...environment.keys()].some((name) => name.startsWith(environmentPrefix));
  const service = compose?.name.replaceAll("_", "-").replace(/-?\d+$/, "") ?? "";
  const names = images.flatMap((facts) => (facts.ofAnybody === true ? facts.names : []));
  return hasOptions ? names.find((name) => name === service || name === `mesos-${service}`) : undefined;
}

const daemonName = /(?:^|[-_])(?:zookeeper|zk|zoo|mesos[-_]?(?:master|slave|agent)|marathon|chronos)[-_]?\d*$/i;

/** Judges by the name of the image, or by that of the service if the image has none. */
export function seemsToRunDaemon({ compose, commands: [words = []] }: ServiceDefinition): boolean {
  const image = words.slice(2).find((word) => !word.startsWith("--")) ?? "";
  const name = nameOf(parseImage(image).name);
  const isBuilt = name.includes(unknownText) || compose?.keys.some((key) => key.name === "build") === true;
  return daemonName.test(isBuilt ? (compose?.name ?? "") : name) && !isClient(words.join(" "));
}
