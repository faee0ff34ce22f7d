// Lists the files of a certificate directory or a key directory.
import { readdirSync } from "node:fs";
import { sep } from "node:path";
import { attempt } from "../../compiler/emit/system.ts";

/** Everything below a directory, which doesn't have to exist. */
export function listFiles(root: string): readonly string[] {
  const names = attempt(() => readdirSync(root, { recursive: true, encoding: "utf8" }), "ENOENT", "ENOTDIR");
  return Array.isArray(names) ? names.map((name) => name.replaceAll(sep, "/")) : [];
}
