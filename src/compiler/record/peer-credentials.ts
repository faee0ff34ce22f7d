// The credentials with which ZooKeeper servers authenticate to each other, taken from the content of their JAAS file.
import { isKnown, revealOutline, Secret } from "../../support/secret.ts";
import type { Version } from "../catalog/version.ts";
import type { Member } from "../model/cluster.ts";
import { assignmentsIn, loginModuleIn, sectionOf, sectionOptions, sectionsIn, usersIn } from "../model/java/jaas.ts";
import type { DaemonTarget } from "../targets/target.ts";
import type { PeerCredentials, ServiceRecord } from "./record.ts";
import { defaultOf, printRecordValue } from "./value.ts";

/** Undefined if the servers don't authenticate, or if the file's contents are unknown. */
export function peerCredentialsIn(
  options: ServiceRecord["options"],
  target: DaemonTarget,
  version: Version,
): PeerCredentials | undefined {
  const textOf = (name: string): string => printRecordValue(options[name] ?? defaultOf(target, version, name) ?? "");
  for (const [name, file] of Object.entries(options)) {
    if (!(file instanceof Secret)) continue;
    const peers = target.options.get(name)?.logins?.peers;
    if (peers === undefined || textOf(peers.if) !== "true") continue;
    const sections = sectionsIn(revealOutline(file));
    const [learner, server] = [sections.get(textOf(peers.learner)), sections.get(textOf(peers.server))];
    if (learner !== undefined && server !== undefined) return credentialsOf(learner, server);
  }
  return undefined;
}

/** Takes the place of the user names with Kerberos, where all clients depend on the server's principal. */
export const kerberosPart = "@kerberos";

/** The users that a JAAS file accepts from clients, each with a secret that represents the user and the password. */
export function clientPasswordsIn(
  file: Secret,
  { options }: ServiceRecord,
): readonly (readonly [user: string, credentials: Secret])[] {
  const name = printRecordValue(options[sectionOptions.clients] ?? "Server");
  const section = sectionsIn(revealOutline(file)).get(name) ?? [];
  const principal = new Map(assignmentsIn(section)).get("principal");
  // Clients derive the host from each server's name.
  if (principal !== undefined) return [[kerberosPart, new Secret(principal.replace(/\/[^@]*/, ""))]];
  return usersIn(section).map(([user, password]) => [user, new Secret(loginText(user, password))]);
}

/** State files have digests of this string, so its format must not change. */
function loginText(user: string, password: string): string {
  return `user_${user}\n${password}`;
}

/** The arguments are the tokens of the two sections. */
function credentialsOf(learner: readonly string[], server: readonly string[]): PeerCredentials {
  const own = new Map(assignmentsIn(learner));
  const [username, password] = [own.get("username"), own.get("password")];
  if (username === undefined || password === undefined) {
    // A snapshot masks each section as a whole.
    if (!isKnown(learner[0] ?? ""))
      return { presents: new Secret(learner.join(" ")), accepts: [new Secret(server.join(" "))] };
    // With Kerberos, the file doesn't show which principals are accepted. Only unchanged sections are known to work together.
    const whole = new Secret([...learner, ...server].join(" "));
    return { presents: whole, accepts: [whole] };
  }
  return {
    presents: new Secret(loginText(username, password)),
    accepts: usersIn(server).map((user) => new Secret(loginText(...user))),
  };
}

/** A server whose password another server doesn't accept. Ignores Kerberos, and passwords that are unknown. */
export function rejectedLearner(members: readonly Member[]): { learner: Member; server: Member } | undefined {
  const learners = new Map<string, Member>();
  const servers = new Map<Member, ReadonlySet<string>>();
  for (const member of members) {
    const [learner, server] = [sectionOf(member, "learner"), sectionOf(member, "peers")];
    if (![learner, server].every((section) => loginModuleIn(section) === "DigestLoginModule")) continue;
    if (![...learner, ...server].every((each) => isKnown(each) && !each.includes("${"))) continue;
    const own = new Map(assignmentsIn(learner));
    learners.set(loginText(own.get("username") ?? "", own.get("password") ?? ""), member);
    servers.set(member, new Set(usersIn(server).map((user) => loginText(...user))));
  }
  for (const [server, accepted] of servers) {
    for (const [presented, learner] of learners)
      if (learner !== server && !accepted.has(presented)) return { learner, server };
  }
  return undefined;
}
