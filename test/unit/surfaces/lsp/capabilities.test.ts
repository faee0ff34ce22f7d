// Responses use only the optional parts of the protocol that the editor has announced.
import { expect, test } from "vitest";
import type { ClientCapabilities, CompletionClientCapabilities, CompletionItem } from "vscode-languageserver";
import { completionItem, type Suggestion } from "../../../../src/surfaces/lsp/completion-items.ts";
import { openDiagnostics } from "../../../../src/surfaces/lsp/diagnostics.ts";
import { documentSymbol } from "../../../../src/surfaces/lsp/requests/document-symbol.ts";
import { capableEditor } from "./editor.ts";
import { openTexts } from "./in-memory.ts";

function itemFor(suggestion: Partial<Suggestion>, completion: CompletionClientCapabilities): CompletionItem {
  const session = openTexts("", {
    capabilities: { textDocument: { hover: { contentFormat: ["markdown"] }, completion } },
  });
  const start = { line: 0, character: 0 };
  const place = { range: { start, end: start }, uri: session.uri() };
  return completionItem({ kind: "folder", label: "a", ...suggestion }, 0, place, session);
}

test.each<[CompletionClientCapabilities, number | undefined]>([
  [{}, 17],
  [{ completionItemKind: { valueSet: [] } }, 19],
  [{ completionItemKind: { valueSet: [17, 19] } }, 19],
  [{ completionItemKind: { valueSet: [1] } }, undefined],
])("the kind of a directory with %j is %s", (completion, kind) => expect(itemFor({}, completion).kind).toBe(kind));

test.each<[CompletionClientCapabilities, string[]]>([
  [{}, []],
  [{ completionItem: { tagSupport: { valueSet: [1] } } }, ["tags"]],
])("a deprecated completion with %j has %j", (completion, keys) => {
  const item = itemFor({ deprecated: true }, completion);
  expect(Object.keys(item).filter((key) => key === "tags")).toEqual(keys);
});

test.each<[(1 | 2)[] | undefined, number | undefined, string]>([
  [undefined, undefined, "a\n$0"],
  [[1, 2], 2, "a\n$0"],
  [[1], undefined, "a\n  $0"],
])("a snippet for the insert modes %j", (valueSet, mode, newText) => {
  const linesAt = { source: { uri: "", name: "", text: "  a" }, start: 2, end: 3 };
  const modes = valueSet && { insertTextModeSupport: { valueSet } };
  const item = itemFor({ snippet: "a\n$0", linesAt }, { completionItem: { snippetSupport: true, ...modes } });
  expect([item.insertTextMode, item.textEdit?.newText]).toEqual([mode, newText]);
});

test("Markdown in hovers doesn't imply Markdown in completions", () => {
  expect(itemFor({ documentation: "`a`" }, {}).documentation).toEqual({ kind: "plaintext", value: "a" });
});

test.each<[string, ClientCapabilities, string[], number]>([
  ["a minimal editor", {}, [], 5],
  ["a modern editor", capableEditor, ["codeDescription", "tags", "relatedInformation"], 19],
])("diagnostics and symbols for %s", (_, capabilities, optional, kind) => {
  const session = openTexts("node z at 10.0.0.1\ncluster c\nensemble main on z\nlet spare = 1", { capabilities });
  const unused = [...openDiagnostics(session).values()].flat().find(({ code }) => code === "unused-declaration");
  const required = ["range", "severity", "code", "source", "message"];
  expect(Object.keys(unused ?? { none: true }).filter((key) => !required.includes(key))).toEqual(optional);
  const symbols = documentSymbol.answer({ textDocument: { uri: session.uri() } }, session);
  expect(symbols).toContainEqual(expect.objectContaining({ name: "node z", kind }));
});
