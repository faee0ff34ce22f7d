// The directory next to the cluster file in which mesosc keeps the secrets that it creates.
import { basename, dirname, join, relative, sep } from "node:path";
import { secretsDirectory } from "../../support/secret.ts";
import { IGNORE } from "./output.ts";
import { createOwnDirectory, readOwn, writeOwn } from "./own-files.ts";
import { isInside } from "./system.ts";

/** Creates the directory, and makes Git ignore these entries. An existing directory may have other files that belong in Git. */
export function prepareSecretsDirectory(directory: string, entries: readonly string[]): void {
  const isNew = createOwnDirectory(directory, 0o700);
  const text = readOwn(directory, IGNORE)?.toString() ?? "";
  const lines = new Set(text.split(/\r?\n/));
  const missing = (isNew ? ["*"] : entries.map((name) => `/${name}`)).filter((line) => !lines.has(line));
  if (lines.has("*") || missing.length === 0) return;
  writeOwn(directory, IGNORE, `${text}${text === "" || text.endsWith("\n") ? "" : "\n"}${missing.join("\n")}\n`);
}

/** Creates or replaces a file directly in the directory. */
export function writeSecretFile(path: string, text: string): void {
  prepareSecretsDirectory(dirname(path), [basename(path)]);
  writeOwn(dirname(path), basename(path), text, 0o600);
}

/** The digest key is named after its output directory, like the state file. `folder` has the cluster file. */
export function keyFileOf(root: string, folder = dirname(root)): string {
  const name = isInside(folder, root) ? relative(folder, root).replaceAll(sep, "-") : basename(root);
  return join(folder, secretsDirectory, `${name}.digest-key`);
}
