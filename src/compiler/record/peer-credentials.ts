// The credentials with which ZooKeeper servers authenticate to each other, taken from the content of their JAAS file.
import { isKnown, revealOutline, Secret } from "../../support/secret.ts";
import type { Version } from "../catalog/version.ts";
import type { Member } from "../model/cluster.ts";
import { assignmentsIn, sectionOf, sectionsIn } from "../model/jaas.ts";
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
export function clientPasswordsIn(file: Secret): readonly (readonly [user: string, credentials: Secret])[] {
  const options = assignmentsIn(sectionsIn(revealOutline(file)).get("Server") ?? []);
  const principal = new Map(options).get("principal");
  // Clients derive the host from each server's name.
  if (principal !== undefined) return [[kerberosPart, new Secret(principal.replace(/\/[^@]*/, ""))]];
  return options
    .filter(([name]) => name.startsWith("user_"))
    .map(([name, password]) => [name.slice("user_".length), new Secret(`${name}\n${password}`)]);
}

/** The arguments are the tokens of the two sections. */
function credentialsOf(learner: readonly string[], server: readonly string[]): PeerCredentials {
  const own = new Map(assignmentsIn(learner));
  const [username, password] = [own.get("username"), own.get("password")];
  if (username === undefined || password === undefined) {
    // With Kerberos, the file doesn't show which principals are accepted. Only unchanged sections are known to work together.
    const whole = new Secret([...learner, ...server].join(" "));
    return { presents: whole, accepts: [whole] };
  }
  const users = assignmentsIn(server).filter(([name]) => name.startsWith("user_"));
  return {
    presents: new Secret(`user_${username}\n${password}`),
    accepts: users.map((user) => new Secret(user.join("\n"))),
  };
}

/** A server whose password another server doesn't accept. Ignores Kerberos, and passwords that are unknown. */
export function rejectedLearner(members: readonly Member[]): { learner: Member; server: Member } | undefined {
  const learners = new Map<string, Member>();
  const servers = new Map<Member, ReadonlySet<string>>();
  for (const member of members) {
    const [learner, server] = [sectionOf(member, "learner"), sectionOf(member, "peers")];
    if (![learner, server].every(([module]) => module?.endsWith(".DigestLoginModule"))) continue;
    if (![...learner, ...server].every((each) => isKnown(each) && !each.includes("${"))) continue;
    const own = new Map(assignmentsIn(learner));
    learners.set(`user_${own.get("username") ?? ""}\n${own.get("password") ?? ""}`, member);
    servers.set(member, new Set(assignmentsIn(server).map((user) => user.join("\n"))));
  }
  for (const [server, accepted] of servers) {
    for (const [presented, learner] of learners)
      if (learner !== server && !accepted.has(presented)) return { learner, server };
  }
  return undefined;
}
