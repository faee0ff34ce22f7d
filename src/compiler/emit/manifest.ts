// The manifest, mesosc.json: the files that mesosc wrote, with a digest of each. It is JSON with one line for each node.
//
// That line is the node's entry. For a ZooKeeper server, it looks like this, shortened and wrapped:
//
//     "z1":{"ids":{"main":1},"address":"192.0.2.1","os":"debian12","services":["zookeeper"],"releases":{"zookeeper":"3.8.0"},
//       "fixed":{"zookeeper":{"zookeeper":{"dataDir":"/var/lib/zookeeper"}}},"programs":[{"name":"zookeeper","options":{…},…}],
//       "files":[{"path":"/etc/mesosc/lib/start-guard.sh","mode":"0644","owner":"root","group":"root","sha256":"624b…",…},…]}
//
//     ids        the server ID in each ensemble
//     fixed      the settings that can't simply change later, by daemon and service
//     programs   the whole configuration of each service, whereas `services` only has their names
//     bundles    the same for each set of node-level files, such as a firewall
//     tar        the digest of the node's archive, if the output has archives
//     more       the files that the playbook adds to the node's directory
//
// A `Digest` returns a file's SHA-256. If its second argument marks a secret, it returns an HMAC with the directory's key
// instead.
import { closeSync, lstatSync, openSync, readSync } from "node:fs";
import { StringDecoder } from "node:string_decoder";
import { bundleRecord } from "../generate/bundles.ts";
import type { NodeTree, TreeFile } from "../generate/tree.ts";
import { maxFileSize, maxOutputManifestSize, maxOwnFileSize } from "../../support/limits.ts";
import { memoize } from "../../support/memoize.ts";
import { recordFormat, storedBundle, storedService } from "../record/stored.ts";
import { Secret } from "../../support/secret.ts";
import { looksLikeSettings } from "../settings/settings.ts";
import { secretDigests } from "./digest.ts";
import { isObject, itemsOf, parseJson } from "../../support/json.ts";
import { JsonError, locateJson } from "../../support/locate-json.ts";
import { describeUnparsable } from "../record/state-file.ts";
import { decodeText, withoutMark } from "../text/decode.ts";
import { contentDigest, fileDigests, octalMode, withFileDigests } from "./service-files.ts";
import {
  contentOf,
  isSafeNode,
  isSafePath,
  MANIFEST,
  NO_NODE,
  type Content,
  type Digest,
  type Output,
} from "./output.ts";
import { damaged, newer, settings } from "./output-codes.ts";
import { ownFile, readOwn } from "./own-files.ts";
import { outputProblem, type OutputProblem } from "./problem.ts";
import { kindOf } from "./system.ts";
import { areExampleAddresses } from "../catalog/example-address.ts";

export interface ManifestHead {
  /** Everything before the first node; "" if the file was reformatted. */
  readonly header: string;
  /** 1 for early versions, whose manifests have no `format`. */
  readonly format: number;
  readonly cluster: string;
  /** The record of files that belong to no node, such as a playbook; "" if there are none. */
  readonly common: string;
}

/** A manifest that is read line by line, because it can be 40 MB. */
export interface OpenManifest extends ManifestHead {
  /** The line of each node, without the comma. Yields undefined where the file is damaged. */
  lines(): Iterable<readonly [node: string, entry: string] | undefined>;
}

export interface Manifest extends ManifestHead {
  readonly entries: ReadonlyMap<string, string>;
}

/** A file or link that mesosc wrote, according to the manifest. */
export interface WrittenFile {
  /** Inside the output directory. */
  readonly path: string;
  readonly secret: boolean;
  /** Only for a file. */
  readonly digest: string | undefined;
  /** Only for a link. */
  readonly target: string | undefined;
}

/** Everything before the first node. */
export function headerText(mesosc: string, cluster: string, common: string): string {
  const files = common === "" ? "" : `"files":${common},\n`;
  const format = `"format":${recordFormat},\n`;
  return `{\n"mesosc":${JSON.stringify(mesosc)},\n${format}"cluster":${JSON.stringify(cluster)},\n${files}"nodes":{\n`;
}

/** The record of files that belong to no node. */
export function commonRecord(files: readonly Output[], digest: Digest): string {
  return files.length === 0 ? "" : JSON.stringify(files.map((file) => outputRecord(file, "", digest)));
}

const SEPARATOR = ",\n";
const FOOTER = "\n}\n}\n";

