// Parses `docker run`: the image, and the settings that the container receives from the host. Unrecognized options are reported.
import type { NumberRange } from "../../../compiler/catalog/types/ranges.ts";
import type { NodeFiles } from "../files/node-files.ts";
import { unknownMarker } from "../syntax/shell-words.ts";
import { matchAll, parseAssignment, slice, type TracedSetting, type Traced } from "../syntax/traced.ts";

export interface Container {
  readonly image: string;
  /** Overrides the image's entry point. */
  readonly entryPoint: string | undefined;
  /** The words after the image. */
  readonly words: readonly string[];
  readonly environment: ReadonlyMap<string, string>;
  /** Host files that supply some of the variables. */
  readonly environmentFiles: readonly string[];
  /** Maps directories in the container to their paths on the host, which contain `unknownMarker` if only the engine has them. */
  readonly mounts: ReadonlyMap<string, string>;
  /** Extra lines for the container's `/etc/hosts`. */
  readonly hosts: readonly string[];
  /** `open_files`, `restart` and `stop_timeout`, named as in a cluster file's `service` section. */
  readonly serviceSettings: ReadonlyMap<string, string>;
  /** The ports that other hosts can reach. Undefined if all ports are reachable. */
  readonly openPorts: readonly NumberRange[] | undefined;
  /** Options that a cluster file can't express, without values that could be secret: `--memory=2g`, `--log-opt`. */
  readonly unsupported: readonly string[];
  /** Options that grant privileges which a daemon outside a container has anyway, such as `--privileged`. */
  readonly privileges: readonly string[];
}

export interface RunOption {
  /** The long name, without dashes. */
  readonly name: string;
  /** `true` for a flag. */
  readonly value: string;
  /** As it was typed: `-m`. */
  readonly spelling: string;
  /** With its value: `-m 2g`. */
  readonly text: string;
}

interface SplitOption extends RunOption {
  /** That of the word with its value. */
  readonly index: number;
}

/** The result of the options that have been read so far. */
interface Draft {
  entryPoint: string | undefined;
  readonly mounts: Map<string, string>;
  readonly hosts: string[];
  readonly serviceSettings: Map<string, string>;
}

/** Docker and Podman options that take no value. */
const flags: ReadonlySet<string> = new Set(
  [
    "detach disable-content-trust help init interactive no-healthcheck oom-kill-disable privileged publish-all quiet read-only rm",
    "sig-proxy tty use-api-socket env-host http-proxy no-hosts read-only-tmpfs replace rmi tls-verify unsetenv-all",
  ].flatMap((line) => line.split(" ")),
);

const longNames: Readonly<Record<string, string>> = {
  a: "attach",
  c: "cpu-shares",
  d: "detach",
  e: "env",
  h: "hostname",
  i: "interactive",
  l: "label",
  m: "memory",
  P: "publish-all",
  p: "publish",
  q: "quiet",
  t: "tty",
  u: "user",
  v: "volume",
  w: "workdir",
  net: "network",
};

/** Patterns for the `name=value` options that don't affect the daemon. */
const withoutEffect = [
  // Names and metadata.
  /^(?:name|label|label-file|annotation|cidfile|expose)=/,
  // How the image is pulled.
  /^(?:pull|platform|quiet|disable-content-trust|tls-verify)=/,
  // How the client attaches to the container, and cleans up afterward.
  /^(?:attach|detach|detach-keys|interactive|tty|sig-proxy|init|rm|rmi|replace|help)=/,
  // Logs stay on the host, as they do for generated services.
  /^log-driver=(?:json-file|local|journald)$|^log-opt=(?:max-size|max-file|compress)=/,
  // Generated services have no container health check, and stop with this signal.
  /^no-healthcheck=|^stop-signal=(?:(?:SIG)?TERM|15)$/,
  // These only decide which ports are open.
  /^network=(?:host|bridge|default)$|^publish-all=/,
  // A flag that is turned off.
  /^(?:privileged|read-only|oom-kill-disable)=false$/,
];

const privilege =
  /^(?:privileged|cap-add|device|device-cgroup-rule)=|^(?:pid|ipc|uts|userns|cgroupns)=host$|^security-opt=\w+[=:](?:unconfined|disable)$/;

/** Options whose values are never secret. */
const withPublicValue =
  /^(?:memory.*|cpu.*|publish|network|user|hostname|workdir|ulimit|log-driver|restart|stop-.*|pid|ipc|uts|build)$/;

