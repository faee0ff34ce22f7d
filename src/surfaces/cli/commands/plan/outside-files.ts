// Keeps the other files of a CI runner, such as its credentials, out of the plan that is posted on a pull request.
import { isAbsolute, relative, resolve, sep } from "node:path";
import type { Analysis } from "../../../../compiler/analysis.ts";
import { foldersAbove } from "../../../../compiler/workspace/cluster-files.ts";
import { realDisk } from "../../../../compiler/workspace/real-disk.ts";
import { hasOnlyCertificates, hasPrivateKey } from "../../../../support/pem-text.ts";
import { tryTo } from "../../../../support/try-to.ts";

/** The real paths of the files that the cluster reads from outside the repository of `file`, other than secrets and certificates. */
export function outsideFiles({ sources, host }: Analysis, file: string, folder: string): readonly string[] {
  const root = foldersAbove(realDisk, realDisk.identity(resolve(folder, file))).at(-1) ?? sep;
  const outside = (paths: readonly string[]): readonly string[] =>
    paths.map((path) => realDisk.identity(path)).filter((path) => isOutside(root, path));
  const data = [...(host.filesRead ?? [])].flatMap(([path, { isData }]) => (isData === true ? path : []));
  return [
    ...outside(sources.map(({ uri }) => resolve(folder, uri))),
    ...outside(data).filter((path) => !isCertificateOrKey(path)),
  ];
}

/** Git's own directory counts as outside, because a CI job keeps its token there. */
export function isOutside(root: string, path: string): boolean {
  // A path on another drive stays absolute.
  const inside = relative(root, path);
  return isAbsolute(inside) || /(?:^|[\\/])(?:\.\.|\.git)(?:[\\/]|$)/i.test(inside);
}

/** Certificates are public, and a file with a private key is a secret however it is read. A file's name proves neither. */
export function isCertificateOrKey(path: string): boolean {
  const text = tryTo(() => realDisk.text(path));
  return text !== undefined && (hasPrivateKey(text) || (text.trim() !== "" && hasOnlyCertificates(text)));
}