/** Output for a node in addition to its files, or instead of them. */
export interface Packed {
  /** The only file that is written for the node. */
  readonly archive?: Content;
  /** Written in addition to the node's files, into the same directory. */
  readonly more?: readonly Output[];
  /** Replaces a bundle's long settings with an ID if an earlier node has the same ones (`settingsEncoder`). */
  readonly encodeBundle?: (bundle: object) => object;
}

/** The manifest line of a node. */
export function nodeEntry(
  tree: NodeTree,
  digest: Digest,
  { archive, more, encodeBundle = (bundle) => bundle }: Packed = {},
): string {
  const { address, ids, os, releases, fixed, record } = tree;
  const services = tree.services.map(({ name }) => name);
  const tar = archive && digestRecord(archive, digest);
  const packed = more?.map((file) => outputRecord(file, `${tree.node}/`, digest));
  const files = tree.files.map((file) =>
    file.content instanceof Secret ? fileRecord(file, digest) : publicRecord(file),
  );
  const records = withFileDigests(record, fileDigests(tree)).services;
  const programs = records.map((service) => storedService(service, secretDigests(digest)));
  const bundles = tree.bundles.length === 0 ? undefined : bundleEntries(tree, digest).map(encodeBundle);
  const rest = JSON.stringify({ ids, address, os, services, releases, fixed, programs, bundles, tar, more: packed });
  return `${JSON.stringify(tree.node)}:${rest.slice(0, -1)},"files":[${files.join(",")}]}`;
}

/** `onChange` has the commands that activate a bundle's files, for operators who deploy without the playbook. */
function bundleEntries(tree: NodeTree, digest: Digest): readonly object[] {
  return tree.bundles.map((bundle) => ({
    ...storedBundle(bundleRecord(bundle, fileDigests(tree)), secretDigests(digest)),
    onChange: bundle.onChange,
  }));
}

/** The record of a file without secrets doesn't depend on the HMAC key, so it is cached for all nodes that share the file. */
const publicRecord = memoize((file: TreeFile) => fileRecord(file, () => contentDigest(file)));

function fileRecord(file: TreeFile, digest: Digest): string {
  const { path, kind, mode, owner, group, content, services, bundle, origins: origin } = file;
  if (kind === "link") return JSON.stringify({ path, kind, owner, group, target: content, services, bundle, origin });
  return JSON.stringify({
    path,
    mode: octalMode(mode),
    owner,
    group,
    ...digestRecord(contentOf(file), digest),
    services,
    bundle,
    origin,
  });
}

/** `folder` is the prefix of the file's path that the record omits. */
function outputRecord(file: Output, folder: string, digest: Digest): object {
  return { path: `/${file.path.slice(folder.length)}`, ...digestRecord(file, digest) };
}

function digestRecord({ content, secret }: Content, digest: Digest): object {
  return secret ? { secret, hmac: digest(content, true) } : { sha256: digest(content, false) };
}

/** In characters. */
const maxPending = 1e5;

/** Compares a new manifest with the old one line by line. If they differ, `write` receives the new text in chunks. */
export function createManifestWriter(old: Manifest | undefined, header: string, write: (text: string) => void) {
  const before = [...(old?.entries.values() ?? [])];
  let same = 0;
  let isChanged = old?.header !== header;
  let pending = isChanged ? header : "";
  const add = (text: string): void => {
    pending += text;
    if (pending.length < maxPending) return;
    write(pending);
    pending = "";
  };
  const change = (): void => {
    isChanged = true;
    add(header);
    for (const [index, entry] of before.slice(0, same).entries()) add((index === 0 ? "" : SEPARATOR) + entry);
  };
  return {
    addNode(entry: string): void {
      if (!isChanged && before[same] !== entry) change();
      if (isChanged) add((same === 0 ? "" : SEPARATOR) + entry);
      same += 1;
    },
    finish(): "same" | "changed" {
      if (!isChanged && same < before.length) change();
      if (!isChanged) return "same";
      write(pending + FOOTER);
      return "changed";
    },
  };
}

