// Decides whether an ensemble with `tls = true` keeps its plaintext client port.
import { memoize } from "../../../support/memoize.ts";
import { supportsTls } from "../clients/product-abilities.ts";
import type { Cluster, Ensemble, Role } from "../cluster.ts";
import { roleTitle } from "../role-title.ts";
import { hasUnknownZkUrl, sameHost, usesEnsemble, zkUses } from "../clients/zk-uses.ts";
import type { Span } from "../../text/source.ts";

/** A role, a client or a setting that requires the plaintext port. */
export interface PlaintextUse {
  /** `masters`, `client kafka` */
  readonly title: string;
  readonly why: string;
  readonly span: Span;
}

export function plaintextUses(ensemble: Ensemble, cluster: Cluster): readonly PlaintextUse[] {
  const roles = cluster.roles
    .filter((role) => role.kind !== "ensemble" && mayUse(role, ensemble, cluster))
    .map((role) => ({ title: roleTitle(role), why: "can't use TLS for ZooKeeper", span: role.span }));
  const clients = clientsOf(ensemble, cluster).flatMap(({ name, span, product, version, zk }) => {
    if (zk?.tls?.value ?? supportsTls(product, version?.value)) return [];
    const why = zk?.tls === undefined ? "this version doesn't support TLS" : "has `tls = false`";
    return { title: `client ${name}`, why, span };
  });
  return [...roles, ...clients, ...settingUses(ensemble)];
}

/** The clients that open a session with the ensemble, or with an alias of it. */
export function clientsOf({ name }: Ensemble, { clients, ensembles }: Cluster): Cluster["clients"] {
  const names = new Set([name, ...ensembles.filter(({ aliasOf }) => aliasOf === name).map((alias) => alias.name)]);
  return clients.filter(({ zk }) => zk !== undefined && names.has(zk.ensemble));
}

const canonicalHost = memoize(sameHost);

/** A URL can also name the servers by their node names, or be in a missing secret. */
function mayUse(role: Role, ensemble: Ensemble, cluster: Cluster): boolean {
  if (usesEnsemble(role, ensemble, cluster) || hasUnknownZkUrl(role)) return true;
  const canonical = canonicalHost(cluster);
  const own = new Set(ensemble.servers.map(({ host, clientPort }) => `${canonical(host)}:${clientPort}`));
  return zkUses(role).some(({ servers }) => servers?.some(({ host, port }) => own.has(`${canonical(host)}:${port}`)));
}

/** The settings that have no meaning without the plaintext port. `clientPortAddress` applies to the TLS port too. */
function settingUses({ members, servers }: Ensemble): readonly PlaintextUse[] {
  const spanOf = (key: string): Span | undefined =>
    members.map(({ settings }) => settings.get(key)).find((setting) => setting && setting.text !== "false")?.keySpan;
  const spans = {
    "client.portUnification": spanOf("client.portUnification"),
    advertiseClientPort: servers.find(({ advertised }) => advertised !== undefined)?.advertised?.span,
  };
  return Object.entries(spans).flatMap(([key, span]) =>
    span === undefined ? [] : { title: `\`${key}\``, why: "applies to the plaintext port", span },
  );
}
