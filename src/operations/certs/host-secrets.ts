// Reads a node's secrets from the archives that rollouts leave in /var/lib/mesosc. Unlike the live files, those match the digests
// in the deployed state.
//
// This is for `mesosc certs --recover`. `requestFor` lists the files to read, `scriptFor` prints them on the host, and
// `readHostSecrets` parses that output. Each service has an archive, and so does each bundle of node-level files.
import { contentPath } from "../../compiler/generate/arguments.ts";
import { generateNode, type NodeCache } from "../../compiler/generate/generate.ts";
import type { Installation } from "../../compiler/generate/installation.ts";
import { servicesOn } from "../../compiler/generate/node-drafts.ts";
import { quoteShell } from "../../compiler/generate/quote/shell.ts";
import type { TreeFile } from "../../compiler/generate/tree.ts";
import { featureOf, type CheckedCluster, type Node } from "../../compiler/model/cluster.ts";
import { certificateFiles } from "../../compiler/model/tls/certificates.ts";
import { accessFiles, accessParts } from "../../compiler/record/access-parts.ts";
import { peerCredentialsIn } from "../../compiler/record/peer-credentials.ts";
import { contentValue } from "../../compiler/record/value.ts";
import { bundleId, type ServiceRecord } from "../../compiler/record/record.ts";
import { parseState } from "../../compiler/record/state-file.ts";
import { storesOf, storeValue } from "../../compiler/record/tls-stores.ts";
import type { DaemonTarget } from "../../compiler/targets/target.ts";
import { isKnown, Secret, SecretDigest } from "../../support/secret.ts";
import type { DeployedFile } from "./restore-deployed.ts";

/** A setting whose value is the content of a file, of which records have only a digest. */
interface ContentSetting {
  readonly name: string;
  readonly path: string;
  /** For a key or a truststore of `tls = true`: its name in the certificate directory. */
  readonly file: string | undefined;
}

export interface HostRequest {
  readonly node: Node;
  readonly services: readonly {
    readonly name: string;
    readonly target: DaemonTarget;
    readonly settings: readonly ContentSetting[];
  }[];
  /** The files of those settings, and the files with missing secrets. */
  readonly files: readonly TreeFile[];
}

/** A digest in a host's record, and the value that it stands for. */
export type KnownDigest = readonly [digest: string, value: Secret];

export interface HostSecrets {
  /** The keys, certificates and CAs, under their names in the certificate directory. */
  readonly stores: readonly DeployedFile[];
  /** Pairs such as the recorded digest of a JAAS file and that file's content. */
  readonly digests: readonly KnownDigest[];
  /** Each generated file, which has placeholders for missing secrets, with its deployed content, which has their values. */
  readonly files: readonly { readonly node: Node; readonly generated: TreeFile; readonly deployed: string }[];
}

function contentSettings(installation: Installation): readonly ContentSetting[] {
  const { member } = installation;
  const stores = featureOf(member, "tls") === undefined ? [] : storesOf(member.role.target);
  const fileOf = (name: string): string | undefined => {
    if (stores.some(({ truststore }) => truststore === name)) return certificateFiles.ca;
    const isKey = stores.some(({ certificate, key }) => certificate === name || key === name);
    return isKey ? certificateFiles.node(member.node.name) : undefined;
  };
  const options = [...member.settings].filter(([, { value }]) => value.kind === "content");
  return [
    ...options.map(([name, setting]) => ({ name, path: contentPath(installation, setting) })),
    ...member.environment.flatMap(({ name, text, content }) =>
      content === undefined ? [] : { name, path: String(text) },
    ),
  ].map((each) => ({ ...each, file: fileOf(each.name) }));
}

export function requestFor(cluster: CheckedCluster, node: Node, cache: NodeCache): HostRequest {
  const services = servicesOn(cluster, node).map((each) => ({
    name: each.service.name,
    target: each.member.role.target,
    settings: contentSettings(each),
  }));
  const paths = new Set(services.flatMap(({ settings }) => settings.map(({ path }) => path)));
  const isWanted = ({ path, content }: TreeFile): boolean => !isKnown(content) || paths.has(path);
  return { node, services, files: generateNode(cluster, node, cache).files.filter(isWanted) };
}

