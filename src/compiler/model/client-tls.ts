// What ZooKeeper servers require of TLS clients. The notes in targets/zookeeper/options/tls.yaml cite the sources.
import { inVersionRange } from "../catalog/version.ts";
import { settingOf, type Member } from "./cluster.ts";
import { effectiveText, optionOf, wordsOf } from "./member-settings.ts";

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
    cipherSuites: [...new Set(members.flatMap(cipherSuitesOf))],
  };
}

/** The enabled versions for which a server has a cipher suite. Undefined without TLS support, or with a custom TLS context. */
export function tlsVersionsOf(member: Member): readonly string[] | undefined {
  const protocol = effectiveText(member, "ssl.protocol");
  if (protocol === undefined || member.settings.has("ssl.context.supplier.class")) return undefined;
  const listed = wordsOf(settingOf(member, "ssl.enabledProtocols")?.value);
  const defaults = allowedByDefault(member, "ssl.enabledProtocols") ?? [protocol];
  return (listed.length > 0 ? listed : defaults).filter((version) => hasSuiteFor(member, version));
}

function hasSuiteFor(member: Member, version: string): boolean {
  const suites = cipherSuitesOf(member);
  const isTls13 = version === "TLSv1.3";
  // OpenSSL always enables its TLS 1.3 suites.
  if (isTls13 && effectiveText(member, "ssl.sslProvider")?.startsWith("OPENSSL") === true) return true;
  if (suites.length === 0) return allowedByDefault(member, "ssl.ciphersuites")?.includes(version) ?? true;
  return suites.some((suite) => /^TLS_(?:AES|CHACHA20)_/.test(suite) === isTls13);
}

function allowedByDefault(member: Member, key: string): readonly string[] | undefined {
  return optionOf(member, key)?.facts.defaultTlsVersions?.find((range) => inVersionRange(range, member.version))
    ?.allows;
}

function cipherSuitesOf(member: Member): readonly string[] {
  return wordsOf(settingOf(member, "ssl.ciphersuites")?.value);
}
