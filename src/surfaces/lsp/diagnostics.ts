// Diagnostics as the editor shows them: the same text and positions as `mesosc check`.
import {
  DiagnosticSeverity,
  DiagnosticTag,
  type Connection,
  type Diagnostic as EditorDiagnostic,
} from "vscode-languageserver";
import { groupBy } from "../../support/group-by.ts";
import type { Diagnostic, Severity } from "../../compiler/diagnostics/code.ts";
import { describe, fullText } from "../../compiler/diagnostics/describe.ts";
import { sortDiagnostics } from "../../compiler/diagnostics/sort.ts";
import type { Session } from "./session.ts";
import { uriOf } from "./documents.ts";
import { codePageUri } from "./virtual-documents.ts";
import { atJsonCall } from "../../compiler/link/values/json-diagnostics.ts";

const severities: Readonly<Record<Severity, DiagnosticSeverity>> = {
  error: DiagnosticSeverity.Error,
  warning: DiagnosticSeverity.Warning,
  information: DiagnosticSeverity.Information,
};

/** Codes that editors show faded or struck through. */
const tags: Readonly<Record<string, DiagnosticTag>> = {
  "unused-declaration": DiagnosticTag.Unnecessary,
  "allow-unused": DiagnosticTag.Unnecessary,
  "prefix-unused": DiagnosticTag.Unnecessary,
  "option-deprecated": DiagnosticTag.Deprecated,
};

/** Returns a function that publishes the diagnostics of all files where they have changed. */
export function createPublisher(
  connection: Connection,
  session: Session,
  inDaemonFiles: () => ReadonlyMap<string, readonly EditorDiagnostic[]>,
): () => void {
  const published = new Map<string, string>();
  return () => {
    const found = new Map([...inDaemonFiles(), ...openDiagnostics(session)]);
    for (const uri of new Set([...published.keys(), ...found.keys()])) {
      const diagnostics = [...(found.get(uri) ?? [])];
      const text = JSON.stringify(diagnostics);
      if ((published.get(uri) ?? "[]") === text) continue;
      published.set(uri, text);
      const version = session.documents.withUri(uri)?.version;
      void connection.sendDiagnostics({ uri, diagnostics, ...(version === undefined ? {} : { version }) });
    }
  };
}

/** The diagnostics of each file of the open clusters. A diagnostic that several clusters share is listed once. */
export function openDiagnostics(session: Session): ReadonlyMap<string, readonly EditorDiagnostic[]> {
  const clusterFiles = session.project.openClusterFiles();
  const all = sortDiagnostics(
    clusterFiles.flatMap(({ analysis, isExcluded }) =>
      isExcluded ? analysis.settings.diagnostics : analysis.diagnostics,
    ),
  );
  // A JSON file is rarely open, so its problems are also shown at the call that reads it.
  const atCalls = all.filter(({ span }) => span.source.readBy !== undefined).map(atJsonCall);
  const byFile = groupBy([...all, ...atCalls], ({ span }) => uriOf(span.source.uri));
  return new Map([...byFile].map(([uri, own]) => [uri, own.map((each) => editorDiagnostic(each, session))]));
}

export function editorDiagnostic(diagnostic: Diagnostic, session: Session): EditorDiagnostic {
  const description = describe(diagnostic);
  const { code, severity } = description;
  const { client } = session;
  const tag = tags[code];
  const relatedInformation = diagnostic.related.map(({ span, message }) => ({
    location: session.location(span),
    message,
  }));
  return {
    range: session.range(diagnostic.span),
    severity: severities[severity],
    code,
    ...(client.virtualDocuments && client.codeDescriptions ? { codeDescription: { href: codePageUri(code) } } : {}),
    source: "mesosc",
    message: fullText(description),
    ...(tag !== undefined && client.diagnosticTags.includes(tag) ? { tags: [tag] } : {}),
    ...(client.relatedInformation ? { relatedInformation } : {}),
  };
}
