// address-loopback: an address that only the node itself can reach.
// Observed on three hosts with ZooKeeper 3.8.0: a server at 127.0.0.1 binds its election port there and never joins.
import { settingOf, type Cluster, type Member, type Role } from "../../model/cluster.ts";
import { roleTitle } from "../../model/role-title.ts";
import type { Span } from "../../text/source.ts";
import { declareCheck } from "../check.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import { isLoopback, isLoopbackAddress, isWildcard } from "../../model/network/loopback.ts";
import { writtenSettings } from "../../model/member-settings.ts";
import { spanKey } from "../../model/spans.ts";
import { isWrittenIn } from "../../model/option-relations.ts";
import { existingFilesAt, spellName } from "../../diagnostics/spell.ts";

/** Options that hold or determine the address that other services connect to. */
const advertisedOptions = ["ip", "advertise_ip", "hostname", "clientPortAddress", "secureClientPortAddress"];
/** Address options of services that forward requests to their leader. */
const forwardingOptions = ["http_address", "https_address"];
const environment = new Set(["LIBPROCESS_IP", "LIBPROCESS_ADVERTISE_IP"]);
/** Listen addresses. If one is 0.0.0.0, the daemon advertises a different address. */
const listenOptions = new Set([
  "ip",
  "clientPortAddress",
  "secureClientPortAddress",
  "LIBPROCESS_IP",
  ...forwardingOptions,
]);

export default declareCheck({
  code: "address-loopback",
  severity: "warning",
  existingFiles: { needs: ["separate networks"] },
  title: "address unreachable from other nodes",
  why: `127.0.0.1, ::1 and localhost always refer to the local host, so other nodes can't use them:

  - If a master advertises a loopback address, agents and schedulers try to connect to their own host, and links in the web interface point to the visitor's computer. The other masters can't replicate the registry, which times out after a minute even though the quorum is correct.
  - A standby Marathon instance can't forward requests to a leader that listens on loopback.
  - A ZooKeeper server whose own name resolves to loopback accepts peer connections only there, so which servers are healthy depends on which one wins the election.

0.0.0.0 and :: mean all addresses of a host. A daemon can listen on them, but other hosts can't connect to them. Some ZooKeeper versions send the address in their own \`server.N\` line to the other servers, so with 0.0.0.0 there, a server can fail to join after a restart (ZOOKEEPER-2164).

Debian maps the host name to 127.0.1.1 in /etc/hosts, so a name that resolves correctly elsewhere can resolve to loopback on its own host.`,
  bad: `
node m1      at 127.0.0.1
                ^^^^^^^^^ unreachable from other nodes
node m[2..3] at 10.0.0.[2..3]`,
  good: "node m[1..3] at 10.0.0.[1..3]",
  *run(cluster) {
    if (cluster.nodes.length < 2) return;
    for (const { subject, text, span } of firstOfEach(unreachableIn(cluster), ({ span }) => spanKey(span))) {
      const reason = isWildcard(text)
        ? "a wildcard address that the other nodes cannot connect to"
        : "a loopback address that the other nodes cannot reach";
      yield {
        span,
        message: `${subject} ${text}, ${reason}`,
        label: "unreachable from other nodes",
        help: "use an address that the other nodes can reach",
      };
    }
  },
});

interface AdvertisedAddress {
  /** The start of the message: `m1 is at`. */
  readonly subject: string;
  readonly text: string;
  readonly span: Span;
}

function unreachableIn({ nodes, ensembles, roles, span: declaration }: Cluster): readonly AdvertisedAddress[] {
  // Existing files don't show whether their daemons share a host, where a loopback address in a URL works.
  if (existingFilesAt(declaration) !== undefined) return roles.flatMap(advertisedBy);
  const ofNodes = nodes.flatMap(({ name, address }) =>
    address !== undefined && (isLoopbackAddress(address) || isWildcard(address.text))
      ? [{ subject: `${name} is at`, ...address }]
      : [],
  );
  const ofEnsembles = ensembles
    .filter(({ external }) => external)
    .flatMap(({ name, servers }) =>
      servers.map(({ host, span }) => ({ subject: `ensemble ${name} has a server at`, text: host, span })),
    )
    .filter(({ text }) => isLoopback(text) || isWildcard(text));
  return [...ofNodes, ...ofEnsembles, ...roles.flatMap(advertisedBy)];
}

/** The unreachable addresses that a role's members advertise. */
function advertisedBy(role: Role): readonly AdvertisedAddress[] {
  const names = role.members.length > 1 ? [...advertisedOptions, ...forwardingOptions] : advertisedOptions;
  // Grouping thousands of different host names is slow, so only the members with a suspicious value are grouped.
  const suspects = (key: string): readonly Member[] =>
    role.members.filter((member) => {
      const text = settingOf(member, key)?.text ?? "";
      return isLoopback(text) || isWildcard(text);
    });
  const settings = names.filter((key) => isWrittenIn(role, key)).flatMap((key) => writtenSettings(suspects(key), key));
  const variables = [...new Set(role.members.map((member) => member.environment))].flat();
  return [
    ...settings.map(({ setting: { option, text }, span }) => ({ what: option.name, text, span })),
    ...variables
      .filter(({ name }) => environment.has(name))
      .map(({ name, text, keySpan }) => ({ what: name, text: String(text), span: keySpan })),
  ].flatMap(({ what, text, span }) =>
    isLoopback(text) || (isWildcard(text) && !listenOptions.has(what))
      ? [{ subject: `${spellName(span, what)} of ${roleTitle(role)} is`, text, span }]
      : [],
  );
}
