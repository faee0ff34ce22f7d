// client-tls: a client and an ensemble that can't agree on TLS.
import { advise, assignment, either, removal } from "../../diagnostics/advice.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { findClientEndpoint } from "../../model/clients/client-endpoint.ts";
import { tlsVersionsOf } from "../../model/clients/client-tls.ts";
import type { Cluster, Ensemble, Member } from "../../model/cluster.ts";
import { featureLimit } from "../../model/conditions.ts";
import { declareCheck, type Problem } from "../check.ts";
import { inEachSession, ownerOf, relatedSetting, upgradeAdvice, type Session } from "./client-sessions.ts";
import { suggestVersion } from "../member-advice.ts";

export default declareCheck({
  code: "client-tls",
  severity: "error",
  // Only a cluster file declares clients.
  existingFiles: false,
  title: "client with incompatible TLS settings",
  why: `ZooKeeper accepts TLS on \`secureClientPort\` and plaintext on \`clientPort\`, and a client can't fall back from one to the other. Older versions of many products don't support TLS at all.

Both sides must also enable the same TLS version, or the client logs "Received fatal alert: protocol_version". A server can use a version only if it has a cipher suite for it. Up to ZooKeeper 3.9.1, the default suites include none for TLS 1.3. mesosc assumes that the client has the settings that \`mesosc client-config\` prints.

Allow this error if a proxy, such as stunnel, adds or removes the encryption.`,
  bad: `
client kafka at 10.31.0.0/24 { tls = true }
                                     ^^^^ requires a TLS port`,
  good: [" { tls = true }", ""],
  run: inEachSession((session, cluster) => {
    const finding = session.access.tls
      ? (unsupported(session) ?? notOffered(session, cluster) ?? noCommonVersion(session))
      : plaintextRejected(session);
    return finding === undefined ? [] : [{ span: session.zk.tls?.span ?? session.client.span, ...finding }];
  }),
});

/** The voters without a TLS port, or without a plaintext port. */
function withoutPort({ servers }: Ensemble, tls: boolean): readonly Member[] {
  return servers
    .filter((server) => !server.observer && findClientEndpoint(server, tls) === undefined)
    .flatMap(({ member }) => member ?? []);
}

/** ` on m1 and m2`; empty for all voters. */
function onNodes(some: readonly Member[], { members }: Ensemble): string {
  const isAll = some.length === members.filter(({ observer }) => !observer).length;
  return isAll ? "" : ` on ${formatList(some.map(({ node }) => node.name))}`;
}

/** Why the ensemble rejects plaintext clients, and how to change that. Undefined if it accepts them. */
function tlsRequirement({ ensemble, access }: Session): Problem | undefined {
  const strict = withoutPort(ensemble, false);
  if (strict.length > 0) {
    const message = `ensemble ${ensemble.name} accepts only TLS connections${onNodes(strict, ensemble)}`;
    const related = relatedSetting(ensemble, ["clientPort"], "disables the plaintext port");
    return { message, help: advise`${removal(ensemble, "clientPort")} from the ensemble`, related };
  }
  if (access.requiredSchemes.join() !== "x509") return undefined;
  const message = `ensemble ${ensemble.name} requires a client certificate`;
  const related = relatedSetting(ensemble, ["enforce.auth.schemes"], "requires a certificate");
  return { message, help: "add another scheme to `enforce.auth.schemes`", related };
}

function plaintextRejected(session: Session): Problem | undefined {
  const required = tlsRequirement(session);
  if (required === undefined) return undefined;
  const help = either([advise`set ${assignment(ownerOf(session.client), "tls", "true")}`, required.help]);
  const message = `${required.message}, but client ${session.client.name} doesn't use TLS`;
  return { ...required, message, label: "TLS is required", help };
}

function unsupported(session: Session): Problem | undefined {
  const { client, abilities, product } = session;
  if (abilities.tlsVersions?.length !== 0) return undefined;
  const required = tlsRequirement(session);
  const upgrade = upgradeAdvice(client, ({ tlsVersions }) => tlsVersions?.length !== 0);
  return {
    message:
      required === undefined
        ? `${product} can't connect to ZooKeeper with TLS`
        : `${required.message}, but ${product} doesn't support TLS`,
    label: "no TLS support",
    help: either([upgrade, required?.help ?? removal(ownerOf(client), "tls")]),
    related: required?.related,
  };
}

function notOffered({ client, zk, ensemble }: Session, cluster: Cluster): Problem | undefined {
  const plain = withoutPort(ensemble, true);
  if (plain.length === 0) return undefined;
  const enable = advise`set ${assignment(ensemble, "tls", "true")} in the ensemble and run \`mesosc certs\``;
  const limited = plain.find((member) => featureLimit(member, "tls") !== undefined);
  const version = limited && suggestVersion(cluster, limited, (member) => featureLimit(member, "tls") === undefined);
  return {
    message: `client ${client.name} uses TLS, but ensemble ${ensemble.name} has no TLS port${onNodes(plain, ensemble)}`,
    label: "requires a TLS port",
    help: either([
      limited === undefined ? enable : version && advise`use ZooKeeper ${version}, then ${enable}`,
      zk.tls && advise`${removal(ownerOf(client), "tls", "it")} from the client`,
    ]),
  };
}

/** Each connection negotiates its own version, so the servers don't have to agree with each other. */
function noCommonVersion({ client, abilities, ensemble }: Session): Problem | undefined {
  const own: readonly string[] | undefined = abilities.tlsVersions;
  const failing = ensemble.members.filter(
    (member) => !member.observer && tlsVersionsOf(member)?.some((version) => own?.includes(version) ?? true) === false,
  );
  const [first] = failing;
  if (first === undefined) return undefined;
  const accepted = tlsVersionsOf(first) ?? [];
  const wanted = own ?? ["TLSv1.2", "TLSv1.3"];
  const reason =
    accepted.length === 0
      ? "the servers have no cipher suite for the versions that they enable"
      : `the servers accept only ${formatList(accepted)}`;
  return {
    message: `client ${client.name} has no TLS version in common with ensemble ${ensemble.name}${onNodes(failing, ensemble)}: ${reason}`,
    label: own === undefined ? "can't connect with TLS" : `supports ${formatList(own)}`,
    help: advise`set ${assignment(ensemble, "ssl.enabledProtocols", `[${wanted.join(", ")}]`)} in the ensemble; TLS 1.3 also requires a suite such as TLS_AES_256_GCM_SHA384 in \`ssl.ciphersuites\``,
    related: relatedSetting(
      ensemble,
      ["ssl.enabledProtocols", "ssl.protocol", "ssl.ciphersuites"],
      "limits the TLS versions",
    ),
  };
}
