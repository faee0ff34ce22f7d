// How the certificate and the truststore of a service with `tls = true` change.
//
// A store (`StoreFacts`) names the settings for one kind of connection. ZooKeeper has two: `ssl.quorum.keyStore.location` with
// its truststore for the other servers, and `ssl.keyStore.location` with its truststore for clients. A service's `ca` has the
// IDs of the CAs that it trusts, and is only set with `tls = true`.
import { isSameValue } from "../../../readers/records/compare-values.ts";
import type { Change } from "../../../readers/records/compare-settings.ts";
import type { RecordValue, ServiceRecord } from "../../../compiler/record/record.ts";
import { certificatesOf, storeFiles, storesOf, storeValue } from "../../../compiler/record/tls-stores.ts";
import type { StoreFacts } from "../../../compiler/targets/facts/rollout-facts.ts";
import type { DaemonTarget } from "../../../compiler/targets/target.ts";
import type { PemReader } from "../../../support/pem.ts";
import { isKnown, Secret } from "../../../support/secret.ts";
import { groupOf } from "../groups.ts";
import type { PlannedChange } from "../changes/planned-change.ts";
import { PemFile } from "./pem-file.ts";

export interface StoreChange {
  readonly change: PlannedChange;
  readonly facts: StoreFacts;
  /** The deployed certificate; undefined if the service doesn't use TLS yet. */
  readonly certificate: RecordValue | undefined;
  /** Also true if the certificates can't be compared. */
  readonly changesCertificate: boolean;
  /** The CAs in Base64. The deployed ones are undefined if they are unknown. */
  readonly before: readonly string[] | undefined;
  readonly after: readonly string[];
}

/** The stores in a trust domain have to accept each other's certificates: one kind in an ensemble, or all stores of Mesos. */
export function trustDomain(service: ServiceRecord, target: DaemonTarget, { truststore }: StoreFacts): string {
  return target.role === "ensemble" ? `${groupOf(service)} ${truststore}` : "";
}

/** An entry for each store that the service has after the change, even if that store stays the same. */
export function storeChanges(change: PlannedChange): readonly StoreChange[] {
  const { kind, service, target } = change;
  if (kind === "removed" || service.ca === undefined) return [];
  return storesOf(target).flatMap((facts) => {
    const after = certificatesOf(storeValue(service, facts.truststore));
    const next = storeValue(service, facts.certificate);
    // The service doesn't use this store, or mesosc doesn't have its truststore, as with a path on the host.
    if (after === undefined || next === undefined) return [];
    const certificate = deployedValue(change, facts.certificate);
    const changesCertificate = certificate !== undefined && isSameValue(certificate, next) !== true;
    return { change, facts, certificate, changesCertificate, before: deployedCas(change, facts, after), after };
  });
}

function deployedValue({ changes, previous }: PlannedChange, name: string): RecordValue | undefined {
  return changes.find((each) => each.name === name)?.before ?? (previous && storeValue(previous, name));
}

function deployedCas(change: PlannedChange, facts: StoreFacts, after: readonly string[]): StoreChange["before"] {
  const { previous, service } = change;
  const deployed = deployedValue(change, facts.truststore);
  // If the cluster's own services (`peers`) verify the certificates, some CA has signed those, but without a truststore no file
  // names it. For other connections, no CA has to stay trusted.
  if (deployed === undefined) return facts.peers === true ? undefined : [];
  // A snapshot has no certificates, so it shows no rotation. The plan that deploys the change has them.
  if (deployed instanceof Secret && !isKnown(deployed)) return after;
  // A digest can't be compared without the key that it was computed with, but the IDs of the CAs can.
  const isSame = isSameValue(deployed, storeValue(service, facts.truststore) ?? "") ?? previous?.ca === service.ca;
  return isSame ? after : certificatesOf(deployed);
}

/** Whether the deployed certificate, or every deployed CA, is known to have expired. */
export function hasExpired({ change, facts, certificate }: StoreChange, reader: PemReader | undefined): boolean {
  const areExpired = (file: RecordValue | undefined): readonly boolean[] =>
    file instanceof PemFile && reader !== undefined
      ? reader.read(file).certificates.map(({ validTo }) => Date.parse(validTo) < reader.now)
      : [];
  const cas = areExpired(deployedValue(change, facts.truststore));
  return areExpired(certificate).includes(true) || (cas.length > 0 && !cas.includes(false));
}

/** Whether `tls = true` replaces a key, a certificate or a truststore. `describeStores` summarizes these changes. */
export function replacesStore({ service, target }: PlannedChange, { name, before, after }: Change): boolean {
  return service.ca !== undefined && storeFiles(target).has(name) && before !== undefined && after !== undefined;
}

export function describeStores(change: PlannedChange): readonly string[] {
  const isTruststore = change.changes
    .filter((each) => replacesStore(change, each))
    .map(({ name }) => storesOf(change.target).some(({ truststore }) => truststore === name));
  if (!isTruststore.includes(true)) return isTruststore.length > 0 ? ["certificate renewed"] : [];
  return [isTruststore.includes(false) ? "CA and certificate replaced" : "trusted CAs changed"];
}
