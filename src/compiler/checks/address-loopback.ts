// address-loopback: an address that only the node itself can reach.
// Seen on three machines with ZooKeeper 3.8.0: a server at 127.0.0.1 listens for elections only there, and never joins the others.
import type { Cluster, Role } from "../model/cluster.ts";
import { roleTitle } from "../model/role-title.ts";
import type { Span } from "../text/source.ts";
import { declareCheck } from "./check.ts";
import { firstOfEach } from "../../support/group-by.ts";
import { isLoopback, isLoopbackAddress, isWildcard } from "../model/loopback.ts";
import { writtenSettings } from "../model/member-settings.ts";
import { spanKey } from "../model/spans.ts";
import { isWrittenIn } from "../model/option-relations.ts";

/** Settings that hold an address others connect to, or that determine it. */
const announced = ["ip", "advertise_ip", "hostname", "clientPortAddress"];
/** The same for services that forward requests to the leader among them. */
const forwarding = ["http_address", "https_address"];
const environment = new Set(["LIBPROCESS_IP", "LIBPROCESS_ADVERTISE_IP"]);
/** Those that a program only listens on; it announces another address if they are 0.0.0.0. */
const listening = new Set(["ip", "clientPortAddress", "LIBPROCESS_IP", ...forwarding]);

export default declareCheck({
  code: "address-loopback",
  severity: "warning",
  title: "address that other nodes cannot reach",
  why: `On every machine, 127.0.0.1, ::1 and localhost refer to that machine itself. If a master announces such an address, agents and schedulers look for it on their own machine. The other masters cannot replicate the registry, which times out after a minute even though the quorum is correct. Links in the web interface lead to the reader's own computer. An instance of Marathon that isn't the leader cannot forward requests to one that listens on loopback. A ZooKeeper server whose own name resolves to loopback listens for its peers only there, so which servers work depends on who wins the election.

0.0.0.0 and :: stand for all addresses of a machine. A program can listen there, but nobody can connect to them from another machine.

Debian maps the host name to 127.0.1.1 in /etc/hosts. A name that works elsewhere can therefore resolve to loopback on the machine it belongs to.`,
  bad: `
node m1      at 127.0.0.1
                ^^^^^^^^^ unreachable from other nodes
node m[2..3] at 10.0.0.[2..3]`,
  good: "node m[1..3] at 10.0.0.[1..3]",
  *run(cluster) {
    if (cluster.nodes.length < 2) return;
    for (const { subject, text, span } of firstOfEach(unreachableIn(cluster), ({ span }) => spanKey(span))) {
      const reason = isWildcard(text)
        ? "which is an address to listen on and not one that others can reach"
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

interface Announced {
  /** `m1 is at` */
  readonly subject: string;
  readonly text: string;
  readonly span: Span;
}

function unreachableIn({ nodes, ensembles, roles }: Cluster): readonly Announced[] {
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
  return [...ofNodes, ...ofEnsembles, ...roles.flatMap(announcedBy)];
}

/** The addresses that a role's members announce and others cannot reach. */
function announcedBy(role: Role): readonly Announced[] {
  const names = role.members.length > 1 ? [...announced, ...forwarding] : announced;
  const settings = names.filter((key) => isWrittenIn(role, key)).flatMap((key) => writtenSettings(role.members, key));
  const variables = [...new Set(role.members.map((member) => member.environment))].flat();
  return [
    ...settings.map(({ setting: { option, text }, span }) => ({ what: option.name, text, span })),
    ...variables
      .filter(({ name }) => environment.has(name))
      .map(({ name, text, keySpan }) => ({ what: name, text: String(text), span: keySpan })),
  ].flatMap(({ what, text, span }) =>
    isLoopback(text) || (isWildcard(text) && !listening.has(what))
      ? [{ subject: `${what} of ${roleTitle(role)} is`, text, span }]
      : [],
  );
}
