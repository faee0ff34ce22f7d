// Reads the manifest of an output directory, and the records that a compile is compared with.
import { listOf, MalformedRecord, mapOf, optionalString, readString } from "../record/fields.ts";
import type { ClusterRecord, NodeRecord } from "../record/record.ts";
import { deployedRecord, type StateLine } from "../record/state-file.ts";
import { readBundle, readService, type DigestOf } from "../record/stored.ts";
import type { Targets } from "../targets/target.ts";
import type { OutputLocation } from "../emit/state-file.ts";
import { digestWith, readKey, secretDigests } from "../emit/digest.ts";
import { entryOf, manifestDamage, openManifest, type OpenManifest } from "../emit/manifest.ts";
import { settingsDecoder, type SettingsDecoder } from "../emit/shared-settings.ts";
import { damaged, newer } from "../emit/output-codes.ts";
import { MANIFEST } from "../emit/output.ts";
import { locate } from "../emit/output-folder.ts";
import { OutputError, outputProblem, type OutputProblem } from "../emit/problem.ts";
import { attempt, errnoOf } from "../emit/system.ts";
import { systemReason } from "../emit/system-reason.ts";
import { addServiceDigests } from "../compat/output/service-digests.ts";

/** Names a node whose compiled files are missing. They are needed because its entry in the manifest has no records. */
export interface MissingFiles {
  readonly gone: string;
}

/** A node whose entry in the manifest has no records. */
export interface UnrecordedNode extends NodeFacts {
  readonly name: string;
  readonly entry: Entry;
}

/** Recovers a node's records from its files below `root`. It is in src/readers/compat, so the caller supplies it. */
export type RecoverNode = (node: UnrecordedNode, root: string, targets: Targets) => Promise<NodeRecord | MissingFiles>;

export interface OpenedOutput extends OutputLocation {
  readonly manifest: OpenManifest | undefined;
  /** Why there is no manifest, unless nothing was compiled. */
  readonly problem?: OutputProblem;
  readonly digestOf: DigestOf | undefined;
}

/** The deployed state, or else the last compile. Undefined if there is neither. Throws `OutputError` if the manifest is damaged. */
export async function readBaseline(
  output: OpenedOutput,
  state: readonly StateLine[],
  targets: Targets,
  recoverNode: RecoverNode,
): Promise<ClusterRecord | MissingFiles | undefined> {
  const problem = manifestProblem(output);
  if (problem !== undefined) throw new OutputError(problem);
  return deployedRecord(state) ?? (await compiledCluster(output, targets, recoverNode));
}

/** Why an existing manifest can't be used. */
function manifestProblem({ problem }: OpenedOutput): OutputProblem | undefined {
  return problem?.code === damaged.code || problem?.code === newer.code ? problem : undefined;
}

async function compiledCluster(
  output: OpenedOutput,
  targets: Targets,
  recoverNode: RecoverNode,
): Promise<ClusterRecord | MissingFiles | undefined> {
  const { root, manifest, digestOf } = output;
  if (manifest === undefined) return undefined;
  const nodes: NodeRecord[] = [];
  const decode = settingsDecoder();
  for (const [name, entry] of manifestLines(output)) {
    const node =
      validated(output, name, () => readNode(name, entry, digestOf, decode)) ??
      (await recoverNode(unrecordedNode(name, entry), root, targets));
    if ("gone" in node) return node;
    const hasDigests = node.services.every(({ files }) => files !== undefined);
    const addDigests = (): NodeRecord => addServiceDigests(node, entryOf(name, entry)?.["files"], targets);
    nodes.push(hasDigests ? node : validated(output, name, addDigests));
  }
  return { cluster: manifest.cluster, nodes };
}

function* manifestLines({ root, shown, manifest }: OpenedOutput): Iterable<readonly [node: string, entry: string]> {
  for (const line of manifest?.lines() ?? []) {
    if (line === undefined) throw new OutputError(manifestDamage(root, shown));
    yield line;
  }
}

/** Adds the file and the line to an error in a node's entry. */
function validated<Result>({ root, shown }: OpenedOutput, node: string, read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof MalformedRecord)) throw error;
    throw new OutputError(manifestDamage(root, shown, { node, what: `in the entry for ${node}, ${error.message}` }));
  }
}

