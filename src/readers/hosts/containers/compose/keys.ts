// Translates the keys of a Compose service to `docker run` options. Unrecognized keys are reported.
//
// For example, `volumes: [./data:/data]` in /srv/zk/compose.yaml becomes `--volume=/srv/zk/data:/data`.
import type { NodeFiles } from "../../files/node-files.ts";
import type { Mount } from "../container-spec.ts";
import { parentDirectoryMarker, resolvePath, type ServiceLayer, type Project } from "./project.ts";
import { interpolate, parseVariables } from "./variables.ts";
import { entryOf, fieldsOf, listOf, textOf, textsOf, traceTexts, type YamlEntry } from "./yaml.ts";
import { projectDirectoryMarker } from "../docker-run.ts";
import { unknownMarker } from "../../syntax/shell-words.ts";
import { expanded, join, type Traceable, type Traced } from "../../syntax/traced.ts";

export interface KeyContext {
  readonly layer: ServiceLayer;
  readonly project: Project;
  readonly files: NodeFiles;
  /** Collects the variables that the service uses but that are unset. */
  readonly unset: Set<string>;
  /** Collects the variables of each `env_file`, which the next one can use. */
  readonly fileVariables: Map<string, Traced>;
}

/** Keys that map directly to an option, which the `docker run` parser then handles. */
const optionNames: ReadonlyMap<string, string> = new Map(
  Object.entries({
    cap_add: "cap-add",
    cgroup: "cgroupns",
    "deploy.resources.limits.memory": "memory",
    device_cgroup_rules: "device-cgroup-rule",
    extra_hosts: "add-host",
    "healthcheck.disable": "no-healthcheck",
    hostname: "hostname",
    ipc: "ipc",
    log_driver: "log-driver",
    log_opt: "log-opt",
    "logging.driver": "log-driver",
    "logging.options": "log-opt",
    mem_limit: "memory",
    net: "network",
    network_mode: "network",
    oom_kill_disable: "oom-kill-disable",
    pid: "pid",
    privileged: "privileged",
    read_only: "read-only",
    restart: "restart",
    security_opt: "security-opt",
    stop_grace_period: "stop-timeout",
    stop_signal: "stop-signal",
    user: "user",
    userns_mode: "userns",
    uts: "uts",
    working_dir: "workdir",
  }),
);

/** Keys that don't affect the daemon. */
const withoutEffect = [
  // Names and metadata.
  /^(?:labels|label_file|annotations|expose|deploy\.labels)$/,
  // How the image is pulled.
  /^(?:pull_policy|pull_refresh_after|platform)$/,
  // How Compose attaches to the container.
  /^(?:attach|stdin_open|tty|init)$/,
  // The start order is irrelevant, because the daemons wait for each other.
  /^depends_on$/,
  // `docker compose up` ignores these.
  /^(?:develop$|x-|\w+\.x-)/,
];

/** Returns the options for a key such as `ports` or `ulimits.nofile`, or undefined if the key is unrecognized. */
export function optionsFor(key: string, entry: YamlEntry, context: KeyContext): readonly Traceable[] | undefined {
  const { value } = entry;
  if (withoutEffect.some((pattern) => pattern.test(key))) return [];
  const option = optionNames.get(key);
  if (option !== undefined) return textsOf(value).map((text) => `--${option}=${expand(text, context)}`);
  switch (key) {
    case "environment":
      return traceVariables(entry).flatMap((text) => variableOption(expandTraced(text, context), context));
    case "env_file":
      return listOf(value).flatMap((item) => fileOptions(item, context));
    case "ports":
      return listOf(value).map((port) => `--publish=${expand(shortPort(port), context)}`);
    case "volumes":
      return listOf(value).flatMap((volume) => volumeOptions(volume, context));
    case "devices":
      return listOf(value).map((device) => `--device=${textOf(device) ?? textOf(fieldsOf(device)["source"]) ?? ""}`);
    case "ulimits.nofile":
      return [`--ulimit=nofile=${expand(textOf(value) ?? textOf(fieldsOf(value)["hard"]) ?? "", context)}`];
    case "scale":
    case "deploy.replicas":
      return expand(textOf(value) ?? "", context) === "1" ? [] : undefined;
    default:
      return undefined;
  }
}

export function expand(text: string, context: KeyContext): string {
  return expandTraced({ text }, context).text;
}

export function expandTraced(text: Traced, { layer, unset }: KeyContext): Traced {
  const result = interpolate(text, layer.variables);
  for (const name of result.unset) unset.add(name);
  return result;
}

/** Compose rejects `- NAME: value`. Reading it as it is meant avoids follow-up errors. */
function traceVariables(entry: YamlEntry): readonly Traced[] {
  const { value } = entry;
  return Array.isArray(value) ? value.flatMap((_, index) => traceTexts(entryOf(value, index))) : traceTexts(entry);
}

/** A name without a value passes on a variable of the project. */
function variableOption(entry: Traced, { layer, unset }: KeyContext): readonly Traced[] {
  if (entry.text.includes("=")) return [join(["--env=", entry])];
  const value = layer.variables.get(entry.text);
  if (value !== undefined) return [join(["--env=", entry, "=", expanded(entry, value)])];
  unset.add(entry.text);
  return [];
}

