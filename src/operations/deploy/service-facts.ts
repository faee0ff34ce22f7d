// The facts about a service that the scripts in src/runtime/host/rollout read: its state, its files, and its health check.
//
// For a ZooKeeper server, they include `port=2181`, `request=srvr`, `user=zookeeper` and `peers='z2 192.0.2.2 3888 …'`.
import type { InstalledService } from "../../compiler/generate/node-drafts.ts";
import { loadVariables } from "../../compiler/generate/load-check.ts";
import { overridesOf } from "../../readers/hosts/overrides.ts";
import { rewrittenFiles } from "../../compiler/generate/service.ts";
import type { Member } from "../../compiler/model/cluster.ts";
import { stateDirectoriesOf } from "../../compiler/model/state-directories.ts";
import { findEnabled, tlsVariablesOf } from "../../compiler/model/tls/libprocess-tls.ts";
import { effectiveText } from "../../compiler/model/member-settings.ts";
import { healthOf } from "../../compiler/model/health.ts";
import { serviceUser } from "../../compiler/model/service-user.ts";
import { portsOf } from "../../compiler/model/network/ports.ts";
import type { Text } from "../../support/secret.ts";
import { endpointOf, type HealthEndpoint } from "../../compiler/generate/endpoint.ts";
import { ownPeerHost } from "../preflight/peer-address.ts";

/** Shell variables. Every service has all of them; a variable that doesn't apply is empty. */
type Facts = Readonly<Record<string, Text>>;

interface ServiceFacts extends Facts {
  /** The files that the daemon itself changes while it runs, so that a difference isn't drift. */
  readonly rewritten: string;
  /**
   * The unmanaged files that would override the generated ones, such as a systemd drop-in. Each line has a glob, optionally
   * followed by a tab and a pattern for the lines that matter.
   */
  readonly winning: string;
}

/** `all` are the services of its node. */
export function factsOf(installed: InstalledService, all: readonly InstalledService[]): ServiceFacts {
  const { member, service } = installed;
  const endpoint = endpointOf(installed);
  const names = all.map((each) => each.service.name);
  const winning = overridesOf(installed).map(({ path, line }) => (line === undefined ? path : `${path}\t${line}`));
  return {
    service: service.name,
    program: member.role.target.name,
    services: names.join(" "),
    // The other services of the same package, which must not run on this host.
    switched_off: service.switchedOff.filter((name) => !names.includes(name)).join(" "),
    rewritten: rewrittenFiles(installed).join(" "),
    winning: winning.join("\n"),
    user: serviceUser(member, installed.layout),
    ...dataFacts(member),
    // How to run ZooKeeper's own code to verify a backup, such as `load_java=/usr/bin/java`.
    ...loadVariables(installed),
    identity_file: identityFile(member),
    ...connectionFacts(endpoint),
    ...healthFacts(member, endpoint !== undefined),
    ...membersFacts(member),
    ...peerFacts(member),
  };
}

/**
 * The service's data: one line for each directory option, and the files in that directory (src/runtime/host/rollout/data.sh). An
 * agent's directory is omitted, because running tasks use it and it can't be moved.
 */
function dataFacts(member: Member): Facts {
  const { rollout, stateDirectories } = member.role.target;
  const used = rollout.drained === true ? [] : stateDirectoriesOf(member);
  const paths: string[] = [];
  const contents: string[] = [];
  for (const option of used.length === 0 ? [] : stateDirectories) {
    const { directory = ".", files = ["*"] } = rollout.data?.[option] ?? {};
    // The lines correspond to the options by position, so an option without a directory gets the word "unset".
    paths.push(used.find((each) => each.option === option)?.path ?? "unset");
    contents.push([directory, ...files].join(" "));
  }
  return { directories: paths.join("\n"), data: contents.join("\n") };
}

/** The file that is deleted when the service is replaced by a new one. */
function identityFile(member: Member): string {
  const { identity } = member.role.target.rollout;
  if (identity === undefined) return "";
  const directory = effectiveText(member, identity.in);
  return directory === undefined ? "" : `${directory}/${identity.file}`;
}

