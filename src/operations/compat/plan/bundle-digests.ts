// For records of mesosc 0.7 and earlier, in which the digest of node-level files has no separate part for mesosc's shell
// libraries.
// Such a digest can't show that only mesosc's own code has changed, so the plan treats any difference as such a change, provided
// that the settings are equal. Without this, `plan --check` would fail after an upgrade of mesosc.
import { withoutLibraryDigest } from "../../../compiler/record/record.ts";

/** False for today's format, `FILES_LIBRARIES`, and true for a digest without `_`. Only for a bundle that has libraries today. */
export function isVersion07Digest(digest: string): boolean {
  return withoutLibraryDigest(digest) === digest;
}
