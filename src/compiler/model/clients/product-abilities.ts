// Looks up the ZooKeeper features that a client product, such as Kafka, supports in a given version.
import { compareVersions, versionParts } from "../../catalog/version.ts";
import type { ClientAbilities, ClientFacts } from "../../targets/target.ts";

/**
 * A property that the result lacks is unknown. A partial version stands for the newest of its series, and a missing
 * version for the newest that uses ZooKeeper.
 */
export function productAbilities(product: ClientFacts | undefined, version: string | undefined): ClientAbilities {
  const entries = (product?.versions ?? []).filter(({ since, usesZooKeeper }) =>
    version === undefined ? usesZooKeeper !== false : isAtLeast(version, since ?? "0"),
  );
  // Each entry lists only the changes since the previous one.
  return Object.assign({}, ...entries) as ClientAbilities;
}

/** A product without data about TLS is assumed to support it. */
export function supportsTls(product: ClientFacts | undefined, version: string | undefined): boolean {
  return productAbilities(product, version).tlsVersions?.length !== 0;
}

/** Compares only the parts that `version` has, so `2` is at least `2.5`. */
function isAtLeast(version: string, minimum: string): boolean {
  const series = versionParts(minimum).slice(0, versionParts(version).length).join(".");
  return compareVersions(series, version) <= 0;
}
