// Warns if `resources = "…"` replaces `resources { … }`, or vice versa, and some entries are lost.
import type { Datum } from "../../catalog/datum.ts";
import type { Report } from "../../catalog/value-type.ts";
import { diagnose } from "../../diagnostics/code.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { spanText, type Span } from "../../text/source.ts";
import { sectionReplaced } from "../codes.ts";

export interface Entries {
  readonly keySpan: Span;
  /** Undefined if they are unknown. */
  readonly names: readonly string[] | undefined;
}

/** The names in `"cpus:4;mem:1024"`; undefined for JSON and for the path of a file. */
export function namesInText(text: string | undefined): readonly string[] | undefined {
  if (text === undefined || /^\s*(?:[[{/]|file:\/\/)/.test(text)) return undefined;
  return text
    .split(";")
    .map((pair) => pair.replace(/:.*/s, "").trim())
    .filter((name) => name !== "");
}

export function namesIn(datum: Datum | undefined): readonly string[] | undefined {
  if (datum?.kind === "map") return datum.entries.map(({ key }) => key);
  return datum?.kind === "string" ? namesInText(datum.text) : undefined;
}

export function reportReplaced(outer: Entries, inner: Entries, report: Report): void {
  const withoutRole = (name: string): string => name.replace(/\(.*/, "");
  const kept = new Set(inner.names?.map(withoutRole));
  const lost = (outer.names ?? []).filter((name) => !kept.has(withoutRole(name)));
  if (inner.names === undefined || lost.length === 0) return;
  const key = spanText(inner.keySpan);
  const list = formatList(lost.map((name) => `\`${name}\``));
  const words = {
    message: `this \`${key}\` replaces the inherited one as a whole, so ${list} ${lost.length === 1 ? "is" : "are"} no longer set`,
    label: `drops ${list}`,
    help: `to merge the entries, write both as sections: \`${key} { NAME = … }\``,
  };
  report(diagnose(sectionReplaced, inner.keySpan, words, { related: [{ span: outer.keySpan, message: "replaced" }] }));
}