/** Read-only, for root. Prints `record JSON` for each service, and `file INDEX BASE64` for each file that was deployed. */
export function scriptFor({ files }: HostRequest): string {
  const reads = files.map(({ path, services: [service = ""], bundle }, index) => {
    const archive = `./${bundle === undefined ? service : bundleId(bundle)}.tar`;
    return `print_file ${index} ${quoteShell(archive)} ${quoteShell(path.slice(1))}`;
  });
  return `set -o pipefail
[ -e /var/lib/mesosc ] || exit 0
cd /var/lib/mesosc || exit
for facts in ./*.facts; do [ ! -f "$facts" ] || (. "$facts" && echo "record \${record-}") || exit; done
print_file() {
  [ -e "$2" ] || return 0
  members=$(tar -tf "$2") || exit
  grep -qxF -e "$3" <<<"$members" || return 0
  content=$(tar -xOf "$2" "$3" | base64 -w 0) || exit
  echo "file $1 $content"
}
${reads.join("\n")}`;
}

/** A string is the reason why the output is unusable. */
export function readHostSecrets(
  { node, services, files }: HostRequest,
  output: string,
  cluster: string,
): HostSecrets | string {
  const lines = parseState(Array.from(output.matchAll(/^record (.+\n)/gm), ([, line]) => line).join(""));
  if ("kind" in lines) return "its records in /var/lib/mesosc are damaged, or from a newer mesosc";
  const recordOf = (name: string | undefined) =>
    lines.find(({ service }) => service !== undefined && service.name === name);
  const contents = new Map<TreeFile, Buffer>();
  for (const [, index, content = ""] of output.matchAll(/^file (\d+) (.*)$/gm)) {
    const file = files[Number(index)];
    if (file === undefined) continue;
    // The record of the file's bundle or service names the cluster that deployed it. Without that, it counts as this cluster's.
    const { cluster: owner = cluster } =
      lines.find(({ bundle }) => bundle !== undefined && bundle.name === file.bundle) ??
      recordOf(file.services[0]) ??
      {};
    if (owner !== cluster) return `${file.path} belongs to the cluster ${owner}`;
    contents.set(file, Buffer.from(content, "base64"));
  }
  const byPath = new Map([...contents].map(([{ path }, content]) => [path, content]));
  const stores: DeployedFile[] = [];
  const digests: KnownDigest[] = [];
  for (const { name, target, settings } of services) {
    const record = recordOf(name)?.service;
    if (record === undefined) continue;
    const values = new Map<string, Secret>();
    for (const { name: setting, path, file } of settings) {
      const content = byPath.get(path);
      if (content === undefined || !(storeValue(record, setting) instanceof SecretDigest)) continue;
      values.set(setting, contentValue(content.toString()));
      // A record has `ca` only if the service was deployed with `tls = true`.
      if (file !== undefined) stores.push({ file, content, isIssued: record.ca !== undefined });
    }
    digests.push(...knownDigests(record, values, target));
  }
  return {
    stores,
    digests,
    files: [...contents].map(([generated, content]) => ({ node, generated, deployed: content.toString() })),
  };
}

/**
 * `values` has the recovered content of each setting's file. Besides the digest of a whole file, a record has digests of its
 * parts, so that `plan` can report whom a change affects. This pairs those digests with the same parts of the content:
 *
 *     peerCredentials   the login that a server `presents` to its peers, and those that it `accepts` from them
 *     access            the single passwords and CAs that matter to clients
 */
function knownDigests(
  record: ServiceRecord,
  values: ReadonlyMap<string, Secret>,
  target: DaemonTarget,
): readonly KnownDigest[] {
  const withValues = <Value>(settings: Readonly<Record<string, Value>>): Record<string, Value | Secret> =>
    Object.fromEntries(Object.entries(settings).map(([name, value]) => [name, values.get(name) ?? value]));
  const known = { ...record, options: withValues(record.options), environment: withValues(record.environment) };
  const peers = peerCredentialsIn(known.options, target, record.release ?? target.defaultRelease);
  const pairs = [
    ...[...values].map(([name, value]) => [storeValue(record, name), value]),
    [record.peerCredentials?.presents, peers?.presents],
    ...(record.peerCredentials?.accepts ?? []).map((each, index) => [each, peers?.accepts[index]]),
    ...accessFiles.flatMap((file) => {
      const parts = accessParts(known, target, file);
      return Object.entries(record.access?.[file] ?? {}).map(([name, each]) => [each, parts?.[name]]);
    }),
  ];
  // `isOfUnknown` marks a digest that was stored while the secret was missing, so it stands for no value.
  return pairs.flatMap(([stored, value]) =>
    stored instanceof SecretDigest && !stored.isOfUnknown && value instanceof Secret
      ? [[stored.digest, value] as const]
      : [],
  );
}
