// Serializes records as JSON, with a digest in place of each secret.
import { Secret, SecretDigest } from "../../support/secret.ts";
import { readBundleRecord, readServiceRecord } from "./readers.generated.ts";
import type { BundleRecord, RecordText, RecordValue, ServiceRecord } from "./record.ts";
import { isList } from "./value.ts";

/** Computes the digest of a secret; see `SecretDigest`. */
export type DigestOf = (text: string) => string;

/** The format version of state lines and manifests. A manifest without it has no records. Adding a field doesn't change it. */
export const recordFormat = 2;

/** The format version of state lines with a bundle. Earlier versions of mesosc skip lines with a newer format. */
export const bundleFormat = 3;

/** The format version of the lines that share the long settings of a bundle. Only the state file has them. */
export const sharingFormat = 4;

/** Read first, because the other fields of a newer line can have any type. */
export interface LineFormat {
  /** @minimum 1 */
  readonly format?: number;
}

/** The fields of a state line besides `format` and the record, which is in `service` or in `bundle`. */
export interface LineFields {
  /** @minLength 1 */
  readonly node: string;
  readonly address: string | undefined;
  readonly os: string | undefined;
  /** @format date */
  readonly unreached: string | undefined;
  readonly cluster: string | undefined;
  /** @format date */
  readonly ended?: string;
  /** Only in the first line: identifies the latest deployment that the checkout includes. */
  readonly seen?: string;
}

/** In a line with `ended`, only the identity of the service is read. */
export type EndedService = Pick<ServiceRecord, "name" | "instance">;

export function storedBundle({ name, service, settings, files }: BundleRecord, digestOf: DigestOf): object {
  const stored = Object.entries(settings).map(([key, text]) => [key, storedText(text, digestOf)] as const);
  return { name, service, settings: Object.fromEntries(stored), files } satisfies Record<keyof BundleRecord, unknown>;
}

function storedText(text: RecordText, digestOf: DigestOf): unknown {
  if (text instanceof Secret) return { secret: text.digestWith(digestOf).digest };
  return text instanceof SecretDigest ? { secret: text.digest } : text;
}

/** Like `readService`. */
export function readBundle(value: unknown, digestOf?: DigestOf): BundleRecord {
  return readBundleRecord(value, "bundle", digestOf);
}

/** The service as plain JSON. */
export function storedService(service: ServiceRecord, digestOf: DigestOf): object {
  const stored = (value: RecordValue): unknown => {
    if (value instanceof Secret || value instanceof SecretDigest) return storedText(value, digestOf);
    if (isList(value)) return value.map(stored);
    if (typeof value === "string" || !("login" in value) || value.login === undefined) return value;
    return { ...value, login: stored(value.login) };
  };
  const all = (values: Readonly<Record<string, RecordValue>>): object => {
    const copy: Record<string, unknown> = { ...values };
    for (const [name, value] of Object.entries(values)) if (typeof value !== "string") copy[name] = stored(value);
    return copy;
  };
  // The order is fixed, so that equal records serialize identically.
  return {
    name: service.name,
    program: service.program,
    role: service.role,
    instance: service.instance,
    release: service.release,
    packaging: service.packaging,
    init: service.init,
    user: service.user,
    id: service.id,
    switchedOff: service.switchedOff,
    limits: service.limits,
    options: all(service.options),
    environment: all(service.environment),
    launch: service.launch,
    jvm: service.jvm.map(stored),
    peerCredentials: service.peerCredentials && all({ ...service.peerCredentials }),
    ca: service.ca,
    files: service.files,
    predecessor: service.predecessor,
    clients: service.clients,
    access:
      service.access && Object.fromEntries(Object.entries(service.access).map(([file, parts]) => [file, all(parts)])),
    ensembles: service.ensembles,
    aliasedServers: service.aliasedServers,
    consents: service.consents,
    references: service.references,
    joined: service.joined,
  } satisfies Record<keyof ServiceRecord, unknown>;
}

/** Throws `MalformedRecord`, and ignores unknown fields. Without `digestOf`, its secrets can't be compared. */
export function readService(value: unknown, digestOf?: DigestOf): ServiceRecord {
  return readServiceRecord(value, "service", digestOf);
}
