// Finds the workloads in manifests, their pods, and the Services through which other pods reach them.
import { groupBy } from "../../../../support/group-by.ts";
import { memoize } from "../../../../support/memoize.ts";
import type { Traced } from "../../syntax/traced.ts";
import { fieldsOf, textOf } from "../compose/yaml.ts";
import { maxVariants, sharesNamespace, textAt, traceKey, valueAt, type Resource } from "./resources.ts";

export interface Workload {
  readonly resource: Resource;
  /** The `spec` of its pods. */
  readonly pod: unknown;
  readonly replicas: Replicas;
  readonly pods: readonly Pod[];
  /** The `metadata` of its pods. */
  readonly metadata: unknown;
  /** The Service under whose name the pods have DNS records, as in `zk-0.zk-headless`. Empty if there is none. */
  readonly subdomain: string;
  /** Finds a Service of the workload's namespace. One that the manifests lack can still exist. */
  readonly findService: (name: string) => Resource | undefined;
  /** A Service that is named like the subdomain, but that selects no pod, as in a different namespace. */
  readonly unusedService?: Resource | undefined;
}

export interface Replicas {
  readonly kind: string;
  readonly name: string;
  /** Undefined for a placeholder, and for a DaemonSet. */
  readonly count: number | undefined;
  /** Undefined if the count is the default. */
  readonly tracedCount: Traced | undefined;
  /** The number in the name of a StatefulSet's first pod. */
  readonly firstOrdinal: number;
}

export interface Pod {
  /** Only a StatefulSet's pods really have a number in their names. */
  readonly name: string;
  /** Undefined unless the pod belongs to a StatefulSet. */
  readonly ordinal?: number;
  /** Undefined if Kubernetes chooses it, or if several pods share it. */
  readonly hostname: string | undefined;
  /** Its host name, and the names and addresses of the Services that forward to this pod alone. */
  readonly ownNames: readonly string[];
  /** The Services that forward to it, and possibly to other pods. */
  readonly services: readonly Resource[];
}

const workloadKind = /^(?:Pod|Deployment|DeploymentConfig|StatefulSet|DaemonSet|ReplicaSet|ReplicationController)$/;

/** All replicas have the same settings, so further ones would only repeat the findings. */
export const maxReadReplicas = 15;

export function findWorkloads(resources: readonly Resource[]): readonly Workload[] {
  const services = resources.filter(({ kind }) => kind === "Service");
  const bySelector = groupBy(services, (service) => listSelector(service).at(-1));
  const byName = groupBy(services, ({ name }) => name);
  const workloads = resources
    .filter(({ kind, name }) => workloadKind.test(kind) && name !== "")
    .map((resource) => readWorkload(resource, bySelector, byName));
  const podsByService = groupBy(
    workloads.flatMap(({ pods }) => pods.flatMap((pod) => pod.services)),
    (service) => service,
  );
  const withServiceNames = (pod: Pod): Pod => {
    const exclusiveServices = pod.services.filter((service) => podsByService.get(service)?.length === 1);
    const names = exclusiveServices.flatMap(({ name, value }) => [
      name,
      ...(/^\d.*/.exec(textAt(value, "spec.clusterIP")) ?? []),
    ]);
    return { ...pod, ownNames: [...pod.ownNames, ...names] };
  };
  return workloads.map((workload) => ({
    ...workload,
    pods: workload.pods.map(withServiceNames),
    unusedService: byName
      .get(workload.subdomain)
      ?.slice(0, maxVariants)
      .find((service) => !podsByService.has(service)),
  }));
}

type ServiceIndex = ReadonlyMap<string, readonly Resource[]>;

function readWorkload(resource: Resource, bySelector: ServiceIndex, byName: ServiceIndex): Workload {
  const { kind, name, value } = resource;
  const template = kind === "Pod" ? value : valueAt(value, "spec.template");
  const pod = valueAt(template, "spec");
  const replicas = readReplicas(resource);
  const count = Math.min(Math.max(replicas.count ?? 1, 1), maxReadReplicas);
  const labels = new Set(listPairs(valueAt(template, "metadata.labels")));
  const findServices = (added: readonly string[]): readonly Resource[] => {
    const selects = (service: Resource): boolean =>
      sharesNamespace(service, resource) &&
      listSelector(service).every((each) => labels.has(each) || added.includes(each));
    return [...labels, ...added].flatMap((label) => bySelector.get(label)?.slice(0, maxVariants) ?? []).filter(selects);
  };
  const pods = Array.from({ length: count }, (_, index): Pod => {
    const ordinal = replicas.firstOrdinal + index;
    if (kind !== "StatefulSet") {
      const hostname = count === 1 && textAt(pod, "hostname") !== "" ? textAt(pod, "hostname") : undefined;
      const ownNames = hostname === undefined ? [] : [hostname];
      return { name: count === 1 ? name : `${name}-${ordinal}`, hostname, ownNames, services: findServices([]) };
    }
    const podName = `${name}-${ordinal}`;
    const added = [`statefulset.kubernetes.io/pod-name=${podName}`, `apps.kubernetes.io/pod-index=${ordinal}`];
    return { name: podName, ordinal, hostname: podName, ownNames: [podName], services: findServices(added) };
  });
  const subdomain = kind === "StatefulSet" ? textAt(value, "spec.serviceName") : textAt(pod, "subdomain");
  const findService = (serviceName: string): Resource | undefined => {
    const named = byName.get(serviceName)?.slice(0, maxVariants) ?? [];
    const visible = named.filter((service) => sharesNamespace(service, resource));
    return visible.find(({ file }) => file === resource.file) ?? visible[0];
  };
  return { resource, pod, replicas, pods, metadata: valueAt(template, "metadata"), subdomain, findService };
}

function readReplicas({ kind, name, value }: Resource): Replicas {
  const spec = valueAt(value, "spec");
  const tracedCount = traceKey(spec, "replicas");
  const isOne = kind !== "DaemonSet" && valueAt(spec, "replicas") === undefined;
  const count = isOne ? 1 : /^\d{1,10}$/.test(tracedCount?.text ?? "") ? Number(tracedCount?.text) : undefined;
  return { kind, name, count, tracedCount, firstOrdinal: Number(textAt(spec, "ordinals.start")) || 0 };
}

export function isHeadless({ value }: Resource): boolean {
  return textAt(value, "spec.clusterIP") === "None";
}

export const listSelector = memoize(({ value }: Resource) => listPairs(valueAt(value, "spec.selector")));

function listPairs(labels: unknown): readonly string[] {
  return Object.entries(fieldsOf(labels)).map(([key, value]) => `${key}=${textOf(value) ?? ""}`);
}
