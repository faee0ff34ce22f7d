// certificate-rejected: a certificate that peers reject, or that expires soon.
//
// Each problem becomes a sentence with the nodes: `{ of: "the certificate for", message: "expired on …" }` reads "the
// certificate for m1 expired on …". If mesosc has issued the certificate, a problem with `isOutdated` is left to
// `certificate-outdated`, which compares the names, and warns before the expiry.
import { formatList } from "../../diagnostics/wording.ts";
import { settingOf, type Member } from "../../model/cluster.ts";
import { nodeHost } from "../../model/network/destinations.ts";
import { nodeNames } from "../../model/role-title.ts";
import type { Certificate } from "../../../support/pem.ts";
import {
  inspectCertificates,
  inspectVariableFiles,
  type CertificateFile,
  type Problem,
  type VariableFiles,
  type VariableProblem,
} from "./certificates.ts";
import { findStoreProblem } from "./certificate-unusable.ts";
import { declareCertificateCheck } from "../check.ts";
import { exampleCaCertificate, exampleKeyStore } from "./example-certificate.ts";
import { applies, meets, verifiesAddress } from "../../model/conditions.ts";
import { isIneffective } from "../../model/option-relations.ts";

const day = 24 * 60 * 60 * 1000;

export default declareCertificateCheck({
  code: "certificate-rejected",
  severity: "error",
  // Certificates and keys aren't read from existing files.
  existingFiles: false,
  title: "certificate rejected by peers",
  why: `With TLS, the servers of an ensemble verify each other's certificates. A certificate must be currently valid, be signed by a CA in the truststore, and, up to ZooKeeper 3.8, contain the server's address. Clients verify the address too. A server whose certificate fails verification keeps running, but its connections are rejected.

With \`ssl.quorum.crl\` or \`ssl.quorum.ocsp\`, servers also reject a certificate that has no revocation list or OCSP responder.

A certificate that expires within 30 days is a warning. So is a certificate that contains only DNS names when the node has an IP address: it is accepted if the address resolves to one of those names on every host, through DNS or /etc/hosts.

For Mesos masters and agents, a certificate that has expired or belongs to a different node is a warning, because only peers that verify certificates reject it.`,
  bad: `
node m[1..3] at 10.0.9.[1..3]
ensemble main on m[1..3] {
  sslQuorum                      = true
  ssl.quorum.keyStore.location   = secret("file:server.pem")
                                   ^^^^^^^^^^^^^^^^^^^^^^^^^ expected 10.0.9.1, found 10.0.0.1, 10.0.0.2 and 10.0.0.3
  ssl.quorum.trustStore.location = file("ca.pem")
}`,
  good: ["10.0.9.", "10.0.0."],
  context: { otherFiles: { "server.pem": exampleKeyStore, "ca.pem": exampleCaCertificate } },
  *checkFiles(role, reader) {
    yield* inspectVariableFiles(role, reader, (files) => variableProblems(files, reader.now));
    yield* inspectCertificates(role, reader, function* (file) {
      const [own, ...others] = file.pem.certificates;
      // Only a keystore has `keys`. A truststore is skipped, and so is a keystore that `certificate-unusable` reports.
      if (own === undefined || file.facts.keys === undefined || findStoreProblem(file) !== undefined) return;
      if (isIneffective(file.setting, file.member)) return;
      yield* validityProblems(own, reader.now, "the certificate for");
      for (const other of others) yield* validityProblems(other, reader.now, "a CA certificate for");
      yield* addressProblems(own, file);
      yield* trustProblems(file);
      yield* revocationProblems(own, file);
    });
  },
});

/**
 * For the certificate in an environment variable of Mesos, such as `LIBPROCESS_SSL_CERT_FILE`. These are warnings, because
 * libprocess and its clients verify certificates only if configured to.
 */
function* variableProblems({ member, certificate }: VariableFiles, now: number): Generator<VariableProblem> {
  const own = certificate?.certificates[0];
  if (own === undefined) return;
  const common = { file: "certificate", of: "the certificate for", severity: "warning" } as const;
  for (const problem of validityProblems(own, now, common.of)) yield { ...problem, ...common };
  if (isFor(own, member)) return;
  const owner = member.role.members.find((other) => isFor(own, other));
  if (owner === undefined) return;
  const help = 'give each node its own certificate with `file("${node.name}.crt")`';
  yield { ...common, message: `belongs to ${owner.node.name}`, help, isOutdated: true };
}

function* validityProblems({ validFrom, validTo }: Certificate, now: number, of: string): Generator<Problem> {
  const left = Date.parse(validTo) - now;
  if (Date.parse(validFrom) > now) yield { of, message: `is not valid before ${formatDate(validFrom)}` };
  else if (left < 0) yield { of, message: `expired on ${formatDate(validTo)}` };
  else if (left < 30 * day)
    yield { of, message: `expires on ${formatDate(validTo)}`, severity: "warning", isOutdated: true };
}

/** Converts `Dec 29 20:03:05 2026 GMT` to `29 Dec 2026`. */
export function formatDate(time: string): string {
  return time.replace(/^(\w+) +(\d+) \S+ (\d+).*/, "$2 $1 $3");
}

