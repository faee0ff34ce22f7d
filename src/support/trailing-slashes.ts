// Normalizes a directory that the user named, so that `out/` and `out` read the same in messages.

/** The root directory, `/`, keeps its slash. */
export function trimTrailingSlashes(path: string): string {
  return path.replace(/(?<=.)\/+$/, "");
}
