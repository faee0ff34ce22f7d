// Detects secret files that the next `git add` would add to a repository.
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { queryWorkTree } from "../../../readers/hosts/stores/work-tree.ts";

/**
 * Returns a warning if Git neither ignores nor tracks one of the files, or if Git fails. Tracked files are assumed to
 * be intentional. `secrets` are paths inside `directory`, which the warning shows as `shown`.
 */
export function unignoredSecretsNote(directory: string, secrets: readonly string[], shown = directory): string {
  if (secrets.length === 0) return "";
  const listed = queryWorkTree(directory, ["ls-files", "-z", "--others", "--exclude-standard"]);
  if (typeof listed !== "string")
    return `${escapeControls(shown)} contains secrets, and mesosc can't check that Git ignores them: ${escapeControls(listed.reason)}\n`;
  const untracked = new Set(listed.split("\0"));
  if (!secrets.some((path) => untracked.has(path))) return "";
  return `${escapeControls(shown)} contains secrets, and Git doesn't ignore them: add it to .gitignore\n`;
}