/** The manifest's facts about a node, other than its services. */
export interface NodeFacts {
  readonly address: string | undefined;
  /** The oldest manifests have none. */
  readonly os: string | undefined;
  /** Keyed by service name. */
  readonly releases: Readonly<Record<string, string>>;
}

/** Throws `OutputError` if the directory has a damaged manifest. */
export function nodeFacts(directory: string, shown: string): (node: string) => NodeFacts | undefined {
  const output = openOutput(directory, shown);
  const problem = manifestProblem(output);
  if (problem !== undefined) throw new OutputError(problem);
  const facts = new Map<string, NodeFacts>();
  for (const [node, entry] of manifestLines(output)) {
    const read = (): NodeFacts => factsIn(parsePrefix(node, entry, /,"(?:fixed":\{|files":\[)/));
    facts.set(node, validated(output, node, read));
  }
  return (node) => facts.get(node);
}

/** `name` is the directory's name in messages. `keyFile` is its digest key in secrets/. */
export function openOutput(directory: string, name = directory, keyFile?: string): OpenedOutput {
  return { ...openWithKey(directory, name, keyFile), keyFile };
}

function openWithKey(directory: string, name: string, keyFile: string | undefined): OpenedOutput {
  const shown = name.replace(/(?<=.)\/+$/, "");
  let root = directory;
  try {
    const folder = locate(directory);
    if ("code" in folder) return { root, shown, manifest: undefined, problem: folder, digestOf: undefined };
    root = folder.root;
    // Only its owner can read the key. For other users, secrets are reported as not compared.
    const key = attempt(() => readKey({ root, keyFile }), "EACCES");
    const digestOf = typeof key === "string" ? secretDigests(digestWith(key)) : undefined;
    const manifest = intactManifest(root, shown);
    if (manifest !== undefined && "code" in manifest)
      return { root, shown, manifest: undefined, problem: manifest, digestOf };
    return { root, shown, manifest, digestOf };
  } catch (error) {
    if (errnoOf(error) === undefined) throw error;
    // The command that writes to the directory reports the system error.
    return { root, shown, manifest: undefined, digestOf: undefined };
  }
}

/** Validates every line, even if the state file makes the manifest's records unnecessary. */
function intactManifest(root: string, shown: string): OpenManifest | OutputProblem | undefined {
  const manifest = attempt(() => openManifest(root, shown), "EACCES", "EIO");
  if (manifest === undefined || "code" in manifest) return manifest;
  if ("errno" in manifest) {
    const what = `it can't be read: ${systemReason(manifest.errno)}`;
    return outputProblem(damaged, { path: `${shown}/${MANIFEST}`, what });
  }
  for (const line of manifest.lines()) if (line === undefined) return manifestDamage(root, shown);
  return manifest;
}

type Entry = Readonly<Record<string, unknown>>;

/** Parses only the part before `rest`, because the list of files at the end makes up most of a node's line. */
function parsePrefix(node: string, entry: string, rest = /,"files":\[/): Entry {
  const end = entry.search(rest);
  // `rest` can also match an option of the same name.
  const parsed = (end < 0 ? undefined : entryOf(node, `${entry.slice(0, end)}}`)) ?? entryOf(node, entry);
  if (parsed === undefined) throw new MalformedRecord("the JSON is invalid");
  return parsed;
}

function factsIn({ address, os, releases = {} }: Entry): NodeFacts {
  return {
    address: optionalString(address, "address"),
    os: optionalString(os, "os"),
    releases: mapOf(readString)(releases, "releases"),
  };
}

/** Undefined if the entry has no records. */
function readNode(
  name: string,
  line: string,
  digestOf: DigestOf | undefined,
  decode: SettingsDecoder,
): NodeRecord | undefined {
  const entry = parsePrefix(name, line);
  const { address, os } = factsIn(entry);
  if (entry["programs"] === undefined) return undefined;
  const services = listOf((each) => readService(each, digestOf))(entry["programs"], "programs");
  const stored = listOf(decode)(entry["bundles"] ?? [], "bundles");
  const bundles = stored.includes(undefined)
    ? undefined
    : listOf((each) => readBundle(each, digestOf))(stored, "bundles");
  return { name, address, os, services, bundles };
}

function unrecordedNode(name: string, line: string): UnrecordedNode {
  const entry = parsePrefix(name, line);
  return { ...factsIn(entry), name, entry };
}
