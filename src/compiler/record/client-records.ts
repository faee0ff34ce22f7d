// What records store for the declared clients, so that the next plan can tell which of them have to change.
import { memoize } from "../../support/memoize.ts";
import { isIPv6 } from "../catalog/ip-address.ts";
import { clientAccess } from "../model/clients/client-access.ts";
import type { Cluster, Role } from "../model/cluster.ts";
import { accessFiles, accessParts } from "./access-parts.ts";
import type { ClientRecord, ServiceRecord } from "./record.ts";

/** The clients that open a ZooKeeper session. How the others connect follows from the records of the services. */
export const clientRecords = memoize((cluster: Cluster): readonly ClientRecord[] =>
  cluster.clients.flatMap((client) => {
    const { name, zk } = client;
    const access = clientAccess(client, cluster);
    if (zk === undefined || access === undefined) return [];
    return {
      name,
      ensemble: zk.ensemble,
      servers: access.servers.map(({ host, port }) => `${isIPv6(host) ? `[${host}]` : host}:${port}`),
      path: zk.path,
      tls: access.tls,
      tlsVersions: access.tls ? access.tlsVersions : undefined,
      user: access.login === undefined ? undefined : (access.user ?? ""),
      timeout: zk.timeout && Math.round(zk.timeout.value),
      maxBuffer: access.maxBuffer && Math.round(access.maxBuffer),
    };
  }),
);

export function withClients(service: ServiceRecord, { kind, target }: Role, cluster: Cluster): ServiceRecord {
  if (cluster.clients.length === 0) return service;
  const access = accessFiles.flatMap((file) => {
    const parts = accessParts(service, target, file);
    return parts === undefined ? [] : [[file, parts] as const];
  });
  // With an external ensemble, only the masters can store the sessions.
  const clients = kind === "ensemble" || kind === "masters" ? clientRecords(cluster) : [];
  return {
    ...service,
    ...(clients.length > 0 && { clients }),
    ...(access.length > 0 && { access: Object.fromEntries(access) }),
  };
}
