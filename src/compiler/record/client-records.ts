// What records store for the declared clients, so that the next plan can tell which of them have to change.
//
// A record is the saved configuration of one service. A declared client is a `client` block in the cluster file, and
// `clientAccess` is how it connects: the servers, TLS and credentials.
import { memoize } from "../../support/memoize.ts";
import { isIPv6 } from "../catalog/ip-address.ts";
import { clientAccess } from "../model/clients/client-access.ts";
import { aliasedServers } from "../model/clients/zk-state.ts";
import type { Cluster, Role } from "../model/cluster.ts";
import { accessFiles, accessParts } from "./access-parts.ts";
import type { ClientRecord, ServiceRecord } from "./record.ts";

/** The clients that open a ZooKeeper session. How the others connect follows from the records of the services. */
export const clientRecords = memoize((cluster: Cluster): readonly ClientRecord[] =>
  cluster.clients.flatMap((client) => {
    const { name, product, zk } = client;
    const access = clientAccess(client, cluster);
    if (zk === undefined || access === undefined) return [];
    return {
      name,
      product: product?.name === name ? undefined : product?.name,
      ensemble: zk.ensemble,
      aliasedServers: aliasedServers(access.ensemble, cluster),
      servers: access.servers.map(({ host, port }) => `${isIPv6(host) ? `[${host}]` : host}:${port}`),
      path: zk.path,
      tls: access.tls,
      tlsVersions: access.tls ? access.tlsVersions : undefined,
      // "" means that the client has credentials, but the cluster file doesn't show their user name.
      user: access.login === undefined ? undefined : (access.user ?? ""),
      timeout: zk.timeout && Math.round(zk.timeout.value),
      maxBuffer: access.maxBuffer && Math.round(access.maxBuffer),
    };
  }),
);

/**
 * Adds two fields to a service's record if the cluster declares clients. `clients` has the result of `clientRecords`. `access`
 * has the individual passwords and CAs in the service's credentials, certificate and truststore, so that a plan can tell which of
 * them has changed. A file that the service lacks, or of which only the path is known, has no such parts.
 */
export function withClients(service: ServiceRecord, { kind, target }: Role, cluster: Cluster): ServiceRecord {
  if (cluster.clients.length === 0) return service;
  const access = accessFiles.flatMap((file) => {
    const parts = accessParts(service, target, file);
    return parts === undefined ? [] : [[file, parts] as const];
  });
  // An external ensemble has no records, so the masters' records have the clients too.
  const clients = kind === "ensemble" || kind === "masters" ? clientRecords(cluster) : [];
  return {
    ...service,
    ...(clients.length > 0 && { clients }),
    ...(access.length > 0 && { access: Object.fromEntries(access) }),
  };
}
