// Follows includes from the main file. Each file is parsed once, and cycles are errors. The caller does the I/O.
import { removeUnderlined } from "../diagnostics/advice.ts";
import { diagnose, type Diagnostic } from "../diagnostics/code.ts";
import { parse } from "../syntax/parse.ts";
import type { FileSyntax, StringSyntax } from "../syntax/syntax.ts";
import type { Source } from "../text/source.ts";
import { includeCycle, includeInvalid, includeNotFound, limitExceeded } from "./codes.ts";
import { isGlob } from "./names/glob.ts";
import { maxFiles, maxIncludeDepth, maxMissingFiles } from "../../support/limits.ts";
import { memoize } from "../../support/memoize.ts";

export interface FoundFile {
  /** Equal for all paths that resolve to the same file. */
  readonly identity: string;
  readonly source: Source;
}

/** Returns the sorted files that a path or glob in `from` matches, or the reason why it matches none. */
export type FindFiles = (pattern: string, from: FoundFile) => readonly FoundFile[] | { readonly reason: string };

/** The files that each file includes directly, without cycles. A file comes after all the files that it includes. */
export type Includes = ReadonlyMap<Source, readonly FoundFile[]>;

interface ParsedFiles {
  /** The main file comes first. */
  readonly files: FileSyntax[];
  readonly includes: Map<Source, readonly FoundFile[]>;
  readonly diagnostics: Diagnostic[];
  /** False if a syntax error, such as an unterminated comment, may affect more than the declaration that contains it. */
  areErrorsLocal: boolean;
}

/** The state of the depth-first traversal of the includes. */
interface Traversal {
  readonly find: FindFiles;
  readonly result: ParsedFiles;
  readonly visited: Map<FoundFile["identity"], FoundFile>;
  /** The files with an include that failed or was skipped, and that could have declared any name. */
  readonly incomplete: Set<FoundFile>;
  failedIncludes: number;
  /** Set when there are too many files or failed includes. No further file is visited. */
  isStopped: boolean;
}

/** An `include` declaration in the file `from`. */
interface Include {
  readonly path: StringSyntax;
  readonly from: FoundFile;
  /** The files that lead to the declaration, starting with the main file and ending with `from`. */
  readonly chain: readonly FoundFile[];
}

/** Parses the main file and all files that it includes, directly or through others. */
export function parseFiles(main: FoundFile, find: FindFiles): ParsedFiles {
  const result: ParsedFiles = { files: [], includes: new Map(), diagnostics: [], areErrorsLocal: true };
  visitFile(main, [], { find, result, visited: new Map(), incomplete: new Set(), failedIncludes: 0, isStopped: false });
  return result;
}

/** Returns a function for the files that a file includes, directly or through others. */
export const includedBy = memoize((includes: Includes) =>
  memoize((source: Source): ReadonlySet<Source> => {
    const reached = new Set([source]);
    // The loop also visits the sources that it adds.
    for (const each of reached) for (const file of includes.get(each) ?? []) reached.add(file.source);
    reached.delete(source);
    return reached;
  }),
);

/** Cached, so that the editor doesn't parse unchanged files again after each edit. */
const parseOnce = memoize(parse);

const listIncludePaths = memoize(({ declarations }: FileSyntax): readonly StringSyntax[] =>
  declarations.flatMap((each) =>
    each.kind === "include" && each.path !== undefined && !each.path.hasError ? [each.path] : [],
  ),
);

function visitFile(file: FoundFile, ancestors: readonly FoundFile[], traversal: Traversal): void {
  const { result } = traversal;
  traversal.visited.set(file.identity, file);
  const parsed = parseOnce(file.source);
  const index = result.files.length;
  result.files.push(parsed.file);
  result.areErrorsLocal &&= parsed.isContained;
  for (const diagnostic of parsed.diagnostics) result.diagnostics.push(diagnostic);

  const chain = [...ancestors, file];
  const children: FoundFile[] = [];
  for (const path of listIncludePaths(parsed.file)) {
    const include = { path, from: file, chain };
    for (const found of resolveInclude(include, traversal)) {
      const child = visitIncludedFile(found, include, traversal);
      if (child !== undefined) children.push(child);
    }
    stopIfOverLimit(include, traversal);
    if (traversal.isStopped) break;
  }

  // The syntax tree is cached, so only a copy can be marked.
  if (traversal.incomplete.has(file)) result.files[index] = { ...parsed.file, isIncomplete: true };
  // This follows the loop, because `Includes` lists a file after the files that it includes.
  result.includes.set(file.source, children);
}

/** Returns the file as it was first found, which may have been under another path. Undefined if the file is skipped. */
function visitIncludedFile(file: FoundFile, include: Include, traversal: Traversal): FoundFile | undefined {
  // Cycles are checked first, because a file in a cycle has also been visited.
  const cycle = diagnoseCycle(file, include);
  if (cycle !== undefined) {
    traversal.result.diagnostics.push(cycle);
    return undefined;
  }
  if (!traversal.isStopped && !traversal.visited.has(file.identity)) {
    if (include.chain.length <= maxIncludeDepth) visitFile(file, include.chain, traversal);
    else reportLimit(`includes are nested more than ${maxIncludeDepth} levels deep`, include, traversal);
  }
  return traversal.visited.get(file.identity);
}

