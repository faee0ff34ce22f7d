// Serializes records as JSON, with a digest in place of each secret.
import { isObject } from "../../support/json.ts";
import { Secret, SecretDigest } from "../../support/secret.ts";
import {
  malformed,
  optionalInteger,
  optionalString,
  readList,
  readMap,
  readString,
  requiredObject,
  requiredString,
} from "./fields.ts";
import {
  predecessorKinds,
  type BundleRecord,
  type ClientRecord,
  type ClusterRecord,
  type NodeRecord,
  type PeerCredentials,
  type Predecessor,
  type RecordText,
  type RecordValue,
  type ServiceRecord,
} from "./record.ts";
import { addressWith } from "./server-line.ts";
import { isList } from "./value.ts";

/** Computes the digest of a secret; see `SecretDigest`. */
export type DigestOf = (text: string) => string;

/** The format version of state lines and manifests. A manifest without it has no records. Adding a field doesn't change it. */
export const recordFormat = 2;

/** The format version of state lines with a bundle. Earlier versions of mesosc skip lines with a newer format. */
export const bundleFormat = 3;

type LineNode = Omit<NodeRecord, "services">;

/** The record that a host stores for a service. */
export function serviceLine(
  cluster: string | undefined,
  node: LineNode,
  service: ServiceRecord,
  digestOf: DigestOf,
): string {
  return stateLine(cluster, node, { format: recordFormat, service: storedService(service, digestOf) });
}

/** The same for a bundle. */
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
  return JSON.stringify({ node: name, address, os, unreached, cluster, ...record });
}

export function storedBundle({ name, service, settings, files }: BundleRecord, digestOf: DigestOf): object {
  const stored = Object.entries(settings).map(([key, text]) => [key, storedText(text, digestOf)] as const);
  return { name, service, settings: Object.fromEntries(stored), files };
}

function storedText(text: RecordText, digestOf: DigestOf): unknown {
  if (text instanceof Secret) return { secret: text.digestWith(digestOf).digest };
  return text instanceof SecretDigest ? { secret: text.digest } : text;
}

/** Like `readService`. */
export function readBundle(value: unknown, digestOf?: DigestOf): BundleRecord {
  const { name, service, settings = {}, files } = requiredObject(value, "bundle");
  return {
    name: requiredString(name, "bundle.name"),
    service: optionalString(service, "bundle.service"),
    settings: readMap(settings, "bundle.settings", (each, field) => readText(each, field, digestOf)),
    files: optionalString(files, "bundle.files"),
  };
}

/** The lines of all services. */
export function serviceLines({ cluster, nodes }: ClusterRecord, digestOf: DigestOf): string {
  return nodes
    .flatMap((node) => node.services.map((service) => `${serviceLine(cluster, node, service, digestOf)}\n`))
    .join("");
}

/** The service as plain JSON. */
export function storedService(service: ServiceRecord, digestOf: DigestOf): object {
  const stored = (value: RecordValue): unknown => {
    if (value instanceof Secret || value instanceof SecretDigest) return storedText(value, digestOf);
    if (isList(value)) return value.map(stored);
    if (typeof value === "string" || !("login" in value) || value.login === undefined) return value;
    return { ...value, login: stored(value.login) };
  };
  const all = (values: Readonly<Record<string, RecordValue>>): object => {
    const copy: Record<string, unknown> = { ...values };
    for (const [name, value] of Object.entries(values)) if (typeof value !== "string") copy[name] = stored(value);
    return copy;
  };
  // The order is fixed, so that equal records serialize identically.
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
    launch: service.launch,
    jvm: service.jvm.map(stored),
    peerCredentials: service.peerCredentials && all({ ...service.peerCredentials }),
    ca: service.ca,
    files: service.files,
    predecessor: service.predecessor,
    clients: service.clients,
    access:
      service.access && Object.fromEntries(Object.entries(service.access).map(([file, parts]) => [file, all(parts)])),
    joined: service.joined,
  };
}

