// Detects keys that could reach other people: through the output directory, Git or file permissions.
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { KEY, STATE_SUFFIX } from "../../compiler/emit/output.ts";
import { containsCertificates } from "../../compiler/emit/output-codes.ts";
import { OutputError, outputProblem, type OutputProblem } from "../../compiler/emit/problem.ts";
import { physicalPath } from "../../compiler/emit/system.ts";
import { keyExposed, keyTracked } from "./codes.ts";
import type { CertificateDirectory } from "./directory.ts";
import { isPrivate } from "./layout.ts";

/** Throws if the directory is inside the default output directory, or inside one that `compile` has written. */
export function rejectOutputDirectory(directory: CertificateDirectory, defaultOutput: string): void {
  const root = physicalPath(directory.root);
  for (let path = root; path !== dirname(path); path = dirname(path)) {
    if (path !== physicalPath(defaultOutput) && !existsSync(join(path, KEY)) && !existsSync(path + STATE_SUFFIX))
      continue;
    const output = directory.shown(relative(directory.root, path));
    throw new OutputError(outputProblem(containsCertificates, { path: directory.shown(), output }));
  }
}

export function findExposedKeys(directory: CertificateDirectory): readonly OutputProblem[] {
  const found = [
    { code: keyTracked, files: trackedFiles(directory.root).filter(isPrivate) },
    { code: keyExposed, files: directory.exposedFiles() },
  ];
  return found
    .filter(({ files }) => files.length > 0)
    .map(({ code, files }) => outputProblem(code, { paths: files.map((file) => directory.shown(file)) }));
}

/** Omits files with a filter, which tools like git-crypt encrypt. Empty without Git, or outside a work tree. */
function trackedFiles(root: string): readonly string[] {
  const git = (words: readonly string[], input = ""): string => {
    const { status, stdout } = spawnSync("git", ["-C", root, ...words], {
      encoding: "utf8",
      maxBuffer: Infinity,
      input,
    });
    return status === 0 ? stdout : "";
  };
  // Each file has three fields: its path, the attribute and the value.
  const fields = git(["check-attr", "-z", "--stdin", "filter"], git(["ls-files", "-z"])).split("\0");
  return fields.filter(
    (_, index) => index % 3 === 0 && ["unspecified", "unset", "lfs"].includes(fields[index + 2] ?? ""),
  );
}
