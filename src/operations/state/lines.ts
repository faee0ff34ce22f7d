// Prints records as the lines of JSON that the hosts and the state file store.
//
// Each line has the configuration of one service on one host, or of a bundle of node-level files, such as a backup script:
//
//     {"node":"z1","address":"192.0.2.1","os":"debian12","cluster":"shop","format":3,"bundle":{"name":"zookeeper-backup",…}}
//
// A service's line has `"format":2,"service":{"name":"zookeeper",…}` instead. `digestOf` computes the digest that is stored
// in place of each secret. `unreached` is the date on which a host was removed while it was unreachable.
import type { BundleRecord, ClusterRecord, NodeRecord, ServiceRecord } from "../../compiler/record/record.ts";
import {
  storedService,
  storedBundle,
  type LineFields,
  bundleFormat,
  recordFormat,
  type DigestOf,
} from "../../compiler/record/stored.ts";
import { hasPassword, maskPasswords } from "../../support/plain-passwords.ts";
import { Secret } from "../../support/secret.ts";

type LineNode = Omit<NodeRecord, "services">;

/** The record that a host stores for a service. */
export function serviceLine(
  cluster: string | undefined,
  node: LineNode,
  service: ServiceRecord,
  digestOf: DigestOf,
): string {
  return stateLine(cluster, node, {
    format: recordFormat,
    service: storedService(withHiddenPasswords(service), digestOf),
  });
}

/**
 * A record from a host, or from mesosc 0.11 or earlier, can have passwords in plain text. A directive such as `ExecStartPost` can't
 * have a digest, so its password is masked. The executor's stored_passwords.py does the same.
 */
export function withHiddenPasswords(service: ServiceRecord): ServiceRecord {
  const { options, environment, jvm, limits } = service;
  const hide = <Value>(value: Value, name = ""): Value | Secret =>
    typeof value === "string" && hasPassword(value, name) ? new Secret(value) : value;
  return {
    ...service,
    options: mapValues(options, hide),
    environment: mapValues(environment, hide),
    jvm: jvm.map((word) => hide(word)),
    limits: limits && mapValues(limits, (text) => maskPasswords(text)),
  };
}

function mapValues<From, To>(
  values: Readonly<Record<string, From>>,
  change: (value: From, name: string) => To,
): Record<string, To> {
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, change(value, name)]));
}

/** The record that a host stores for a bundle. */
export function bundleLine(
  cluster: string | undefined,
  node: LineNode,
  bundle: BundleRecord,
  digestOf: DigestOf,
): string {
  return stateLine(cluster, node, { format: bundleFormat, bundle: storedBundle(bundle, digestOf) });
}

/** One line of JSON that starts with `{"node":"NAME",`. */
function stateLine(cluster: string | undefined, { name, address, os, unreached }: LineNode, record: object): string {
  return JSON.stringify({ node: name, address, os, unreached, cluster, ...record } satisfies LineFields);
}

/** The content of a whole state file with only services, as `import` writes it. Each line ends with a line break. */
export function serviceLines({ cluster, nodes }: ClusterRecord, digestOf: DigestOf): string {
  return nodes
    .flatMap((node) => node.services.map((service) => `${serviceLine(cluster, node, service, digestOf)}\n`))
    .join("");
}
