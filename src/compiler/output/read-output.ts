// Reads the manifest of an output directory, and the records that a compile is compared with.
//
// The manifest has one *line* of text for each node, which is parsed into an *entry*. An entry has the node's *facts* (its
// address, operating system and versions), the *records* of its services and bundles, and the list of its files.
import { trimTrailingSlashes } from "../../support/trailing-slashes.ts";
import type { History, Origin } from "../checks/history.ts";
import { listOf, MalformedRecord, mapOf, optionalString, readString } from "../record/fields.ts";
import type { ClusterRecord, NodeRecord } from "../record/record.ts";
import { deployedRecord, type StateLine } from "../record/state-file.ts";
import { readBundle, readService, type DigestOf } from "../record/stored.ts";
import type { Targets } from "../targets/target.ts";
import type { OutputLocation } from "../emit/state-file.ts";
import { digestWith, readKey, secretDigests } from "../emit/digest.ts";
import { entryOf, manifestDamage, openManifest, type OpenManifest } from "../emit/manifest.ts";
import { settingsDecoder, type SettingsDecoder } from "../emit/shared-settings.ts";
import { damaged, interrupted, newer, unsafePath } from "../emit/output-codes.ts";
import { MANIFEST, STATE_SUFFIX } from "../emit/output.ts";
import { locate, type Access } from "../emit/output-folder.ts";
import { OutputError, outputProblem, type OutputProblem } from "../emit/problem.ts";
import { attempt, errnoOf } from "../emit/system.ts";
import { systemReason } from "../emit/system-reason.ts";
import { addServiceDigests } from "../compat/output/service-digests.ts";

type Entry = Readonly<Record<string, unknown>>;

/** Names a node whose compiled files are missing. They are needed because its entry in the manifest has no records. */
export interface MissingFiles {
  readonly gone: string;
}

/** The manifest's facts about a node, other than its services. */
export interface NodeFacts {
  readonly address: string | undefined;
  /** The oldest manifests have none. */
  readonly os: string | undefined;
  /** Keyed by service name. */
  readonly releases: Readonly<Record<string, string>>;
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
  /** Set instead of `problem` if a system call failed. */
  readonly systemError?: Error;
  readonly digestOf: DigestOf | undefined;
}

/** `name` is the directory's name in messages. `keyFile` is its digest key in secrets/. */
export function openOutput(
  directory: string,
  name = directory,
  keyFile?: string,
  access: Access = "read",
): OpenedOutput {
  return { ...openWithKey(directory, name, keyFile, access), keyFile };
}

function openWithKey(directory: string, name: string, keyFile: string | undefined, access: Access): OpenedOutput {
  const shown = trimTrailingSlashes(name);
  let root = directory;
  try {
    const folder = locate(directory, access, shown, keyFile);
    if ("code" in folder) return { root, shown, manifest: undefined, problem: folder, digestOf: undefined };
    root = folder.root;
    // Only its owner can read the key. For other users, secrets are reported as not compared.
    const key = attempt(() => readKey({ root, keyFile }), "EACCES");
    const digestOf = typeof key === "string" ? secretDigests(digestWith(key)) : undefined;
    const manifest = openIntactManifest(root, shown);
    if (manifest !== undefined && "code" in manifest)
      return { root, shown, manifest: undefined, problem: manifest, digestOf };
    return { root, shown, manifest, digestOf };
  } catch (error) {
    if (error instanceof OutputError)
      return { root, shown, manifest: undefined, problem: error.problem, digestOf: undefined };
    if (errnoOf(error) === undefined) throw error;
    // The command that writes to the directory reports the system error.
    return { root, shown, manifest: undefined, systemError: error as Error, digestOf: undefined };
  }
}

/** Validates every line, even if the state file makes the manifest's records unnecessary. */
function openIntactManifest(root: string, shown: string): OpenManifest | OutputProblem | undefined {
  const manifest = attempt(() => openManifest(root, shown), "EACCES", "EIO");
  if (manifest === undefined || "code" in manifest) return manifest;
  if ("errno" in manifest) {
    const what = `it can't be read: ${systemReason(manifest.errno)}`;
    return outputProblem(damaged, { path: `${shown}/${MANIFEST}`, what });
  }
  for (const line of manifest.lines()) if (line === undefined) return manifestDamage(root, shown);
  return manifest;
}

/** The deployed state, or else the last compile. Undefined if there is neither. Throws `OutputError` if the manifest is unusable. */
export async function readBaseline(
  output: OpenedOutput,
  state: readonly StateLine[],
  targets: Targets,
  recoverNode: RecoverNode,
): Promise<ClusterRecord | MissingFiles | undefined> {
  const problem = findManifestProblem(output);
  if (problem !== undefined) throw new OutputError(problem);
  return deployedRecord(state) ?? (await readLastCompile(output, targets, recoverNode));
}

/** Names the state file of an output directory, or else its last compile. */
export function originOf(output: string, isDeployed: boolean): Origin {
  const directory = trimTrailingSlashes(output);
  if (!isDeployed) return { kind: "last compile", path: directory };
  return { kind: "state file", path: directory + STATE_SUFFIX, directory };
}

