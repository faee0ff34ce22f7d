// Completions in a `client` declaration: products, ensembles, roles and users.
import { scraper } from "../../../compiler/link/clients/clients.ts";
import { usableNames } from "../../../compiler/link/clients/uses.ts";
import { clientAccess } from "../../../compiler/model/clients/client-access.ts";
import { roleTitle } from "../../../compiler/model/role-title.ts";
import type { ClientSyntax } from "../../../compiler/syntax/syntax.ts";
import { ifKnown } from "../../../support/secret.ts";
import { clientOf } from "../block-context.ts";
import { rankIn, type Suggestions } from "../completion-items.ts";
import type { FilePosition } from "../session.ts";
import { suggestEnsembles } from "./declared-names.ts";

const commonProducts = ["kafka", "solr", "hbase", "clickhouse", "hadoop", "nifi", scraper];

export function suggestProducts({ analysis }: FilePosition): Suggestions {
  const titles = new Map(analysis.targets.clients.values().map(({ name, title }) => [name, title]));
  titles.set(scraper, "scrapes the metrics of every role");
  return [...titles].map(([label, detail]) => ({ kind: "value", label, detail, rank: rankIn(commonProducts, label) }));
}

const generalUses: Readonly<Record<string, string>> = {
  agents: "all agents",
  metrics: "the metrics of every role",
  tasks: "the agents' task ports",
};

/** The values of a client's setting that come from the cluster. */
export function clientValues(key: string, position: FilePosition, syntax: ClientSyntax): Suggestions {
  const { cluster } = position.analysis;
  const client = clientOf(position.analysis, syntax);
  if (cluster === undefined || client === undefined) return [];
  switch (key) {
    case "zk": {
      const path = client.product?.path;
      return suggestEnsembles(position, path ?? `/${client.name}`, path === undefined ? "other" : "usual");
    }
    case "uses": {
      const titles = new Map(cluster.roles.map((role) => [role.name, roleTitle(role)]));
      return usableNames(cluster.roles).map((label) => ({
        kind: "value",
        label,
        detail: titles.get(label) ?? generalUses[label],
      }));
    }
    case "version": {
      // mesosc has data only about the versions in which a product's support for ZooKeeper changed.
      const known = (client.product?.versions ?? []).filter(({ usesZooKeeper }) => usesZooKeeper !== false);
      const detail = `${client.product?.title ?? ""}: its support for ZooKeeper changed in this version`;
      return known
        .toReversed()
        .flatMap(({ since }) => (since === undefined ? [] : { kind: "version", label: since, detail }));
    }
    case "user": {
      const access = ifKnown(() => clientAccess(client, cluster));
      return (
        access?.users.map((label) => ({ kind: "value", label, detail: `user of ${roleTitle(access.original)}` })) ?? []
      );
    }
    default:
      return [];
  }
}
