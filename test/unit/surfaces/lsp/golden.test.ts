// Golden tests of the built language server. `UPDATE=1` rewrites the expected responses; review the changes.
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import fastGlob from "fast-glob";
import { expect, test } from "vitest";
import * as requests from "../../../../src/surfaces/lsp/requests.generated.ts";
import { runEditorCase } from "./golden-case.ts";

const folder = fileURLToPath(new URL("../../../../fixtures/editor", import.meta.url));
const cases = fastGlob.sync("*.golden", { cwd: folder }).sort();

test.each(cases)("%s", async (name) => {
  const { written, actual } = await runEditorCase(`${folder}/${name}`);
  expect(actual).toBe(written);
  expect(written).toMatch(/^.*\?\n/);
});

test("every request has a golden case", () => {
  const written = cases.map((name) => readFileSync(`${folder}/${name}`, "utf8")).join("\n");
  const words: Readonly<Record<string, string>> = {
    documentHighlight: "highlight",
    documentSymbol: "symbols",
    "workspace/symbol": "workspaceSymbols",
    foldingRange: "folding",
    selectionRange: "selection",
    "semanticTokens/full": "tokens",
    documentLink: "links",
    inlayHint: "hints",
    codeLens: "lens",
    "codeLens/resolve": "lens",
    "completionItem/resolve": "resolve",
    formatting: "format",
    rangeFormatting: "formatRange",
    "workspace/executeCommand": "showFile",
    "workspace/textDocumentContent": "explain",
  };
  // Tested in test/unit/surfaces/lsp/server.test.ts, signature-help.test.ts and rename-files.test.ts.
  const elsewhere = [
    "semanticTokens/range",
    "signatureHelp",
    "mesosc/clusterPage",
    "mesosc/nodeFiles",
    "mesosc/nodes",
    "mesosc/programs",
    "workspace/willRenameFiles",
  ];
  const uncovered = Object.values(requests)
    .map(({ method }) => method.replace(/^textDocument\//, ""))
    .filter((method) => !elsewhere.includes(method))
    .filter((method) => !new RegExp(`^-- ${words[method] ?? method}\\b`, "m").test(written));
  expect(uncovered).toEqual([]);
});
