// Searches directories for the configuration of daemons, and records the relevant files that can't be checked.
import { MANIFEST } from "../../../compiler/emit/output.ts";
import { serverKeyPattern } from "../../../compiler/record/server-line.ts";
import { isManifest } from "../../../compiler/settings/settings.ts";
import type { Targets } from "../../../compiler/targets/target.ts";
import { maxSearchedFiles } from "../../../support/limits.ts";
import { tryTo } from "../../../support/try-to.ts";
import { nameOf, type FileKind } from "../../hosts/files/node-files.ts";
import {
  isOptionSubdirectory,
  mayBeCompose,
  recognizeDirectory,
  recognizeFile,
  type RecognizedInput,
} from "./recognize.ts";
import {
  classifyUnused,
  isDaemonFileName,
  mayBeConfiguration,
  mentionsDaemon,
  type SkippedInput,
} from "./skipped-input.ts";
import { folderOf, joinPath } from "./paths.ts";
import type { UserFiles } from "./user-files.ts";

export interface SearchResult {
  readonly inputs: readonly RecognizedInput[];
  /** The files and directories whose content is unknown. */
  readonly unreadable: readonly string[];
  readonly skipped: readonly SkippedInput[];
  /** The units, Dockerfiles and Compose files, whether or not they were recognized. Any of them can start a daemon. */
  readonly serviceFiles: readonly string[];
  /** The files that may be part of a Compose project, whether or not they were recognized. */
  readonly composeFiles: readonly string[];
  /** The directory at which the search exceeded `maxSearchedFiles`. If this is set, all lists are empty. */
  readonly stoppedAt: string | undefined;
}

/** A search in progress, with its results so far. */
interface Search {
  readonly files: UserFiles;
  readonly targets: Targets;
  readonly inputs: RecognizedInput[];
  readonly skipped: SkippedInput[];
  readonly serviceFiles: string[];
  readonly composeFiles: string[];
}

interface PendingDirectory {
  readonly path: string;
  /** The root of the outermost Helm chart that contains the directory. */
  readonly helmChart?: string | undefined;
}

interface Directory extends PendingDirectory {
  /** Sorted by name, so that results don't depend on the file system. */
  readonly entries: readonly (readonly [name: string, kind: FileKind])[];
}

export function searchDirectories(folders: readonly string[], files: UserFiles, targets: Targets): SearchResult {
  const search = startSearch(files, targets);
  let entryCount = 0;
  for (const directory of walk(folders, search)) {
    entryCount += directory.entries.length;
    if (entryCount > maxSearchedFiles)
      return { inputs: [], unreadable: [], skipped: [], serviceFiles: [], composeFiles: [], stoppedAt: directory.path };
    examineDirectory(directory, search);
  }

  // Copies are removed last, because their originals can be in any directory.
  const { inputs, skipped, serviceFiles, composeFiles } = search;
  const originals = new Set(removeCopies(inputs));
  for (const input of inputs) if (!originals.has(input)) skipped.push({ path: input.path, reason: "sample" });
  const unreadable = skipped.filter(({ reason }) => reason === "unreadable").map(({ path }) => path);
  return { inputs: [...originals], unreadable, skipped, serviceFiles, composeFiles, stoppedAt: undefined };
}

function startSearch(files: UserFiles, targets: Targets): Search {
  return { files, targets, inputs: [], skipped: [], serviceFiles: [], composeFiles: [] };
}

/** Lists the directories to examine, depth-first and without following links. */
function* walk(folders: readonly string[], search: Search): Iterable<Directory> {
  const { files } = search;
  // Directories are pushed in reverse, so that they are popped in order.
  const stack = folders.toReversed().map((path): PendingDirectory => ({ path }));
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    const { path } = next;
    const isNamed = folders.includes(path);
    if (!isNamed && files.isIgnored?.(path)) {
      if (mayHaveInputs(path, search))
        search.skipped.push({ path, reason: "unused", detail: "ignored by Git; name it to check it" });
      continue;
    }
    const directory = readDirectory(next, search);
    // Unless the user names it, an output directory is checked through its cluster file, which has the `allow` comments.
    if (!isNamed && isOutputDirectory(directory, files)) continue;

    yield directory;
    for (const subdirectory of listSubdirectories(directory).toReversed())
      if (!files.isExcluded?.(`${subdirectory}/`)) stack.push({ path: subdirectory, helmChart: directory.helmChart });
  }
}

