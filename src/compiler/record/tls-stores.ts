// The keys, certificates and truststores in a service's record.
import { certificatesIn } from "../../support/pem-text.ts";
import { memoize } from "../../support/memoize.ts";
import { revealOutline, Secret } from "../../support/secret.ts";
import type { StoreFacts } from "../targets/facts/rollout-facts.ts";
import type { DaemonTarget } from "../targets/target.ts";
import type { RecordValue, ServiceRecord } from "./record.ts";

type Settings = Pick<ServiceRecord, "options" | "environment">;

export function storesOf({ rollout }: DaemonTarget): readonly StoreFacts[] {
  return rollout.access?.stores ?? [];
}

/** The options and variables whose values are PEM files. */
export const storeFiles = memoize(
  (target: DaemonTarget): ReadonlySet<string> =>
    new Set(
      storesOf(target).flatMap(({ certificate, key = certificate, truststore }) => [certificate, key, truststore]),
    ),
);

export function storeValue({ options, environment }: Settings, name: string): RecordValue | undefined {
  return options[name] ?? environment[name];
}

/** In Base64. Undefined for a path, a digest or a missing file. */
export function certificatesOf(value: RecordValue | undefined): readonly string[] | undefined {
  const found = value instanceof Secret ? certificatesIn(revealOutline(value)) : [];
  return found.length === 0 ? undefined : found;
}

/** The end of the signature, because hashing isn't available in browsers. */
export function certificateId(certificate: string): string {
  return certificate.replaceAll("=", "").slice(-16);
}

/** The IDs of a truststore's CAs, separated by commas. Spaces separate different truststores. */
export function trustedCas(service: Settings, target: DaemonTarget): string | undefined {
  const stores = storesOf(target).flatMap(
    ({ truststore }) => certificatesOf(storeValue(service, truststore))?.map(certificateId).sort().join() ?? [],
  );
  return [...new Set(stores)].join(" ") || undefined;
}
