// Reads the mounts, ports, health check, names and scheduling of a Compose service, with their positions.
import { unknownMarker } from "../../syntax/shell-words.ts";
import { join, matchAll, parseAssignment, slice, toText, type Traced } from "../../syntax/traced.ts";
import {
  parsePublishedPort,
  parseVolume,
  runInShell,
  type ContainerSpec,
  type ContainerNetwork,
  type ContainerPort,
  type HealthCheck,
  type Mount,
  type Scheduling,
} from "../container-spec.ts";
import { entryOf, fieldsOf, textOf, traceText, traceTexts, type YamlEntry } from "./yaml.ts";

/** The value of a key in one file. */
export interface ServiceValue {
  readonly yaml: YamlEntry;
  readonly interpolate: (text: Traced) => Traced;
  /** `written` starts with the source before interpolation. */
  readonly resolveSource: (mount: Mount, written: string) => string | undefined;
}

export interface ResolvedService {
  readonly name: string;
  readonly image: string;
  /** The options of the equivalent `docker run`. */
  readonly options: readonly Traced[];
  readonly command: readonly Traced[];
  /** The variables that the service passes on or expands, but that no file sets. */
  readonly unset: ReadonlySet<string>;
  readonly resolvesExternalNames: boolean;
  /** Different keys of the top-level `networks` can have the same `name`, and are then one network. */
  readonly nameOfNetwork: (key: string) => string;
  /** The effective values of a key such as `ports` or `healthcheck.test`. */
  readonly valuesOf: (key: string) => readonly ServiceValue[];
}

export function buildComposeSpec(service: ResolvedService): ContainerSpec {
  const { name, image, options, command, valuesOf } = service;
  const assignments = options.filter(({ text }) => text.startsWith("--env="));
  return {
    name,
    engine: "docker",
    image,
    variables: assignments.flatMap((option) => parseAssignment(slice(option, "--env=".length)) ?? []),
    inheritedVariables: ["env_file", "build"].some((key) => valuesOf(key).length > 0) ? undefined : service.unset,
    command,
    mounts: readMounts(service),
    ports: valuesOf("ports").flatMap(listItems).flatMap(readPort),
    healthChecks: readHealthChecks(service),
    network: readOwnNetwork(service),
    scheduling: readScheduling(service),
  };
}

function listItems(list: ServiceValue): readonly ServiceValue[] {
  const { value } = list.yaml;
  return Array.isArray(value) ? value.map((_, index) => selectField(list, index)) : [];
}

function selectField(parent: ServiceValue, key: string | number): ServiceValue {
  return { ...parent, yaml: entryOf(parent.yaml.value, key) };
}

function readScalar({ yaml, interpolate }: ServiceValue): Traced | undefined {
  const text = traceText(yaml);
  return text && interpolate(text);
}

function readStrings({ yaml, interpolate }: ServiceValue): readonly Traced[] {
  return traceTexts(yaml).map(interpolate);
}

function readMounts({ valuesOf }: ResolvedService): readonly Mount[] | undefined {
  if (valuesOf("volumes_from").length > 0) return undefined;
  const inMemory = valuesOf("tmpfs")
    .flatMap(readStrings)
    .flatMap((text) => Array.from(matchAll(text, /^[^:]+/g), ([target]): Mount => ({ target, kind: "temporary" })));
  const volumes = valuesOf("volumes")
    .flatMap(listItems)
    .flatMap((item) => {
      const written = textOf(fieldsOf(item.yaml.value)["source"] ?? item.yaml.value) ?? "";
      return readMount(item).map((mount) => ({ ...mount, resolvedSource: item.resolveSource(mount, written) }));
    });
  return [...volumes, ...inMemory];
}

function readMount(item: ServiceValue): readonly Mount[] {
  const short = readScalar(item);
  if (short !== undefined) return [parseVolume(short)];
  const [type, source, target] = ["type", "source", "target"].map((key) => readScalar(selectField(item, key)));
  if (target === undefined) return [];
  if (source === undefined) return [{ target, kind: "temporary" }];
  const subPath = readScalar(selectField(selectField(item, "volume"), "subpath"))?.text;
  return [{ target, kind: type?.text === "bind" ? "host-path" : "volume", source: source.text, subPath }];
}

