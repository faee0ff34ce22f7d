// Parses a JSON string into the datum that the equivalent literal would produce, with a span for each part.
import { JsonError, locateJson, type JsonNode } from "../../support/locate-json.ts";
import { maxJsonDepth } from "../../support/limits.ts";
import { partSpan, type Datum } from "./datum.ts";

/** `text` is part of `whole`. */
export function jsonDatum(whole: Datum, text: string): Datum | JsonError {
  try {
    return datumOf(locateJson(text, maxJsonDepth), whole, text);
  } catch (error) {
    if (error instanceof JsonError) return error;
    throw error;
  }
}

function datumOf(node: JsonNode, whole: Datum, text: string): Datum {
  const { start, end } = node;
  const bracket = partSpan(whole, start, start + 1);
  if (node.kind === "list")
    return { kind: "list", items: node.items.map((item) => datumOf(item, whole, text)), span: bracket };
  if (node.kind === "map") {
    const entries = node.entries.map((entry) => ({
      key: entry.key,
      keySpan: partSpan(whole, entry.start, entry.end),
      value: datumOf(entry.value, whole, text),
    }));
    return { kind: "map", entries, span: bracket };
  }
  const span = partSpan(whole, start, end);
  return typeof node.value === "string"
    ? { kind: "string", text: node.value, span }
    : { kind: "word", text: text.slice(start, end), span };
}
