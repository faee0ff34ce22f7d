// Reports the files that can't be read, and those that the user named, but whose format mesosc doesn't check.
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import { formatList } from "../../compiler/diagnostics/wording.ts";
import { limitExceeded } from "../../compiler/link/codes.ts";
import { fileUnrecognized } from "./codes.ts";
import { syntaxError } from "../../compiler/syntax/codes.ts";
import { isUnmarkedUtf16, withoutMark } from "../../compiler/text/decode.ts";
import { lineAt, lineStart } from "../../compiler/text/line-column.ts";
import type { Source } from "../../compiler/text/source.ts";
import { maxDaemonFileSize } from "../../support/limits.ts";
import type { ExpansionError } from "../hosts/expansion-limit.ts";
import { nameOf } from "../hosts/files/node-files.ts";
import { isYamlTemplate, listDocuments } from "../hosts/containers/compose/yaml-stream.ts";
import { parseYaml, type YamlError } from "../hosts/containers/compose/yaml.ts";
import { unknownMarker } from "../hosts/syntax/shell-words.ts";
import type { InferredClusters } from "../import/loose-files/infer-clusters.ts";
import type { InferredHost } from "../import/loose-files/read-host.ts";
import type { UserFiles } from "../import/loose-files/user-files.ts";
import { findUnrelatedFormat } from "../import/loose-files/recognize.ts";
import { classifyUnused, configuresDaemon, isDaemonFileName } from "../import/loose-files/skipped-input.ts";
import { finding } from "./finding.ts";
import { toSpan } from "./source-span.ts";
import { reportUtf16 } from "./zoo-cfg/misread-text.ts";

/**
 * Reports the files on the command line from which no daemon was read, such as a Dockerfile, and the syntax errors in Compose
 * files and Kubernetes manifests.
 */
export function* reportUnusableFiles(
  files: readonly string[],
  { clusters, inputs, skipped }: InferredClusters,
  sourceOf: (path: string) => Source,
): Iterable<Diagnostic> {
  const named = new Set(files);
  const used = new Set(clusters.flatMap(({ hosts }) => hosts.flatMap(({ paths }) => paths)));
  const kinds = new Map(inputs.map(({ path, kind }) => [path, kind]));
  const composeFiles = inputs.filter(({ kind, path }) => kind === "compose" && isComposeName(nameOf(path)));
  const daemonFiles = [...named, ...skipped.map(({ path }) => path)].filter((path) => isDaemonFileName(nameOf(path)));
  // Without a byte order mark, such a file isn't decoded, so only its name identifies it. It isn't quoted, because a password
  // in it couldn't be masked.
  const inUtf16 = new Set(daemonFiles.filter((path) => !used.has(path) && isUnmarkedUtf16(sourceOf(path).text)));
  for (const path of inUtf16) yield reportUtf16({ source: { ...sourceOf(path), text: "" }, start: 0, end: 0 });
  for (const path of new Set([...named, ...composeFiles.map((input) => input.path)])) {
    if (inUtf16.has(path)) continue;
    const source = sourceOf(path);
    const kind = kinds.get(path) ?? findUnrelatedFormat(source.text);
    // A manifest can have an invalid document beside those in use. Apart from syntax errors, a manifest, a Compose file or a
    // script without a known server has no mistake, and is only listed as skipped.
    if (kind === "manifest") yield* invalidServers(source);
    else if (used.has(path)) continue;
    else if (kind === "compose") yield* invalidCompose(source);
    else if (kind !== "script") {
      // Here, the file has no kind, or it is one part of a host's configuration, such as `myid` or a ZooKeeper URL.
      const message = `${source.uri} ${whyUnused(path, source, kind)}`;
      yield finding(fileUnrecognized, { source, start: 0, end: 0 }, { message });
    }
  }
  for (const path of new Set(clusters.flatMap(({ hosts }) => hosts.flatMap(listEmptyParts))))
    yield* invalidCompose(sourceOf(path));
}

/** The overrides and included files of a host's Compose project from which nothing was read. */
function listEmptyParts({ compose, node }: InferredHost): readonly string[] {
  const documents = [...(compose?.definition?.project.documents ?? [])];
  const empty = documents.filter(([, parsed]) => parsed.length === 0);
  // The project has the paths at which the files were read. Any daemon of the host can map those to the user's paths.
  return empty.flatMap(([path]) => node.daemons[0]?.realPathOf?.(path) ?? []);
}

function isComposeName(name: string): boolean {
  return name.includes("compose") && /\.ya?ml$/.test(name);
}

/** One warning for all of them, because a directory such as /etc has many. */
export function reportUnreadableFiles(
  paths: readonly string[],
  sourceOf: (path: string) => Source,
): readonly Diagnostic[] {
  const listed = paths.slice(0, maxListed).map(sourceOf);
  const [source] = listed;
  if (source === undefined) return [];
  const more = paths.length > maxListed ? [`${paths.length - maxListed} more`] : [];
  const names = formatList([...listed.map(({ uri }) => uri), ...more]);
  const message = `${names} can't be read, and ${paths.length === 1 ? "was" : "were"} not checked`;
  const help = "run mesosc as a user with permission to read these paths, or exclude them in mesosc.json";
  return [finding(fileUnrecognized, { source, start: 0, end: 0 }, { message, help, severity: "warning" })];
}

const maxListed = 5;

/**
 * For a variable or a YAML alias (`reference`) that expands to too much text. The readers stop there, so this is the only
 * diagnostic.
 */
export function reportExpansion(
  { position, reference }: ExpansionError,
  { displayPath, tryRead }: UserFiles,
): Diagnostic {
  const name = displayPath(position.path);
  const span = toSpan(position, { uri: name, name, text: withoutMark(tryRead(position.path) ?? "") });
  const { message, help } = reference;
  return finding(limitExceeded, span, { message, label: "exceeds the limit, so no file was checked", help });
}

function whyUnused(path: string, { text }: Source, kind: string | undefined): string {
  if (kind !== undefined) return "can't be checked alone; pass the directory with the other files of its host";
  if (text === unknownMarker)
    return `is not a cluster file, and exceeds the ${maxDaemonFileSize / 1e6} MB of a configuration file`;
  if (text.includes("\0")) return "is a binary file";
  if (classifyUnused(path, text) === "container-script")
    return "is a Dockerfile, or starts a container in a format that mesosc can't check";
  return "is not a cluster file, a configuration of ZooKeeper or Mesos, a Compose file or a manifest";
}

function invalidCompose(source: Source): readonly Diagnostic[] {
  const parsed = parseYaml(source.text);
  // A template becomes valid only when it is rendered.
  return "problem" in parsed && !isYamlTemplate(source.text) ? [reportSyntax(source, parsed)] : [];
}

/** Any other invalid document of a manifest is not ours to report. */
function invalidServers(source: Source): readonly Diagnostic[] {
  return listDocuments(source.text).flatMap((document) =>
    document.form === "invalid" && configuresDaemon(document.text) ? reportSyntax(source, document.error) : [],
  );
}

function reportSyntax(source: Source, { line = 1, problem, cause }: YamlError): Diagnostic {
  const start = Math.min(lineStart(source, line), source.text.length);
  return finding(
    syntaxError,
    { source, start, end: start + lineAt(source, line).length },
    { message: `${problem}: ${cause}` },
  );
}
