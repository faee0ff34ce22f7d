// Converts the containers of a workload to the equivalent `docker run` commands, and to a `ContainerSpec` for each replica.
//
// Suppose that a manifest has the StatefulSet `zk` with three replicas, and the ConfigMap `conf` with a zoo.cfg:
//
//     resources.ts         parses the documents                    a ConfigMap and a StatefulSet
//     workloads.ts         lists each workload's pods              zk-0, zk-1 and zk-2
//     init-containers.ts   finds the volumes that are prepared     none
//     variables.ts         reads `env` and `envFrom`               --env=ZOO_TICK_TIME=3000
//     volumes.ts           reads `volumeMounts`                    --volume=/.volumes/0:/conf, with the file /.volumes/0/zoo.cfg
//     this file            assembles the command                   docker run --env=… --volume=… --publish-all zookeeper:3.9
import { memoize } from "../../../../support/memoize.ts";
import type { ServiceDefinition } from "../../init/service-definition.ts";
import { unknownMarker } from "../../syntax/shell-words.ts";
import { expanded, join, setting, toText, type TracedSetting, type Traced } from "../../syntax/traced.ts";
import { entryOf, fieldsOf, type Fields } from "../compose/yaml.ts";
import type { ContainerSpec, ContainerPort, HealthCheck } from "../container-spec.ts";
import { toService } from "../declared-container.ts";
import {
  listAt,
  maxVariants,
  textAt,
  traceKey,
  valueAt,
  type ConfigMap,
  type ConfigMaps,
  type Resource,
} from "./resources.ts";
import { withoutSubstitutions } from "../../syntax/placeholders.ts";
import { expandReferences, readVariables } from "./variables.ts";
import { readVolumes } from "./volumes.ts";
import type { Pod, Workload } from "./workloads.ts";
import type { Uncertainty } from "../uncertainty.ts";
import { readInitContainers, type InitContainerEffects } from "./init-containers.ts";

export interface PodContainer {
  readonly workload: Workload;
  readonly service: ServiceDefinition;
  /** The files of ConfigMaps, by the paths that the service mounts. */
  readonly files: ReadonlyMap<string, Traced>;
  /** The files that only its init containers may mount. */
  readonly initFiles: readonly Traced[];
  readonly sources: readonly ConfigMap[];
  /** One for each of the workload's pods. */
  readonly specByPod: readonly ContainerSpec[];
  /** The variables as one pod gets them, including those from its own name and index. */
  readonly variablesIn: (pod: Pod) => ReadonlyMap<string, TracedSetting>;
  /** The probes that have to succeed before the pod is ready. */
  readonly readinessChecks: readonly HealthCheck[];
}

/** `isPatch` is set if Kustomize merges the workload with another one. */
export function readContainers(workload: Workload, configMaps: ConfigMaps, isPatch: boolean): readonly PodContainer[] {
  const prepared = readInitContainers(workload, configMaps);
  return listAt(workload.pod, "containers").flatMap(
    (each) => readContainer(each, workload, configMaps, isPatch, prepared) ?? [],
  );
}

function readContainer(
  container: unknown,
  workload: Workload,
  configMaps: ConfigMaps,
  isPatch: boolean,
  prepared: InitContainerEffects,
): PodContainer | undefined {
  const writtenImage = traceKey(container, "image");
  if (writtenImage === undefined) return undefined;
  const { resource, pod } = workload;
  const image = withoutSubstitutions(writtenImage);
  const variables = readVariables(container, workload, configMaps);
  const volumes = readVolumes(container, workload, configMaps, prepared.volumes);
  const readWords = (key: string): readonly Traced[] =>
    traceList(container, key).map((word) => expandReferences(word, variables.values));
  const [command, words] = [readWords("command"), readWords("args")];
  if (idleCommand.test([...command, ...words].map(toText).join(" ").trim())) return undefined;
  const memory = readMemoryLimit(container);
  const usesHostNetwork = valueAt(pod, "hostNetwork") === true;

  const options = [
    ...Array.from(variables.values.values(), ({ origin }) => join(["--env=", origin.name, "=", origin.value])),
    ...volumes.options,
    // Other pods reach every port, whether or not it is declared.
    usesHostNetwork ? "--network=host" : "--publish-all",
    ...(memory === undefined ? [] : [`--memory=${memory.text}`]),
    ...command.slice(0, 1).map(({ text }) => `--entrypoint=${text}`),
  ];
  const keys = [
    setting("key", entryOf(container, "image").key ?? "image", image),
    ...(memory === undefined ? [] : [memory]),
    ...(usesHostNetwork ? [setting("key", "network_mode", traceKey(pod, "hostNetwork") ?? "")] : []),
  ];
  const uncertainties: Uncertainty[] = [];
  if (isPatch) uncertainties.push({ cause: "unread-options", reason: "it is a patch for Kustomize" });
  if (prepared.writesId)
    uncertainties.push({ cause: "script", reason: "it has an init container", settingsWritten: new Set(["myid"]) });
  if (variables.hasUnknownSource)
    uncertainties.push({
      cause: "unread-variables",
      reason: "it has variables from a Secret or from another manifest",
    });
  const { name, file } = resource;
  const common = {
    name,
    engine: "kubernetes",
    image: image.text,
    variables: [...variables.values.values()],
    inheritedVariables: uncertainties.length > 0 ? undefined : new Set<string>(),
    command: [...command, ...words],
    mounts: isPatch ? undefined : volumes.mounts,
    ports: readPorts(container),
    healthChecks: ["startupProbe", "readinessProbe", "livenessProbe"].flatMap((key) => readProbe(container, key) ?? []),
  } as const;
  const specByPod = workload.pods.map((each) => ({
    ...common,
    ports: [...common.ports, ...each.services.flatMap((service) => readServicePorts(service, container, pod))],
    network: describeNetwork(each, usesHostNetwork),
  }));
  const rest = [...command.slice(1), ...words];
  const service = toService({ name, file, options, image, words: rest, keys, uncertainties, hosts: [], spec: common });
  return {
    workload,
    service,
    files: volumes.files,
    initFiles: prepared.files,
    sources: [...variables.sources, ...volumes.sources],
    specByPod,
    variablesIn: (each) => readVariables(container, workload, configMaps, each).values,
    readinessChecks: ["startupProbe", "readinessProbe"].flatMap((key) => readProbe(container, key) ?? []),
  };
}

