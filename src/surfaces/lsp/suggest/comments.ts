// Completions in comments: `mesosc: allow CODE`.
import { codes } from "../../../compiler/codes.generated.ts";
import { codeSummary } from "../hover/code-card.ts";
import type { Completions, Suggestion, Suggestions } from "../completion-items.ts";
import type { FilePosition } from "../session.ts";

export async function suggestInComment({ source, offset }: FilePosition, comment: string): Promise<Completions> {
  const [, typed = ""] = /([^\s]*)$/.exec(comment) ?? [];
  const tail = /^\S*/.exec(source.text.slice(offset, offset + 200))?.[0] ?? "";
  const span = { source, start: offset - typed.length, end: offset + tail.length };
  if (/^(?:#|\/\/)\s*mesosc\s*:\s*allow\s+\S*$/.test(comment)) {
    const hasReason = /^[ \t]/.test(source.text.slice(span.end, span.end + 1));
    return { suggestions: await suggestCodes(hasReason ? "" : " "), span };
  }
  if (/^(?:#|\/\/)\s*mesosc\s*:\s*\S*$/.test(comment)) {
    return { suggestions: [{ kind: "keyword", label: "allow", snippet: "allow " }], span };
  }
  if (!/^(?:#|\/\/)\s*[a-z]*$/.test(comment)) return { suggestions: [], span };
  const start = offset - (/[a-z]*$/.exec(comment)?.[0].length ?? 0);
  const allow: Suggestion = {
    kind: "keyword",
    label: "mesosc: allow",
    detail: "mesosc: allow CODE reason",
    documentation: "Suppresses one diagnostic on this line or the next. A reason is required.",
    snippet: "mesosc: allow ",
  };
  return { suggestions: [allow], span: { source, start, end: offset } };
}

async function suggestCodes(following: string): Promise<Suggestions> {
  const allowable = [...codes].filter(([, entry]) => entry.allowable !== false);
  return Promise.all(
    allowable.map(async ([label, entry]): Promise<Suggestion> => {
      const code = await entry.load();
      return { kind: "code", label, detail: code.title, documentation: codeSummary(code), snippet: label + following };
    }),
  );
}
