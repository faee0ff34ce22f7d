// ciphers-mismatch: agents or frameworks that have no TLS cipher in common with the masters.
import { inVersionRange } from "../../catalog/version.ts";
import { advise, assignment } from "../../diagnostics/advice.ts";
import type { Fix } from "../../diagnostics/code.ts";
import type { Cluster, Member } from "../../model/cluster.ts";
import { libraryOf } from "../../model/libraries.ts";
import { cipherListOf, type CipherList } from "../../model/tls/libprocess-tls.ts";
import { hasValue, isNameSet } from "../../model/option-values.ts";
import { roleTitle } from "../../model/role-title.ts";
import type { CipherVariables } from "../../targets/facts/contracts.ts";
import { partOf, type Span } from "../../text/source.ts";
import { ciphersIn, mayAllowCipher } from "../../../support/cipher-list.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import { declareCheck } from "../check.ts";

export default declareCheck({
  code: "ciphers-mismatch",
  severity: "warning",
  existingFiles: {},
  title: "no common TLS cipher",
  why: `A TLS connection requires a cipher that both sides allow. The Mesos default for LIBPROCESS_SSL_CIPHERS contains no ECDHE cipher, and daemons built with Go 1.22 or newer offer only ECDHE ciphers. This affects Mesos-DNS since 0.9.3, mesos-compose since 1.1.3, and M3s. They keep running, log "tls: handshake failure", and never connect.

Add a cipher to the masters' list and keep the existing entries, because agents, Marathon and Chronos use the same default list. ECDHE requires Mesos 1.4 or newer. If the framework connects through a proxy, add an allow comment.`,
  bad: `
masters on m[1..3] {
  environment {
    LIBPROCESS_SSL_ENABLED   = true
    ^^^^^^^^^^^^^^^^^^^^^^ no cipher for framework mesos-dns
    LIBPROCESS_SSL_KEY_FILE  = "/etc/mesos/key.pem"
    LIBPROCESS_SSL_CERT_FILE = "/etc/mesos/cert.pem"
  }
}
framework mesos-dns on m[1..2] { mesosHTTPSOn = true  resolvers = [10.0.0.53] }`,
  good: [
    "ENABLED   = true",
    'ENABLED   = true\n    LIBPROCESS_SSL_CIPHERS   = "ECDHE-RSA-AES128-GCM-SHA256:AES128-SHA"',
  ],
  *run(cluster) {
    const { masters, agents, frameworks } = cluster;
    const variables = masters?.target.contracts.cipherVariables;
    if (masters === undefined || variables === undefined) return;
    for (const master of masters.members) {
      // The second member is the one whose package provides the library for TLS, libprocess. A master provides its own.
      const list = cipherListOf(master, master, variables);
      if (list === undefined) continue;
      for (const role of [...agents, ...frameworks]) {
        const offers = role.members.map((member) => offeredBy(member, master, variables, cluster) ?? []);
        for (const offered of firstOfEach(offers, (names) => names.join())) {
          const [cipher] = offered;
          if (cipher === undefined || offered.some((name) => mayAllowCipher(list.text, name))) continue;
          const canBeAdded = mayAllowCipher(`${cipher}:${list.text}`, cipher);
          yield {
            span: (list.written ?? list.enabled).keySpan,
            message: `${roleTitle(role)} can't connect to the masters, because the masters' ${list.written === undefined ? "default " : ""}${list.name} has no common cipher`,
            label: `no cipher for ${roleTitle(role)}`,
            help: canBeAdded
              ? advise`set ${assignment(masters, ["environment", list.name], `"${cipher}:${list.text}"`)} for the masters`
              : `remove the entry that forbids ${cipher}`,
            fix: canBeAdded ? addCipher(list, cipher) : undefined,
          };
        }
      }
    }
  },
});

/** The ciphers that the member offers to the master. Undefined if it doesn't use TLS, or if its ciphers are unknown. */
function offeredBy(
  member: Member,
  master: Member,
  variables: CipherVariables,
  cluster: Cluster,
): readonly string[] | undefined {
  const { tls, ciphers = [] } = member.role.target.contracts;
  // `unless` is the variable that enables TLS 1.3, to which the cipher list doesn't apply.
  const masterHasTls13 = isNameSet(master, variables.unless);
  // Without an option of its own for TLS, the daemon uses libprocess, and so needs the same variable for TLS 1.3.
  if (tls === undefined) {
    if (masterHasTls13 && isNameSet(member, variables.unless)) return undefined;
    const list = cipherListOf(member, libraryOf(cluster, member) ?? master, variables);
    return list && ciphersIn(list.text);
  }
  // The other daemons are written in Go, and need no setting for TLS 1.3.
  if (masterHasTls13 || hasValue(member, tls, "true") !== true) return undefined;
  // Some ciphers depend on a variable: `{ name: "GODEBUG", has: "tlsrsakex=1" }`.
  const isEnabled = ({ name, has }: { name: string; has: string }): boolean =>
    member.environment.some((each) => each.name === name && String(each.text).includes(has));
  return ciphers
    .filter(
      (entry) => inVersionRange(entry, member.version) && (entry.variable === undefined || isEnabled(entry.variable)),
    )
    .flatMap(({ names }) => names);
}

/** Undefined if the written list isn't a string literal. */
function addCipher({ name, text, written, enabled }: CipherList, cipher: string): Fix | undefined {
  const insert = (span: Span, at: number, inserted: string): Fix => ({
    title: `Add ${cipher} to ${name}`,
    edits: [{ span: partOf(span, at, at), text: inserted }],
  });
  if (written !== undefined) {
    const { source, start } = written.keySpan;
    const opening = /^\w+\s*=\s*"/.exec(source.text.slice(start))?.[0];
    return opening === undefined ? undefined : insert(written.keySpan, opening.length, `${cipher}:`);
  }
  const { source, start } = enabled.keySpan;
  const before = source.text.slice(source.text.lastIndexOf("\n", start) + 1, start);
  const separator = before.trim() === "" ? `\n${before}` : "  ";
  return insert(enabled.keySpan, 0, `${name} = "${cipher}:${text}"${separator}`);
}
