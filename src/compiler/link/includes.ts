// Follows includes from the main file. Each file is parsed once, and cycles are errors. The caller does the I/O.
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

/** Returns a function for the files that a file includes, directly or through others. */
export const includedBy = memoize((includes: Includes) =>
  memoize((source: Source): ReadonlySet<Source> => {
    const reached = new Set([source]);
    for (const each of reached) for (const file of includes.get(each) ?? []) reached.add(file.source);
    reached.delete(source);
    return reached;
  }),
);

/**
 * Parses the main file, which comes first in the result, and all included files. `areErrorsLocal` is false if a syntax
 * error, such as an unterminated comment, may affect more than the declaration that contains it.
 */
export function parseFiles(main: FoundFile, find: FindFiles) {
  const files: FileSyntax[] = [];
  const diagnostics: Diagnostic[] = [];
  const visited = new Map<string, FoundFile>();
  const includes = new Map<Source, readonly FoundFile[]>();
  let areErrorsLocal = true;
  let missing = 0;
  let isOverLimit = false;

  const visitFile = (file: FoundFile, chain: readonly FoundFile[]): void => {
    visited.set(file.identity, file);
    const children: FoundFile[] = [];
    const parsed = parseOnce(file.source);
    const index = files.push(parsed.file) - 1;
    areErrorsLocal &&= parsed.isContained;
    for (const diagnostic of parsed.diagnostics) diagnostics.push(diagnostic);
    const inside = [...chain, file];
    for (const path of includedPaths(parsed.file)) {
      const included = followInclude(path, file);
      if (included.length === 0) {
        files[index] = { ...parsed.file, isIncomplete: true };
        missing++;
      }
      for (const found of included) {
        const start = inside.findIndex(({ identity }) => identity === found.identity);
        if (start >= 0) {
          const via = inside.slice(start + 1).map(({ source }) => source.name);
          const { name } = found.source;
          const message = `${name} includes itself${via.length === 0 ? "" : ` through ${via.join(" and ")}`}`;
          const help = "remove this include: declarations in included files are visible everywhere";
          diagnostics.push(diagnose(includeCycle, path.span, { message, label: `includes ${name} again`, help }));
        } else if (!isOverLimit && !visited.has(found.identity)) {
          if (inside.length <= maxIncludeDepth) visitFile(found, inside);
          else stopAt(path, index, `includes are nested more than ${maxIncludeDepth} levels deep`);
        }
        const child = visited.get(found.identity);
        if (start < 0 && child !== undefined) children.push(child);
      }
      const limit =
        visited.size > maxFiles
          ? `the cluster is split into more than ${maxFiles.toLocaleString("en-US")} files`
          : missing > maxMissingFiles
            ? `more than ${maxMissingFiles.toLocaleString("en-US")} included files are missing`
            : undefined;
      if (limit !== undefined && !isOverLimit) stopAt(path, index, limit);
      isOverLimit = limit !== undefined;
      if (isOverLimit) break;
    }
    includes.set(file.source, children);
  };

  /** Marks the file as incomplete, because the skipped includes could declare any name. */
  const stopAt = ({ span }: StringSyntax, index: number, message: string): void => {
    const file = files[index];
    if (file !== undefined) files[index] = { ...file, isIncomplete: true };
    const help = "check for an incorrect path, or include all files in a directory with `*.mesos`";
    diagnostics.push(diagnose(limitExceeded, span, { message, label: "exceeds the limit", help }));
  };

  const followInclude = (path: StringSyntax, from: FoundFile): readonly FoundFile[] => {
    const pattern = path.parts.map((part) => (part.kind === "text" ? part.text : `\${${part.path}}`)).join("");
    const interpolated = path.parts.some((part) => part.kind === "interpolation");
    const found = interpolated
      ? { reason: "an include path cannot contain `${…}`" }
      : pattern === ""
        ? { reason: "the path is empty" }
        : find(pattern, from);
    // A glob never matches the file that contains it.
    const others = "reason" in found || !isGlob(pattern) ? found : withoutFile(found, from);
    if (!("reason" in others)) {
      const data = others.find(({ source }) => isOtherFormat(source));
      if (data === undefined) return others;
      const { name } = data.source;
      const words = { message: `cannot include \`${name}\`: it is not a cluster file`, label: "not a cluster file" };
      diagnostics.push(diagnose(includeInvalid, path.span, { ...words, help: adviceOnData(name) }));
      return [];
    }
    const message = pattern === "" ? others.reason : `cannot include \`${pattern}\`: ${others.reason}`;
    const help = "paths are relative to the file that contains the `include`";
    diagnostics.push(diagnose(includeNotFound, path.span, { message, label: "not found", help }));
    return [];
  };

  visitFile(main, []);
  return { files, includes, diagnostics, areErrorsLocal };
}

/** Cached, so that the editor doesn't parse unchanged files again after each edit. */
const parseOnce = memoize(parse);

/** A cluster file can have any name, so the contents decide. A misspelled first keyword isn't enough. */
function isOtherFormat(source: Source): boolean {
  if (source.name.endsWith(".mesos")) return false;
  const { file, diagnostics } = parseOnce(source);
  const unknown = file.declarations.filter(({ kind }) => kind === "unknown-declaration").length;
  if (unknown + diagnostics.length === 0 || file.isIncomplete === true) return false;
  const hasDataName = /\.(?:ini|ya?ml|json|tf|tfvars|tfstate|hcl|toml|env|sh|properties|csv)$/i.test(source.name);
  return hasDataName || (unknown === file.declarations.length && unknown + diagnostics.length > 1);
}

function adviceOnData(name: string): string {
  if (/\.(?:json|tfstate)$/i.test(name)) return `to use its addresses, write \`node PATTERN at json("PATH#/KEY")\``;
  if (/\.(?:env|sh|tfvars)$/i.test(name))
    return "declare variables with `let NAME = …`, and override them with `-D NAME=VALUE`";
  if (/\.(?:cfg|properties)$/i.test(name))
    return "`mesosc import` converts the configuration of existing hosts to a cluster file";
  const command = /\.(?:tf|hcl)$/i.test(name)
    ? "terraform output -json NAME"
    : "ansible-inventory -i INVENTORY --list | jq '._meta.hostvars | map_values(.ansible_host)'";
  return `to use its addresses, write \`node PATTERN at json("hosts.json")\`, and run:\n${command} > hosts.json`;
}

const includedPaths = memoize(({ declarations }: FileSyntax): readonly StringSyntax[] =>
  declarations.flatMap((each) =>
    each.kind === "include" && each.path !== undefined && !each.path.hasError ? [each.path] : [],
  ),
);

function withoutFile(found: readonly FoundFile[], file: FoundFile): ReturnType<FindFiles> {
  const others = found.filter(({ identity }) => identity !== file.identity);
  return others.length > 0 ? others : { reason: "no other file matches" };
}