/** The result of `readBaseline`, as a candidate for the earlier state. */
export function toHistory(output: OpenedOutput, state: readonly StateLine[], record: ClusterRecord): History {
  return {
    owner: output.manifest?.cluster ?? record.cluster,
    record,
    origin: originOf(output.shown, state.length > 0),
  };
}

/** Why an existing manifest can't be used. */
function findManifestProblem({ problem }: OpenedOutput): OutputProblem | undefined {
  return [damaged, newer, interrupted, unsafePath].some(({ code }) => code === problem?.code) ? problem : undefined;
}

async function readLastCompile(
  output: OpenedOutput,
  targets: Targets,
  recoverNode: RecoverNode,
): Promise<ClusterRecord | MissingFiles | undefined> {
  const { root, manifest, digestOf } = output;
  if (manifest === undefined) return undefined;
  const nodes: NodeRecord[] = [];
  // Long settings that bundles share are stored only in the first line that uses them, so lines must be read in order.
  const restoreSharedSettings = settingsDecoder();
  for (const [name, line] of readLines(output)) {
    const recorded = withErrorLocation(output, name, () => readNode(name, line, digestOf, restoreSharedSettings));
    const node = recorded ?? (await recoverNode(readUnrecordedNode(name, line), root, targets));
    if ("gone" in node) return node;
    const hasDigests = node.services.every(({ files }) => files !== undefined);
    const addDigests = (): NodeRecord => addServiceDigests(node, entryOf(name, line)?.["files"], targets);
    nodes.push(hasDigests ? node : withErrorLocation(output, name, addDigests));
  }
  return { cluster: manifest.cluster, nodes };
}

function* readLines({ root, shown, manifest }: OpenedOutput): Iterable<readonly [node: string, line: string]> {
  for (const line of manifest?.lines() ?? []) {
    if (line === undefined) throw new OutputError(manifestDamage(root, shown));
    yield line;
  }
}

/** Adds the file and the line to an error in a node's entry. */
function withErrorLocation<Result>({ root, shown }: OpenedOutput, node: string, read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof MalformedRecord)) throw error;
    throw new OutputError(manifestDamage(root, shown, { node, what: `in the entry for ${node}, ${error.message}` }));
  }
}

/** Throws `OutputError` if the directory has a damaged manifest. */
export function readNodeFacts(directory: string, shown: string): (node: string) => NodeFacts | undefined {
  const output = openOutput(directory, shown);
  const problem = findManifestProblem(output);
  if (problem !== undefined) throw new OutputError(problem);
  const facts = new Map<string, NodeFacts>();
  for (const [node, line] of readLines(output)) {
    const read = (): NodeFacts => readFacts(parsePrefix(node, line, endOfFacts));
    facts.set(node, withErrorLocation(output, node, read));
  }
  return (node) => facts.get(node);
}

/** In a line, the facts are followed by the key `fixed`, then by the records, and last by the key `files`. */
const endOfFacts = /,"(?:fixed":\{|files":\[)/;
const endOfRecords = /,"files":\[/;

/** Parses a line only up to `end`. That saves time, because the list of files makes up most of the line. */
function parsePrefix(node: string, line: string, end: RegExp): Entry {
  const length = line.search(end);
  const prefix = length < 0 ? undefined : entryOf(node, `${line.slice(0, length)}}`);
  if (prefix !== undefined) return prefix;
  // Either `end` didn't match, or it matched a nested key, such as an option named `files`, which leaves invalid JSON.
  const whole = entryOf(node, line);
  if (whole === undefined) throw new MalformedRecord("the JSON is invalid");
  return whole;
}

function readFacts({ address, os, releases = {} }: Entry): NodeFacts {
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
  restoreSharedSettings: SettingsDecoder,
): NodeRecord | undefined {
  const entry = parsePrefix(name, line, endOfRecords);
  const { address, os } = readFacts(entry);
  if (entry["programs"] === undefined) return undefined;
  const services = listOf((each) => readService(each, digestOf))(entry["programs"], "programs");
  return { name, address, os, services, bundles: readBundles(entry, digestOf, restoreSharedSettings) };
}

/** Undefined means that the node's bundles are unknown. */
function readBundles(
  entry: Entry,
  digestOf: DigestOf | undefined,
  restoreSharedSettings: SettingsDecoder,
): NodeRecord["bundles"] {
  const bundles = listOf(restoreSharedSettings)(entry["bundles"] ?? [], "bundles");
  // Shared settings are lost if `compile --node` replaced the line that had them. Omitting only the affected bundle would
  // claim that the node doesn't have it.
  if (bundles.includes(undefined)) return undefined;
  return listOf((each) => readBundle(each, digestOf))(bundles, "bundles");
}

function readUnrecordedNode(name: string, line: string): UnrecordedNode {
  const entry = parsePrefix(name, line, endOfRecords);
  return { ...readFacts(entry), name, entry };
}
