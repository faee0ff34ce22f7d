// Detects keys that could reach other people: through the output directory, Git or file permissions.
import { existsSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { KEY, STATE_SUFFIX } from "../../compiler/emit/output.ts";
import { containsCertificates } from "../../compiler/emit/output-codes.ts";
import { OutputError, outputProblem, type OutputProblem } from "../../compiler/emit/problem.ts";
import { physicalPath } from "../../compiler/emit/system.ts";
import { queryWorkTree } from "../../readers/hosts/stores/work-tree.ts";
import type { GitFailure } from "../../support/git.ts";
import { gitFailed, keyExposed, keyTracked, keyUnignored } from "./codes.ts";
import type { CertificateDirectory } from "./directory.ts";
import { isPrivate } from "./layout.ts";

/** Throws if the directory is inside the default output directory, or inside one that `compile` has written. */
export function rejectOutputDirectory(directory: CertificateDirectory, defaultOutput: string): void {
  const root = physicalPath(directory.root);
  for (let path = root; path !== dirname(path); path = dirname(path)) {
    if (path !== physicalPath(defaultOutput) && !existsSync(join(path, KEY)) && !existsSync(path + STATE_SUFFIX))
      continue;
    const output = directory.displayPath(relative(directory.root, path));
    throw new OutputError(outputProblem(containsCertificates, { path: directory.displayPath(), output }));
  }
}

const gitListings = [
  { code: keyTracked, flags: ["--cached"] },
  { code: keyUnignored, flags: ["--others", "--exclude-standard"] },
];

export function findExposedKeys(directory: CertificateDirectory): readonly OutputProblem[] {
  const report = (code: typeof keyExposed, files: readonly string[]): readonly OutputProblem[] =>
    files.length === 0 ? [] : [outputProblem(code, { paths: files.map((file) => directory.displayPath(file)) })];
  const exposed = report(keyExposed, directory.exposedFiles());
  const inGit: OutputProblem[] = [];
  const listings = directory.roots.flatMap((root) => gitListings.map((listing) => ({ ...listing, root })));
  for (const { code, flags, root } of listings) {
    const files = root === directory.root || existsSync(root) ? unencryptedFiles(root, flags) : [];
    if ("reason" in files)
      return [outputProblem(gitFailed, { path: directory.displayPath(), reason: files.reason }), ...exposed];
    inGit.push(...report(code, files.filter(isPrivate)));
  }
  return [...inGit, ...exposed];
}

/** The result of `git ls-files`, without files that have a filter, which tools like git-crypt encrypt. */
function unencryptedFiles(root: string, flags: readonly string[]): readonly string[] | GitFailure {
  const files = queryWorkTree(root, ["ls-files", "-z", ...flags]);
  if (typeof files !== "string") return files;
  if (files === "") return [];
  const attributes = queryWorkTree(root, ["check-attr", "-z", "--stdin", "filter"], files);
  if (typeof attributes !== "string") return attributes;
  // Each file has three fields: its path, the attribute and the value.
  const fields = attributes.split("\0");
  return fields.filter(
    (_, index) => index % 3 === 0 && ["unspecified", "unset", "lfs"].includes(fields[index + 2] ?? ""),
  );
}