function connectionFacts(endpoint: HealthEndpoint | undefined): Facts {
  // A service that accepts both plaintext and TLS has a second endpoint, `secure`, and only that one may receive credentials.
  // `address`, `port` and `tls` describe the first endpoint.
  const { address = "", port = "", credentials = "", tls } = endpoint?.secure ?? endpoint ?? {};
  return {
    address: endpoint?.address ?? "",
    port: String(endpoint?.port ?? ""),
    login: credentials,
    tls: endpoint?.tls === undefined ? "" : "yes",
    tls_endpoint: tls === undefined ? "" : `${address}:${port}`,
    key_store: tls?.keyStore ?? "",
    certificate: tls?.certificate ?? "",
    password: tls?.password ?? "",
    password_file: tls?.passwordFile ?? "",
  };
}

/**
 * The patterns that the scripts match in a service's responses, and the pages to request. The names match `HealthFacts`.
 *
 *     works, leads      the service is healthy, or is the leader: `Mode: (leader|standalone)`
 *     forwarding        a standby's response that its leader may have caused
 *     empty             it has no data to lose: `Node count: [0-5]$`
 *     sole, sole_page   it leads without any other votes: `Mode: standalone`
 *     identity          the value that must survive a restart, such as an agent's ID
 *     position          the line with the ID of the last transaction
 *     log_…             the log messages that the health checks cause, and those that show corrupt data
 */
const patterns = [
  "works",
  "leads",
  "forwarding",
  "empty",
  "sole",
  "sole_page",
  "identity",
  "identity_pages",
  "position",
  "log_noise",
  "log_corruption",
] as const;

/** The health check's requests, and how to interpret the responses. */
function healthFacts(member: Member, hasEndpoint: boolean): Facts {
  const health = healthOf(member);
  const { starting = [], refuses = [], client } = health ?? {};
  // `asks` has the requests of `mesosc status`. Those with `of` are handled by the leader, and say nothing about this service.
  const ownRequests = member.role.target.status.asks.filter(({ of }) => of === undefined);
  // The request whose response has the version, in the field `tells.release`.
  const { pages = [], tells } = ownRequests.find((each) => each.tells.release !== undefined) ?? {};
  const leadersPort = portsOf(member).find(({ key }) => key === health?.leads_port);
  return {
    request: hasEndpoint ? (health?.request ?? "") : "",
    // `says` is a pattern for a response, and `means` explains that response.
    starting: starting.map(({ says }) => says).join("|"),
    refusals: refuses.map(({ says, means }) => `${says}\t${means}`).join("\n"),
    release_pages: hasEndpoint ? pages.join(" ") : "",
    release_field: tells?.release ?? "",
    leads_port: String(leadersPort?.port ?? ""),
    ...Object.fromEntries(patterns.map((name) => [name, health?.[name] ?? ""])),
    // A request in the clients' protocol, and the pattern for its response, both in hexadecimal.
    client_sends: client?.sends ?? "",
    client_gets: client?.gets ?? "",
  };
}

/** Where a leader lists its agents and frameworks: see `MembersFacts`. */
function membersFacts(member: Member): Facts {
  const members = healthOf(member)?.members;
  const names = ["leader", "pages", "frameworks"] as const;
  return Object.fromEntries(names.map((name) => [`members_${name}`, members?.[name] ?? ""]));
}

/**
 * How a restarted ZooKeeper server reaches the other voters, and the address at which they reach it. Masters have no list of
 * peers. They only get `verified_tls`, which is set if they verify certificates, so that an expired one matters.
 */
function peerFacts(member: Member): Facts {
  const { role } = member;
  const options = healthOf(member)?.peers;
  const servers = options !== undefined && role.kind === "ensemble" ? role.servers : [];
  const others = servers.flatMap(({ id, observer, host, electionPort, member: peer }) =>
    id === member.id || observer || peer === undefined ? [] : [`${peer.node.name} ${host} ${String(electionPort)}`],
  );
  return {
    peers: others.join("\n"),
    peer_host: others.length === 0 ? "" : (ownPeerHost(member) ?? ""),
    peer_tls: effectiveText(member, options?.tls ?? "") === "true" ? "yes" : "",
    verified_tls: findEnabled(member.environment, tlsVariablesOf(member), "verifies") === undefined ? "" : "yes",
  };
}
