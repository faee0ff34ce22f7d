// Relates the version of a package, which can have a suffix, to the version that its daemon reports.

/** `1.11.0` for `1.11.0-0.5.1`: daemons don't report the suffix of their package. */
export function withoutSuffix(version: string): string {
  return version.replace(/[^\d.].*/, "");
}

/** Every release of ClusterD reports 1.11.0, which neither confirms nor contradicts a version such as `1.11.0-0.9.0`. */
export function lacksSuffixOf(reported: string | undefined, version = ""): boolean {
  return reported !== version && reported === withoutSuffix(version);
}
