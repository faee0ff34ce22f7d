// What ZooKeeper servers require of TLS clients. The notes in targets/zookeeper/options/tls.yaml cite the sources.
import { isTls13Suite } from "../../../support/cipher-list.ts";
import { inVersionRange } from "../../catalog/version.ts";
import { settingOf, type Member } from "../cluster.ts";
import { effectiveText, optionOf, wordsOf } from "../member-settings.ts";

/** These apply only if the client uses TLS. */
export interface ClientTls {
  /** Undefined for an external ensemble. */
  readonly needsCertificate: boolean | undefined;
  /** The versions that every server accepts, such as `TLSv1.3`. Undefined if they are unknown. */
  readonly tlsVersions: readonly string[] | undefined;
  /** The servers' `ssl.ciphersuites`. Empty if they use the default. */
  readonly cipherSuites: readonly string[];
}

export function clientTlsOf(members: readonly Member[]): ClientTls {
  if (members.length === 0) return { needsCertificate: undefined, tlsVersions: undefined, cipherSuites: [] };
  const accepted = members.map(tlsVersionsOf);
  const common = accepted[0]?.filter((version) => accepted.every((own) => own?.includes(version)));
  return {
    needsCertificate: members.some((member) => effectiveText(member, "ssl.clientAuth")?.toLowerCase() === "need"),
    tlsVersions: accepted.includes(undefined) ? undefined : common,
    cipherSuites: [...new Set(members.flatMap((member) => cipherSuitesOf(member, "ssl")))],
  };
}

/** The prefix of the options for connections from clients, or from other servers. Both have the same defaults. */
export type TlsScope = "ssl" | "ssl.quorum";

/** The enabled versions for which a server has a cipher suite. Undefined without TLS support, or with a custom TLS context. */
export function tlsVersionsOf(member: Member): readonly string[] | undefined {
  const suites = cipherSuitesOf(member, "ssl");
  return enabledVersionsOf(member, "ssl")?.filter((version) => {
    if (hasSuiteFor(member, "ssl", version, suites)) return true;
    return suites.length === 0 && (allowedByDefault(member, "ssl.ciphersuites")?.includes(version) ?? true);
  });
}

export function enabledVersionsOf(member: Member, scope: TlsScope): readonly string[] | undefined {
  const protocol = effectiveText(member, `${scope}.protocol`);
  if (protocol === undefined || member.settings.has(`${scope}.context.supplier.class`)) return undefined;
  const listed = wordsOf(settingOf(member, `${scope}.enabledProtocols`)?.value);
  return listed.length > 0 ? listed : (allowedByDefault(member, "ssl.enabledProtocols") ?? [protocol]);
}

export function hasSuiteFor(member: Member, scope: TlsScope, version: string, suites: readonly string[]): boolean {
  const isTls13 = version === "TLSv1.3";
  // OpenSSL always enables its TLS 1.3 suites.
  if (isTls13 && usesOpenSsl(member, scope)) return true;
  return suites.some((suite) => isTls13Suite(suite) === isTls13);
}

export function usesOpenSsl(member: Member, scope: TlsScope): boolean {
  return effectiveText(member, `${scope}.sslProvider`)?.startsWith("OPENSSL") === true;
}

function allowedByDefault(member: Member, key: string): readonly string[] | undefined {
  return optionOf(member, key)?.facts.defaultTlsVersions?.find((range) => inVersionRange(range, member.version))
    ?.allows;
}

/** Empty if the server uses the default. */
export function cipherSuitesOf(member: Member, scope: TlsScope): readonly string[] {
  return wordsOf(settingOf(member, `${scope}.ciphersuites`)?.value);
}
