// Masks the passwords in a JSON file, because diagnostics show its lines.
import type { JsonNode } from "../../../support/locate-json.ts";
import { hasPassword, isRelatedToPasswords } from "../../../support/plain-passwords.ts";
import { spanText, type Source, type Span } from "../../text/source.ts";
import { isSensitive } from "./json-wrappers.ts";

/** `{ "password": "abc" }` becomes `{ "password": "***" }`, so that all offsets stay valid. */
export function maskSecrets(text: string, root: JsonNode): string {
  const parts = secretsIn(root);
  const pieces = parts.map(
    ({ start, end }, index) =>
      text.slice(parts[index - 1]?.end ?? 0, start) + text.slice(start, end).replaceAll(/[^\s"]/g, "*"),
  );
  return pieces.join("") + text.slice(parts.at(-1)?.end ?? 0);
}

/** Adds to `found`, in source order. Not even a diagnostic about one of these values shows it. */
function secretsIn(node: JsonNode, found: JsonNode[] = []): readonly JsonNode[] {
  if (node.kind === "scalar") {
    if (typeof node.value === "string" && hasPassword(node.value)) found.push(node);
  } else if (node.kind === "list") {
    for (const item of node.items) secretsIn(item, found);
  } else {
    const isOutput = isSensitive(node);
    for (const { key, value } of node.entries) {
      if (isOutput ? key === "value" : isRelatedToPasswords(key)) found.push(value);
      else secretsIn(value, found);
    }
  }
  return found;
}

/** The text of each source that has secrets, before they were masked. */
const originals = new WeakMap<Source, string>();

/** Records the `original` text of a source for `maskedText`, and returns the source. */
export function maskedSource(source: Source, original: string): Source {
  if (source.text !== original) originals.set(source, original);
  return source;
}

/** The original text of a value that diagnostics show masked. Undefined for any other span. */
export function maskedText(span: Span): string | undefined {
  const written = originals.get(span.source)?.slice(span.start, span.end);
  return written === spanText(span) ? undefined : written;
}
