// The built-in data: the `targets/` directory, which is next to both `src/` and `dist/`.
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { Disk } from "../../support/disk.ts";
import type { RawTargets } from "../targets/target-files.ts";
import { builtinFormat } from "./builtin-format.ts";
import { realDisk } from "./real-disk.ts";
import { readTargetFolder } from "../targets/read-folder.ts";

/** In the bundle, this code is in `dist/`. */
const isBundled = basename(import.meta.dirname) !== "workspace";
export const packageDirectory = join(import.meta.dirname, isBundled ? ".." : "../../..");
const folder = join(packageDirectory, "targets");

/** The package's own files need none of the checks for encoding, size and file type. */
const packageDisk: Pick<Disk, "entries" | "text"> = {
  entries: (path) => realDisk.entries(path),
  text: (path) => readFileSync(path, { encoding: "utf8" }),
};

export function builtinTargets(): RawTargets {
  return readTargetFolder(packageDisk, folder, "targets", builtinFormat);
}

/** Reads a file in `targets/texts/`: the verbatim output of a command, or a template for it. */
export function commandText(name: string): string {
  return readFileSync(join(folder, "texts", name), "utf8");
}
