// The files of a service or a bundle, and the digest by which `plan` predicts that the playbook will replace them.
import { memoize } from "../../support/memoize.ts";
import { Secret } from "../../support/secret.ts";
import { isSourced } from "../generate/library.ts";
import type { Bundle, NodeTree, Service, TreeFile } from "../generate/tree.ts";
import { bundleId, withLibraryDigest, type FileDigests, type NodeRecord } from "../record/record.ts";
import { sha256 } from "./digest.ts";

/** The package's other services, which must be disabled on this host. */
export function disabledServices({ services }: NodeTree, service: Service): readonly string[] {
  return service.switchedOff.filter((name) => services.every((running) => running.name !== name));
}

/** Includes the files that disable other services of its package. */
export function serviceFiles(tree: NodeTree, service: Service): readonly TreeFile[] {
  const needed = [service.name, ...disabledServices(tree, service)];
  return tree.files.filter(({ services }) => services.some((each) => needed.includes(each)));
}

export function bundleFiles({ files }: NodeTree, { name, libraries = [] }: Bundle): readonly TreeFile[] {
  return files.filter(({ path, bundle }) => bundle === name || libraries.includes(path));
}

/** The SHA-256 of a file, with a placeholder for each secret. Nodes share most of their files. */
export const contentDigest = memoize(({ content, redacted = "" }: TreeFile): string =>
  sha256(content instanceof Secret ? redacted : content),
);

/** A file as the manifest describes it. */
export interface FileSummary {
  readonly path: string;
  /** In octal. Empty for a link. */
  readonly mode: string;
  readonly owner: string;
  readonly group: string;
  /** The digest of a file, or the target of a link. */
  readonly content: string;
}

export function octalMode(mode: number): string {
  return mode.toString(8).padStart(4, "0");
}

/** The value of `files` in a service's record. The files are sorted by path. */
export function digestOfService(files: readonly FileSummary[]): string {
  return withDigestOfLibraries(files, digestOfFiles);
}

function withDigestOfLibraries(files: readonly FileSummary[], digestOfOwn: typeof digestOfFiles): string {
  const libraries = files.filter(isSourced);
  const own = digestOfOwn(files.filter((file) => !libraries.includes(file)));
  return libraries.length === 0 ? own : withLibraryDigest(own, digestOfFiles(libraries).slice(0, 8));
}

function digestOfFiles(files: readonly FileSummary[]): string {
  let text = "";
  for (const { path, mode, owner, group, content } of files)
    text += `${path}\0${mode}\0${owner}\0${group}\0${content}\0`;
  return sha256(text).slice(0, 32);
}

function summaryOf(file: TreeFile): FileSummary {
  const { kind, path, mode, owner, group, content } = file;
  if (kind === "link") return { path, mode: "", owner, group, content: String(content) };
  return { path, mode: octalMode(mode), owner, group, content: contentDigest(file) };
}

/** Secrets don't affect these digests, because records store separate keyed digests for secrets. */
export const fileDigests = memoize(
  (tree: NodeTree): FileDigests =>
    new Map([
      ...tree.services.map((each) => [each.name, digestOfService(serviceFiles(tree, each).map(summaryOf))] as const),
      ...tree.bundles.map((each) => [bundleId(each.name), digestOfBundle(tree, each)] as const),
    ]),
);

/** Includes the commands, because the host stores them with the files. */
function digestOfBundle(tree: NodeTree, bundle: Bundle): string {
  return withDigestOfLibraries(bundleFiles(tree, bundle).map(summaryOf), (own) =>
    sha256(digestOfFiles(own) + JSON.stringify(bundle.onChange)).slice(0, 32),
  );
}

export function withFileDigests(node: NodeRecord, digests: FileDigests): NodeRecord {
  const services = node.services.map((service) => ({ ...service, files: digests.get(service.name) }));
  return { ...node, services };
}
