// client-path: a client whose ZooKeeper path overlaps with that of another client or a role, or is missing.
import { firstOfEach, groupBy } from "../../../support/group-by.ts";
import { advise, assignment } from "../../diagnostics/advice.ts";
import type { Cluster } from "../../model/cluster.ts";
import { roleTitle } from "../../model/role-title.ts";
import { settingSpan, spanKey } from "../../model/spans.ts";
import { serverAddress, zkStatesOf } from "../../model/clients/zk-state.ts";
import type { Span } from "../../text/source.ts";
import { declareCheck, type Finding } from "../check.ts";
import { occupiedPaths, ownerOf, sessionsOf, storesData, type Session } from "./client-sessions.ts";

export default declareCheck({
  code: "client-path",
  severity: "error",
  // Only a cluster file declares clients.
  existingFiles: false,
  title: "shared or missing client path",
  why: `The path is all that separates the clients of an ensemble. Two Kafka clusters with the same path become one, and different products can overwrite each other's znodes. If one path is inside another, deleting the outer path or changing its ACLs recursively also affects the inner one. For a client at the root, mesosc compares the top-level znodes of its product. Some products can't use the root at all.

Nested paths are a warning. So is a path that is shared with an unknown product, which may be intended: an application can read Solr's path to discover its nodes. Allow the diagnostic in that case, or if the product separates its clusters by name, as Patroni does with \`scope\`.`,
  bad: `
client kafka           at 10.30.0.0/24
client kafka as events at 10.31.0.0/24 { zk = main/kafka }
                                              ^^^^^^^^^^ already used by client kafka`,
  good: ["main/kafka", "main/events"],
  *run(cluster) {
    const sessions = sessionsOf(cluster).filter(({ abilities }) => abilities.usesZooKeeper !== false);
    if (sessions.length === 0) return;
    for (const { client, zk, product } of sessions) {
      if (zk.path !== "" || client.product?.needsPath !== true) continue;
      const help = advise`write ${assignment(ownerOf(client), "zk", `${zk.ensemble}/${client.name}`)}`;
      yield { span: zk.span, message: `${product} can't use the ZooKeeper root`, label: "requires a path", help };
    }
    const byServer = groupBy(subtreesIn(cluster, sessions), ({ server }) => server);
    const found = [...byServer.values()].flatMap((subtrees) => [...overlaps(subtrees)]);
    yield* firstOfEach(found, ({ span, severity }) => `${spanKey(span)} ${severity ?? ""}`);
  },
});

/** A path on one server, so that ensembles match even if they list the same servers under different names. */
interface Subtree {
  readonly server: string;
  readonly path: string;
  readonly owner: string;
  readonly span: Span;
  /** Undefined for a role. */
  readonly session?: Session;
}

/** Roles come first. */
function subtreesIn(cluster: Cluster, sessions: readonly Session[]): readonly Subtree[] {
  const ofRoles = cluster.roles
    .flatMap((role) => zkStatesOf(role, cluster))
    .flatMap(({ role, setting, path, ensemble }) =>
      [...ensemble].map((server) => ({ server, path, owner: roleTitle(role), span: settingSpan(setting, role) })),
    );
  const ofClients = sessions.flatMap((session) => {
    const { client, zk, ensemble } = session;
    const paths = occupiedPaths(session);
    const servers = ensemble.servers.map(({ clientHost, clientPort }) =>
      serverAddress(cluster, clientHost, clientPort),
    );
    return servers.flatMap((server) =>
      paths.map((path) => ({ server, path, owner: `client ${client.name}`, span: zk.span, session })),
    );
  });
  return [...ofRoles, ...ofClients];
}

/** Sorting puts each path directly before its descendants. */
function* overlaps(subtrees: readonly Subtree[]): Iterable<Finding> {
  const byPath = groupBy(subtrees, ({ path }) => `${path}/`);
  const ancestors: Subtree[] = [];
  for (const [prefix, sharing] of [...byPath].sort(([left], [right]) => (left < right ? -1 : 1))) {
    const holder = sharing.find(hasData) ?? sharing[0];
    for (const other of sharing) yield* describeOverlap(holder, other);
    ancestors.length = ancestors.findLastIndex(({ path }) => prefix.startsWith(`${path}/`)) + 1;
    const parent = ancestors.at(-1);
    if (parent !== undefined) yield* describeOverlap(parent, holder);
    ancestors.push(holder);
  }
}

function hasData({ session }: Subtree): boolean {
  return session === undefined || storesData(session.client);
}

/** Points at a client. `zk-path-shared` compares roles with each other. */
function* describeOverlap(outer: Subtree, inner: Subtree): Iterable<Finding> {
  const [own, other] = inner.session === undefined ? [outer, inner] : [inner, outer];
  if (own.session === undefined || own.owner === other.owner) return;
  const { client, zk } = own.session;
  const isShared = outer.path === inner.path;
  const isError = isShared && hasData(outer) && hasData(inner);
  const path = `${outer.path}/`.startsWith(`/${client.name}/`) ? `/${client.name}-2` : `/${client.name}`;
  yield {
    span: own.span,
    severity: isError ? "error" : "warning",
    message: isShared
      ? `${outer.owner} and ${inner.owner} use the same ZooKeeper path, ${outer.path}`
      : `the ZooKeeper path of ${inner.owner}, ${inner.path}, is inside that of ${outer.owner}, ${outer.path}`,
    label: isShared ? `already used by ${other.owner}` : `overlaps with ${other.owner}`,
    help: advise`use a separate path, such as ${assignment(ownerOf(client), "zk", zk.ensemble + path)}; if the overlap is intended, add \`# mesosc: allow client-path\`, followed by your reason`,
    related: [
      { span: other.span, message: other.session?.zk.path === "" ? `creates ${other.path}` : `path of ${other.owner}` },
    ],
  };
}