/** Throws `MalformedRecord`, and ignores unknown fields. Without `digestOf`, its secrets can't be compared. */
export function readService(value: unknown, digestOf?: DigestOf): ServiceRecord {
  const fields = requiredObject(value, "service");
  const optional = (name: string): string | undefined => optionalString(fields[name], `service.${name}`);
  const text = (each: unknown, field: string): RecordText => readText(each, field, digestOf);
  const { name, program, id, limits = {}, options = {}, environment = {}, jvm = [], clients, access } = fields;
  return {
    name: requiredString(name, "service.name"),
    program: requiredString(program, "service.program"),
    role: optional("role"),
    instance: optional("instance"),
    release: optional("release"),
    packaging: optional("packaging"),
    init: optional("init"),
    user: optional("user"),
    id: optionalInteger(id, "service.id"),
    switchedOff: optional("switchedOff"),
    limits: readMap(limits, "service.limits", readString),
    options: readMap(options, "service.options", (each, field) => readValue(each, field, digestOf)),
    environment: readMap(environment, "service.environment", text),
    launch: fields["launch"] === undefined ? undefined : readMap(fields["launch"], "service.launch", readString),
    jvm: readList(jvm, "service.jvm", text),
    peerCredentials: readPeerCredentials(fields["peerCredentials"], digestOf),
    ca: optional("ca"),
    files: optional("files"),
    predecessor: readPredecessor(fields["predecessor"]),
    clients: clients === undefined ? undefined : readList(clients, "service.clients", readClient),
    access:
      access === undefined
        ? undefined
        : readMap(access, "service.access", (parts, field) => readMap(parts, field, text)),
    joined: optionalInteger(fields["joined"], "service.joined"),
  };
}

function readClient(value: unknown, field: string): ClientRecord {
  const { name, ensemble, servers, path, tls, tlsVersions, user, timeout, maxBuffer } = requiredObject(value, field);
  if (typeof tls !== "boolean") throw malformed(tls, `${field}.tls`, "true or false");
  return {
    name: requiredString(name, `${field}.name`),
    ensemble: requiredString(ensemble, `${field}.ensemble`),
    servers: readList(servers, `${field}.servers`, readString),
    path: readString(path, `${field}.path`),
    tls,
    tlsVersions: tlsVersions === undefined ? undefined : readList(tlsVersions, `${field}.tlsVersions`, readString),
    user: optionalString(user, `${field}.user`),
    timeout: optionalInteger(timeout, `${field}.timeout`),
    maxBuffer: optionalInteger(maxBuffer, `${field}.maxBuffer`),
  };
}

function readPredecessor(value: unknown): Predecessor | undefined {
  if (value === undefined) return undefined;
  const field = "service.predecessor";
  const fields = requiredObject(value, field);
  const optional = (name: string): string | undefined => optionalString(fields[name], `${field}.${name}`);
  const kind = predecessorKinds.find((each) => each === fields["kind"]);
  if (kind === undefined) throw malformed(fields["kind"], `${field}.kind`, `one of ${predecessorKinds.join(", ")}`);
  return {
    kind,
    name: optional("name"),
    image: optional("image"),
    entryPoint: optional("entryPoint"),
    configuration: optional("configuration"),
    bootFiles: readList(fields["bootFiles"] ?? [], `${field}.bootFiles`, readString),
  };
}

function readPeerCredentials(value: unknown, digestOf: DigestOf | undefined): PeerCredentials | undefined {
  if (value === undefined) return undefined;
  const field = "service.peerCredentials";
  const { presents, accepts } = requiredObject(value, field);
  return {
    presents: readText(presents, `${field}.presents`, digestOf),
    accepts: readList(accepts, `${field}.accepts`, (each, name) => readText(each, name, digestOf)),
  };
}

function readValue(value: unknown, field: string, digestOf: DigestOf | undefined): RecordValue {
  if (Array.isArray(value)) return readList(value, field, (item, name) => readText(item, name, digestOf));
  if (!isObject(value) || "secret" in value) return readText(value, field, digestOf);
  const { host, ports, others, client, parts, servers, path, login } = value;
  if (host !== undefined) {
    return addressWith(
      { host: readString(host, `${field}.host`), ports: readString(ports, `${field}.ports`) },
      optionalString(others, `${field}.others`)?.split("|") ?? [],
      optionalString(client, `${field}.client`),
    );
  }
  if (parts !== undefined) return { parts: readMap(parts, `${field}.parts`, readString) };
  if (servers === undefined) throw malformed(value, field, "a string, a secret, or have `host`, `parts` or `servers`");
  return {
    servers: readList(servers, `${field}.servers`, readString),
    path: optionalString(path, `${field}.path`),
    login: login === undefined ? undefined : readText(login, `${field}.login`, digestOf),
  };
}

function readText(value: unknown, field: string, digestOf: DigestOf | undefined): RecordText {
  if (typeof value === "string") return value;
  if (isObject(value)) return new SecretDigest(requiredString(value["secret"], `${field}.secret`), digestOf);
  throw malformed(value, field, "a string or a secret");
}
