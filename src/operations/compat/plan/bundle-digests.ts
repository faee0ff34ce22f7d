// For records of mesosc 0.7 and earlier, in which the digest of a bundle has no separate part for its libraries.
// Such a digest can't show that only mesosc's own code has changed, so the plan assumes that if the settings are equal.
// Without this, `plan --check` would fail after an upgrade of mesosc.
import { withoutLibraryDigest } from "../../../compiler/record/record.ts";

/** `digest` was recorded for a bundle that has libraries today. */
export function isVersion07Digest(digest: string): boolean {
  return withoutLibraryDigest(digest) === digest;
}
