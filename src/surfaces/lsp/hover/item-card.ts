// Describes an enumerated value, or one item of a list, such as `cgroups/cpu` in `isolation = "cgroups/cpu,cgroups/mem"`.
import { splitDatum } from "../../../compiler/catalog/datum.ts";
import { summaryOfValue, type Option } from "../../../compiler/catalog/option.ts";
import { spanText, type Span } from "../../../compiler/text/source.ts";
import type { HoverText } from "./cluster-cards.ts";
import { codeSpan } from "../../../support/markdown.ts";

/** `written` is a word, or the text between quotes. Undefined if the data doesn't describe the item at `offset`. */
export function hoverItem(option: Option, written: Span, offset: number): HoverText | undefined {
  const whole = { kind: "word", text: spanText(written), span: written } as const;
  const items = option.type === "list" ? splitDatum(whole, option.separator ?? ",") : [whole];
  // A quote or a space belongs to the item next to it.
  const item = items.find(({ span }) => offset <= span.end) ?? items.at(-1);
  const summary = item && summaryOfValue(option.facts, item.text);
  if (item === undefined || summary === undefined) return undefined;
  return { text: `**${codeSpan(item.text)}** · ${summary}`, span: item.span };
}
