// Looks up the places that the readers recorded for a daemon's settings.
import { listServers } from "../../compiler/record/server-line.ts";
import type { Range, Source, Span } from "../../compiler/text/source.ts";
import { unknownMarker } from "../hosts/syntax/shell-words.ts";
import { traceBack, type Position } from "../hosts/syntax/trace-back.ts";
import type { SettingOrigin, Traced } from "../hosts/syntax/traced.ts";
import type { ImportedDaemon } from "../import/nodes/imported-node.ts";
import type { InferredHost } from "../import/loose-files/read-host.ts";
import { toSpan } from "./source-span.ts";
import { variablesFor } from "./variables.ts";

/** A daemon, and the files that it was read from. */
export interface CheckedDaemon {
  readonly host: InferredHost;
  readonly daemon: ImportedDaemon;
  readonly sourceOf: (path: string) => Source;
}

export interface Place {
  /** The setting's name as the file spells it. It is the value too if the file is named after the setting. */
  readonly name: Span;
  /** It is in a different file from the name if the setting only refers to a variable, as in `${TICK_TIME}`. */
  readonly value: Span;
}

/** The setting that the user wrote, and the position of its value. */
export interface UserSetting {
  readonly origin: SettingOrigin;
  readonly position: Position;
}

/** Undefined if the value is a default, or if no file spells it out. */
export function locateOption(checkedDaemon: CheckedDaemon, option: string): Place | undefined {
  const place = toPlace(checkedDaemon, findOptionSetting(checkedDaemon.daemon, option));
  return place ?? locatePortInServerLine(checkedDaemon, option);
}

/** Without the option, the server's own line has the port, as in `server.1=zk1:2888:3888;2181;2281`. */
export function locatePortInServerLine(checkedDaemon: CheckedDaemon, option: string): Place | undefined {
  if (option !== "clientPort" && option !== "secureClientPort") return undefined;
  const { options, id } = checkedDaemon.daemon;
  const { text: port, traced } = options.get(option) ?? {};
  if (port === undefined || traced !== undefined) return undefined;
  const servers = listServers(options);
  // If no line has the server's ID, as when `myid` is missing, the first line is used, provided that it has the port.
  const line = servers.findLast((server) => server.id === id) ?? servers[0];
  if (line === undefined) return undefined;
  const isBeforeSecurePort = option === "clientPort" && line.secureClient !== undefined;
  const end = isBeforeSecurePort ? line.text.lastIndexOf(";") : line.text.length;
  if (!line.text.endsWith(port, end)) return undefined;
  const span = locateOptionPart(checkedDaemon, line.key, { start: end - port.length, end });
  return span && { name: span, value: span };
}

/** Locates a range of the option's effective value, whose parts can come from different variables or files. */
export function locateOptionPart(checkedDaemon: CheckedDaemon, option: string, range: Range): Span | undefined {
  const { text, traced } = checkedDaemon.daemon.options.get(option) ?? {};
  const position = traced !== undefined && traced.text === text ? traceBack(traced, range) : undefined;
  return position && locatePosition(checkedDaemon, position);
}

/** For a finding that must be reported even if no file spells the option out. */
export function locateOptionOrDaemon(checkedDaemon: CheckedDaemon, option: string): Place {
  const place = locateOption(checkedDaemon, option);
  if (place !== undefined) return place;
  const span = locateDaemon(checkedDaemon);
  return { name: span, value: span };
}

/** For `tickTime` in a container, the variable `ZOO_TICK_TIME` and the position of its value. Undefined for a default. */
export function findOptionSetting(daemon: ImportedDaemon, option: string): UserSetting | undefined {
  const { traced } = daemon.options.get(option) ?? {};
  if (traced === undefined) return undefined;
  // An image can write a fixed value if a variable is set, as Bitnami's does for `serverCnxnFactory` if TLS is enabled. No file
  // of the user has that value, so the variable stands for it.
  const variables = (): readonly string[] => (daemon.container === undefined ? [] : variablesFor(daemon, option));
  return findUserSetting(traced) ?? findNamed(daemon, variables());
}

/** Every line of a properties file that sets the option to a known value. The last one counts. */
export function locateAll(checkedDaemon: CheckedDaemon, option: string): readonly Place[] {
  const lines = checkedDaemon.daemon.traced.properties.get(option) ?? [];
  // The branches of a template have unknown values, and only one of them is used.
  const known = lines.filter(({ text }) => !text.includes(unknownMarker));
  return known.flatMap((line) => toPlace(checkedDaemon, findUserSetting(line)) ?? []);
}