/** Opens the manifest of an output directory; `shown` is the directory's name in messages. */
export function openManifest(root: string, shown: string): OpenManifest | OutputProblem | undefined {
  const path = `${shown}/${MANIFEST}`;
  const status = lstatSync(`${root}/${MANIFEST}`, { throwIfNoEntry: false });
  if (status === undefined) return undefined;
  if (!status.isFile()) return outputProblem(damaged, { path, what: `it is ${kindOf(status)}` });
  if (status.size > maxOutputManifestSize)
    return outputProblem(damaged, { path, what: `it is larger than ${maxOutputManifestSize / 1e9} GB` });
  const opened = openLines(() => linesOf(ownFile(root, MANIFEST)));
  if (opened !== undefined) return opened.format > recordFormat ? outputProblem(newer, { path }) : opened;
  const text = textOf(root);
  if (text === undefined) return manifestDamage(root, shown);
  const format = Number(/^[^]{0,200}?"format":\s*(\d+)/.exec(text)?.[1] ?? 1);
  if (format > recordFormat) return outputProblem(newer, { path });
  const value = parseJson(text);
  // A project's settings, such as its `severities`, are also in a file named mesosc.json.
  if (looksLikeSettings(value)) return outputProblem(settings, { path });
  // The file may have been reformatted.
  const lines = layOut(value).split("\n");
  const laidOut = openLines(() => lines);
  return laidOut === undefined ? manifestDamage(root, shown) : { ...laidOut, header: "", format };
}

/** Undefined if the manifest is too large for one string. */
function textOf(root: string): string | undefined {
  if ((lstatSync(`${root}/${MANIFEST}`, { throwIfNoEntry: false })?.size ?? 0) > maxOwnFileSize) return undefined;
  return withoutMark(decodeText(readOwn(root, MANIFEST) ?? Buffer.of()));
}

/** Locates the damaged line. `entry` names a node whose entry is invalid, although it may be well-formed JSON. */
export function manifestDamage(
  root: string,
  shown: string,
  entry?: { readonly node: string; readonly what: string },
): OutputProblem {
  const text = textOf(root);
  if (text === undefined) {
    const what =
      entry?.what ?? `it is larger than ${maxOwnFileSize / 1e6} MB, and not in the format that mesosc writes`;
    return outputProblem(damaged, { path: `${shown}/${MANIFEST}`, what });
  }
  const at = (offset: number, what: string): OutputProblem => {
    const line = text.slice(0, offset).split("\n").length;
    return outputProblem(damaged, { path: `${shown}/${MANIFEST}`, line, what });
  };
  try {
    const whole = locateJson(text, maxDepth);
    const nodes = whole.kind === "map" ? whole.entries.find(({ key }) => key === "nodes")?.value : undefined;
    const seen = new Set<string>();
    for (const { key, start, value } of nodes?.kind === "map" ? nodes.entries : []) {
      if (key === entry?.node) return at(start, entry.what);
      if (seen.has(key)) return at(start, `node ${key} is listed twice`);
      if (value.kind !== "map" || !isSafeNode(key)) return at(start, `the entry for ${key} is invalid`);
      seen.add(key);
    }
    return at(0, entry?.what ?? "it is not a mesosc manifest");
  } catch (error) {
    if (!(error instanceof JsonError)) throw error;
    // If the file is truncated, report its last line.
    const offset = Math.max(0, Math.min(error.offset, text.trimEnd().length - 1));
    const [line = ""] = text.slice(text.lastIndexOf("\n", offset) + 1).split("\n", 1);
    return at(offset, describeUnparsable(line));
  }
}

const maxDepth = 32;

/** Reads the whole manifest into memory. */
export function readManifest(root: string, shown: string): Manifest | OutputProblem | undefined {
  const opened = openManifest(root, shown);
  if (opened === undefined || "code" in opened) return opened;
  const entries = new Map<string, string>();
  for (const line of opened.lines()) {
    if (line === undefined) return manifestDamage(root, shown);
    entries.set(...line);
  }
  return { ...opened, entries };
}

const HEADER =
  /^\{\n"mesosc":"[^\n]*",\n(?:"format":(\d+),\n)?"cluster":("[^\n]*"),\n(?:"files":(\[[^\n]*\]),\n)?"nodes":\{\n$/;
const HEADER_LINES = 6;

/** Undefined if the lines aren't those of a manifest. */
function openLines(read: () => Iterable<string>): OpenManifest | undefined {
  let header = "";
  let start = 0;
  for (const line of read()) {
    header += `${line}\n`;
    start += 1;
    if (line === '"nodes":{' || start === HEADER_LINES) break;
  }
  const [, format = "1", name = "", common = ""] = HEADER.exec(header) ?? [];
  const cluster = parseJson(name);
  if (typeof cluster !== "string") return undefined;
  return {
    header,
    format: Number(format),
    cluster,
    common,
    *lines() {
      const seen = new Set<string>();
      let index = 0;
      let end = "";
      for (const line of read()) {
        if (index++ < start) continue;
        if (!line.startsWith('"')) {
          end += `${line}\n`;
          continue;
        }
        const entry = line.endsWith(",") ? line.slice(0, -1) : line;
        const node = entry.endsWith("}") && end === "" ? parseJson(line.slice(0, line.indexOf('":{') + 1)) : undefined;
        if (typeof node !== "string" || !isSafeNode(node) || seen.has(node)) yield undefined;
        else yield [node, entry];
        seen.add(String(node));
      }
      if (!/^\n?\}\n\}\n\n$/.test(end)) yield undefined;
    },
  };
}

