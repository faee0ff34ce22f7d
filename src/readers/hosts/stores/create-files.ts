// Writes a set of new files, such as the output of `import`, without overwriting any.
import { lstatSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import { reveal, Secret, secretsDirectory, type Text } from "../../../support/secret.ts";
import { createOwnDirectory, ownPath, readOwn, removeOwn } from "../../../compiler/emit/own-files.ts";
import { tryTo } from "../../../support/try-to.ts";
import { createFile } from "../../../compiler/emit/whole-file.ts";

export interface NewFile {
  /** Relative to the directory that is passed to `createFiles`, with forward slashes. */
  readonly path: string;
  /** A secret gets mode 0600, in a directory that only its owner can enter. */
  readonly content: Text;
}

/**
 * Creates all files or none. A killed run leaves files that are complete or empty, so the first kind is kept, and the second is
 * replaced. Throws `OutputError` and system errors, including if a file exists with any other content.
 */
export function createFiles(directory: string, files: readonly NewFile[]): void {
  const created: (readonly [root: string, name: string])[] = [];
  try {
    for (const { path, content } of files) {
      // Of the subdirectories, only secrets/ can be a link.
      const top = path.startsWith(`${secretsDirectory}/`) ? secretsDirectory : ".";
      const [root, name] = [join(directory, top), posix.relative(top, path)];
      const [file, isSecret] = [ownPath(root, name), content instanceof Secret];
      createOwnDirectory(dirname(file), isSecret ? 0o700 : 0o777);
      if (tryTo(() => readOwn(root, name))?.equals(Buffer.from(reveal(content))) === true) continue;
      if (isEmptyFile(file)) removeOwn(root, name);
      createFile(file, reveal(content), isSecret ? 0o600 : 0o666);
      created.push([root, name]);
    }
  } catch (error) {
    for (const file of created) removeOwn(...file);
    throw error;
  }
}

/** False for a link or a device. */
export function isEmptyFile(path: string): boolean {
  const status = tryTo(() => lstatSync(path));
  return status?.isFile() === true && status.size === 0;
}
