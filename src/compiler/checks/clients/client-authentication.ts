// client-authentication: a client that can't authenticate as its ensemble requires.
import { isKnown } from "../../../support/secret.ts";
import { advise, assignment, either, removal } from "../../diagnostics/advice.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import { didYouMean, formatList } from "../../diagnostics/wording.ts";
import type { Written } from "../../model/clients/client.ts";
import { usesEnsemble } from "../../model/clients/zk-uses.ts";
import { type Cluster, type Member } from "../../model/cluster.ts";
import { jaasOption, sectionName, sectionOf, usersIn } from "../../model/java/jaas.ts";
import { writtenSettings } from "../../model/member-settings.ts";
import { settingSpan } from "../../model/spans.ts";
import { isMisnamed, x509SuperuserOption } from "../../model/clients/superuser.ts";
import type { ClientAbilities } from "../../targets/target.ts";
import { declareCheck, type Finding } from "../check.ts";
import { inEachSession, ownerOf, relatedSetting, upgradeAdvice, type Session } from "./client-sessions.ts";

export default declareCheck({
  code: "client-authentication",
  severity: "error",
  // Only a cluster file declares clients.
  existingFiles: false,
  title: "client that can't authenticate",
  why: `With \`users\` or \`sessionRequireClientSASLAuth\`, ZooKeeper closes every session that doesn't authenticate with SASL. \`enforce.auth.schemes\` does the same for other schemes. Not every product supports them: ClickHouse has no SASL, and fails with "Failed to get feature flags". The servers stay healthy, so a rollout succeeds while the client is locked out.

A client's \`user\` must be one of the ensemble's users. It defaults to the only user, or to the one that is named after the client or its product.

ZooKeeper compares \`X509AuthenticationProvider.superUser\` with the whole subject of a certificate, and a company's CA often adds attributes to that subject. A mismatch is a warning.`,
  bad: `
cluster c { os = debian12  firewall = nftables }
node zk[1..3] at 10.0.0.[1..3]
ensemble main on zk* { users { kafka = secret("env:KAFKA_PASSWORD") } }
client kafka at 10.31.0.0/24 { user = broker }
                                      ^^^^^^ unknown user`,
  good: ["broker", "kafka"],
  complete: true,
  context: { environment: { KAFKA_PASSWORD: "s3cret" } },
  run: inEachSession((session, cluster) => {
    const { user } = session.zk;
    const finding =
      unsupportedScheme(session) ?? (user === undefined ? ambiguousUser(session) : invalidUser(user, session, cluster));
    return [...(finding === undefined ? [] : [finding]), ...misnamedSuperusers(session)];
  }),
});

function unsupportedScheme({ client, access, abilities, ensemble, product }: Session): Finding | undefined {
  const { requiredSchemes } = access;
  // `client-tls` reports this case.
  if (requiredSchemes.join() === "x509") return undefined;
  const isKerberos = access.login === "kerberos";
  const works = ({ schemes, kerberos }: ClientAbilities): boolean =>
    requiredSchemes.some((scheme) => {
      if (scheme === "x509") return access.tls;
      if (scheme === "sasl" && isKerberos && kerberos === false) return false;
      return (scheme !== "sasl" && scheme !== "digest") || schemes?.includes(scheme) !== false;
    });
  if (requiredSchemes.length === 0 || works(abilities)) return undefined;
  const names = requiredSchemes
    .filter((scheme) => scheme !== "x509")
    .join(" or ")
    .replace("sasl", isKerberos ? "Kerberos" : "SASL");
  const isListed = ensemble.members.every(
    (member) => member.settings.get("sessionRequireClientSASLAuth")?.text !== "true",
  );
  const relax = isListed
    ? "add a scheme that it supports to `enforce.auth.schemes`"
    : advise`make authentication optional with ${assignment(ensemble, "sessionRequireClientSASLAuth", "false")}`;
  return {
    span: client.span,
    message: `ensemble ${ensemble.name} requires ${names} authentication, which ${product} doesn't support`,
    label: "would be locked out",
    help: requiredSchemes.includes("x509")
      ? advise`set ${assignment(ownerOf(client), "tls", "true")}, so that the client authenticates with its certificate`
      : either([upgradeAdvice(client, works) ?? "use a separate ensemble for this client", relax]),
    related: relatedSetting(
      ensemble,
      isListed ? ["enforce.auth.schemes"] : ["sessionRequireClientSASLAuth", "users"],
      "requires authentication",
    ),
  };
}

