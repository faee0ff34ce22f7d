// The output of `mesosc export`. `npm run generate` derives its JSON Schema from these types.
import { withSecretEntry } from "../../compiler/link/values/passwords.ts";
import { heapOf } from "../../compiler/model/java/jvm-limits.ts";
import { backupOf } from "../../compiler/model/backup.ts";
import type { Client } from "../../compiler/model/clients/client.ts";
import {
  featureOf,
  membersOn,
  type Cluster,
  type Ensemble,
  type Member,
  type Node,
} from "../../compiler/model/cluster.ts";
import { layoutOf } from "../../compiler/model/layout-of.ts";
import { jvmArguments, limitsOf } from "../../compiler/model/service-settings.ts";
import { serviceUser } from "../../compiler/model/service-user.ts";
import type { ServiceLimits } from "../../compiler/targets/service-limits.ts";
import { clientRecords } from "../../compiler/record/client-records.ts";
import type { ClientRecord } from "../../compiler/record/record.ts";
import { defaultOptions, environmentJson, publicJvmArgument, publicText, setOptions } from "./export-values.ts";

/** A cluster after its includes, variables, patterns and defaults are resolved. Secrets are placeholders such as `(secret env:NAME)`. */
export interface ExportJson {
  readonly cluster: string;
  readonly nodes: readonly NodeJson[];
  readonly ensembles: readonly EnsembleJson[];
  /** One for each role on each node. */
  readonly services: readonly ServiceJson[];
  readonly clients: readonly ClientJson[];
}

export interface NodeJson {
  readonly name: string;
  /** Null without `at`. */
  readonly address: string | null;
  readonly os: string;
  /** `nftables` or `none`. */
  readonly firewall: string;
  /** Custom settings, such as `rack`. Fields of data that nothing uses are left out. */
  readonly labels: Readonly<Record<string, string>>;
}

export interface EnsembleJson {
  readonly name: string;
  /** Whether it is managed elsewhere, and therefore has no services. */
  readonly external: boolean;
  readonly servers: readonly ServerJson[];
}

export interface ServerJson {
  /** Null in an external ensemble. */
  readonly id: number | null;
  /** Null in an external ensemble. */
  readonly node: string | null;
  readonly host: string;
  readonly observer: boolean;
}

export interface ServiceJson {
  readonly node: string;
  /** Its name in the init system: `mesos-slave`. */
  readonly name: string;
  /** `zookeeper`, `mesos-master`, `mesos-agent`, or a framework such as `marathon`. */
  readonly daemon: string;
  /** The name of its role in the cluster file: `main`. */
  readonly role: string;
  readonly version: string;
  readonly packaging: string;
  readonly init: string;
  readonly user: string;
  /** Whether the role has `tls = true`. TLS that is configured manually appears only in `options` and `environment`. */
  readonly tls: boolean;
  /** Whether the role has `metrics = true`. */
  readonly metrics: boolean;
  /** The JVM's maximum heap, from `heap`, JVM options or the start script. Null if none of them sets it, or if a secret may. */
  readonly heapBytes: number | null;
  /** The arguments from the `jvm` section. */
  readonly jvm: readonly string[];
  readonly limits: LimitsJson;
  /** Null if the service has no backups. */
  readonly backup: BackupJson | null;
  /**
   * The daemon's options, including the defaults of its version if they are known. Durations are in milliseconds, and sizes in bytes.
   * Ticks and the values in `resources` are in the daemon's own units.
   */
  readonly options: Readonly<Record<string, unknown>>;
  /** The keys of `options` that the cluster file or mesosc sets. The others have the daemon's defaults. */
  readonly configured: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
}

export type LimitsJson = ServiceLimits;

export interface BackupJson {
  readonly to: string;
  /** Null for a master, which has no schedule. */
  readonly everySeconds: number | null;
  readonly keep: number;
}

export interface ClientJson {
  readonly name: string;
  /** Null if mesosc has no data about the product. */
  readonly product: string | null;
  readonly version: string | null;
  readonly addresses: readonly string[];
  /** Null if the client opens no ZooKeeper session. */
  readonly session: SessionJson | null;
}

export interface SessionJson {
  readonly ensemble: string;
  /** `10.0.0.1:2181` */
  readonly servers: readonly string[];
  /** Empty for the root. */
  readonly path: string;
  readonly tls: boolean;
  /** Null without SASL credentials; empty if the name is unknown. */
  readonly user: string | null;
}

/** With `selected`, `nodes` and `services` have only those nodes. */
export function exportJson(cluster: Cluster, selected?: ReadonlySet<string>): ExportJson {
  const nodes = cluster.nodes.filter(({ name }) => selected?.has(name) ?? true);
  const sessions = new Map(clientRecords(cluster).map((record) => [record.name, record]));
  return {
    cluster: cluster.name,
    nodes: nodes.map(nodeJson),
    ensembles: cluster.ensembles.map(ensembleJson),
    services: nodes.flatMap((node) => membersOn(cluster, node).flatMap((member) => serviceJson(member, cluster) ?? [])),
    clients: cluster.clients.map((client) => clientJson(client, sessions.get(client.name))),
  };
}

function nodeJson({ name, address, platform, firewall, settings }: Node): NodeJson {
  const labels = [...settings.values()].filter(({ isUnusedData }) => isUnusedData !== true);
  return {
    name,
    address: address?.text ?? null,
    os: platform.name,
    firewall: firewall?.kind ?? "none",
    labels: Object.fromEntries(labels.map(({ key, text }) => [key, publicText(withSecretEntry(text, key, []), key)])),
  };
}

function ensembleJson({ name, external, servers }: Ensemble): EnsembleJson {
  return {
    name,
    external,
    servers: servers.map(({ id, member, host, observer }) => ({
      id: id ?? null,
      node: member?.node.name ?? null,
      host,
      observer,
    })),
  };
}

function serviceJson(member: Member, cluster: Cluster): ServiceJson | undefined {
  const layout = layoutOf(member);
  if (layout === undefined) return undefined;
  const { node, role } = member;
  const backup = backupOf(member, cluster);
  const options = setOptions(member);
  return {
    node: node.name,
    name: layout.service.name,
    daemon: role.target.name,
    role: role.name,
    version: member.release,
    packaging: member.packaging,
    init: member.init.name,
    user: serviceUser(member, layout),
    tls: featureOf(member, "tls") !== undefined,
    metrics: featureOf(member, "metrics") !== undefined,
    heapBytes: heapOf(member)?.bytes ?? null,
    jvm: jvmArguments(member).map(publicJvmArgument),
    limits: limitsOf(member),
    backup:
      backup === undefined
        ? null
        : { to: backup.to, everySeconds: role.kind === "ensemble" ? backup.everySeconds : null, keep: backup.keep },
    options: Object.fromEntries(
      [...defaultOptions(member), ...options].sort(([left], [right]) => (left < right ? -1 : 1)),
    ),
    configured: options.map(([name]) => name),
    environment: environmentJson(member),
  };
}

function clientJson({ name, product, version, addresses }: Client, record: ClientRecord | undefined): ClientJson {
  return {
    name,
    product: product?.name ?? null,
    version: version?.value ?? null,
    addresses: addresses.map(({ text }) => text),
    session:
      record === undefined
        ? null
        : {
            ensemble: record.ensemble,
            servers: record.servers,
            path: record.path,
            tls: record.tls,
            user: record.user ?? null,
          },
  };
}
