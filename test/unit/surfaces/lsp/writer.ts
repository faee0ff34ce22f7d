// Writes a cluster file as a user does, with completions and quick fixes, and logs each step.
import type { ClientCapabilities, CodeAction, CompletionItem, TextDocumentEdit, TextEdit } from "vscode-languageserver";
import { codeAction } from "../../../../src/surfaces/lsp/requests/code-action.ts";
import { edited, offeredAt } from "./accept.ts";
import { openTexts, placeAt } from "./in-memory.ts";

/** In all texts, `|` is the cursor. */
const cursor = "|";

/** Accepts a completion, and types `typed[N]` into placeholder N. The others keep their defaults, and `$0` gets the cursor. */
function completed(text: string, item: CompletionItem, typed: Readonly<Record<number, string>> = {}): string {
  const { range, newText } = item.textEdit as TextEdit;
  const [indentation = ""] = /^[ \t]*/.exec(text.split("\n")[range.start.line] ?? "") ?? [];
  const expanded = newText
    .replaceAll("\n", (text.includes("\r\n") ? "\r\n" : "\n") + indentation)
    .replace(
      /\\(.)|\$(?:(\d+)|\{(\d+):([^}]*)\})/g,
      (_, escaped?: string, stop?: string, field?: string, usual = "") =>
        escaped ?? (typed[Number(stop ?? field)] ?? String(usual)) + (stop === "0" ? cursor : ""),
    );
  const main = { range, newText: item.insertTextFormat === 2 ? expanded : newText };
  return edited(text, [main, ...(item.additionalTextEdits ?? [])]);
}

interface WriterOptions {
  readonly name?: string;
  readonly others?: Readonly<Record<string, string>>;
  readonly capabilities?: ClientCapabilities;
}

export function createWriter(start: string, { name = "cluster.mesos", others, ...options }: WriterOptions = {}) {
  let marked = start;
  const text = (): string => marked.replace(cursor, "");
  const session = openTexts({ [name]: text(), ...others }, options);
  const uri = session.uri(name);
  const log: string[] = [];

  function errors(): readonly string[] {
    const diagnostics = session.analyzedFile(uri)?.analysis.diagnostics ?? [];
    return diagnostics.filter(({ code }) => code.severity === "error").map(({ code }) => code.code);
  }
  function change(step: string, changed: string): string {
    marked = changed;
    session.type(text(), name);
    log.push(`== ${step}\n${marked.replace(/ $/gm, "·").trimEnd()}\n-- errors: ${errors().join(", ") || "none"}\n`);
    return marked;
  }
  const completions = (): Promise<readonly CompletionItem[]> =>
    offeredAt({ ...session, uri: () => uri }, text(), marked.indexOf(cursor));
  async function fixes(): Promise<readonly CodeAction[]> {
    const range = { start: placeAt(text(), 0), end: placeAt(text(), text().length) };
    const params = { textDocument: { uri }, range, context: { diagnostics: [], only: ["quickfix"] } };
    return ((await codeAction.answer(params, session)) as CodeAction[]).filter(({ title }) => /^Declare/.test(title));
  }

  return {
    text,
    errors,
    log,
    completions,
    fixes,
    async complete(label: string, typed: Readonly<Record<number, string>> = {}): Promise<string> {
      const item = (await completions()).find((each) => each.label === label);
      if (item === undefined) throw new Error(`${label} is not offered in ${marked}`);
      const step = [`complete \`${label}\``, ...Object.values(typed).map((each) => `type \`${each}\``)].join(", ");
      return change(step, completed(text(), item, typed));
    },
    async fix(title: string): Promise<string> {
      const action = (await fixes()).find((each) => each.title === title);
      if (action === undefined) throw new Error(`${title} is not offered in ${marked}`);
      return change(title, edited(text(), (action.edit?.documentChanges?.[0] as TextDocumentEdit).edits as TextEdit[]));
    },
    /** Types the addresses that a fix or a starter left out. */
    fill: (addresses: string): string =>
      change(`type \`${addresses}\``, text().replace(/(?<= at )(?=$| \{)/m, addresses)),
    /** Puts the cursor after the first match, and presses space or Enter. */
    moveTo(after: RegExp, blank = ""): void {
      marked = text().replace(after, `$&${blank}${cursor}`);
      session.type(text(), name);
    },
  };
}
