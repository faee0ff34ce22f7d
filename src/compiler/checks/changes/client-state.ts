// Finds the previous session of each declared client of ZooKeeper. Any of them may keep state there.
//
//     previous state        cluster file                                   predecessor
//     kafka at /kafka       kafka at /events                               kafka, by its name
//     kafka at /kafka       events at /kafka, and perhaps a new kafka      kafka is that of events: a rename
//     kafka at /kafka       events at /events, which is a Kafka too        kafka: a rename that changes the path
//     kafka at /kafka       solr at /solr                                  none
import { firstOfEach, groupBy } from "../../../support/group-by.ts";
import { formatServer } from "../clients/compare-urls.ts";
import type { Cluster } from "../../model/cluster.ts";
import type { ClientRecord, ClusterRecord } from "../../record/record.ts";
import { activeSessions, type Session } from "../clients/client-sessions.ts";
import { keepsEnsemble, type ClientList } from "./ensemble-moves.ts";

export interface ClientSuccession {
  readonly session: Session;
  readonly before: ClientRecord;
  readonly fromServers: ClientList;
  /** The result of `keepsEnsemble`. */
  readonly isSameEnsemble: boolean | undefined;
}

/** Omits the clients that the previous state doesn't record. */
export function findClientSuccessions(cluster: Cluster, previous: ClusterRecord): readonly ClientSuccession[] {
  const sessions = activeSessions(cluster);
  if (sessions.length === 0) return [];
  const records = recordedClients(previous);
  const recorded = new Set(records.map(({ name }) => name));
  const declared = new Set(cluster.clients.map(({ name }) => name));
  const byName = new Map(sessions.map((session) => [session.client.name, session]));
  const newcomers = sessions.filter(({ client }) => !recorded.has(client.name));
  const newcomersByPath = groupBy(newcomers, ({ zk }) => zk.path);

  const pair = (session: Session, before: ClientRecord): ClientSuccession => {
    const fromServers = { servers: before.servers, host: "localhost" };
    // An ensemble is identified by its plaintext port, also for a client that uses TLS.
    const plaintext = session.ensemble.servers.map(({ clientHost: host, clientPort: port }) => ({ host, port }));
    const toServers = { servers: [...session.access.servers, ...plaintext].map(formatServer), host: "localhost" };
    return { session, before, fromServers, isSameEnsemble: keepsEnsemble(fromServers, toServers, cluster, previous) };
  };

  const successions: ClientSuccession[] = [];
  const vanished: ClientRecord[] = [];
  for (const before of records) {
    const renamed = newcomersByPath
      .get(before.path)
      ?.map((session) => pair(session, before))
      .find(({ isSameEnsemble }) => isSameEnsemble === true);
    const namesake = byName.get(before.name);
    if (renamed !== undefined) successions.push(renamed);
    else if (namesake !== undefined) successions.push(pair(namesake, before));
    else if (!declared.has(before.name)) vanished.push(before);
  }

  // A client that disappears while another of the same product appears counts as renamed.
  const matched = new Set(successions.map(({ session }) => session));
  const formersByProduct = groupBy(vanished, ({ product, name }) => product ?? name);
  const unmatched = newcomers.filter((session) => !matched.has(session));
  for (const [product, group] of groupBy(unmatched, ({ client }) => client.product?.name ?? "")) {
    const formers: readonly ClientRecord[] = formersByProduct.get(product) ?? [];
    for (const [index, session] of group.entries()) {
      const before = formers[index];
      if (before !== undefined) successions.push(pair(session, before));
    }
  }
  return successions;
}

/** Every server has a copy of each record. After an interrupted rollout, the copies can differ. */
function recordedClients({ nodes }: ClusterRecord): readonly ClientRecord[] {
  const services = nodes.flatMap((node) => (node.unreached === undefined ? node.services : []));
  return firstOfEach(
    services.flatMap(({ clients = [] }) => clients),
    ({ name, servers, path }) => `${name} ${servers.join()} ${path}`,
  );
}