/** Returns undefined if the command doesn't start a container. `given` is the command's own environment. */
export function containerIn(
  words: readonly string[],
  given: ReadonlyMap<string, string>,
  files: NodeFiles,
): Container | undefined {
  const afterRun = wordsAfterRun(words);
  if (afterRun === undefined) return undefined;
  const { options, rest } = splitOptions(afterRun);
  const [image = "", ...command] = rest;
  return containerWith(options, image, command, environmentOf(options, given, files));
}

export function containerWith(
  options: readonly RunOption[],
  image: string,
  words: readonly string[],
  environment: ReadonlyMap<string, string>,
): Container {
  const openPorts = openPortsOf(options);
  const draft: Draft = { entryPoint: undefined, mounts: new Map(), hosts: [], serviceSettings: new Map() };
  const unsupported: string[] = [];
  const privileges: string[] = [];
  for (const option of options) {
    const setting = `${option.name}=${option.value}`;
    if (readOption(option, draft) || withoutEffect.some((pattern) => pattern.test(setting))) continue;
    // Docker ignores published ports on the host's network.
    if (option.name === "publish" && isOnOtherNetwork(options)) continue;
    const shown = withPublicValue.test(option.name) ? option.text : option.spelling;
    (privilege.test(setting) ? privileges : unsupported).push(shown);
  }
  return {
    ...draft,
    image,
    words,
    environment,
    environmentFiles: valuesOf("env-file", options),
    openPorts,
    unsupported,
    privileges,
  };
}

/** Matches `docker --host unix:///run/docker.sock container run`, but not `docker rm run`. */
export function wordsAfterRun(words: readonly string[]): readonly string[] | undefined {
  const engine = words.findIndex((word) => /(?:^|\/)(?:docker|podman)$/.test(word));
  if (engine < 0) return undefined;
  for (let index = engine + 1; index < words.length; index++) {
    const word = words[index] ?? "";
    if (word === "run") return words.slice(index + 1);
    const isValue = words[index - 1]?.startsWith("-") === true;
    if (!word.startsWith("-") && word !== "container" && !isValue) break;
  }
  return undefined;
}

/** Splits the words into the options and the rest, which starts with the image. */
export function splitOptions(words: readonly string[]): { options: readonly SplitOption[]; rest: readonly string[] } {
  const options: SplitOption[] = [];
  const rest = words.toReversed();
  const add = (option: RunOption): number => options.push({ ...option, index: words.length - rest.length - 1 });
  while (rest.at(-1)?.startsWith("-") === true) {
    const word = rest.pop() ?? "";
    if (word === "--") break;
    const [, spelling = word, attached] = /^(--[^=]+|-[^-])(=[^]*|[^]+)?$/.exec(word) ?? [];
    const typedName = spelling.replace(/^--?/, "");
    const name = Object.hasOwn(longNames, typedName) ? (longNames[typedName] ?? "") : typedName;
    if (flags.has(name) && attached?.startsWith("=") !== true) {
      add({ name, value: "true", spelling, text: spelling });
      // Short options can share a word: `-dit`, `-dp 80:80`.
      if (attached !== undefined) rest.push(`-${attached}`);
    } else if (attached !== undefined) {
      add({ name, value: attached.replace(/^=/, ""), spelling, text: word });
    } else {
      const value = rest.pop() ?? "";
      add({ name, value, spelling, text: `${spelling} ${value}` });
    }
  }
  return { options, rest: rest.reverse() };
}

function valuesOf(name: string, options: readonly RunOption[]): readonly string[] {
  return options.filter((option) => option.name === name).map(({ value }) => value);
}

/** Returns whether the option was fully understood. */
function readOption({ name, value }: RunOption, draft: Draft): boolean {
  switch (name) {
    case "env":
    case "env-file":
      return true;
    case "entrypoint":
      draft.entryPoint = value;
      return true;
    case "add-host":
      draft.hosts.push(value.replace(/^([^:=]+)[:=](.*)$/, "$2 $1"));
      return true;
    case "volume": {
      const [source = "", target = ""] = value.split(":");
      addMount(source, target, draft);
      return true;
    }
    case "mount": {
      const part = (key: string): string => new RegExp(`(?:^|,)(?:${key})=([^,]*)`).exec(value)?.[1] ?? "";
      const source = part("source|src");
      if (source !== "") addMount(source, part("target|destination|dst"), draft);
      return /^(?:bind|volume|)$/.test(part("type")) && part("volume-(?:driver|opt|subpath)") === "";
    }
    case "publish":
      return /^(?:0\.0\.0\.0:)?([\d-]+):\1(?:\/tcp)?$/.test(value);
    default:
      return readServiceSetting(name, value, draft.serviceSettings);
  }
}

