// Explains an outage by a server's separation from its peers: it is misconfigured, its peers are down, or the network fails.
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { isQuorum, quorumOf } from "../../../compiler/model/quorum.ts";
import type { RecentError } from "../events/recent-errors.ts";
import { misplacedServer } from "./misplaced-servers.ts";
import type { ServiceStatus } from "../status.ts";
import { splitFirstWord, type Evidence, type Explanation } from "./evidence.ts";

export function explainIsolation(evidence: Evidence): Explanation | undefined {
  const { status, peers, facts } = evidence;
  return misplacedServer(status, peers, facts("deployed").length > 0) ?? explainMissingPeers(evidence);
}

/** A server can't finish starting unless it reaches a quorum of the voters, including the leader if there is one. */
function explainMissingPeers({ status, peers, facts, ongoingError }: Evidence): Explanation | undefined {
  if (status.probe.state !== "starting") return undefined;
  const unreachedPortByNode = new Map(facts("unreached").map((line) => splitFirstWord(line)));
  const missing = peers.filter(({ service }) => unreachedPortByNode.has(service.node.name));
  if (missing.length === 0) return undefined;
  const isLeaderMissing = missing.some(({ probe }) => probe.leads);
  if (hasQuorumWithout(missing, status, peers) && !isLeaderMissing) return undefined;

  const running = missing.filter(({ probe }) => probe.state === "working" || probe.state === "starting");
  if (running.length === 0) return { cause: `it has no quorum without ${formatNodes(missing)}`, remedy: null };

  // A network failure is only a guess, which a specific message in the log outranks.
  if (ongoingError !== undefined && hasOtherCause(ongoingError)) return undefined;
  const ports = formatList([...new Set(unreachedPortByNode.values())]);
  const verb = running.length === 1 ? "is" : "are";
  return {
    cause: `the network: it can't connect to port ${ports} of ${formatNodes(running)}, which ${verb} running`,
    remedy: "Check the routes and the firewalls between these hosts, for example with `nft list ruleset`",
  };
}

/** Observers don't vote, even if `own` is one. Groups and weights count as they do in ZooKeeper. */
function hasQuorumWithout(
  missing: readonly ServiceStatus[],
  own: ServiceStatus,
  peers: readonly ServiceStatus[],
): boolean {
  const all = [own, ...peers];
  const reached = all.filter((each) => !missing.includes(each)).map(({ service }) => service.node.name);
  return isQuorum(quorumOf(all.map(({ service }) => service.member)), reached);
}

const networkSymptom = /timed out|refused|reset|No route to host|Failed connect/;

/** Whether the log names a cause other than the network. */
function hasOtherCause({ known, logged }: RecentError): boolean {
  return known !== undefined && !networkSymptom.test(logged.exception ?? "");
}

function formatNodes(statuses: readonly ServiceStatus[]): string {
  return formatList(statuses.map(({ service }) => service.node.name));
}
