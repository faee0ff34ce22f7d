// Rewrites a container's `docker run` command so that the importer can read it: with a known image, and with unknown values for
// the variables that the user's files don't determine.
//
//     before   docker run --env=ZOO_MY_ID=1 acme/zk
//     after    docker run --env=ZOO_MY_ID=1 --env=ZOO_SERVERS=<unknownMarker> zookeeper
//
// The result also has the uncertainty "the image is only assumed to work like zookeeper".
import type { Version } from "../../../compiler/catalog/version.ts";
import type { DaemonTarget, ImageFacts, Targets } from "../../../compiler/targets/target.ts";
import { effectiveVariables, hostPathOf, variablesOfImage } from "../../hosts/containers/containerized-service.ts";
import { findImage, parseImage, withVersion } from "../../hosts/containers/container-images.ts";
import { containerIn, projectDirectoryMarker, type Container } from "../../hosts/containers/docker-run.ts";
import type { ImportIssue } from "../../hosts/daemon-arguments.ts";
import { nameOf, type NodeFiles } from "../../hosts/files/node-files.ts";
import type { ServiceDefinition } from "../../hosts/init/service-definition.ts";
import { unknownMarker } from "../../hosts/syntax/shell-words.ts";
import { expandText } from "../../hosts/syntax/shell.ts";
import type { HostReader, ContainerSettings } from "./read-host.ts";
import { findScriptUncertainties, findServiceUncertainties } from "./find-uncertainties.ts";
import { makesDefaultsUnknown, type Uncertainty } from "../../hosts/containers/uncertainty.ts";
import { serverKey } from "../../../compiler/record/server-line.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";

export interface RecognizedService {
  readonly service: ServiceDefinition;
  readonly container: ContainerSettings;
  readonly uncertainties: readonly Uncertainty[];
}

/** Undefined if the service resembles no known image. */
export function rewriteForKnownImage(
  declared: ServiceDefinition,
  files: NodeFiles,
  reader: HostReader,
  ownBuildOf: (image: string) => readonly Uncertainty[],
): RecognizedService | undefined {
  const { targets, stated } = reader;
  const [words = []] = declared.commands;
  const container = containerIn(words, new Map(), files);
  if (container === undefined) return undefined;
  const isKnown = findImage(container.image, targets) !== undefined;
  const named = isKnown ? container.image : similarImage(declared, container, targets);
  const image = named === undefined ? undefined : withStatedVersion(named, stated, targets);
  const known = image === undefined ? undefined : findImage(image, targets);
  if (image === undefined || known === undefined) return undefined;
  const { imageFacts } = known;

  // A ZooKeeper image can have a custom command. Unless that only runs a client, it usually ends with the image's own command. It
  // is therefore dropped below, and only causes uncertainties.
  const command = commandOf(container);
  const replacesScript = imageFacts.writes !== undefined && command !== "";
  if (replacesScript && isClient(command)) return withoutDaemon(declared);
  const keptFiles = findKeptFiles(imageFacts, container, files);
  const mountsConfiguration = keptFiles.mountsConfiguration === true;
  const assumedImage: Uncertainty = {
    cause: "assumed-image",
    reason: `the image is only assumed to work like ${isKnown ? parseImage(image).name : image}`,
  };
  const uncertainties = [
    ...(isKnown && !mayBeOwnBuild(container, imageFacts) ? ownBuildOf(container.image) : [assumedImage]),
    ...(replacesScript ? findScriptUncertainties(container, imageFacts, files, mountsConfiguration) : []),
    ...findServiceUncertainties(declared, container, files),
    ...findUnreadConfiguration(imageFacts, container, files),
  ].map((uncertainty) => withOnlySettings(uncertainty, imageFacts, known.target));
  // The options between `docker run` and the image. `container.words` are those after the image.
  const given = words.slice(2, words.length - container.words.length - 1);
  const options = given.filter((word) => !replacesScript || !word.startsWith("--entrypoint="));
  const mountsIdFile = pathOnHost(idFileOf(imageFacts)?.path ?? "", imageFacts, container, files) !== undefined;
  const computed = [...variablesFromFiles(imageFacts, container), ...variablesFromScript(uncertainties)];
  const unknown = [...unknownDefaults(imageFacts, container, uncertainties, mountsIdFile), ...computed].map(
    (name) => `--env=${name}=${unknownMarker}`,
  );
  const service = {
    ...declared,
    commands: [["docker", "run", ...options, ...unknown, image, ...(replacesScript ? [] : container.words)]],
    // The import's report mentions each service once, so the first uncertainty is enough.
    importIssues: [
      ...(declared.importIssues ?? []),
      ...uncertainties.slice(0, 1).map((uncertainty) => unseenSettings(declared, uncertainty)),
    ],
  };
  const memory = given.findLast((word) => word.startsWith("--memory="))?.slice("--memory=".length);
  return {
    service,
    container: {
      variables: new Map([...container.environment, ...computed.map((name) => [name, unknownMarker] as const)]),
      memory,
      mountsIdFile,
      ...keptFiles,
    },
    uncertainties,
  };
}

