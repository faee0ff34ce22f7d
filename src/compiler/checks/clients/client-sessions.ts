// The ZooKeeper sessions of declared clients, with everything that checks compare.
import { memoize } from "../../../support/memoize.ts";
import { ifKnown } from "../../../support/secret.ts";
import { compareVersions } from "../../catalog/version.ts";
import { advise, newValue, type Advice, type Owner } from "../../diagnostics/advice.ts";
import type { Related } from "../../diagnostics/code.ts";
import { clientAccess, type ClientAccess } from "../../model/clients/client-access.ts";
import { productAbilities } from "../../model/clients/product-abilities.ts";
import type { Client, ClientSession } from "../../model/clients/client.ts";
import type { Cluster, Ensemble } from "../../model/cluster.ts";
import { writtenSettings } from "../../model/member-settings.ts";
import type { ClientAbilities } from "../../targets/target.ts";
import type { Finding } from "../check.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";

export interface Session {
  readonly client: Client;
  readonly zk: ClientSession;
  readonly access: ClientAccess;
  readonly abilities: ClientAbilities;
  /** The ensemble whose settings apply; never an alias. */
  readonly ensemble: Ensemble;
  /** The product and its version, such as `Kafka 2.4`. */
  readonly product: string;
}

/** Omits clients with errors, and sessions whose access depends on a missing secret. */
export const sessionsOf = memoize((cluster: Cluster): readonly Session[] =>
  cluster.clients.flatMap((client) => {
    const { name, zk, version } = client;
    const access = ifKnown(() => clientAccess(client, cluster));
    if (client.hasError === true || zk === undefined || access === undefined) return [];
    const abilities = productAbilities(client.product, version?.value);
    const product = `${client.product?.title ?? name} ${version?.value ?? ""}`.trimEnd();
    return [{ client, zk, access, abilities, ensemble: access.original, product }];
  }),
);

/** Omits the products that no longer use ZooKeeper. */
export function activeSessions(cluster: Cluster): readonly Session[] {
  return sessionsOf(cluster).filter(({ abilities }) => abilities.usesZooKeeper !== false);
}

/** The sessions of products that are known to keep data in ZooKeeper. */
export function statefulSessions(cluster: Cluster): readonly Session[] {
  return activeSessions(cluster).filter(({ client }) => storesData(client));
}

/** A tool or an unknown product may only read its path. */
export function storesData({ product }: Client): boolean {
  return (product?.path ?? product?.znodes) !== undefined;
}

/** A client at the root occupies only the top-level znodes of its product. */
export function occupiedPaths({ client, zk }: Session): readonly string[] {
  return zk.path === "" ? (client.product?.znodes ?? []) : [zk.path];
}

/** Skips products that no longer use ZooKeeper, and ensembles with invalid options. Both are already reported. */
export function inEachSession(
  find: (session: Session, cluster: Cluster) => Iterable<Finding>,
): (cluster: Cluster) => readonly Finding[] {
  return (cluster) =>
    activeSessions(cluster)
      .filter(({ ensemble }) => ensemble.members.every(({ invalidOptions }) => invalidOptions.size === 0))
      .flatMap((session) => ifKnown(() => [...find(session, cluster)]) ?? []);
}

/** Points at the first of the options that the ensemble sets, if any. */
export function relatedSetting({ members }: Ensemble, keys: readonly string[], message: string): readonly Related[] {
  const [first] = keys.flatMap((key) => writtenSettings(members, key));
  return first === undefined ? [] : [{ span: first.setting.keySpan ?? first.span, message }];
}

/** `upgrade to Kafka 2.5.0 or newer`, if a newer version than the client's works. */
export function upgradeAdvice(client: Client, works: (abilities: ClientAbilities) => boolean): Advice | undefined {
  const { product, version } = client;
  if (product === undefined || version === undefined) return undefined;
  const newer = (product.versions ?? [])
    .flatMap(({ since }) => since ?? [])
    .filter((since) => compareVersions(since, version.value) > 0);
  const first = newer.find((since) => {
    const abilities = productAbilities(product, since);
    return abilities.usesZooKeeper !== false && works(abilities);
  });
  if (first === undefined) return undefined;
  return advise`upgrade to ${product.title} ${newValue(ownerOf(client), "version", first)} or newer${whereToSet(client, first)}`;
}

function whereToSet(client: Client, version: string): string {
  return existingFilesAt(client) === undefined ? ` (set \`version = ${version}\` in client ${client.name})` : "";
}

export function ownerOf({ name }: Client): Owner {
  return { kind: "client", name };
}