function misnamedSuperusers({ client, access, ensemble }: Session): readonly Finding[] {
  return writtenSettings(ensemble.members, x509SuperuserOption)
    .filter(({ setting }) => isMisnamed(setting.text, client, access))
    .map(({ span }) => ({
      span,
      severity: "warning",
      message: `client ${client.name} isn't the superuser, because its certificate has a different subject`,
      label: `expected ${JSON.stringify(access.subject)}`,
    }));
}

function ambiguousUser({
  client,
  access: { login, user, users, requiredSchemes },
  ensemble,
}: Session): Finding | undefined {
  if (login === undefined || user !== undefined || users.length === 0 || !requiredSchemes.includes("sasl"))
    return undefined;
  return {
    span: client.span,
    severity: "warning",
    message: `ensemble ${ensemble.name} requires authentication, but has no user for client ${client.name}`,
    label: "requires `user`",
    help: advise`list \`${client.name}\` in the ensemble's \`users\`, or choose one of ${formatList(users)}, as in ${assignment(ownerOf(client), "user", users[0] ?? "")}`,
  };
}

function invalidUser({ value: user, span }: Written<string>, session: Session, cluster: Cluster): Finding | undefined {
  const { client, access, abilities, ensemble, product } = session;
  // With the `digest` scheme, the client chooses its own user.
  if (access.digest) return undefined;
  if (abilities.schemes?.includes("sasl") === false) {
    const upgrade = upgradeAdvice(client, ({ schemes }) => schemes?.includes("sasl") === true);
    const message = `${product} doesn't support SASL, so it can't authenticate as \`${user}\``;
    return { span, message, label: "requires SASL", help: either([upgrade, removal(ownerOf(client), "user")]) };
  }
  const message = `ensemble ${ensemble.name} has no user \`${user}\``;
  if (access.login === undefined) {
    const added = assignment(
      ensemble,
      ["users", user],
      `secret("env:${user.replaceAll(/\W/g, "_").toUpperCase()}_PASSWORD")`,
    );
    // Users make authentication mandatory, which Mesos doesn't support.
    const isShared = cluster.roles.some((role) => role !== ensemble && usesEnsemble(role, ensemble, cluster));
    const help = either([!isShared && advise`add ${added} to the ensemble`, removal(ownerOf(client), "user")]);
    return { span, message, label: "the ensemble has no users", help };
  }
  if (access.users.length > 0) {
    if (access.users.includes(user)) return undefined;
    const near = nearest(user, access.users);
    const help = `add it to the ensemble's \`users\`, which has ${formatList(access.users)}`;
    return { span, message, label: didYouMean(near, "unknown user"), help, nearest: near };
  }
  if (access.login !== "password") return undefined;
  const server = ensemble.members.find((member) => lacksUser(member, user));
  if (server === undefined) return undefined;
  const help = `add \`user_${user}="PASSWORD"\` to the section \`${sectionName(server, "clients")}\` of the JAAS file`;
  const file = { span: settingSpan(server.settings.get(jaasOption), server.role), message: "the JAAS file" };
  return { span, message, label: "unknown user", help, related: [file] };
}

/** False if mesosc can't read the server's JAAS file. */
function lacksUser(member: Member, user: string): boolean {
  const section = sectionOf(member, "clients");
  return section.length > 0 && section.every(isKnown) && !usersIn(section).some(([name]) => name === user);
}
