// What request handlers work with: the analysed programs, and conversion to the editor's positions and markup.
import type { Location, MarkupContent, Position } from "vscode-languageserver";
import type { Analysis } from "../../compiler/analysis.ts";
import type { Disk } from "../../support/disk.ts";
import type { ReadBaseline } from "./baseline.ts";
import type { FileSyntax } from "../../compiler/syntax/syntax.ts";
import { alignColumns } from "../../compiler/text/columns.ts";
import type { Source, Span } from "../../compiler/text/source.ts";
import type { Client } from "./client.ts";
import { identityOfUri, type Documents } from "./documents.ts";
import type { Files } from "./files.ts";
import { offsetOf, rangeOf } from "./positions.ts";
import type { EditorProgram, Project } from "./project.ts";
import { uriOf } from "./uris.ts";

/** A file in one of the programs that include it. */
export interface ProgramFile {
  readonly program: EditorProgram;
  readonly analysis: Analysis;
  readonly file: FileSyntax;
  readonly source: Source;
}

/** A cursor position in such a file. */
export interface FilePosition extends ProgramFile {
  readonly offset: number;
}

export type Session = ReturnType<typeof createSession>;

interface SessionContext {
  readonly client: Client;
  readonly documents: Documents;
  readonly project: Project;
  readonly files: Files;
  readonly disk: Disk;
  /** The server's working directory. */
  readonly folder: string;
  /** Opens a virtual document in the editor, if it can. */
  readonly open: (uri: string, text: string) => Promise<void>;
  /** What the machines have, according to an output directory; undefined if nobody knows. */
  readonly lastCompile: ReadBaseline;
}

export function createSession({ files, disk, folder, ...given }: SessionContext) {
  const { client, documents, project } = given;

  /** The file in each program that it is part of. */
  function programFiles(uri: string): readonly ProgramFile[] {
    const identity = documents.withUri(uri)?.identity ?? identityOfUri(uri, disk, folder);
    const known = files.uri(identity);
    return project.programsWith(identity).flatMap((program) => {
      const file = program.analysis.files.find(({ span }) => span.source.uri === known);
      return file === undefined ? [] : [{ program, analysis: program.analysis, file, source: file.span.source }];
    });
  }

  return {
    ...given,
    programFiles,
    /** The file in the first of these programs. */
    programFile: (uri: string) => programFiles(uri)[0],
    filePositions: (uri: string, position: Position): readonly FilePosition[] =>
      programFiles(uri).map((file) => ({ ...file, offset: offsetOf(file.source, position) })),
    range: rangeOf,
    location: (span: Span): Location => ({ uri: uriOf(span.source.uri), range: rangeOf(span) }),
    /** The virtual documents that the editor has requested, which an edit can change. */
    virtualDocuments: new Set<string>(),
    /** Converts Markdown to plain text for editors that don't render it. */
    markup: (markdown: string): MarkupContent =>
      client.markdown ? { kind: "markdown", value: markdown } : { kind: "plaintext", value: plainText(markdown) },
  };
}

function plainText(markdown: string): string {
  return markdown
    .replace(/^\|.*\|$(?:\n\|.*\|$)*/gm, aligned)
    .replace(/^---$/gm, "")
    .replace(/^```\w*\n?|\n?^```$|\*\*|`/gm, "")
    .replace(/\n{3,}/g, "\n\n")
    .trim();
}

/** Aligns the cells of a table in columns. */
function aligned(table: string): string {
  const rows = table.split("\n").filter((line) => !/^[|\s-]+$/.test(line));
  const cells = rows.map((line) => line.slice(1, -1).split(/(?<!\\)\|/));
  return alignColumns(cells.map((row) => row.map((cell) => cell.trim().replaceAll("\\|", "|")))).join("\n");
}