/** The directory of a Compose file at the root of a backup. Its files can be read, but its path on the host is unknown. */
export const projectDirectoryMarker = `${unknownMarker}.`;

/** The location of a named volume depends on the engine's configuration, and a relative path on the working directory. */
function addMount(source: string, target: string, { mounts }: Draft): void {
  if (target === "") return;
  const isPath = source.startsWith("/") || source.startsWith(projectDirectoryMarker);
  mounts.set(target.replace(/\/$/, ""), isPath ? source.replace(/\/$/, "") : unknownMarker);
}

/** Reads an option that has an equivalent in the `service` section. Returns whether the equivalent is exact. */
function readServiceSetting(name: string, value: string, serviceSettings: Map<string, string>): boolean {
  const limitOf = (text: string): string => (text === "-1" ? "infinity" : text);
  // Of `soft:hard`, the hard limit counts, as for a running process.
  const openFiles = /^nofile=(?:-?\d+:)?(-1|\d+)/.exec(value)?.[1];
  if (name === "ulimit" && openFiles !== undefined) {
    serviceSettings.set("open_files", limitOf(openFiles));
    return true;
  }
  if (name === "stop-timeout" && /^(?:-1$|[\d.]*[1-9])/.test(value)) {
    serviceSettings.set("stop_timeout", limitOf(value));
    return true;
  }
  if (name === "restart" && /^(?:no|always|unless-stopped|on-failure(?::\d+)?)$/.test(value)) {
    const [policy = "", attempts] = value.split(":");
    serviceSettings.set("restart", policy === "unless-stopped" ? "always" : policy);
    return attempts === undefined;
  }
  return false;
}

/** `--env` overrides `--env-file` regardless of order. A name without a value passes on the command's own variable. */
function environmentOf(
  options: readonly RunOption[],
  given: ReadonlyMap<string, string>,
  files: NodeFiles,
): ReadonlyMap<string, string> {
  const lines = valuesOf("env-file", options).flatMap((path) => readVariableLines(path, files));
  const environment = new Map<string, string>();
  for (const text of [...lines.map((line) => line.text), ...valuesOf("env", options)]) {
    const at = text.indexOf("=");
    const name = at < 0 ? text : text.slice(0, at);
    const value = at < 0 ? given.get(name) : text.slice(at + 1);
    if (value !== undefined) environment.set(name, value);
  }
  return environment;
}

function readVariableLines(path: string, files: NodeFiles): readonly Traced[] {
  const lines = matchAll(files.trace(path) ?? { text: "" }, /^[ \t]*([^\s#=]+(?:=.*)?)$/dgm);
  return Array.from(lines, ([line, unindented = line]) => unindented);
}

/** The assignments in the container's files of variables, and in the words of its `docker run`. */
export function traceAssignments(
  container: Container,
  run: readonly Traced[],
  files: NodeFiles,
): readonly TracedSetting[] {
  const inFiles = container.environmentFiles.flatMap((path) => readVariableLines(path, files));
  const options = run.slice(0, Math.max(0, run.length - container.words.length));
  const inOptions = options.map((word) => slice(word, /^--env=|^-e=?/.exec(word.text)?.[0].length ?? 0));
  return [...inFiles, ...inOptions].flatMap((word) => parseAssignment(word) ?? []);
}

/** Whether the container uses the network of the host or of another container. */
function isOnOtherNetwork(options: readonly RunOption[]): boolean {
  return valuesOf("network", options).some((network) => /^(?:host$|container:|service:)/.test(network));
}

function openPortsOf(options: readonly RunOption[]): readonly NumberRange[] | undefined {
  if (isOnOtherNetwork(options) || valuesOf("publish-all", options).includes("true")) return undefined;
  return valuesOf("publish", options).map((published) => {
    // `127.0.0.1:2182:2181/tcp`, `5050-5051:5050-5051`
    const [, first = "", last = first] = /(?:^|:)(\d+)(?:-(\d+))?(?:\/\w+)?$/.exec(published) ?? [];
    return { first: Number(first), last: Number(last) };
  });
}