/** Unlike `docker run`, Compose interprets quotes, comments and variables in these files, so the parsed values follow as `--env`. */
function fileOptions(item: unknown, context: KeyContext): readonly Traceable[] {
  const { required, format } = fieldsOf(item);
  const path = resolvePath(expand(variableFileIn(item), context), context.layer.folder);
  const text = context.files.trace(path);
  if (text === undefined && required === false) return [];
  if (format === "raw") return [`--env-file=${path}`];
  // Compose reads an `env_file` only after it has merged all includes. Its values therefore use the project's variables, and not
  // `layer.variables`, which also has the `.env` of an included file.
  const { variables, unset } = parseVariables(text ?? { text: "" }, context.project.variables, context.fileVariables);
  for (const [name, { origin }] of variables) context.fileVariables.set(name, origin.value);
  for (const name of unset) context.unset.add(name);
  return [
    `--env-file=${path}`,
    ...variables.values().map(({ origin }) => join(["--env=", origin.name, "=", origin.value])),
  ];
}

/** The path in an item of `env_file`, as it is written. */
export function variableFileIn(item: unknown): string {
  return textOf(fieldsOf(item)["path"] ?? item) ?? "";
}

/** Returns the short syntax, `127.0.0.1:2182:2181/tcp`, even for a port in the long syntax. */
export function shortPort(port: unknown): string {
  const { host_ip: address, published, target = port, protocol } = fieldsOf(port);
  const parts = [address, published, target].flatMap((part) => textOf(part) ?? []);
  return parts.join(":") + (protocol === undefined ? "" : `/${textOf(protocol) ?? ""}`);
}

/** Only a path that the files spell out is known. The engine decides where a volume is. */
function volumeOptions(volume: unknown, context: KeyContext): readonly string[] {
  const { type, source, target, volume: details } = fieldsOf(volume);
  if (textOf(type) === "tmpfs") return [`--tmpfs=${textOf(target) ?? ""}`];
  const sourceText = textOf(volume) ?? `${textOf(source) ?? ""}:${textOf(target) ?? ""}`;
  const { text, unset } = interpolate(sourceText, context.layer.variables);
  const [from = "", to] = text.split(":");
  // Without a source, the volume belongs to this one container.
  if (unset.length === 0 && (to === undefined || from === "")) return [];
  const path = type === "bind" || /^[./]/.test(from) ? from : boundDirectory(from, context);
  const { folder } = context.layer;
  // With `subpath`, only a part of the volume is mounted, so the volume's own directory isn't the source.
  if (fieldsOf(details)["subpath"] !== undefined) return [`--volume=${unknownMarker}:${to ?? from}`];
  return [
    `--volume=${unset.length === 0 && path !== undefined ? sourceOnHost(path, folder) : unknownMarker}:${to ?? from}`,
  ];
}

/**
 * `./data` in the folder /srv/zk is `/srv/zk/data`. The folder `/` means that the Compose file is at the root of a copy, whose
 * place on the host is unknown. The result then starts with `projectDirectoryMarker`: its files can be read, but its real
 * path is unknown.
 */
function sourceOnHost(path: string, folder: string): string {
  if (path.startsWith("~")) return unknownMarker;
  if (path.startsWith("/") || folder !== "/") return resolvePath(path, folder);
  return projectDirectoryMarker + resolvePath(path, folder);
}

/** See `Mount.resolvedSource`. Undefined if the source needs no resolving, or can't be resolved. */
export function resolveSource({ kind, source = "" }: Mount, folder: string, context: KeyContext): string | undefined {
  const { project, layer } = context;
  if (kind === "temporary" || source.includes(unknownMarker)) return undefined;
  const path = kind === "host-path" ? source : boundDirectory(source, context);
  if (path !== undefined) {
    if (/^(?:[~/]|[A-Za-z]:)/.test(path)) return path;
    return `.${resolvePath(path, folder)}`.replaceAll(`/${parentDirectoryMarker}`, "/..");
  }
  // Compose prefixes the key with the project's name, unless the volume is external or has a `name`.
  const { external = false, name = fieldsOf(external)["name"] } = project.volumes.get(source) ?? {};
  const { text, unset } = interpolate(textOf(name) ?? (external === false ? "" : source), layer.variables);
  // Swarm expands a template such as `{{.Service.Name}}` for each container.
  if (text.includes("{{")) return unknownMarker;
  return text === "" || unset.length > 0 || text.includes(unknownMarker) ? undefined : `the volume ${text}`;
}

/** The directory of a named volume that only binds a directory of the host. */
function boundDirectory(name: string, { project, layer }: KeyContext): string | undefined {
  const { driver = "local", driver_opts: driverOptions } = project.volumes.get(name) ?? {};
  const { o: mountOptions, device } = fieldsOf(driverOptions);
  if (driver !== "local" || !/\br?bind\b/.test(textOf(mountOptions) ?? "")) return undefined;
  const { text, unset } = interpolate(textOf(device) ?? "", layer.variables);
  return unset.length === 0 ? text : undefined;
}
