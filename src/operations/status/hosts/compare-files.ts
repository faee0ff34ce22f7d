// Compares the files that were collected from a host with the files that mesosc generates for its services.
//
// Files that the daemon rewrites while it runs are never compared.
import { fileDigests, serviceFiles } from "../../../compiler/emit/service-files.ts";
import { isSourced } from "../../../compiler/generate/library.ts";
import { servicesOn } from "../../../compiler/generate/node-drafts.ts";
import { rewrittenFiles } from "../../../compiler/generate/service.ts";
import type { NodeTree, Service, TreeFile } from "../../../compiler/generate/tree.ts";
import type { CheckedCluster, Node } from "../../../compiler/model/cluster.ts";
import { otherFiles, withLibraryDigest, type FileDigests } from "../../../compiler/record/record.ts";
import { ifKnown, isSameText, mapText, Secret } from "../../../support/secret.ts";
import type { NodeFiles } from "../../../readers/hosts/files/node-files.ts";
import { hasOmittedKey } from "../../../readers/hosts/files/omitted-keys.ts";
import { stripArtifacts } from "../../../readers/hosts/files/encoding.ts";

/**
 * The `files` field of each service's record, which a plan compares with the digest of the generated files:
 *
 *     the host has the generated files    "7d17…_fd15…"   the digest of the service's files, and that of its libraries
 *     only a library differs              "7d17…_other"   correcting that needs no restart
 *     zoo.cfg differs                     "other"         `otherFiles`, which equals no digest
 *
 * If the collection or the host's own comparison is incomplete, the service is omitted and its files are unknown. `overridden`
 * lists the services with drift, or that an unmanaged file overrides.
 */
export function collectedDigests(
  cluster: CheckedCluster,
  node: Node,
  tree: NodeTree,
  collected: NodeFiles,
  overridden: readonly string[],
): FileDigests {
  const digests = new Map<string, string>();
  const rewritten = servicesOn(cluster, node).flatMap(rewrittenFiles);
  const uncompared = uncomparedServices(tree, collected);
  const digestOf = (service: Service): string | undefined => {
    const files = serviceFiles(tree, service).filter(({ path }) => !rewritten.includes(path) && !isBootLink(path));
    const results = files.map((file) => compareFile(file, collected));
    const different = files.filter((_, index) => results[index] === "different");
    if (different.some((file) => !isSourced(file)) || overridden.includes(service.name)) return otherFiles;
    if (results.includes("missing") || uncompared.includes(service.name)) return undefined;
    const digest = fileDigests(tree).get(service.name) ?? otherFiles;
    return different.length === 0 ? digest : withLibraryDigest(digest, otherFiles);
  };
  for (const service of tree.services) {
    const digest = digestOf(service);
    if (digest !== undefined) digests.set(service.name, digest);
  }
  return digests;
}

export interface DriftedFile {
  readonly service: string;
  readonly path: string;
  readonly isMissing: boolean;
}

/**
 * Uses the host's own comparison with its last rollout, which also covers modes, secrets, and files that aren't collected.
 * `SERVICE.files` lists the deployed paths, without the leading slash. `SERVICE.drift` is the output of `tar --compare`:
 *
 *     etc/zookeeper/conf/zoo.cfg: Contents differ                 the file was modified
 *     tar: etc/zookeeper/conf/zoo.cfg: Warning: Cannot stat: …    the file is missing
 */
export function driftedOn(
  cluster: CheckedCluster,
  node: Node,
  tree: NodeTree,
  collected: NodeFiles,
): readonly DriftedFile[] {
  const rewritten = servicesOn(cluster, node).flatMap(rewrittenFiles);
  return tree.services.flatMap((service) => {
    const lines = (suffix: string): readonly string[] | undefined =>
      collected.read(`/mesosc/deployed/${service.name}.${suffix}`)?.split("\n");
    const [deployed, drift = []] = [lines("files"), lines("drift")];
    if (deployed === undefined) return [];
    return serviceFiles(tree, service).flatMap(({ path }) => {
      // tar escapes backslashes and everything but printable ASCII, so its lines wouldn't match such a path.
      const isEscapedByTar = /[^ -~]|\\/.test(path);
      if (rewritten.includes(path) || isBootLink(path) || isEscapedByTar) return [];
      const name = path.slice(1);
      // Of the files that the last rollout didn't deploy, only mesosc's own scripts count as missing: an older playbook removes
      // the start guard. Libraries don't count, because mesosc 0.5 deployed none. Any other file may be unnecessary, because it
      // only sets an option to its default, such as an agent's actual host name.
      const wasRemoved = isOwnScript(path) && !isSourced({ path }) && !deployed.includes(name);
      const isMissing = wasRemoved || drift.some((line) => line.startsWith(`tar: ${name}: `));
      const isModified = drift.some((line) => line.startsWith(`${name}: `));
      return isMissing || isModified ? { service: service.name, path, isMissing } : [];
    });
  });
}

/** The services whose files the host failed to compare with its last rollout, for example because the record is damaged. */
export function uncomparedServices(tree: NodeTree, collected: NodeFiles): readonly string[] {
  const names = tree.services.map(({ name }) => name);
  return names.filter((name) => /^failed$/m.test(collected.read(`/mesosc/deployed/${name}.drift`) ?? ""));
}

/** A script of mesosc, which no comparison of settings covers. The start guard, for one, prevents a start without data. */
export function isOwnScript(path: string): boolean {
  return path.startsWith("/etc/mesosc/");
}

/** The system rewrites these links, so only their effect is checked, as in src/runtime/host/rollout/boot.sh. */
function isBootLink(path: string): boolean {
  return /\/(?:rc\d\.d\/[SK]\d\d[^/]+|[^/]+\.wants\/[^/]+\.service)$/.test(path);
}

export function isCollected(path: string, collected: NodeFiles): boolean {
  const slash = path.lastIndexOf("/");
  return collected.list(path.slice(0, slash)).includes(path.slice(slash + 1));
}

export function compareFile({ kind, path, content }: TreeFile, collected: NodeFiles): "same" | "different" | "missing" {
  if (!isCollected(path, collected)) {
    // Earlier collectors left out private keys without a marker, and little outside of /etc is collected.
    return content instanceof Secret || !path.startsWith("/etc/") ? "same" : "missing";
  }
  // The target of a link may not have been collected.
  if (kind === "link") return "same";
  const text = collected.read(path);
  if (text === undefined) return "different";
  // The digest doesn't cover secrets: the comparison of the settings reports the key as unknown.
  if (hasOmittedKey(text)) return "same";
  // The plan reports a missing secret separately.
  return ifKnown(() => isSameText(mapText(content, stripArtifacts), text)) === false ? "different" : "same";
}
