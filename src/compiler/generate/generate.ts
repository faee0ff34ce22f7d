// Generates the files of every node from a checked cluster.
import { requiredCertificates } from "../model/tls/certificates.ts";
import type { CheckedCluster, Member, Node } from "../model/cluster.ts";
import { isSameList } from "../../support/group-by.ts";
import { memoizeByText } from "../../support/memoize.ts";
import { nodeRecord } from "../record/record-of.ts";
import type { RecordValue } from "../record/record.ts";
import { defaultOf, isServerList, printRecordValue, settingValue } from "../record/value.ts";
import { Secret } from "../../support/secret.ts";
import type { DaemonTarget } from "../targets/target.ts";
import { bundlesOn } from "./bundles.ts";
import { daemonsOn, type CommonDrafts } from "./common-drafts.ts";
import { summarizeOrigin } from "./describe-origin.ts";
import { isSourced } from "./library.ts";
import { draftsOf, servicesOn, type InstalledService } from "./node-drafts.ts";
import { optionFolders, type Draft } from "./daemon-files.ts";
import { Quoter } from "./quoter.ts";
import type { ClusterTrees, NodeTree, TreeFile } from "./tree.ts";

/** Nodes are generated lazily during iteration, and aren't retained. A node without a role has an empty tree. */
export function generate(cluster: CheckedCluster): ClusterTrees {
  return {
    cluster: cluster.name,
    nodeNames: cluster.nodes.map(({ name }) => name),
    certificateDirectory: requiredCertificates(cluster).length > 0 ? cluster.certificates.root : undefined,
    *nodes() {
      const cache = createCache();
      for (const node of cluster.nodes) yield generateNode(cluster, node, cache);
    },
  };
}

/** The file that was last generated for each path. Most nodes share most settings, and therefore most files. */
type LatestFiles = Map<string, { readonly draft: Draft; readonly file: TreeFile }>;

/** What the nodes of one cluster reuse from earlier ones. */
export interface NodeCache {
  readonly latest: LatestFiles;
  readonly common: CommonDrafts;
}

export function createCache(): NodeCache {
  return { latest: new Map(), common: new Map() };
}

export function generateNode(cluster: CheckedCluster, node: Node, { latest, common } = createCache()): NodeTree {
  const { installed, drafts } = daemonsOn(cluster, node, common);
  const ids = installed.flatMap(({ member }) =>
    member.id === undefined ? [] : [[member.role.name, member.id] as const],
  );
  return {
    node: node.name,
    files: draftsOf(installed, drafts).map((draft) => finish(draft, latest)),
    address: node.address?.text,
    os: node.platform.name,
    services: installed.map(({ service }) => service),
    bundles: bundlesOn(installed),
    releases: Object.fromEntries(installed.map(({ service, member }) => [service.name, member.release])),
    // Only the manifest and users of the library read this.
    get fixed() {
      return fixedByDaemon(installed);
    },
    ids: Object.fromEntries(ids),
    optionFolders: installed.flatMap(optionFolders),
    record: nodeRecord(cluster, node),
  };
}

/** The files of the node's services as mesosc 0.5 generated them, with library code in each script. `tree` has the current ones. */
export function inlinedTree(cluster: CheckedCluster, node: Node, tree: NodeTree): NodeTree {
  const inlined = new Map<string, TreeFile>();
  for (const draft of draftsOf(servicesOn(cluster, node)))
    if (draft.writeInlined !== undefined) inlined.set(draft.path, write({ ...draft, write: draft.writeInlined }));
  const files = tree.files.filter((file) => !isSourced(file));
  return { ...tree, files: files.map((file) => inlined.get(file.path) ?? file) };
}

function fixedByDaemon(installed: readonly InstalledService[]): NodeTree["fixed"] {
  const fixed: Record<string, Record<string, Readonly<Record<string, string>>>> = {};
  for (const { member, service } of installed) {
    const services = (fixed[member.role.target.name] ??= {});
    services[service.name] = fixedSettings(member);
  }
  return fixed;
}

function fixedSettings({ role, version, settings }: Member): Readonly<Record<string, string>> {
  const fixed: Record<string, string> = {};
  for (const [name, fallback] of fixedDefaults(role.target, version)) {
    const setting = settings.get(name);
    const text = setting === undefined ? fallback : fixedText(settingValue(setting));
    if (text !== undefined) fixed[name] = text;
  }
  return fixed;
}

/** The defaults of the options that can't change on an existing service. */
const fixedDefaults = memoizeByText((target: DaemonTarget, version) => {
  const names = [...target.stateDirectories, ...target.statePaths, ...target.identity.map(({ option }) => option)];
  return names.map((name) => [name, fixedText(defaultOf(target, version, name))] as const);
});

function fixedText(value: RecordValue | undefined): string | undefined {
  return isServerList(value) ? value.path : value && printRecordValue(value);
}

function finish(draft: Draft, latest: LatestFiles): TreeFile {
  const other = latest.get(draft.path);
  if (other !== undefined && (other.draft === draft || isSame(other.draft, draft))) return other.file;
  const written = write(draft);
  // Reusing the object lets all nodes share what is cached for the file, such as its digest.
  const file = other !== undefined && isEqual(other.file, written) ? other.file : written;
  latest.set(draft.path, { draft, file });
  return file;
}

/** Two secrets are never equal. */
function isEqual(left: TreeFile, right: TreeFile): boolean {
  return (
    left.content === right.content &&
    left.kind === right.kind &&
    left.mode === right.mode &&
    left.owner === right.owner &&
    left.group === right.group &&
    left.bundle === right.bundle &&
    isSameList(left.services, right.services) &&
    isSameList(left.origins, right.origins)
  );
}

/** Whether two drafts of one path contain the same setting and have the same owners and services. */
function isSame(left: Draft, right: Draft): boolean {
  return (
    left.setting !== undefined &&
    left.setting === right.setting &&
    left.owner === right.owner &&
    left.secretOwner === right.secretOwner &&
    isSameList(left.services, right.services)
  );
}

function write(draft: Draft): TreeFile {
  const { path, kind, mode, owner, group, secretOwner, services, bundle, reader } = draft;
  const quoter = new Quoter(reader, "unmarked");
  const content = draft.write(quoter);
  const origins = [...new Set(quoter.origins.map(summarizeOrigin))];
  const file = { kind, path, mode, owner, group, content, services, origins, ...(bundle !== undefined && { bundle }) };
  if (isSourced(draft)) return { ...file, isLibrary: true };
  if (!quoter.hasSecret) return draft.isLibrary === true ? { ...file, isLibrary: true } : file;
  // Only the daemon may read a secret: 0644 becomes 0600, and 0755 becomes 0700.
  const readers = secretOwner === undefined ? {} : { owner: secretOwner, group: secretOwner };
  const redacted = draft.write(new Quoter(reader, "redacted"));
  const masked = (): string => draft.write(new Quoter(reader, "masked"));
  return { ...file, ...readers, mode: mode & 0o700, content: new Secret(content, masked), redacted };
}
