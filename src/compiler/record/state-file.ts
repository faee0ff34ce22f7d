// Parses the state file (`out.deployed`), which has one line of JSON for each service and bundle.
// Thousands of firewalls can list the same addresses. Their lines then have a `settingsId`, and one more line has the settings.
// The executor's state_file.py accepts the same files.
import { isObject, parseJson } from "../../support/json.ts";
import { bundleId, type BundleRecord, type ClusterRecord, type NodeRecord, type ServiceRecord } from "./record.ts";
import { MalformedRecord } from "./fields.ts";
import { readEndedService, readLineFields, readLineFormat } from "./readers.generated.ts";
import { bundleFormat, readBundle, readService, recordFormat, type DigestOf, sharingFormat } from "./stored.ts";

export interface StateLine {
  /** Starts at 1. */
  readonly number: number;
  /** The original line, including any fields that this version doesn't read. */
  readonly text: string;
  readonly cluster: string | undefined;
  readonly node: Omit<NodeRecord, "services" | "bundles">;
  /** For a bundle, its `bundleId`. */
  readonly serviceName: string;
  /** Imported containers of one daemon can have the same service name. */
  readonly instance: string | undefined;
  /** Undefined if the line has `ended`, which confirms that the service was removed from its host. */
  readonly service: ServiceRecord | undefined;
  /** Set instead of `service` if the line describes a bundle. */
  readonly bundle?: BundleRecord | undefined;
  /** The line that has the settings of the bundle, if `text` only refers to them. */
  readonly shared?: SharedSettings | undefined;
}

interface SharedSettings {
  readonly text: string;
  readonly settings: unknown;
}

/** The first line that can't be used. The reason never quotes the line. */
export type StateDamage =
  | { readonly kind: "damaged"; readonly line: number; readonly reason: string }
  | { readonly kind: "newer"; readonly line: number };

/** Skips blank lines and exact repetitions. Without `digestOf`, the secrets in the records can't be compared. */
export function parseState(text: string, digestOf?: DigestOf): readonly StateLine[] | StateDamage {
  const lines = new Map<string, StateLine>();
  // Concatenated files can have a byte-order mark on any line.
  const texts = text.split(/\r\n?|\n/).map((raw) => raw.replace(/^\uFEFF+/, ""));
  const definitions = texts.map(parseSharedSettings);
  const shared = new Map(definitions.filter((each) => each !== undefined));
  for (const [index, line] of texts.entries()) {
    const number = index + 1;
    if (/^[ \t]*$/.test(line) || definitions[index] !== undefined) continue;
    try {
      const parsed = parseLine(line, number, shared, digestOf);
      if (parsed === "newer") return { kind: "newer", line: number };
      const key = stateKey(parsed);
      const earlier = lines.get(key);
      if (earlier === undefined) lines.set(key, parsed);
      else if (canonical(earlier.text) !== canonical(line))
        throw new MalformedRecord(`line ${earlier.number} has a different record for ${serviceOnNode(parsed)}`);
    } catch (error) {
      if (!(error instanceof MalformedRecord)) throw error;
      return { kind: "damaged", line: number, reason: error.message };
    }
  }
  return [...lines.values()];
}

/** Identifies a line. The address is part of it, because a new host can take the node name of an unreachable one. */
function stateKey({ node, serviceName, instance }: StateLine): string {
  return JSON.stringify([node.name, node.address, serviceName, instance]);
}

