// Gives the importer access to the files that a user keeps, for `check` and `import`.
import { accessSync, constants, statSync } from "node:fs";
import { isAbsolute, relative, resolve } from "node:path";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { UsageError } from "../../../compiler/cli-context.ts";
import { openText, realDisk } from "../../../compiler/workspace/real-disk.ts";
import { directoryStore } from "../../../readers/hosts/stores/directory-store.ts";
import type { InputPaths } from "../../../readers/import/loose-files/infer-clusters.ts";
import { withOperands, type UserFiles } from "../../../readers/import/loose-files/user-files.ts";
import { maxDaemonFileSize, maxSearchedFiles } from "../../../support/limits.ts";
import { tryTo } from "../../../support/try-to.ts";

/** `texts` has the operands that were read already, because a pipe can be read only once. */
export function openUserFiles(
  operands: readonly string[],
  folder: string,
  texts: ReadonlyMap<string, string> = new Map(),
): InputPaths & { readonly disk: UserFiles } {
  const pathOf = (operand: string): string => resolve(folder, operand === "-" ? "stdin" : operand);
  const names = new Map(operands.map((operand) => [pathOf(operand), operand === "-" ? "<stdin>" : operand]));
  const keepsAbsolute = operands.every((operand) => isAbsolute(operand));
  const disk: UserFiles = {
    store: directoryStore(""),
    tryRead: (path) => tryTo(() => smallText(path)),
    isUnreadable: (path) => tryTo(() => isReadable(path)) !== true,
    displayPath: (path) => names.get(path) ?? (keepsAbsolute ? path : relative(folder, path) || "."),
  };
  const paths = [...names.keys()];
  const folders = new Set(paths.filter((path) => realDisk.kind(path) === "folder"));
  const known = new Map([...texts].map(([operand, text]) => [pathOf(operand), text]));
  return { files: paths.filter((path) => !folders.has(path)), folders: [...folders], disk: withOperands(disk, known) };
}

function isReadable(path: string): boolean {
  accessSync(path, constants.R_OK);
  return true;
}

/** Opening a pipe would wait for its writer. */
function smallText(path: string): string | undefined {
  const status = statSync(path);
  return status.isFile() && status.size <= maxDaemonFileSize ? openText(path).text : undefined;
}

export function searchLimit(operands: readonly string[]): UsageError {
  const message = `there are more than ${maxSearchedFiles.toLocaleString("en-US")} files in ${placeOf(operands)}`;
  return new UsageError(message, "pass the directories that have the configuration");
}

export function placeOf(operands: readonly string[]): string {
  return operands.join() === "." ? "the current directory" : escapeControls(operands.join(", "));
}