/** Such a pod only has the image's tools, for `kubectl exec`. */
const idleCommand = /^(?:\S*sh -c )?(?:exec )?(?:sleep \w+|tail -f \/dev\/null)$/;

export function traceList(parent: unknown, key: string): readonly Traced[] {
  const list = listAt(parent, key);
  return list.flatMap((_, index) => traceKey(list, index) ?? []);
}

const unitPowers = ["", "K", "M", "G", "T"];

/** In bytes, because `M` is a million bytes here, and a mebibyte for Docker. */
function readMemoryLimit(container: unknown): TracedSetting | undefined {
  const limits = valueAt(container, "resources.limits");
  const written = traceKey(limits, "memory");
  const [, amount, unit = "", binary] = /^(\d+(?:\.\d+)?)(?:([kKMGT])(i)?)?$/.exec(written?.text ?? "") ?? [];
  if (written === undefined || amount === undefined) return undefined;
  const bytes = Number(amount) * (binary === undefined ? 1000 : 1024) ** unitPowers.indexOf(unit.toUpperCase());
  return setting("key", entryOf(limits, "memory").key ?? "memory", expanded(written, String(Math.round(bytes))));
}

function readPorts(container: unknown): readonly ContainerPort[] {
  return listAt(container, "ports").flatMap((port) => {
    const [target, published] = [traceKey(port, "containerPort"), traceKey(port, "hostPort")?.text];
    const isTcp = /^(?:TCP)?$/.test(textAt(port, "protocol"));
    return target === undefined || !isTcp ? [] : [{ target, isPublished: published !== undefined, published }];
  });
}

function readProbe(container: unknown, key: string): HealthCheck | undefined {
  const probe = valueAt(container, key);
  const words = traceList(valueAt(probe, "exec"), "command");
  if (words.length > 0) return { kind: "command", words };
  const http = valueAt(probe, "httpGet");
  const action = http ?? valueAt(probe, "tcpSocket");
  const written = traceKey(action, "port");
  if (written === undefined || valueAt(action, "host") !== undefined) return undefined;
  return { kind: http === undefined ? "tcp" : "http", port: resolvePort(written, container) };
}

/** A probe or a Service can refer to a port by its name. */
function resolvePort(written: Traced, container: unknown): Traced {
  if (/^\d+$/.test(written.text)) return written;
  return expanded(written, indexPorts(fieldsOf(container)).get(written.text) ?? unknownMarker);
}

/** The numbers of the declared ports, by name and by number. */
const indexPorts = memoize((container: Fields): ReadonlyMap<string, string> => {
  const entries = listAt(container, "ports").flatMap((port) =>
    ["name", "containerPort"].map((key) => [textAt(port, key), textAt(port, "containerPort")] as const),
  );
  return new Map(entries);
});

/** Clients use the port of the Service. In a pod with several containers, an undeclared port can be that of any of them. */
function readServicePorts({ value }: Resource, container: unknown, pod: unknown): readonly ContainerPort[] {
  const isAlone = listAt(pod, "containers").length === 1;
  return listAt(value, "spec.ports")
    .slice(0, maxVariants)
    .flatMap((port) => {
      const written = traceKey(port, "targetPort") ?? traceKey(port, "port");
      if (written === undefined || !(isAlone || indexPorts(fieldsOf(container)).has(written.text))) return [];
      return [{ target: resolvePort(written, container), isPublished: false, published: textAt(port, "port") }];
    });
}

/** Other manifests can define any Service, so the network is always open. */
function describeNetwork({ ownNames, services }: Pod, usesHostNetwork: boolean): ContainerSpec["network"] {
  const names = [...new Set([...ownNames, ...services.map(({ name }) => name)])];
  return {
    mode: usesHostNetwork ? "host" : "own",
    names,
    services: services.map(({ name }) => name),
    addresses: [],
    extraHosts: new Map(),
    resolvesExternalNames: true,
  };
}