/** Reads a file in chunks. Stops within a line that is far too long for an entry, so that the manifest appears truncated. */
function* linesOf(path: string): Generator<string> {
  using stack = new DisposableStack();
  const file = stack.adopt(openSync(path, "r"), closeSync);
  const bytes = Buffer.allocUnsafe(2 ** 16);
  const decoder = new StringDecoder("utf8");
  let rest = "";
  for (let length = readSync(file, bytes); length > 0; length = readSync(file, bytes)) {
    const lines = decoder.write(bytes.subarray(0, length)).split("\n");
    // Prepending the rest to the whole chunk would copy it.
    lines[0] = rest + (lines[0] ?? "");
    rest = lines.pop() ?? "";
    yield* lines;
    if (rest.length > maxFileSize) return;
  }
  yield rest + decoder.end();
}

/** Prints a parsed manifest in the layout that mesosc writes; "" if the value isn't a manifest. */
function layOut(value: unknown): string {
  if (!isObject(value) || typeof value["mesosc"] !== "string" || typeof value["cluster"] !== "string") return "";
  if (!isObject(value["nodes"])) return "";
  const lines = Object.entries(value["nodes"]).map(
    ([node, entry]) => `${JSON.stringify(node)}:${JSON.stringify(entry)}`,
  );
  const common = value["files"] === undefined ? "" : JSON.stringify(value["files"]);
  return headerText(value["mesosc"], value["cluster"], common) + lines.join(SEPARATOR) + FOOTER;
}

/** The files that mesosc wrote for a node, by path. `NO_NODE` selects the common files. Undefined if the entry is damaged. */
export function writtenFiles(old: Manifest | undefined, node: string): ReadonlyMap<string, WrittenFile> | undefined {
  const entry = old?.entries.get(node);
  if (node === NO_NODE)
    return byPath(itemsOf(parseJson(old?.common ?? "")).map((record) => writtenFile(NO_NODE, record)));
  if (entry === undefined) return new Map();
  const value = entryOf(node, entry);
  if (value === undefined || !Array.isArray(value["files"])) return undefined;
  const own = [...itemsOf(value["files"]), ...itemsOf(value["more"])];
  const records = value["tar"] === undefined ? own : [{ ...Object(value["tar"]), path: ".tar" }];
  return byPath(records.map((record) => writtenFile(node, record)));
}

function byPath(written: readonly (WrittenFile | undefined)[]): ReadonlyMap<string, WrittenFile> | undefined {
  return written.includes(undefined)
    ? undefined
    : new Map(written.flatMap((file) => (file ? [[file.path, file]] : [])));
}

function writtenFile(node: string, record: unknown): WrittenFile | undefined {
  if (!isObject(record)) return undefined;
  const { path, target, secret, sha256, hmac } = record;
  if (typeof path !== "string" || !(path === ".tar" || isSafePath(path))) return undefined;
  const text = (value: unknown): string | undefined => (typeof value === "string" ? value : undefined);
  return {
    path: node === NO_NODE ? path.slice(1) : node + path,
    secret: secret === true,
    digest: text(hmac ?? sha256),
    target: text(target),
  };
}

/** A node's entry; undefined if it is damaged. */
export function entryOf(node: string, entry: string): Readonly<Record<string, unknown>> | undefined {
  const value = parseJson(`{${entry}}`);
  const own = isObject(value) ? value[node] : undefined;
  return isObject(own) ? own : undefined;
}

/** Whether the files are for a cluster that can't have been deployed, so that any other cluster may replace them. */
export function isForExampleHosts(manifest: Manifest | OpenManifest): boolean {
  const lines = Iterator.from("entries" in manifest ? manifest.entries : manifest.lines());
  return areExampleAddresses(lines.map((line) => line && String(entryOf(...line)?.["address"])));
}
