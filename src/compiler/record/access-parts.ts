// Splits the files that control access to a service into the parts that matter to a client: passwords and CAs.
import { issuerKeyOf } from "../../support/certificate-issuer.ts";
import { certificatesIn } from "../../support/pem-text.ts";
import { joinTexts, revealOutline, Secret, SecretDigest } from "../../support/secret.ts";
import { credentialsIn } from "../catalog/types/credentials.ts";
import type { DaemonTarget } from "../targets/target.ts";
import { clientPasswordsIn } from "./peer-credentials.ts";
import type { AccessParts, RecordText, RecordValue, ServiceRecord } from "./record.ts";

export const accessFiles = ["credentials", "certificate", "truststore"] as const;

export type AccessFile = (typeof accessFiles)[number];

/** The option or variable that has the file, if the service sets one. */
export function accessValue(
  service: ServiceRecord,
  { rollout, features }: DaemonTarget,
  file: AccessFile,
): RecordValue | undefined {
  // A keystore that the host builds keeps its path when the certificate changes.
  const built = file === "certificate" && service.ca !== undefined ? features["tls"]?.keystore : undefined;
  if (built !== undefined) return service.environment[built.certificate];
  const names = rollout.access?.[file] ?? [];
  return names.map((name) => service.options[name] ?? service.environment[name]).find((each) => each !== undefined);
}

/** Undefined if the record has only the file's path, or a digest without its parts. */
export function accessParts(service: ServiceRecord, target: DaemonTarget, file: AccessFile): AccessParts | undefined {
  const value = accessValue(service, target, file);
  if (value instanceof SecretDigest) return service.access?.[file];
  const parts = value instanceof Secret ? split(value, service, target, file) : [];
  return parts.length === 0 ? undefined : Object.fromEntries(parts);
}

type Part = readonly [name: string, value: RecordText];

function split(content: Secret, service: ServiceRecord, { role }: DaemonTarget, file: AccessFile): readonly Part[] {
  if (file === "credentials") {
    if (role === "ensemble") return clientPasswordsIn(content, service);
    const pairs = credentialsIn(content).map(({ principal, secret }) => joinTexts([principal, secret], ":"));
    // A framework has a single `user:password`.
    return numbered(pairs.length === 0 ? [content] : pairs);
  }
  const certificates = certificatesIn(revealOutline(content));
  if (file === "truststore") return numbered(certificates.map((each) => new Secret(each)));
  const issuer = issuerKeyOf(certificates.at(-1) ?? "");
  return issuer === undefined ? [] : [["issuer", new Secret(issuer)]];
}

function numbered(values: readonly RecordText[]): readonly Part[] {
  return values.map((value, index) => [String(index + 1), value]);
}