/** A build directory can be larger than the rest of the repository. */
const maxIgnoredEntries = 5000;

/** For a directory that Git ignores, or that a link leads to. If it is too large to find out, it may. */
function mayHaveInputs(folder: string, { files, targets }: Search): boolean {
  const trial = startSearch({ ...files, isIgnored: () => false, leadsElsewhere: () => false }, targets);
  let entryCount = 0;
  for (const directory of walk([folder], trial)) {
    if (isOutputDirectory(directory, files)) return false;
    entryCount += directory.entries.length;
    if (entryCount > maxIgnoredEntries) return true;
    examineDirectory(directory, trial);
    if (trial.inputs.length > 0) return true;
  }
  return false;
}

/** An unreadable directory is recorded as skipped, and treated as empty. */
function readDirectory({ path, helmChart }: PendingDirectory, { files, skipped }: Search): Directory {
  const entries = tryTo(() => files.store.entries(path));
  if (entries === undefined) {
    skipped.push({ path, reason: "unreadable" });
    return { path, entries: [] };
  }
  return {
    path,
    helmChart: helmChart ?? (entries.has("Chart.yaml") ? path : undefined),
    entries: [...entries].sort(([left], [right]) => (left < right ? -1 : 1)),
  };
}

function isOutputDirectory({ path, entries }: Directory, files: UserFiles): boolean {
  return entries.some(([name]) => name === MANIFEST) && isManifest(files.tryRead(joinPath(path, MANIFEST)) ?? "");
}

const ignoredDirectory = /\/(?:\.[^/]*|node_modules)$|^\/(?:proc|sys|dev)$/;

function listSubdirectories(directory: Directory): readonly string[] {
  return directory.entries
    .filter(([, kind]) => kind === "directory")
    .map(([name]) => joinPath(directory.path, name))
    .filter((path) => !ignoredDirectory.test(path));
}

/** Source code, translations, documents and media, which make up most of a large repository. */
const ignoredFile =
  /\.(?:[ch](?:pp|c)?|java|scala|kt|go|rs|py[co]?|rb|php|[cm]?[jt]sx?|cs|class|jar|s?css|html?|xml|json|md|rst|adoc|sql|proto|lock|log|pot?|mo|csv|ipynb|map|woff2?|ttf|webp|mp[34]|png|jpe?g|gif|svg|ico|pdf|zip|t?gz|[bx]z2?|tar|deb|rpm|so|[ao])$/i;
const serviceFileName = /\.service\b|dockerfile|containerfile|compose.*\.ya?ml/i;
const yamlFile = /\.ya?ml$/;

/** Records the directory itself if it has one file for each option, like `/etc/mesos-master`, and then its files. */
function examineDirectory(directory: Directory, search: Search): void {
  const { path, entries } = directory;
  const names = entries
    .filter(([name, kind]) => kind !== "directory" || isOptionSubdirectory(name))
    .map(([name]) => name);
  const optionDirectory = recognizeDirectory(path, names, search.targets);
  // A pattern such as `conf/*` excludes only the files, so the first file stands for the directory.
  if (optionDirectory !== undefined && !search.files.isExcluded?.(joinPath(path, names[0] ?? "")))
    search.inputs.push(optionDirectory);

  // The units in this directory come with a product, so they don't show that the user runs the product's samples.
  const hasVendorUnits = path.endsWith("/lib/systemd/system");
  for (const [name, kind] of entries) {
    if (kind === "directory" || ignoredFile.test(name)) continue;
    const filePath = joinPath(path, name);
    if (serviceFileName.test(name) && !hasVendorUnits) search.serviceFiles.push(filePath);
    const isOption = optionDirectory !== undefined && !name.includes(".") && name !== "myid";
    examineFile({ path: filePath, kind, isOption, helmChart: directory.helmChart }, search);
  }
}

interface FoundFile {
  readonly path: string;
  readonly kind: "file" | "link";
  /** Whether the file holds the value of one option, like `/etc/mesos-master/quorum`. */
  readonly isOption: boolean;
  readonly helmChart: string | undefined;
}

function examineFile(file: FoundFile, search: Search): void {
  const { path } = file;
  const { files } = search;
  if (files.isExamined?.(path) === false) return;
  const input = classifyFile(file, search);
  if (isComposeCandidate(file, files) && !files.isExcluded?.(path)) search.composeFiles.push(path);
  if (input === undefined || files.isExcluded?.(path)) return;
  if ("reason" in input) search.skipped.push(input);
  else search.inputs.push(input);
}

