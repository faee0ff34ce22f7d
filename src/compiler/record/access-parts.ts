// Splits the files that control access to a service into the parts that matter to a client: single passwords and CAs.
//
// A service's record is its configuration, which is saved so that `plan` can compare it with the next one. A saved record has
// only a digest of each `Secret`. The digest of a whole file shows that the file changed, but not which clients are affected,
// so the parts are saved too. Even a public part is a `Secret`, so that all parts are saved and compared as digests.
import { issuerKeyOf } from "../../support/certificate-issuer.ts";
import { certificatesIn } from "../../support/pem-text.ts";
import { joinTexts, revealOutline, Secret, SecretDigest } from "../../support/secret.ts";
import { credentialsIn } from "../catalog/types/credentials.ts";
import type { DaemonTarget } from "../targets/target.ts";
import { clientPasswordsIn } from "./peer-credentials.ts";
import type { AccessParts, RecordText, RecordValue, ServiceRecord } from "./record.ts";

export const accessFiles = ["credentials", "certificate", "truststore"] as const;

export type AccessFile = (typeof accessFiles)[number];

type Part = readonly [name: string, value: RecordText];

/** Undefined if the record has only the file's path, or a digest without its parts. */
export function accessParts(service: ServiceRecord, target: DaemonTarget, file: AccessFile): AccessParts | undefined {
  const value = accessValue(service, target, file);
  // A digest can't be split, so use the parts that were saved with it.
  if (value instanceof SecretDigest) return service.access?.[file];
  const parts = value instanceof Secret ? splitFile(value, service, target, file) : [];
  return parts.length === 0 ? undefined : Object.fromEntries(parts);
}

/** The file's content as a `Secret`, the digest of that content, or a path. Undefined if the service has no such file. */
export function accessValue(
  service: ServiceRecord,
  { rollout, features }: DaemonTarget,
  file: AccessFile,
): RecordValue | undefined {
  // With `tls = true`, which is when a record has `ca`, some daemons' keystores are built on the host. The option then has
  // only the keystore's path, which never changes, so use the environment variable with the certificate that goes into it.
  const certificateVariable = service.ca === undefined ? undefined : features["tls"]?.keystore?.certificate;
  if (file === "certificate" && certificateVariable !== undefined) return service.environment[certificateVariable];

  const settingNames = rollout.access?.[file] ?? [];
  return settingNames
    .map((name) => service.options[name] ?? service.environment[name])
    .find((value) => value !== undefined);
}

function splitFile(content: Secret, service: ServiceRecord, { role }: DaemonTarget, file: AccessFile): readonly Part[] {
  switch (file) {
    case "credentials":
      // ZooKeeper has a JAAS file, whose parts are named after its users.
      return role === "ensemble" ? clientPasswordsIn(content, service) : splitMesosCredentials(content);
    case "truststore":
      return nameByPosition(listCertificates(content).map((certificate) => new Secret(certificate)));
    case "certificate":
      return extractIssuer(content);
  }
}

function splitMesosCredentials(content: Secret): readonly Part[] {
  const pairs = credentialsIn(content).map(({ principal, secret }) => joinTexts([principal, secret], ":"));
  // A framework has a single `user:password` instead of a list.
  return nameByPosition(pairs.length === 0 ? [content] : pairs);
}

/** A client trusts the CA that signed the last certificate of the chain. A renewal by the same CA doesn't affect it. */
function extractIssuer(chain: Secret): readonly Part[] {
  const issuerKey = issuerKeyOf(listCertificates(chain).at(-1) ?? "");
  return issuerKey === undefined ? [] : [["issuer", new Secret(issuerKey)]];
}

/** `revealOutline` returns the text with a placeholder for each missing secret, so this works without the private key. */
function listCertificates(pem: Secret): readonly string[] {
  return certificatesIn(revealOutline(pem));
}

function nameByPosition(values: readonly RecordText[]): readonly Part[] {
  return values.map((value, index) => [String(index + 1), value]);
}