function readPort(item: ServiceValue): readonly ContainerPort[] {
  const short = readScalar(item);
  if (short !== undefined) return parsePublishedPort(short);
  const [target, published, protocol, hostIp, mode] = ["target", "published", "protocol", "host_ip", "mode"].map(
    (key) => readScalar(selectField(item, key)),
  );
  // With this mode, Swarm publishes the port only on the host that it chooses for the container.
  const address = mode?.text === "host" ? unknownMarker : hostIp?.text;
  return target === undefined || protocol?.text === "udp"
    ? []
    : [{ target, isPublished: true, published: published?.text, address }];
}

function readHealthChecks({ valuesOf }: ResolvedService): readonly HealthCheck[] {
  const [disable] = valuesOf("healthcheck.disable").flatMap(readStrings);
  if (disable?.text === "true") return [];
  return valuesOf("healthcheck.test").map((test) => {
    const words = readStrings(test);
    const [form, ...rest] = words;
    if (form?.text === "CMD") return { kind: "command", words: rest };
    return runInShell(form?.text === "CMD-SHELL" ? rest : [join(words, " ")]);
  });
}

const swarmKeys = ["placement", "mode", "replicas", "endpoint_mode", "update_config", "restart_policy", "labels"];

function readScheduling({ valuesOf }: ResolvedService): Scheduling {
  const dependencies = new Map<string, string>();
  for (const value of valuesOf("depends_on")) {
    for (const item of listItems(value)) dependencies.set(readScalar(item)?.text ?? "", "service_started");
    for (const name of Object.keys(fieldsOf(value.yaml.value))) {
      const read = (key: string): string | undefined => readScalar(selectField(selectField(value, name), key))?.text;
      if ((read("required") ?? "true") === "true") dependencies.set(name, read("condition") ?? "service_started");
      else dependencies.delete(name);
    }
  }
  return {
    replicas: ["scale", "deploy.replicas"].flatMap(valuesOf).map(readScalar)[0],
    mayUseSwarm: swarmKeys.some((key) => valuesOf(`deploy.${key}`).length > 0),
    hasPlacement: valuesOf("deploy.placement").length > 0,
    dependencies,
  };
}

function readOwnNetwork({ name, valuesOf, resolvesExternalNames, nameOfNetwork }: ResolvedService): ContainerNetwork {
  const toNames = (values: readonly ServiceValue[]): readonly string[] =>
    values.flatMap(readStrings).map((text) => toText(text).toLowerCase());
  const namesAt = (...keys: readonly string[]): readonly string[] => toNames(keys.flatMap(valuesOf));
  const attachments = valuesOf("networks").flatMap((networks) =>
    Object.keys(fieldsOf(networks.yaml.value)).map((key) => selectField(networks, key)),
  );
  const inAttachments = (key: string): readonly string[] => toNames(attachments.map((each) => selectField(each, key)));
  const [mode = "default"] = namesAt("network_mode", "net");
  const keys = [
    ...valuesOf("networks").flatMap(listItems).flatMap(readStrings).map(toText),
    ...attachments.flatMap(({ yaml }) => yaml.key?.text ?? []),
  ];
  const networks = (keys.length === 0 ? [mode] : keys).map(nameOfNetwork);
  const links = namesAt("links", "external_links").map((link) => link.split(":"));
  const hosts = namesAt("extra_hosts").map((line) => /^([^:=]*)[:=]?(.*)$/s.exec(line)?.slice(1) ?? []);
  return {
    mode: mode === "host" ? "host" : mode.includes(":") || mode.includes(unknownMarker) ? "shared" : "own",
    names: [name.toLowerCase(), ...namesAt("container_name", "hostname"), ...inAttachments("aliases")],
    addresses: [...inAttachments("ipv4_address"), ...inAttachments("ipv6_address")],
    extraHosts: new Map([
      ...links.map(([service = "", alias = service]) => [alias, service] as const),
      ...hosts.map(([host = "", address = ""]) => [host, address] as const),
    ]),
    networks: networks.some((each) => each.includes(unknownMarker)) ? undefined : networks,
    resolvesExternalNames,
  };
}