/**
 * Podman names a local build `localhost/zookeeper`. `example.com/zookeeper` can be a build or a mirror, and only a variable of the
 * official image shows that it is a mirror.
 */
function mayBeOwnBuild({ image, environment }: Container, { ofAnybody }: ImageFacts): boolean {
  const { registry } = parseImage(image);
  if (registry === undefined || ofAnybody === true || image.split("/").length > 2) return false;
  return registry === "localhost" || !environment.keys().some((name) => name.startsWith("ZOO_"));
}

/** The version that the user states also selects the tag, if the image's tags differ in what they read. */
function withStatedVersion(image: string, stated: ReadonlyMap<string, Version> | undefined, targets: Targets): string {
  const known = findImage(image, targets);
  const version = stated?.get(known?.target.program ?? "");
  return known?.imageFacts.changes === undefined || version === undefined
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
  imageFacts: ImageFacts,
  container: Container,
  files: NodeFiles,
): Pick<ContainerSettings, "keptIdFile" | "keptConfiguration" | "mountsConfiguration"> {
  const [configuration] = Object.keys(imageFacts.writes ?? {});
  if (configuration === undefined || imageFacts.template !== undefined) return {};
  const ifKept = (declared: string): string | undefined => {
    const path = expandPath(declared, imageFacts, container, files);
    const isInVolume = imageFacts.volumes?.some((volume) => path.startsWith(`${volume}/`)) === true;
    return isInVolume || hostPathOf(path, container) !== undefined ? path : undefined;
  };
  const mountsConfiguration = pathOnHost(configuration, imageFacts, container, files) !== undefined;
  return {
    keptIdFile: ifKept(idFileOf(imageFacts)?.path ?? ""),
    keptConfiguration: mountsConfiguration ? undefined : ifKept(configuration),
    mountsConfiguration,
  };
}