function diagnoseCycle(file: FoundFile, { path, chain }: Include): Diagnostic | undefined {
  const start = chain.findIndex(({ identity }) => identity === file.identity);
  if (start < 0) return undefined;
  const { name } = file.source;
  const via = chain.slice(start + 1).map(({ source }) => source.name);
  return diagnose(includeCycle, path.span, {
    message: via.length === 0 ? `${name} includes itself` : `${name} includes itself through ${via.join(" and ")}`,
    label: `includes ${name} again`,
    help: removeUnderlined("declaration", "remove this include: declarations in included files are visible everywhere"),
  });
}

function stopIfOverLimit(include: Include, traversal: Traversal): void {
  // A nested include may already have reported the limit.
  if (traversal.isStopped) return;
  const hasTooManyFiles = traversal.visited.size > maxFiles;
  if (!hasTooManyFiles && traversal.failedIncludes <= maxMissingFiles) return;
  const message = hasTooManyFiles
    ? `the cluster is split into more than ${maxFiles.toLocaleString("en-US")} files`
    : `more than ${maxMissingFiles.toLocaleString("en-US")} included files are missing`;
  reportLimit(message, include, traversal);
  traversal.isStopped = true;
}

function reportLimit(message: string, { path, from }: Include, { result, incomplete }: Traversal): void {
  const help = "check for an incorrect path, or include all files in a directory with `*.mesos`";
  result.diagnostics.push(diagnose(limitExceeded, path.span, { message, label: "exceeds the limit", help }));
  incomplete.add(from);
}

/** Returns the cluster files that the path matches. If there are none, records the failure. */
function resolveInclude(include: Include, traversal: Traversal): readonly FoundFile[] {
  const files = findClusterFiles(include, traversal);
  if (files.length === 0) {
    traversal.incomplete.add(include.from);
    traversal.failedIncludes++;
  }
  return files;
}

function findClusterFiles(include: Include, { find, result }: Traversal): readonly FoundFile[] {
  const { parts, span } = include.path;
  const pattern = parts.map((part) => (part.kind === "text" ? part.text : `\${${part.path}}`)).join("");
  const found = matchPattern(pattern, include, find);
  if ("reason" in found) {
    const message = pattern === "" ? found.reason : `cannot include \`${pattern}\`: ${found.reason}`;
    const help = "paths are relative to the file that contains the `include`";
    result.diagnostics.push(diagnose(includeNotFound, span, { message, label: "not found", help }));
    return [];
  }
  const dataFile = found.find(({ source }) => isDataFile(source))?.source.name;
  if (dataFile !== undefined) {
    const message = `cannot include \`${dataFile}\`: it is not a cluster file`;
    const help = adviseOnDataFile(dataFile);
    result.diagnostics.push(diagnose(includeInvalid, span, { message, label: "not a cluster file", help }));
    return [];
  }
  return found;
}

function matchPattern(pattern: string, { path, from }: Include, find: FindFiles): ReturnType<FindFiles> {
  if (path.parts.some(({ kind }) => kind === "interpolation"))
    return { reason: "an include path cannot contain `${…}`" };
  if (pattern === "") return { reason: "the path is empty" };
  const found = find(pattern, from);
  if ("reason" in found || !isGlob(pattern)) return found;
  // A glob never matches the file that contains it, or `include "*.mesos"` would be a cycle.
  const others = found.filter(({ identity }) => identity !== from.identity);
  return others.length > 0 ? others : { reason: "no other file matches" };
}

const dataExtension = /\.(?:ini|ya?ml|json|tf|tfvars|tfstate|hcl|toml|env|sh|properties|csv)$/i;

/** Whether a file has another tool's format. A cluster file can have any name, so the extension alone doesn't decide. */
function isDataFile(source: Source): boolean {
  if (source.name.endsWith(".mesos")) return false;
  const { file, diagnostics } = parseOnce(source);
  const unknownCount = file.declarations.filter(({ kind }) => kind === "unknown-declaration").length;
  const errorCount = unknownCount + diagnostics.length;
  if (errorCount === 0 || file.isIncomplete === true) return false;
  if (dataExtension.test(source.name)) return true;
  // A single error could be a misspelled keyword in a cluster file.
  return unknownCount === file.declarations.length && errorCount > 1;
}

const jsonExtension = /\.(?:json|tfstate)$/i;
const variablesExtension = /\.(?:env|sh|tfvars)$/i;
const daemonConfigExtension = /\.(?:cfg|properties)$/i;
const terraformExtension = /\.(?:tf|hcl)$/i;

function adviseOnDataFile(name: string): string {
  if (jsonExtension.test(name)) return `to use its addresses, write \`node PATTERN at json("PATH#/KEY")\``;
  if (variablesExtension.test(name))
    return "declare variables with `let NAME = …`, and override them with `-D NAME=VALUE`";
  if (daemonConfigExtension.test(name))
    return "`mesosc import` converts the configuration of existing hosts to a cluster file";
  const command = terraformExtension.test(name)
    ? "terraform output -json NAME"
    : "ansible-inventory -i INVENTORY --list | jq '._meta.hostvars | map_values(.ansible_host)'";
  return `to use its addresses, write \`node PATTERN at json("hosts.json")\`, and run:\n${command} > hosts.json`;
}
