// Reads the output of `docker inspect` and `podman inspect`, which the collector stores in /mesosc/containers.
import { isObject, itemsOf, parseJson, valueAt } from "../../../support/json.ts";
import { containerWith, type Container, type RunOption } from "./docker-run.ts";
import type { NodeFiles } from "../files/node-files.ts";
import { unknownMarker } from "../syntax/shell-words.ts";

export interface InspectedContainer {
  readonly container: Container;
  /** The container's name, and that of its Compose service. */
  readonly names: readonly string[];
  readonly composeFiles: readonly string[];
  /** The first process of the container. */
  readonly pid: string;
}

/** A container whose engine didn't respond, or is neither Docker nor Podman. Any of its paths can be mounted from anywhere. */
export const uninspectedContainer: InspectedContainer = {
  container: {
    ...containerWith([], "an unknown image", [], new Map()),
    mounts: new Map([["", unknownMarker]]),
    openPorts: undefined,
  },
  names: [],
  composeFiles: [],
  pid: "",
};

/** Keyed by container ID. Each file has the description of a container, followed by that of its image. */
export function inspectedContainers(files: NodeFiles): ReadonlyMap<string, InspectedContainer> {
  const containers = new Map<string, InspectedContainer>();
  for (const name of files.list("/mesosc/containers")) {
    const [container, image] = itemsOf(parseJson(files.read(`/mesosc/containers/${name}`) ?? ""));
    const id = textAt(container, "Id");
    if (id !== "") containers.set(id, readContainer(container, image));
  }
  return containers;
}

