// Records as text: JSON in which a secret is a digest.
import { isObject, parseJson } from "../../support/json.ts";
import { Secret, SecretDigest } from "../../support/secret.ts";
import type { ClusterRecord, NodeRecord, RecordText, RecordValue, ServiceRecord } from "./record.ts";
import { isList } from "./value.ts";

/** Makes the digest of a secret, see `SecretDigest`. */
export type DigestOf = (text: string) => string;

/** Of a line, and of a manifest with records. Manifests without a format have none. More fields are no new format. */
export const recordFormat = 2;

/** What a machine keeps for one of its services: a line of JSON that starts with `{"node":"NAME",`. */
export function serviceLine(
  cluster: string | undefined,
  { name, address, os, unreached }: NodeRecord,
  service: ServiceRecord,
  digestOf: DigestOf,
): string {
  const own = storedService(service, digestOf);
  return JSON.stringify({ node: name, address, os, unreached, cluster, format: recordFormat, service: own });
}

/** The lines of all services. */
export function serviceLines({ cluster, nodes }: ClusterRecord, digestOf: DigestOf): string {
  return nodes
    .flatMap((node) => node.services.map((service) => `${serviceLine(cluster, node, service, digestOf)}\n`))
    .join("");
}

/** The machines in a text of such lines. Damaged lines are left out; undefined if there are no others. */
export function readServiceLines(text: string, digestOf?: DigestOf): ClusterRecord | undefined {
  const nodes = new Map<string, NodeRecord & { readonly services: ServiceRecord[] }>();
  let cluster: string | undefined;
  for (const line of text.split("\n")) {
    const value = parseJson(line);
    if (!isObject(value) || Number(value["format"]) > recordFormat) continue;
    const name = textIn(value, "node");
    const service = readService(value["service"], digestOf);
    if (name === undefined || service === undefined) continue;
    const address = textIn(value, "address");
    // Another machine can have taken the name of one that couldn't be reached.
    const key = `${name} ${address ?? ""}`;
    const unreached = textIn(value, "unreached");
    const node = nodes.get(key) ?? { name, address, os: textIn(value, "os"), unreached, services: [] };
    nodes.set(key, node);
    node.services.push(service);
    cluster ??= textIn(value, "cluster");
  }
  return nodes.size === 0 ? undefined : { cluster, nodes: [...nodes.values()] };
}

/** The service as plain JSON. */
export function storedService(service: ServiceRecord, digestOf: DigestOf): object {
  const stored = (value: RecordValue): unknown => {
    if (value instanceof Secret) return { secret: value.digestWith(digestOf).digest };
    if (value instanceof SecretDigest) return { secret: value.digest };
    if (isList(value)) return value.map(stored);
    if (typeof value === "string" || !("login" in value) || value.login === undefined) return value;
    return { ...value, login: stored(value.login) };
  };
  const all = (values: Readonly<Record<string, RecordValue>>): object => {
    const copy: Record<string, unknown> = { ...values };
    for (const [name, value] of Object.entries(values)) if (typeof value !== "string") copy[name] = stored(value);
    return copy;
  };
  // In this order, so that equal records have equal texts.
  return {
    name: service.name,
    program: service.program,
    role: service.role,
    instance: service.instance,
    release: service.release,
    packaging: service.packaging,
    init: service.init,
    user: service.user,
    id: service.id,
    switchedOff: service.switchedOff,
    limits: service.limits,
    options: all(service.options),
    environment: all(service.environment),
    jvm: service.jvm.map(stored),
  };
}

/** Undefined if it is none. Without `digestOf`, nobody can know whether a secret has changed. */
export function readService(value: unknown, digestOf?: DigestOf): ServiceRecord | undefined {
  if (!isObject(value)) return undefined;
  const name = textIn(value, "name");
  const program = textIn(value, "program");
  if (name === undefined || program === undefined) return undefined;
  const { id, limits, options, environment, jvm } = value;
  return {
    name,
    program,
    role: textIn(value, "role"),
    instance: textIn(value, "instance"),
    release: textIn(value, "release"),
    packaging: textIn(value, "packaging"),
    init: textIn(value, "init"),
    user: textIn(value, "user"),
    id: typeof id === "number" ? id : undefined,
    switchedOff: textIn(value, "switchedOff"),
    limits: readAll(limits, optionalText),
    options: readAll(options, (each) => readValue(each, digestOf)),
    environment: readAll(environment, (each) => readText(each, digestOf)),
    jvm: Array.isArray(jvm) ? jvm.flatMap((word) => readText(word, digestOf) ?? []) : [],
  };
}

function readValue(value: unknown, digestOf: DigestOf | undefined): RecordValue | undefined {
  if (!isObject(value) || "secret" in value) return readText(value, digestOf);
  const { host, ports, parts, servers, path, login } = value;
  if (typeof host === "string" && typeof ports === "string") return { host, ports };
  if (isObject(parts)) return { parts: readAll(parts, optionalText) };
  if (!Array.isArray(servers)) return undefined;
  return {
    servers: servers.filter((server) => typeof server === "string"),
    path: optionalText(path),
    login: readText(login, digestOf),
  };
}

function readText(value: unknown, digestOf: DigestOf | undefined): RecordText | undefined {
  if (typeof value === "string") return value;
  const digest = isObject(value) ? textIn(value, "secret") : undefined;
  return digest === undefined ? undefined : new SecretDigest(digest, digestOf);
}

export function optionalText(value: unknown): string | undefined {
  return typeof value === "string" ? value : undefined;
}

function textIn(value: Readonly<Record<string, unknown>>, key: string): string | undefined {
  return optionalText(value[key]);
}

/** Leaves out what `read` does not accept. */
export function readAll<Value>(value: unknown, read: (each: unknown) => Value | undefined): Record<string, Value> {
  const known: Record<string, unknown> = isObject(value) ? { ...value } : {};
  for (const key of Object.keys(known)) {
    const found = read(known[key]);
    if (found === undefined) Reflect.deleteProperty(known, key);
    else known[key] = found;
  }
  return known as Record<string, Value>;
}
