// Temporary files for an editor to show. They are deleted when the process ends.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";

export type TemporaryFiles = ReturnType<typeof createTemporaryFiles>;

/** Only this user can read the files, because they may be confidential. */
export function createTemporaryFiles() {
  let folder: string | undefined;

  function ownFolder(): string {
    if (folder !== undefined) return folder;
    const made = mkdtempSync(join(tmpdir(), "mesosc-"));
    process.once("exit", () => rmSync(made, { recursive: true, force: true }));
    // Without these handlers, a signal ends the process before its exit handlers run.
    for (const signal of ["SIGTERM", "SIGINT", "SIGHUP"] as const) process.once(signal, () => process.exit(1));
    folder = made;
    return made;
  }

  return {
    /** Writes or overwrites a file and returns its path. Throws system errors. */
    write(name: readonly string[], text: string): string {
      const path = join(ownFolder(), ...name.map(safeName));
      mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
      writeFileSync(path, text, { mode: 0o600 });
      return path;
    },
  };
}

/** A safe file name. A long name is cut at the start, because its end is more specific. */
function safeName(text: string): string {
  return /^\.{0,2}$/.test(text) ? "_" : text.replace(/[^\p{L}\p{N} .+-]/gu, "_").slice(-100);
}