function* addressProblems(own: Certificate, { facts, member }: CertificateFile): Generator<Problem> {
  const { node, role } = member;
  if (!verifiesAddress(facts, member)) return;
  if (isFor(own, member)) {
    const needsIp = facts.verifiedByIp !== undefined && applies(facts.verifiedByIp, member) && role.members.length > 1;
    if (!needsIp || own.subjectAltName?.includes("IP Address:") === true) return;
    const message = "has no IP address, which the other servers verify in FIPS mode";
    const help = "add the node's IP address to `subjectAltName`, or set `fips-mode = false`";
    yield { of: "the certificate for", message, help, severity: "warning" };
    return;
  }
  const owner = role.members.find((other) => isFor(own, other));
  const { subject, subjectAltName = subject } = own;
  const names = subjectAltName.split(/,\s|\n/).map((name) => name.replace(/^[\w ]+[:=]/, ""));
  const address = nodeHost(member);
  const isByName = node.address?.kind === "name" || node.address === undefined;
  // ZooKeeper also accepts a match after a DNS lookup. So a node with a name may match a certificate that has an IP address.
  // A node with an IP address may match one that has a DNS name, or no IP address at all.
  const mayResolve =
    owner === undefined && (isByName ? /IP Address:/ : /^(?!.*IP Address:)|DNS:/s).test(subjectAltName);
  yield {
    of: "the certificate for",
    message: owner === undefined ? "doesn't contain the node's address" : `belongs to ${owner.node.name}`,
    isOutdated: true,
    label: `expected ${address}, found ${formatList(names)}`,
    help: `create one with \`subjectAltName = ${isByName ? "DNS" : "IP"}:${address}\``,
    // `authorities` is the truststore with which other servers verify this keystore. Without one, only clients verify it.
    ...(mayResolve || facts.authorities === undefined ? { severity: "warning" } : {}),
  };
}

function isFor(certificate: Certificate, member: Member): boolean {
  const { node } = member;
  const address = nodeHost(member);
  const isIp = node.address !== undefined && node.address.kind !== "name";
  return (isIp && certificate.checkIP(address) !== undefined) || certificate.checkHost(address) !== undefined;
}

/** The servers of an ensemble are each other's clients. */
function* trustProblems({ facts, member, pem, pemOf }: CertificateFile): Generator<Problem> {
  const { authorities: option } = facts;
  const [own] = pem.certificates;
  if (option === undefined || own === undefined) return;
  const of = "the certificate for";
  if (own.keyUsage?.some((usage) => clientUsages.includes(usage)) === false)
    yield {
      of,
      message: "is valid only for server authentication, but the servers also connect to each other as clients",
      help: "create one with `extendedKeyUsage = serverAuth, clientAuth`",
    };
  const others = member.role.members.filter((other) => {
    const authorities = pemOf(other, option)?.certificates ?? [];
    return authorities.length > 0 && !isTrusted(pem.certificates, authorities);
  });
  if (others.length === 0) return;
  yield {
    of,
    message: `was signed by ${own.issuer.replaceAll("\n", ", ")}, which the other servers don't trust`,
    label: `not in \`${option}\` of ${formatList(nodeNames(others))}`,
    help: "add the certificate of that CA to the truststore",
  };
}

/** Java checks the revocation status of each certificate that isn't in the truststore, and rejects it if unknown. */
function* revocationProblems(own: Certificate, { facts, member, pemOf }: CertificateFile): Generator<Problem> {
  if (facts.revocation === undefined || facts.authorities === undefined) return;
  const { lists, responders } = facts.revocation;
  const usesOcsp = isOn(member, responders);
  if (!usesOcsp && !isOn(member, lists)) return;
  if (hasRevocationList(own) || (usesOcsp && hasResponder(own))) return;
  const authorities = pemOf(member, facts.authorities)?.certificates;
  if (authorities === undefined || authorities.some((each) => each.fingerprint256 === own.fingerprint256)) return;
  const of = "the certificate for";
  if (usesOcsp)
    yield {
      of,
      message: `has no OCSP responder, which the other servers require with \`${responders}\``,
      help: `create one with \`authorityInfoAccess = OCSP;URI:…\`, or remove \`${responders}\``,
      option: responders,
      // A Java security property can set a responder for all certificates.
      severity: "warning",
    };
  else
    yield {
      of,
      message: `has no revocation list, which the other servers require with \`${lists}\``,
      help: `create one with \`crlDistributionPoints = URI:…\`, or remove \`${lists}\``,
      option: lists,
    };
}

function isOn(member: Member, option: string): boolean {
  const setting = settingOf(member, option);
  if (setting !== undefined && isIneffective(setting, member)) return false;
  return meets(member, { option, is: "true" }) === true;
}

/** OID 2.5.29.31 (CRL distribution points), an extension that Node.js doesn't parse. */
const distributionPoints = "\x06\x03\x55\x1d\x1f";

function hasRevocationList({ raw }: Certificate): boolean {
  return raw.includes(distributionPoints, "latin1");
}

function hasResponder({ infoAccess = "" }: Certificate): boolean {
  return /^OCSP /m.test(infoAccess);
}

/** The OIDs of clientAuth and anyExtendedKeyUsage. */
const clientUsages = ["1.3.6.1.5.5.7.3.2", "2.5.29.37.0"];

/** Whether the first certificate is a trusted CA or is signed by one, directly or through the rest of the chain. */
function isTrusted([own, ...others]: readonly Certificate[], authorities: readonly Certificate[]): boolean {
  if (own === undefined) return false;
  const isSignedBy = (other: Certificate): boolean => own.checkIssued(other) && own.verify(other.publicKey);
  if (authorities.some((each) => each.fingerprint256 === own.fingerprint256 || isSignedBy(each))) return true;
  const next = others.find(isSignedBy);
  return next !== undefined && isTrusted([next, ...others.filter((each) => each !== next)], authorities);
}
