// The facts about a service that the scripts in src/runtime/host/rollout read: its state, its files, and its health check.
import type { InstalledService } from "../../compiler/generate/node-drafts.ts";
import { loadVariables } from "../../compiler/generate/load-check.ts";
import { overridesOf } from "../../readers/hosts/overrides.ts";
import { rewrittenFiles } from "../../compiler/generate/service.ts";
import type { Member } from "../../compiler/model/cluster.ts";
import { stateDirectoriesOf } from "../../compiler/model/state-directories.ts";
import { findEnabled, tlsVariablesOf } from "../../compiler/model/tls/libprocess-tls.ts";
import { effectiveText } from "../../compiler/model/member-settings.ts";
import { healthOf } from "../../compiler/model/health.ts";
import { serviceUser } from "../../compiler/model/service-settings.ts";
import { portsOf } from "../../compiler/model/network/ports.ts";
import type { Text } from "../../support/secret.ts";
import { endpointOf, type HealthEndpoint } from "../../compiler/generate/endpoint.ts";
import { ownPeerHost } from "../preflight/peer-address.ts";

/** Shell variables. Every service has all of them; a variable that doesn't apply is empty. */
type Facts = Readonly<Record<string, Text>>;

interface ServiceFacts extends Facts {
  readonly rewritten: string;
  readonly winning: string;
}

/** `all` are the services of its node. */
export function factsOf(own: InstalledService, all: readonly InstalledService[]): ServiceFacts {
  const { member, service } = own;
  const endpoint = endpointOf(own);
  const names = all.map((each) => each.service.name);
  const winning = overridesOf(own).map(({ path, line }) => (line === undefined ? path : `${path}\t${line}`));
  return {
    service: service.name,
    program: member.role.target.name,
    services: names.join(" "),
    switched_off: service.switchedOff.filter((name) => !names.includes(name)).join(" "),
    rewritten: rewrittenFiles(own).join(" "),
    winning: winning.join("\n"),
    user: serviceUser(member, own.layout),
    ...dataFacts(member),
    ...loadVariables(own),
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

/** The patterns that the scripts match in a service's responses, and the pages to request. The names match `HealthFacts`. */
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
  // Requests that the leader handles are no evidence of this service's health.
  const ownRequests = member.role.target.status.asks.filter(({ of }) => of === undefined);
  const { pages = [], tells } = ownRequests.find((each) => each.tells.release !== undefined) ?? {};
  const leadersPort = portsOf(member).find(({ key }) => key === health?.leads_port);
  return {
    request: hasEndpoint ? (health?.request ?? "") : "",
    starting: starting.map(({ says }) => says).join("|"),
    refusals: refuses.map(({ says, means }) => `${says}\t${means}`).join("\n"),
    release_pages: hasEndpoint ? pages.join(" ") : "",
    release_field: tells?.release ?? "",
    leads_port: String(leadersPort?.port ?? ""),
    ...Object.fromEntries(patterns.map((name) => [name, health?.[name] ?? ""])),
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

/** How a restarted server or master reaches the other voters, and the address at which they reach it. */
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