/** The services and bundles that are deployed. Undefined if there are no lines: an empty file is the same as no file. */
export function deployedRecord(lines: readonly StateLine[]): ClusterRecord | undefined {
  if (lines.length === 0) return undefined;
  const nodes = new Map<
    string,
    Omit<NodeRecord, "bundles"> & { readonly services: ServiceRecord[]; bundles?: BundleRecord[] }
  >();
  // `status --save` renames only the lines of services, so a bundle belongs to the services at its address.
  const hosts = new Map(lines.flatMap(({ node, service }) => (service && node.address ? [[node.address, node]] : [])));
  for (const { node: own, service, bundle } of lines) {
    if (service === undefined && bundle === undefined) continue;
    const node = (bundle && hosts.get(own.address ?? "")) ?? own;
    const key = JSON.stringify([node.name, node.address]);
    const known = nodes.get(key) ?? { ...node, services: [] };
    nodes.set(key, known);
    if (service !== undefined) known.services.push(service);
    // A rollout records the bundles together with the digests of the files. `import` and `status --save` record neither.
    if (service?.files !== undefined) known.bundles ??= [];
    if (bundle !== undefined) (known.bundles ??= []).push(bundle);
  }
  return { cluster: lines.find(namesItsCluster)?.cluster, nodes: [...nodes.values()] };
}

/** The first line that belongs to a different cluster. */
export function lineOfOtherCluster(lines: readonly StateLine[], cluster: string): StateLine | undefined {
  return lines.find((line) => namesItsCluster(line) && line.cluster !== cluster);
}

/** Imported lines have no cluster. Lines of removed services and hosts keep the old name if the cluster is renamed. */
function namesItsCluster({ cluster, node, service }: StateLine): boolean {
  return cluster !== undefined && service !== undefined && node.unreached === undefined;
}

/** Undefined for any other line. */
function parseSharedSettings(text: string): readonly [id: unknown, SharedSettings] | undefined {
  const value = text.includes('"settingsId"') ? parseJson(text) : undefined;
  const isShared = isObject(value) && value["format"] === sharingFormat && typeof value["settingsId"] === "string";
  return isShared ? [value["settingsId"], { text, settings: value["settings"] }] : undefined;
}

function parseLine(
  text: string,
  number: number,
  sharedSettings: ReadonlyMap<unknown, SharedSettings>,
  digestOf: DigestOf | undefined,
): StateLine | "newer" {
  const value = parseJson(text);
  if (!isObject(value) || text.includes("\uFFFD")) throw new MalformedRecord(describeUnparsable(text));
  const { format = recordFormat } = readLineFormat(value, "");
  const stored = value["bundle"];
  const isSharing = format === sharingFormat && isObject(stored) && typeof stored["settingsId"] === "string";
  if (!isSharing && format > ("bundle" in value ? bundleFormat : recordFormat)) return "newer";
  const { node: name, address, os, unreached, cluster, ended } = readLineFields(value, "");
  const node = { name, address, os, unreached };
  const hasEnded = ended !== undefined;
  if ("bundle" in value) {
    const shared = isSharing ? sharedSettings.get(stored["settingsId"]) : undefined;
    if (isSharing && shared === undefined) throw new MalformedRecord("no line has the settings of `bundle.settingsId`");
    const bundle = readBundle(isSharing ? { ...stored, settings: shared?.settings } : stored, digestOf);
    const line = { number, text, shared, cluster, node, serviceName: bundleId(bundle.name), instance: undefined };
    return { ...line, service: undefined, bundle: hasEnded ? undefined : bundle };
  }
  const service = hasEnded ? undefined : readService(value["service"], digestOf);
  const { name: serviceName, instance } = service ?? readEndedService(value["service"], "service");
  return { number, text, cluster, node, serviceName, instance, service };
}

/** For a line that isn't a JSON object. */
export function describeUnparsable(line: string): string {
  if (/^(?:<{7}|={7}|>{7}|\|{7})/.test(line)) return "unresolved merge conflict";
  if (/[\0\uFFFD]/.test(line)) return "the line is not text in UTF-8, or in UTF-16 with a byte-order mark";
  return parseJson(line) === undefined ? "the line is truncated or is not JSON" : "the line is not a JSON object";
}

function serviceOnNode({ node, serviceName }: StateLine): string {
  return `${serviceName} on ${node.name}`;
}

/** The same JSON with sorted keys and without white space. */
function canonical(json: string): string {
  const sorted = (_key: string, value: unknown): unknown =>
    isObject(value) ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value;
  return JSON.stringify(JSON.parse(json), sorted);
}