function isComposeCandidate({ path, kind, helmChart }: FoundFile, files: UserFiles): boolean {
  if (kind === "link" || helmChart !== undefined) return false;
  return yamlFile.test(path) && mayBeCompose(files.tryRead(path) ?? "");
}

/** Undefined for a file that concerns no daemon, and for an option, which is read with its directory. */
function classifyFile(
  { path, kind, isOption, helmChart }: FoundFile,
  search: Search,
): RecognizedInput | SkippedInput | undefined {
  const { files, targets } = search;
  if (kind === "link") return hidesInputs(path, search) ? { path, reason: "link" } : undefined;
  const text = files.tryRead(path);
  if (text === undefined) {
    if (files.isUnreadable?.(path)) return { path, reason: "unreadable" };
    return isOption || mayBeConfiguration(path) ? { path, reason: "too-large" } : undefined;
  }
  if (isOption || isClearlyUnrelated(path, text)) return undefined;

  const input = recognizeFile(path, text, targets);
  if (helmChart !== undefined && !isUsableWithoutHelm(input))
    return mentionsDaemon(text) ? { path: helmChart, reason: "kubernetes" } : undefined;
  if (input !== undefined) return input;
  const reason = classifyUnused(path, text);
  return reason && { path, reason };
}

/** Whether a link leads to the configuration of a daemon, which the search therefore misses. */
function hidesInputs(link: string, search: Search): boolean {
  const { files, targets } = search;
  if (isDaemonFileName(nameOf(link))) return true;
  if (ignoredDirectory.test(link) || files.leadsElsewhere?.(link) !== true) return false;
  const text = files.tryRead(link);
  return text === undefined ? mayHaveInputs(link, search) : recognizeFile(link, text, targets) !== undefined;
}

/** Matches every file that is recognized or listed as skipped: a daemon's name, a typical setting, a server's ports, or a URL. */
const anyCue = new RegExp(
  String.raw`zookeeper|zoo[._]|mesos|marathon|chronos|zk\b|dataDir|clientPort|tickTime|(?:init|sync)Limit|${serverKeyPattern}|2888|:\d{4}:\d{4}`,
  "i",
);

/** A shorter file can be recognized by its name alone, like `myid`. */
const minLengthForCue = 4096;

/** Recognizing a file takes a dozen passes over its text. For most of a large tree, this one is enough. */
function isClearlyUnrelated(path: string, text: string): boolean {
  return text.length >= minLengthForCue && !anyCue.test(nameOf(path)) && !anyCue.test(text);
}

/** Whether a file in a chart, such as a `zoo.cfg`, can be checked without rendering the chart. */
function isUsableWithoutHelm(input: RecognizedInput | undefined): boolean {
  if (input === undefined || input.kind === "manifest") return false;
  // A chart's `values.yaml` resembles a Compose file, so only the name distinguishes them.
  return input.kind !== "compose" || nameOf(input.path).includes("compose");
}

/** Debian's examples, backups, and the leftovers of a reconfiguration. */
const copyPath = /(?:\.(?:bak|backup|orig|old|dpkg-\w+|rpmnew|rpmsave|dynamic\.\w+)|~)$|\/conf_example\//;

/**
 * Removes backups and samples, unless they are the only configuration of their kind. For example, Debian's `conf` is a
 * link to `conf_example`, and a repository may lack that link.
 */
function removeCopies(inputs: readonly RecognizedInput[]): readonly RecognizedInput[] {
  const originalKinds = new Set(inputs.filter(({ path }) => !copyPath.test(path)).map(({ kind }) => kind));
  const paths = new Set(inputs.map(({ path }) => path));
  const isRedundant = ({ kind, path }: RecognizedInput): boolean => {
    // A Compose file can configure any daemon, so it counts as an original of every kind.
    if (copyPath.test(path)) return originalKinds.has(kind) || originalKinds.has("compose");
    // ZooKeeper reads `zoo.cfg`, which people create by copying the sample.
    return nameOf(path) === "zoo_sample.cfg" && paths.has(joinPath(folderOf(path), "zoo.cfg"));
  };
  return inputs.filter((input) => !isRedundant(input));
}
