// Locates an output directory and the file with its key.
import { dirname, resolve } from "node:path";
import { trimTrailingSlashes } from "../../support/trailing-slashes.ts";
import { keyFileOf } from "../emit/secrets-directory.ts";
import type { OutputLocation } from "../emit/state-file.ts";
import type { CliContext } from "../cli-context.ts";

/** Without `file`, the cluster file is in the working directory. */
export function locationOf({ folder }: Pick<CliContext, "folder">, output: string, file = "."): OutputLocation {
  const root = resolve(folder, output);
  return { root, shown: trimTrailingSlashes(output), keyFile: keyFileOf(root, resolve(folder, dirname(file))) };
}
