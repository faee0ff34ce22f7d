// Writes a set of new files, such as the output of `import`, without overwriting any.
import { mkdirSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { reveal, Secret, type Text } from "../../../support/secret.ts";
import { createFile } from "../../../compiler/emit/whole-file.ts";

export interface NewFile {
  /** Relative to the directory that is passed to `createFiles`. */
  readonly path: string;
  /** A secret gets mode 0600, in a directory that only its owner can enter. */
  readonly content: Text;
}

/** Creates all files or none. Throws system errors, including if one of the files exists. */
export function createFiles(directory: string, files: readonly NewFile[]): void {
  const created: string[] = [];
  try {
    for (const { path, content } of files) {
      const file = join(directory, path);
      const isSecret = content instanceof Secret;
      mkdirSync(dirname(file), { recursive: true, mode: isSecret ? 0o700 : 0o777 });
      createFile(file, reveal(content), isSecret ? 0o600 : 0o666);
      created.push(file);
    }
  } catch (error) {
    for (const file of created) rmSync(file);
    throw error;
  }
}
