// Determines what is mounted in a container of a pod, including the files that come from ConfigMaps.
//
// The result imitates `docker run` on a host. Each mount gets an invented directory there, /.volumes/INDEX. A ConfigMap with
// zoo.cfg that is mounted first, at /conf, yields `--volume=/.volumes/0:/conf`, and the file /.volumes/0/zoo.cfg.
import { groupBy } from "../../../../support/group-by.ts";
import { memoize } from "../../../../support/memoize.ts";
import { normalize } from "../../files/node-files.ts";
import type { Traced } from "../../syntax/traced.ts";
import { fieldsOf } from "../compose/yaml.ts";
import type { Mount } from "../container-spec.ts";
import { listAt, textAt, traceKey, valueAt, type ConfigMap, type ConfigMaps } from "./resources.ts";
import type { Workload } from "./workloads.ts";
import { hostPathOf } from "../containerized-service.ts";

export interface PodVolumes {
  readonly mounts: readonly Mount[];
  /** The equivalent `--volume` options. */
  readonly options: readonly string[];
  /** The files of ConfigMaps, by the paths that those options mount. */
  readonly files: ReadonlyMap<string, Traced>;
  readonly sources: readonly ConfigMap[];
  /** Reads one of those files by its path in the container. */
  readonly readFile: (path: string) => string | undefined;
}

/** `prepared` has the volumes into which an init container can put files. */
export function readVolumes(
  container: unknown,
  workload: Workload,
  configMaps: ConfigMaps,
  prepared: ReadonlySet<string>,
): PodVolumes {
  const volumes = indexVolumes(workload);
  const sourcesByTarget = new Map<string, string>();
  const mounts: Mount[] = [];
  const files = new Map<string, Traced>();
  const sources: ConfigMap[] = [];
  for (const [index, entry] of listAt(container, "volumeMounts").entries()) {
    const [name, target] = [textAt(entry, "name"), traceKey(entry, "mountPath")];
    if (target === undefined) continue;
    const volume = volumes.get(name)?.[0];
    const kind = classifyVolume(volume);
    const subPath = textAt(entry, "subPath") || textAt(entry, "subPathExpr");
    const claim = textAt(volume, "persistentVolumeClaim.claimName") || undefined;
    mounts.push({
      target,
      kind,
      source: kind === "host-path" ? textAt(volume, "hostPath.path") : name,
      claim,
      subPath,
    });
    const folder = `/.volumes/${index}`;
    const startsEmpty = (kind === "volume" || kind === "temporary") && !prepared.has(name);
    // "volume" is read as the name of a Docker volume, which starts empty. An invented directory for which `files` has nothing,
    // as for a Secret or a prepared volume, can have any content. `subPathExpr` contains variables, so it isn't used as a path.
    const source = startsEmpty ? "volume" : normalize(`${folder}/${textAt(entry, "subPath")}`);
    sourcesByTarget.set(normalize(`/${target.text}`), source);
    for (const reference of listConfigMapReferences(volume)) {
      // `take` leaves the ConfigMap available to others. It only counts its size against a limit for all manifests.
      const configMap = configMaps.take(textAt(reference, "name"), workload.resource);
      if (configMap === undefined) continue;
      sources.push(configMap);
      for (const [path, content] of selectFiles(configMap, reference))
        files.set(normalize(`${folder}/${path}`), content);
    }
  }
  const options = Array.from(sourcesByTarget, ([target, source]) => `--volume=${source}:${target}`);
  const readFile = (path: string): string | undefined =>
    files.get(hostPathOf(path, { mounts: sourcesByTarget }) ?? "")?.text;
  return { mounts, options, files, sources, readFile };
}

/** A claim template replaces the pod's volume of the same name. */
const indexVolumes = memoize((workload: Workload) => {
  const volumes = groupBy(listAt(workload.pod, "volumes"), (volume) => textAt(volume, "name"));
  for (const template of listClaimTemplates(workload)) volumes.delete(textAt(template, "metadata.name"));
  return volumes;
});

export function listClaimTemplates({ resource }: Workload): readonly unknown[] {
  return listAt(resource.value, "spec.volumeClaimTemplates");
}

/** A volume that the pod doesn't declare comes from a StatefulSet's `volumeClaimTemplates`. */
function classifyVolume(volume: unknown): Mount["kind"] {
  const isOneOf = (...keys: string[]): boolean => keys.some((key) => Object.hasOwn(fieldsOf(volume), key));
  if (isOneOf("configMap", "secret", "projected", "downwardAPI")) return "configuration";
  if (isOneOf("hostPath")) return "host-path";
  return isOneOf("emptyDir", "ephemeral") ? "temporary" : "volume";
}

function listConfigMapReferences(volume: unknown): readonly unknown[] {
  return [volume, ...listAt(volume, "projected.sources")].flatMap((each) => valueAt(each, "configMap") ?? []);
}

/** `items` selects keys and renames them. */
function selectFiles({ data }: ConfigMap, reference: unknown): readonly (readonly [string, Traced])[] {
  const items = listAt(reference, "items");
  if (items.length === 0) return Array.from(data, ([key, { value }]) => [key, value]);
  return items.flatMap((item) => {
    const content = data.get(textAt(item, "key"));
    return content === undefined ? [] : [[textAt(item, "path"), content.value] as const];
  });
}
