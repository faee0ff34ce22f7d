// Builds the cluster as it is after one phase of a change that takes several restarts, when some services have interim settings.
//
// If the cluster file has `enforce.auth.enabled = true`, and the ensemble's phase has `false`, the servers of the result have
// `false`, and all of their other new settings. The phase's files are generated from that cluster.
import { readText } from "../../../compiler/catalog/types.ts";
import { makeSetting } from "../../../compiler/link/values/read-setting.ts";
import type { CheckedCluster, Ensemble, EnsembleServer, Member, Role } from "../../../compiler/model/cluster.ts";
import { jaasOption } from "../../../compiler/model/java/jaas.ts";
import { optionOf } from "../../../compiler/model/member-settings.ts";
import { clientOf, otherAddressesOf, peerPortsOf } from "../../../compiler/record/server-address.ts";
import { Secret, SecretDigest } from "../../../support/secret.ts";
import { groupOf, groupOfMember } from "../groups.ts";
import { ownLine, wasObserver } from "../changes/observers.ts";
import { changeFinder, type PlannedChange } from "../changes/planned-change.ts";
import { settingsIn, type InterimSetting, type Phase } from "./phase.ts";
import { variableFile } from "../../../compiler/model/layout-of.ts";
import { PemFile } from "../certificates/pem-file.ts";

const origin = { kind: "default", how: "an interim value until all services have changed" } as const;

/** The phase that each group is in. Groups without one have the settings of the cluster file. */
type Phases = ReadonlyMap<string, Phase>;

export function interimCluster(
  cluster: CheckedCluster,
  phases: Phases,
  changes: readonly PlannedChange[],
): CheckedCluster {
  const changeOf = changeFinder(changes);
  const membershipOf = (member: Member): Membership =>
    membershipIn(phases.get(groupOfMember(member)), member, changeOf(member));
  const interimMember = (member: Member, role: Role): Member => {
    const phase = phases.get(groupOfMember(member));
    if (phase === undefined) return member;
    // A phase sets fixed values, and can keep deployed ones from a service's `changes`, of which an unchanged service has none.
    const change = changeOf(member) ?? { node: member.node.name, changes: [], target: role.target };
    const interimMember = membershipOf(member) === "observer" ? asObserver(member) : member;
    return withSettings({ ...interimMember, role }, settingsIn(phase, change));
  };
  const roles = cluster.roles.map((final): Role => {
    const role = final.kind === "ensemble" ? withInterimServers(final, phases, changes, membershipOf) : final;
    const members = role.members.filter((member) => membershipOf(member) !== "absent");
    return { ...role, members: members.map((member) => interimMember(member, role)) };
  });
  return { ...cluster, roles };
}

/** `final` is the role in the cluster file. A voter that joins in a later phase is still absent, or still an observer. */
type Membership = "final" | "observer" | "absent";

function membershipIn(phase: Phase | undefined, member: Member, change: PlannedChange | undefined): Membership {
  const voters = phase?.voters;
  if (member.observer || voters === undefined || voters.includes(member.node.name)) return "final";
  return change !== undefined && wasObserver(change) ? "observer" : "absent";
}

/** An explicit `peerType` has to agree with the server's own line. */
function asObserver(member: Member): Member {
  const names = [...member.settings].filter(([, { option }]) => option.facts.managed?.follows === "voting");
  const settings = names.map(([name]): InterimSetting => ({ kind: "option", name, value: "observer" }));
  return withOptions({ ...member, observer: true }, settings);
}

/** Omits the servers that join later, and includes the servers that leave later. */
function withInterimServers(
  ensemble: Ensemble,
  phases: Phases,
  changes: readonly PlannedChange[],
  membershipOf: (member: Member) => Membership,
): Ensemble {
  const servers: EnsembleServer[] = [];
  for (const server of ensemble.servers) {
    const membership = server.member === undefined ? "final" : membershipOf(server.member);
    if (membership !== "absent") servers.push(membership === "observer" ? { ...server, observer: true } : server);
  }
  const groups = new Set(ensemble.members.map(groupOfMember));
  for (const change of changes) {
    const group = groupOf(change.service);
    if (change.kind !== "removed" || !groups.has(group)) continue;
    const stillVotes = phases.get(group)?.voters?.includes(change.node) === true;
    const server = stillVotes ? leavingServer(change, ensemble) : undefined;
    if (server !== undefined) servers.push(server);
  }
  return { ...ensemble, servers };
}

function leavingServer(change: PlannedChange, { servers, span }: Ensemble): EnsembleServer | undefined {
  const address = ownLine(change.previous);
  if (address === undefined) return undefined;
  const [peerPort = 0, electionPort = 0] = peerPortsOf(address).map(Number);
  const client = clientOf(address);
  return {
    id: change.previous?.id,
    idOrigin: origin,
    host: address.host,
    clientHost: address.host,
    clientPort: client.port === undefined ? (servers[0]?.clientPort ?? 0) : Number(client.port),
    advertised: client.port === undefined ? undefined : { host: client.host, span },
    otherAddresses: address.others === undefined ? undefined : { addresses: otherAddressesOf(address), span },
    peerPort,
    electionPort,
    observer: false,
    member: undefined,
    span,
  };
}

/**
 * An interim value is undefined to unset the setting, or else a string, a `Secret`, a `PemFile` with certificates or keys, or a
 * `SecretDigest`. The last is a deployed secret of which only the digest is known.
 */
export function withSettings(member: Member, interim: readonly InterimSetting[]): Member {
  const options = interim.filter(({ kind }) => kind === "option");
  const variables = interim.filter(({ kind }) => kind === "variable");
  return withVariables(withOptions(member, options), variables);
}

function withOptions(member: Member, options: readonly InterimSetting[]): Member {
  const settings = new Map(member.settings);
  const invalidOptions = new Set(member.invalidOptions);
  for (const { name, value } of options) {
    settings.delete(name);
    const jaas = name === jaasOption ? optionOf(member, name) : undefined;
    if (jaas !== undefined && value instanceof Secret) {
      // The deployed file replaces the one that `users` generates.
      settings.delete("users");
      settings.set(name, makeSetting(jaas, { kind: "content", text: value }, origin));
      continue;
    }
    const option = optionOf(member, name);
    if (option !== undefined && value instanceof PemFile) {
      settings.set(name, makeSetting(option, { kind: "content", text: value.content }, origin));
      continue;
    }
    // A deployed secret counts as set, with an unknown value. That is what `invalidOptions` means to the rest of the compiler.
    if (typeof value === "object") invalidOptions.add(name);
    if (option === undefined || typeof value !== "string") continue;
    const read = readText(value, option);
    if (read !== undefined) settings.set(name, makeSetting(option, read, origin));
  }
  return { ...member, settings, invalidOptions };
}

function withVariables(member: Member, variables: readonly InterimSetting[]): Member {
  const environment = new Map(member.environment.map((variable) => [variable.name, variable]));
  for (const { name, value } of variables) {
    environment.delete(name);
    // A digest can't be written to a file. blockers.ts reports a phase that needs such a secret.
    if (value === undefined || value instanceof SecretDigest) continue;
    // A PEM file is deployed as a file of its own, and the variable gets its path as `text`, instead of the value.
    const file = value instanceof PemFile && { text: variableFile(name, member.role) ?? "", content: value.content };
    environment.set(name, { name, text: value, ...file, origin, keySpan: member.role.span });
  }
  return { ...member, environment: [...environment.values()] };
}