function readContainer(container: unknown, image: unknown): InspectedContainer {
  const isFromImage = (path: string): boolean =>
    textsAt(container, path).join("\0") === textsAt(image, path).join("\0");
  const [entryPoint, ...first] = isFromImage("Config.Entrypoint") ? [] : textsAt(container, "Config.Entrypoint");
  const words = entryPoint === undefined && isFromImage("Config.Cmd") ? [] : textsAt(container, "Config.Cmd");
  const options = [
    ...plainOptions(container, isFromImage),
    ...composedOptions(container),
    ...mountOptions(container),
    ...(entryPoint === undefined ? [] : [option("entrypoint", entryPoint)]),
  ];
  const label = (name: string): readonly string[] =>
    textsOf(fieldsAt(container, "Config.Labels")[`com.docker.compose.${name}`]);
  return {
    container: containerWith(
      options,
      textAt(container, "Config.Image"),
      [...first, ...words],
      variablesOf(container, image),
    ),
    names: [textAt(container, "Name").replace(/^\//, ""), ...label("service")],
    composeFiles: label("project.config_files").flatMap((paths) => paths.split(",")),
    pid: textAt(container, "State.Pid"),
  };
}

/** The `docker run` option of each field, and the values that the engines choose themselves. */
const fields: readonly (readonly [path: string, option: string, implicit?: RegExp])[] = [
  ["Config.User", "user"],
  ["Config.WorkingDir", "workdir", /^\/$/],
  ["Config.StopSignal", "stop-signal"],
  ["Config.StopTimeout", "stop-timeout", /^10$/],
  ["Config.Healthcheck.Test", "health-cmd", /^NONE$/],
  ["HostConfig.NetworkMode", "network", /^(?:slirp4netns|pasta)$|_default$/],
  ["HostConfig.PublishAllPorts", "publish-all"],
  ["HostConfig.ExtraHosts", "add-host"],
  ["HostConfig.Dns", "dns"],
  ["HostConfig.Memory", "memory"],
  ["HostConfig.NanoCpus", "cpus"],
  ["HostConfig.CpuQuota", "cpu-quota"],
  ["HostConfig.CpuShares", "cpu-shares"],
  ["HostConfig.CpusetCpus", "cpuset-cpus"],
  ["HostConfig.Privileged", "privileged"],
  ["HostConfig.CapAdd", "cap-add"],
  ["HostConfig.SecurityOpt", "security-opt"],
  ["HostConfig.ReadonlyRootfs", "read-only"],
  ["HostConfig.PidMode", "pid", /^private$/],
  ["HostConfig.IpcMode", "ipc", /^(?:private|shareable)$/],
  ["HostConfig.VolumesFrom", "volumes-from"],
  ["HostConfig.LogConfig.Type", "log-driver", /^k8s-file$/],
];

function* plainOptions(container: unknown, isFromImage: (path: string) => boolean): Iterable<RunOption> {
  for (const [path, name, implicit] of fields) {
    if (isFromImage(path)) continue;
    for (const value of textsAt(container, path)) {
      if (/^(?:0|false|)$/.test(value) || implicit?.test(value) === true) continue;
      yield option(name, name === "cpus" ? String(Number(value) / 1e9) : value);
    }
  }
}

/** The options that consist of several fields. */
function* composedOptions(container: unknown): Iterable<RunOption> {
  const restart = textAt(container, "HostConfig.RestartPolicy.Name");
  const attempts = textAt(container, "HostConfig.RestartPolicy.MaximumRetryCount").replace(/^0$/, "");
  if (restart !== "" && restart !== "no") yield option("restart", attempts === "" ? restart : `${restart}:${attempts}`);
  for (const limit of itemsOf(valueAt(container, "HostConfig.Ulimits"))) {
    // Podman reports `RLIMIT_NOFILE`, and always adds `RLIMIT_NPROC`.
    const name = textAt(limit, "Name");
    if (name === "RLIMIT_NPROC") continue;
    yield option("ulimit", `${name.replace("RLIMIT_", "").toLowerCase()}=${textAt(limit, "Hard")}`);
  }
  for (const [port, bindings] of Object.entries(fieldsAt(container, "HostConfig.PortBindings"))) {
    for (const binding of itemsOf(bindings)) {
      const parts = [textAt(binding, "HostIp"), textAt(binding, "HostPort"), port];
      yield option("publish", parts.filter((part) => part !== "").join(":"));
    }
  }
  for (const path of Object.keys(fieldsAt(container, "HostConfig.Tmpfs"))) yield option("tmpfs", path);
}

function* mountOptions(container: unknown): Iterable<RunOption> {
  const isRemoved = valueAt(container, "HostConfig.AutoRemove") === true;
  for (const mount of itemsOf(valueAt(container, "Mounts"))) {
    // With `--rm`, the engine deletes anonymous volumes as soon as the container stops.
    if (textAt(mount, "Type") === "tmpfs" || (isRemoved && /^[\da-f]{64}$/.test(textAt(mount, "Name")))) continue;
    // Other drivers mount a volume only while a container uses it.
    const isOnHost = /^(?:local|)$/.test(textAt(mount, "Driver"));
    yield option("volume", `${isOnHost ? textAt(mount, "Source") : unknownMarker}:${textAt(mount, "Destination")}`);
  }
}

/** An image's variables for Mesos and its frameworks are settings. */
export const settingVariable = /^(?:MESOS|MARATHON|CHRONOS|LIBPROCESS)_/;

/** Omits the defaults of the image and of Podman. */
function variablesOf(container: unknown, image: unknown): ReadonlyMap<string, string> {
  const defaults = new Set(textsAt(image, "Config.Env"));
  const variables = new Map<string, string>();
  for (const text of textsAt(container, "Config.Env")) {
    const [, name, value = ""] = /^([^=]+)=(.*)$/s.exec(text) ?? [];
    if (name === undefined || /^(?:container|HOME|HOSTNAME|TERM)$/.test(name)) continue;
    if (!defaults.has(text) || settingVariable.test(name)) variables.set(name, value);
  }
  return variables;
}

function option(name: string, value: string): RunOption {
  return { name, value, spelling: `--${name}`, text: `--${name}=${value}` };
}

function fieldsAt(json: unknown, path: string): Readonly<Record<string, unknown>> {
  const value = valueAt(json, path);
  return isObject(value) ? value : {};
}

/** A single value counts as a list of one, because Podman 4 reports an entry point as a string. */
function textsOf(value: unknown): readonly string[] {
  const scalars = [value].flat().filter((item) => ["string", "number", "boolean"].includes(typeof item));
  return value === "" ? [] : scalars.map(String);
}

function textsAt(json: unknown, path: string): readonly string[] {
  return textsOf(valueAt(json, path));
}

function textAt(json: unknown, path: string): string {
  return textsAt(json, path)[0] ?? "";
}
