// Decides whether a certificate meets its requirements.
import { expiryOf } from "../../support/pem.ts";
import type { X509Certificate } from "node:crypto";
import { canonicalIPv6, isIPv6 } from "../../compiler/catalog/ip-address.ts";
import { formatList } from "../../compiler/diagnostics/wording.ts";
import type { RequiredCertificate } from "../../compiler/model/tls/certificates.ts";
import type { CertificateSettings } from "../../compiler/model/cluster.ts";
import type { CertificateState } from "./certs-json.ts";
import { fullAddress, usagesOf } from "./x509.ts";

export type Certificates = readonly X509Certificate[];

export interface Policy extends Pick<CertificateSettings, "issuer" | "validitySeconds" | "renewBeforeSeconds"> {
  readonly now: number;
}

export interface Assessment {
  readonly state: CertificateState;
  /** Continues "the certificate …". */
  readonly reason?: string;
  /** Set if the reason is only the certificate's own expiry date, and not that of a CA. */
  readonly isOwnExpiry?: boolean;
}

/** The common name, or else the whole name. Node reports an empty subject as undefined. */
export function shortName(name: string | undefined = ""): string {
  return /^CN=(.*)$/m.exec(name)?.[1] ?? name.replaceAll("\n", ", ");
}

export function namesIn({ subjectAltName = "" }: X509Certificate): readonly string[] {
  const matches = subjectAltName.matchAll(/(?:^|, )(?:DNS|IP Address):([^,]+)/g);
  return Array.from(matches, ([, name = ""]) => canonicalName(name));
}

function canonicalName(name: string): string {
  return isIPv6(name) ? canonicalIPv6(fullAddress(name)) : name.toLowerCase();
}

function isIssuedBy(certificate: X509Certificate, issuer: X509Certificate): boolean {
  return issuer.ca && certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);
}

export function isRoot(certificate: X509Certificate): boolean {
  return isIssuedBy(certificate, certificate);
}

export function distinct(certificates: Certificates): Certificates {
  return [...new Map(certificates.map((each) => [each.fingerprint256, each])).values()];
}

/**
 * The path from a certificate to a trusted root, or else the longest path that was found. Cross-signed and reissued CAs
 * allow several paths, so the issuers that expire last are tried first.
 */
export function buildPath(leaf: X509Certificate, others: Certificates, trusted: Certificates): Certificates {
  const issuers = [...trusted, ...others.toSorted((left, right) => expiryOf([right]) - expiryOf([left]))];
  const visited = new Set<string>();
  const pathFrom = (certificate: X509Certificate): Certificates => {
    visited.add(certificate.fingerprint256);
    if (isRoot(certificate)) return [certificate];
    let longest: Certificates = [];
    for (const issuer of issuers) {
      if (visited.has(issuer.fingerprint256) || !isIssuedBy(certificate, issuer)) continue;
      const rest = pathFrom(issuer);
      if (isTrusted(rest, trusted)) return [certificate, ...rest];
      if (rest.length > longest.length) longest = rest;
    }
    return [certificate, ...longest];
  };
  return pathFrom(leaf);
}

/** An intermediate CA isn't enough, because OpenSSL requires a path to a root. */
export function isTrusted(path: Certificates, trusted: Certificates): boolean {
  return trusted.some((each) => each.fingerprint256 === path.at(-1)?.fingerprint256 && isRoot(each));
}

export function assessDates(path: Certificates, { now, renewBeforeSeconds }: Policy): Assessment {
  const describe = (state: CertificateState, culprit: X509Certificate, verb: string, date: string): Assessment => {
    const owner = culprit === path[0] ? "" : `depends on the CA "${shortName(culprit.subject)}", which `;
    return { state, reason: `${owner}${verb} ${new Date(date).toISOString().slice(0, 16).replace("T", " ")} UTC` };
  };
  const early = path.find(({ validFrom }) => Date.parse(validFrom) > now);
  if (early !== undefined) return describe("not-yet-valid", early, "is not valid until", early.validFrom);
  const expiry = expiryOf(path);
  const first = path.find((each) => expiryOf([each]) === expiry);
  if (first === undefined || expiry - now > renewBeforeSeconds * 1000) return { state: "valid" };
  const isOwnExpiry = first === path[0];
  if (expiry <= now) return { ...describe("expired", first, "expired on", first.validTo), isOwnExpiry };
  return { ...describe("expiring", first, "expires on", first.validTo), isOwnExpiry };
}

/** `path` comes from `buildPath`, and is empty if there is no certificate. */
export function assess(
  required: RequiredCertificate,
  path: Certificates,
  trusted: Certificates,
  policy: Policy,
): Assessment {
  const [leaf] = path;
  if (leaf === undefined) return { state: "missing" };
  if (!isTrusted(path, trusted))
    return { state: "untrusted", reason: `is from the CA "${shortName(path.at(-1)?.issuer)}"` };
  const reason = findMismatch(required, leaf, policy);
  return reason === undefined ? assessDates(path, policy) : { state: "mismatched", reason };
}

/** For certificates from mesosc's CA, which cuts names to 64 characters. */
export function isIssuedTo({ name }: RequiredCertificate, leaf: X509Certificate | undefined): boolean {
  return shortName(leaf?.subject) === name.slice(0, 64);
}

function findMismatch(required: RequiredCertificate, leaf: X509Certificate, { issuer }: Policy): string | undefined {
  if (leaf.ca) return "is a CA certificate";
  // A company's CA chooses the subject.
  if (issuer === "mesosc" && !isIssuedTo(required, leaf)) return `belongs to ${shortName(leaf.subject)}`;
  const { dnsNames, ipAddresses } = required;
  const names = namesIn(leaf);
  // Undefined if the usage is unrestricted.
  const usages = leaf.keyUsage as readonly string[] | undefined;
  const lacking = [
    ...dnsNames.filter((name) => !names.includes(name) && leaf.checkHost(name, { subject: "never" }) === undefined),
    ...ipAddresses.filter((ip) => leaf.checkIP(fullAddress(ip)) === undefined).map((ip) => `the IP address ${ip}`),
    ...Object.entries(usagesOf(required)).flatMap(([name, id]) =>
      usages?.includes(id) === false ? [`the extended key usage ${name}`] : [],
    ),
  ];
  if (lacking.length > 0) return `lacks ${formatList(lacking)}`;
  // A company's CA may add names of its own.
  if (issuer === "external") return undefined;
  const wanted = new Set([...dnsNames, ...ipAddresses].map(canonicalName));
  const extra = names.filter((name) => !wanted.has(name));
  return extra.length === 0 ? undefined : `no longer needs ${formatList(extra)}`;
}
