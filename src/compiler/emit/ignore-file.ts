// The output directory's .gitignore, which lists the files with secrets, so that the other files can be committed.
import { IGNORE, KEY, STAGING, type Output } from "./output.ts";
import { readOwn } from "./own-files.ts";

const start = "# Files with secrets. mesosc rewrites these lines, and keeps those that you add below them.\n";
const end = "# End of the files with secrets.\n";

/** The paths of the files with secrets, and of the private files that are derived from them. */
export function secretPaths(outputs: readonly Output[]): readonly string[] {
  if (!outputs.some(({ secret }) => secret)) return [];
  return outputs.flatMap(({ path, kind, mode, secret }) => (secret || (kind === "file" && mode === 0o600) ? path : []));
}

/** `listed` are the paths in mesosc's part of the file, and `own` is the user's part. */
function readIgnoreFile(root: string): { readonly listed: ReadonlySet<string>; readonly own: string } {
  const text = readOwn(root, IGNORE)?.toString().replaceAll("\r\n", "\n") ?? "";
  const [from, to] = [text.indexOf(start), text.indexOf(end)];
  if (from < 0 || to < from) return { listed: new Set(), own: text };
  const lines = text.slice(from + start.length, to).match(/(?<=^\/).+/gm) ?? [];
  const listed = new Set(lines.map((line) => line.replaceAll(/\\(.)/g, "$1")));
  return { listed, own: text.slice(0, from) + text.slice(to + end.length) };
}

/** The file's new text, or undefined if it is up to date. `keeps` selects the listed paths that stay. */
export function ignoreText(
  root: string,
  paths: readonly string[],
  keeps: (path: string) => boolean,
): string | undefined {
  const { listed, own } = readIgnoreFile(root);
  const wanted = new Set([STAGING, KEY, ...paths, ...[...listed].filter(keeps)]);
  if (wanted.size === listed.size && wanted.isSubsetOf(listed)) return undefined;
  const lines = [...wanted].sort().map((path) => `/${path.replaceAll(/[\\*?[ ]/g, "\\$&")}\n`);
  return start + lines.join("") + end + own;
}