function withoutDaemon(declared: ServiceDefinition): RecognizedService {
  return {
    service: { ...declared, commands: [] },
    container: { variables: new Map(), memory: undefined, mountsIdFile: false },
    uncertainties: [],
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
function withOnlySettings(uncertainty: Uncertainty, imageFacts: ImageFacts, target: DaemonTarget): Uncertainty {
  if (uncertainty.settingsWritten === undefined) return uncertainty;
  const ofImage = variablesOfImage(imageFacts);
  const isVariable = (name: string): boolean => ofImage.has(name) || /^(?:ZOO|KAFKA_|JMX)|JVMFLAGS$/.test(name);
  // Options such as `log_dir` exist only in a cluster file.
  const isOption = (name: string): boolean => target.options.has(name) && !name.includes("_");
  const isSetting = (name: string): boolean =>
    name === "myid" || name === serverKey("N") || isOption(name) || isVariable(name);
  const settingsWritten = new Set([...uncertainty.settingsWritten].filter(isSetting));
  const shown = [...settingsWritten].slice(0, 2).map((name) => `\`${name}\``);
  const mentioned = formatList(settingsWritten.size > shown.length ? [...shown, "more"] : shown);
  const reason = settingsWritten.size === 0 ? uncertainty.reason : `${uncertainty.reason}, which may set ${mentioned}`;
  if (settingsWritten.has("myid")) settingsWritten.add(idFileOf(imageFacts)?.variable ?? "myid");
  return { ...uncertainty, reason, settingsWritten };
}

/** The directory of the configuration file keeps its default, so that the daemon is still recognized. */
function variablesFromScript(uncertainties: readonly Uncertainty[]): readonly string[] {
  const names = uncertainties.flatMap((uncertainty) => [...(uncertainty.settingsWritten ?? [])]);
  return names.filter((name) => /^[A-Z]/.test(name) && name !== "ZOO_CONF_DIR" && name !== "ZOOCFGDIR");
}

function unseenSettings({ compose, file = "" }: ServiceDefinition, uncertainty: Uncertainty): ImportIssue {
  const reason = `the service may have more settings, because ${uncertainty.reason}`;
  return { names: [compose?.name ?? ""], file, reason };
}

/** The image writes its configuration only if the host's directory doesn't have one. */
function* findUnreadConfiguration(
  imageFacts: ImageFacts,
  container: Container,
  files: NodeFiles,
): Iterable<Uncertainty> {
  const cause = "unread-configuration";
  if (hostPathOf(imageFacts.template ?? "", container) !== undefined)
    yield { cause, reason: "the template of its configuration is mounted" };
  const [configuration = ""] = Object.keys(imageFacts.writes ?? {});
  const path = pathOnHost(configuration, imageFacts, container, files);
  // A relative mount such as `./conf` starts with `projectDirectoryMarker`. Without it, the path is that in `files`.
  const isMissing = path !== undefined && files.resolve(path.replace(projectDirectoryMarker, "")) === undefined;
  if (isMissing) yield { cause, reason: "its configuration is mounted from the host" };
}

/** Undefined if the file isn't mounted, or is in a named volume, which starts empty. */
function pathOnHost(path: string, imageFacts: ImageFacts, container: Container, files: NodeFiles): string | undefined {
  const outside = hostPathOf(expandPath(path, imageFacts, container, files), container);
  // Only the container engine has the location of a named volume, so it is `unknownMarker`.
  return outside?.startsWith(`${unknownMarker}/`) === true ? undefined : outside;
}

function expandPath(path: string, imageFacts: ImageFacts, { environment }: Container, files: NodeFiles): string {
  return expandText(path, files, effectiveVariables(imageFacts, environment));
}

/** The variables whose defaults may not apply: those for the server's ID and for the list of servers. */
function unknownDefaults(
  imageFacts: ImageFacts,
  container: Container,
  uncertainties: readonly Uncertainty[],
  mountsIdFile: boolean,
): readonly string[] {
  const hasUncertainty = uncertainties.some(makesDefaultsUnknown);
  const id = hasUncertainty || mountsIdFile ? idFileOf(imageFacts)?.variable : undefined;
  const list = hasUncertainty ? listVariableOf(imageFacts) : undefined;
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
function similarImage(declared: ServiceDefinition, container: Container, { daemons }: Targets): string | undefined {
  const { image, environment } = container;
  const { tag = "" } = parseImage(image);
  // ZooKeeper's own versions are 3.x, and those of Confluent Platform go up to 7.x.y.
  const hasVersion = /^(?:3\.\d|[4-7]\.\d+\.\d)/.test(tag) && image.includes("zookeeper");
  for (const target of daemons.values()) {
    const byId = target.images.find((imageFacts) => {
      // Many unrelated images have a variable such as `SERVER_ID`.
      const { variable = "" } = idFileOf(imageFacts) ?? {};
      return variable.startsWith("ZOO") && environment.has(variable);
    });
    if (byId !== undefined) return hasVersion ? `${byId.names[0]}:${tag}` : byId.names[0];
    const byName = image.includes(unknownMarker) ? imageNamedLike(declared, container, target) : undefined;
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
    environmentPrefix !== undefined && environment.keys().some((name) => name.startsWith(environmentPrefix));
  const service = compose?.name.replaceAll("_", "-").replace(/-?\d+$/, "") ?? "";
  const names = images.flatMap((imageFacts) => (imageFacts.ofAnybody === true ? imageFacts.names : []));
  return hasOptions ? names.find((name) => name === service || name === `mesos-${service}`) : undefined;
}

const daemonName = /(?:^|[-_])(?:zookeeper|zk|zoo|mesos[-_]?(?:master|slave|agent)|marathon|chronos)[-_]?\d*$/i;

/** Judges by the name of the image, or by that of the service if the image has none. */
export function seemsToRunDaemon({ compose, commands: [words = []] }: ServiceDefinition): boolean {
  const image = words.slice(2).find((word) => !word.startsWith("--")) ?? "";
  const name = nameOf(parseImage(image).name);
  const isBuilt = name.includes(unknownMarker) || compose?.keys.some((key) => key.name === "build") === true;
  return daemonName.test(isBuilt ? (compose?.name ?? "") : name) && !isClient(words.join(" "));
}
