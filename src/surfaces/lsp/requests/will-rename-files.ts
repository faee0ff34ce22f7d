// `workspace/willRenameFiles`: updates the paths in cluster files before the editor renames or moves files and directories.
//
// A path changes if its target moves, or if the file that contains it does. The edits apply before the move, so they have the
// old URIs.
import { basename, dirname, extname, isAbsolute, join, relative, resolve, sep } from "node:path";
import { WillRenameFilesRequest, type FileRename, type WorkspaceEdit } from "vscode-languageserver";
import type { Edit } from "../../../compiler/diagnostics/code.ts";
import { isWithin } from "../../../compiler/workspace/is-within.ts";
import { matchesExclude } from "../../../compiler/settings/exclude.ts";
import type { Span } from "../../../compiler/text/source.ts";
import { pathOf, uriOf } from "../documents.ts";
import { pathsIn, type WrittenPath } from "../links.ts";
import { declareRequest } from "../request.ts";
import { workspaceEdit, type Session } from "../session.ts";

export const willRenameFiles = declareRequest(
  WillRenameFilesRequest.type,
  // `file(…)` can read a file with any name.
  { workspace: { fileOperations: { willRename: { filters: [{ scheme: "file", pattern: { glob: "**" } }] } } } },
  ({ files }, session): WorkspaceEdit | null => {
    const destinationOf = createMoves(files, session);
    const edits = session.project.allClusterFiles().flatMap(({ analysis, find }) =>
      analysis.files.flatMap((file) => {
        const { source } = file.span;
        const identity = session.identityOf(source.uri);
        const move = { from: dirname(identity), to: dirname(destinationOf(identity)), destinationOf };
        return pathsIn(file).flatMap((path) => {
          if (path.kind !== "include" || !globCharacter.test(path.text)) return updatePath(path, move);
          const found = find(path.text, { identity, source });
          const matches =
            "reason" in found
              ? []
              : found.map((each) => resolve(dirname(analysis.input.main.identity), each.source.name));
          return updateGlob(
            path,
            matches.filter((each) => each !== identity),
            move,
          );
        });
      }),
    );
    return edits.length === 0 ? null : workspaceEdit(edits, session);
  },
);

interface Move {
  /** The directory of the file that contains a path, before and after the request. */
  readonly from: string;
  readonly to: string;
  /** Where an absolute path will be. */
  readonly destinationOf: (path: string) => string;
}

function createMoves(renames: readonly FileRename[], session: Session): Move["destinationOf"] {
  // Paths are relative to a file's real directory, but the editor may have opened the workspace through a symbolic link.
  const moves = renames.map(({ oldUri, newUri }) => {
    const [before, after] = [pathOf(oldUri), pathOf(newUri)];
    const directory = session.identityOf(uriOf(dirname(before)));
    return { before: join(directory, basename(before)), after: resolve(directory, relative(dirname(before), after)) };
  });
  // If a request names both a directory and a file in it, the file's own destination applies.
  moves.sort((left, right) => right.before.length - left.before.length);
  return (path) => {
    const move = moves.find(({ before }) => isWithin(before, path));
    return move === undefined ? path : join(move.after, relative(move.before, path));
  };
}

const globCharacter = /[*?[\]{}!]/;

/** In `"certs/${node.name}.pem"`, only the directory is known. */
function updatePath({ kind, text, span, isComplete }: WrittenPath, move: Move): readonly Edit[] {
  const known = isComplete ? text : directoryOf(text);
  const moved = movedPath(known, move);
  if (moved === known) return [];
  return [replace(span, kind === "include" ? asInclude(moved) : moved + text.slice(known.length))];
}

/**
 * A glob follows its directory. A file that leaves the glob gets its own `include`, so that the cluster stays the same, unless
 * its extension changes: renaming `a.mesos` to `a.mesos.off` is meant to exclude it.
 */
function updateGlob({ text, span }: WrittenPath, matches: readonly string[], move: Move): readonly Edit[] {
  const directory = directoryOf(text.slice(0, text.search(globCharacter)));
  const pattern = text.slice(directory.length);
  const moved = movedPath(directory, move);
  const isMatched = (path: string): boolean => {
    const base = resolve(move.to, moved);
    return isWithin(base, path) && matchesExclude([pattern], relative(base, path), path);
  };
  const kept = matches.flatMap((path) => {
    const destination = move.destinationOf(path);
    return extname(destination) === extname(path) ? [destination] : [];
  });
  const separate = kept
    .filter((destination) => !isMatched(destination))
    .map((destination) => asInclude(withSlashes(relative(move.to, destination))));
  // A glob without a match is an error.
  const isEmptied = separate.length > 0 && separate.length === kept.length;
  const paths = isEmptied ? separate : [escapeGlob(moved) + pattern, ...separate];
  if (moved === directory && separate.length === 0) return [];
  const newline = span.source.text.includes("\r\n") ? "\r\n" : "\n";
  return [{ span, text: paths.map(escapeString).join(`"${newline}include "`) }];
}

/** `a/b/` for `a/b/c`, and an empty string for `c`. */
function directoryOf(path: string): string {
  return path.slice(0, path.lastIndexOf("/") + 1);
}

/** Keeps the style of the path: absolute or relative, with `./` or a final slash. */
function movedPath(written: string, { from, to, destinationOf }: Move): string {
  const target = destinationOf(resolve(from, written));
  if (relative(resolve(to, written), target) === "") return written;
  const path = withSlashes(isAbsolute(written) ? target : relative(to, target));
  const isDirectory = written === directoryOf(written);
  if (path === "") return isDirectory ? "./" : ".";
  const start = written.startsWith("./") && !path.startsWith("../") ? "./" : "";
  return `${start}${path}${isDirectory ? "/" : ""}`;
}

function withSlashes(path: string): string {
  return path.replaceAll(sep, "/");
}

/** `include` would read a name such as `a[1].mesos` as a glob. */
function asInclude(path: string): string {
  return globCharacter.test(path) ? escapeGlob(path) : path;
}

function escapeGlob(path: string): string {
  return path.replaceAll(/[*?[\]{}!()]/g, "\\$&");
}

function escapeString(text: string): string {
  return JSON.stringify(text).slice(1, -1).replaceAll("${", "\\${");
}

function replace(span: Span, text: string): Edit {
  return { span, text: escapeString(text) };
}
