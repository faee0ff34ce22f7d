// The context of request handlers: the analyzed clusters, and conversion to the editor's positions and markup.
import type { Location, MarkupContent, Position, WorkspaceEdit } from "vscode-languageserver";
import type { Analysis } from "../../compiler/analysis.ts";
import type { Edit } from "../../compiler/diagnostics/code.ts";
import type { FileSyntax } from "../../compiler/syntax/syntax.ts";
import { alignColumns } from "../../compiler/text/columns.ts";
import type { Source, Span } from "../../compiler/text/source.ts";
import type { Disk } from "../../support/disk.ts";
import { firstOfEach, groupBy } from "../../support/group-by.ts";
import type { Client } from "./client.ts";
import { identityOfUri, uriOf, type Documents } from "./documents.ts";
import type { Files } from "./files.ts";
import type { Outputs } from "./outputs.ts";
import { offsetOf, rangeOf } from "./positions.ts";
import type { EditorClusterFile, Project } from "./project.ts";

/** A file in the context of one cluster that includes it. */
export interface AnalyzedFile {
  readonly clusterFile: EditorClusterFile;
  readonly analysis: Analysis;
  readonly file: FileSyntax;
  readonly source: Source;
}

/** A cursor position in such a file. */
export interface FilePosition extends AnalyzedFile {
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
  readonly outputs?: Outputs | undefined;
}

export function createSession({ files, disk, folder, ...given }: SessionContext) {
  const { client, documents, project } = given;

  function identityOf(uri: string): string {
    return documents.withUri(uri)?.identity ?? identityOfUri(uri, disk, folder);
  }

  /** The file in each cluster that includes it. Clusters that only inherit it come last. */
  function analyzedFiles(uri: string): readonly AnalyzedFile[] {
    const identity = identityOf(uri);
    const known = files.uri(identity);
    const found = project.clusterFilesWith(identity).flatMap((clusterFile) => {
      const file = clusterFile.analysis.files.find(({ span }) => span.source.uri === known);
      return file === undefined
        ? []
        : [{ clusterFile, analysis: clusterFile.analysis, file, source: file.span.source }];
    });
    return found.sort((left, right) => Number(isInherited(left)) - Number(isInherited(right)));
  }

  return {
    ...given,
    identityOf,
    /** Whether a file is in a workspace folder, where every cluster that includes it is found. */
    isInWorkspace: (uri: string): boolean => files.isInWorkspace(identityOf(uri)),
    analyzedFiles,
    /** The file in the first of those clusters. */
    analyzedFile: (uri: string) => analyzedFiles(uri)[0],
    filePositions: (uri: string, position: Position): readonly FilePosition[] =>
      analyzedFiles(uri).map((file) => ({ ...file, offset: offsetOf(file.source, position) })),
    range: rangeOf,
    location: (span: Span): Location => ({ uri: uriOf(span.source.uri), range: rangeOf(span) }),
    /** The virtual documents that the editor has requested, which an edit can change. */
    virtualDocuments: new Set<string>(),
    /** Converts Markdown to plain text for editors that don't render it. */
    markup: (markdown: string, feature: keyof Client["markdown"]): MarkupContent =>
      client.markdown[feature]
        ? { kind: "markdown", value: markdown }
        : { kind: "plaintext", value: plainText(markdown) },
  };
}

/** Whether the file belongs to a cluster or template that this cluster amends. */
export function isInherited({ analysis, source }: Pick<AnalyzedFile, "analysis" | "source">): boolean {
  return analysis.inheritance?.sources.has(source) === true;
}

/** A code block, inline code, a rule, or the delimiter of bold text. */
const markup = /^(`{3,})\w*\n([^]*?)\n\1$|(?<!`)(`+)(?!`)(.+?)(?<!`)\3(?!`)|^---$|\*\*/gm;

function plainText(markdown: string): string {
  return markdown
    .replace(
      markup,
      (_all, _fence, block?: string, _ticks?: string, code?: string) => block ?? code?.replace(/^ (.+) $/, "$1") ?? "",
    )
    .replace(/^\|.*\|$(?:\n\|.*\|$)*/gm, aligned)
    .replace(/\n{3,}/g, "\n\n")
    .trim();
}

function aligned(table: string): string {
  const rows = table.split("\n").filter((line) => !/^[|\s-]+$/.test(line));
  const cells = rows.map((line) => line.slice(1, -1).split(/(?<!\\)\|/));
  return alignColumns(cells.map((row) => row.map((cell) => cell.trim().replaceAll("\\|", "|")))).join("\n");
}

/** Converts edits to a workspace edit. Identical edits from several clusters are applied once. */
export function workspaceEdit(edits: readonly Edit[], session: Session): WorkspaceEdit {
  const all = edits.map(({ span, text }) => ({ ...session.location(span), newText: text }));
  const byFile = [...groupBy(firstOfEach(all, JSON.stringify), ({ uri }) => uri)].map(([uri, own]) => ({
    textDocument: { uri, version: session.documents.withUri(uri)?.version ?? null },
    edits: own.map(({ range, newText }) => ({ range, newText })),
  }));
  if (session.client.versionedEdits) return { documentChanges: byFile };
  return { changes: Object.fromEntries(byFile.map(({ textDocument, edits }) => [textDocument.uri, edits])) };
}