/** The number in `myid`, or the variable from which an image writes that file. */
export function locateId(checkedDaemon: CheckedDaemon): Place | undefined {
  const { daemon } = checkedDaemon;
  const inFile = daemon.traced.id && findUserSetting(daemon.traced.id);
  return toPlace(checkedDaemon, inFile ?? findNamed(daemon, variablesFor(daemon, "myid")));
}

/** Finds the first of these variables, directives or keys of a Compose service that the files set. */
export function locateNames(checkedDaemon: CheckedDaemon, names: readonly string[]): Place | undefined {
  return toPlace(checkedDaemon, findNamed(checkedDaemon.daemon, names));
}

/** Finds the JVM option that starts with this text, such as `-Xmx` or `-Djute.maxbuffer`. */
export function locateJvmOption(checkedDaemon: CheckedDaemon, start: string): Place | undefined {
  const word =
    start === "" ? undefined : checkedDaemon.daemon.traced.jvm.findLast(({ text }) => text.startsWith(start));
  const span = word && locateText(checkedDaemon, word);
  return span && { name: span, value: span };
}

/** Undefined if the heap limit is a default. */
export function locateHeap(checkedDaemon: CheckedDaemon): Place | undefined {
  return locateJvmOption(checkedDaemon, "-Xmx") ?? locateNames(checkedDaemon, ["ZOO_HEAP_SIZE", "ZK_SERVER_HEAP"]);
}

/** The place for a finding about the daemon as a whole: its image, its data directory, or else its first setting. */
export function locateDaemon(checkedDaemon: CheckedDaemon): Span {
  const { host, daemon, sourceOf } = checkedDaemon;
  const image = host.containerName === undefined ? undefined : locateImage(checkedDaemon, daemon.traced.names);
  if (image !== undefined) return image;
  for (const option of [...daemon.target.stateDirectories, ...daemon.options.keys()]) {
    const place = locateOption(checkedDaemon, option);
    if (place !== undefined) return place.name;
  }
  return { source: sourceOf(host.paths[0] ?? host.path), start: 0, end: 0 };
}

/**
 * `keys` are those of a Compose service. For `image: ${ZK_IMAGE}`, `isPart` selects that reference instead of its value in .env.
 */
export function locateImage(checkedDaemon: CheckedDaemon, keys: ReadonlyMap<string, Traced>): Span | undefined {
  const image = keys.get("image") ?? keys.get("build");
  const position = image && traceBack(image, { isPart: true });
  return position && locatePosition(checkedDaemon, position);
}

/** Undefined if none of the user's files has the text. */
export function locateText(checkedDaemon: CheckedDaemon, text: Traced): Span | undefined {
  const position = traceBack(text);
  return position && locatePosition(checkedDaemon, position);
}

function locatePosition({ daemon, sourceOf }: CheckedDaemon, position: Position): Span | undefined {
  const path = daemon.realPathOf?.(position.path);
  return path === undefined ? undefined : toSpan(position, sourceOf(path));
}

function findNamed({ traced }: ImportedDaemon, names: readonly string[]): UserSetting | undefined {
  for (const name of names) {
    const setting = traced.names.get(name);
    const userSetting = setting && findUserSetting(setting);
    if (userSetting !== undefined) return userSetting;
  }
  return undefined;
}

/**
 * An image or a start script passes a value on under its own names, as in `tickTime=$ZOO_TICK_TIME`. `settings` then has
 * `tickTime` and `ZOO_TICK_TIME`, in that order. The user's setting is the first whose name is in one of the user's files, or
 * else the last.
 */
function findUserSetting(written: Traced): UserSetting | undefined {
  const position = traceBack(written);
  if (position === undefined) return undefined;
  const { settings } = position;
  const innermost = settings.at(-1);
  const isNamedByUser = ({ name }: SettingOrigin): boolean => traceBack(name) !== undefined;
  // A file such as /etc/mesos-master/quorum is the setting itself, although its name is in no file's text.
  const origin = innermost?.form === "file" ? innermost : (settings.find(isNamedByUser) ?? innermost);
  return origin && { origin, position };
}

function toPlace(checkedDaemon: CheckedDaemon, userSetting: UserSetting | undefined): Place | undefined {
  const value = userSetting && locatePosition(checkedDaemon, userSetting.position);
  if (userSetting === undefined || value === undefined) return undefined;
  return { name: locateText(checkedDaemon, userSetting.origin.name) ?? value, value };
}
