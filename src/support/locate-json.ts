// Parses JSON with offsets, and with the same errors in every version of Node.js.
import { printParseErrorCode, visit } from "jsonc-parser";

/** A JSON value and its offsets in the source. */
export type JsonNode = { readonly start: number; readonly end: number } & (
  | { readonly kind: "scalar"; readonly value: string | number | boolean | null }
  | { readonly kind: "list"; readonly items: readonly JsonNode[] }
  | { readonly kind: "map"; readonly entries: readonly JsonEntry[] }
);

/** The offsets are those of the key. */
export interface JsonEntry {
  readonly key: string;
  readonly start: number;
  readonly end: number;
  readonly value: JsonNode;
}

/** The first syntax error in a JSON document. */
export class JsonError extends Error {
  readonly offset: number;

  constructor(offset: number, message: string) {
    super(message);
    this.offset = offset;
  }
}

/** The document may be valid, but exceeds the limit for nesting. */
export class JsonDepthError extends JsonError {}

const messages: Readonly<Record<string, string>> = {
  PropertyNameExpected: "expected a key in double quotes",
  ValueExpected: "expected a value",
  ColonExpected: "expected `:`",
  CommaExpected: "expected `,` or a closing bracket",
  CloseBraceExpected: "expected `}`",
  CloseBracketExpected: "expected `]`",
  EndOfFileExpected: "expected the end of the text",
  InvalidCommentToken: "comments aren't allowed",
  UnexpectedEndOfNumber: "incomplete number",
  UnexpectedEndOfString: "unterminated string",
  InvalidCharacter: "a string has a control character",
  InvalidEscapeCharacter: "a string has an invalid escape sequence",
  InvalidUnicode: "a string has an invalid escape sequence",
};

/** Accepts the same texts as `JSON.parse`. Throws a `JsonError` at the first error. */
export function locateJson(text: string, maxDepth: number): JsonNode {
  /** The lists and objects that haven't ended yet. In an object, the children are keys and values, alternating. */
  const open: { readonly start: number; readonly children: JsonNode[] }[] = [{ start: 0, children: [] }];
  const add = (node: JsonNode): void => void open.at(-1)?.children.push(node);
  const addScalar = (value: string | number | boolean | null, start: number, length: number): void =>
    add({ kind: "scalar", value, start, end: start + length });
  const begin = (start: number): void => {
    if (open.length > maxDepth) throw new JsonDepthError(start + 1, `nested more than ${maxDepth} levels deep`);
    open.push({ start, children: [] });
  };
  const finish = (kind: "list" | "map", bracket: number): void => {
    const { start = 0, children = [] } = open.pop() ?? {};
    const end = bracket + 1;
    add(kind === "list" ? { kind, items: children, start, end } : { kind, entries: entriesOf(children), start, end });
  };
  visit(
    text,
    {
      onLiteralValue: addScalar,
      onObjectProperty: addScalar,
      onArrayBegin: begin,
      onObjectBegin: begin,
      onArrayEnd: (offset) => finish("list", offset),
      onObjectEnd: (offset) => finish("map", offset),
      onError(code, offset) {
        const message = messages[printParseErrorCode(code)] ?? "expected a value, or a key in double quotes";
        throw new JsonError(offset, offset < text.length ? message : `${message}, found the end of the text`);
      },
    },
    { disallowComments: true },
  );
  const root = open[0]?.children[0];
  if (root === undefined) throw new JsonError(text.length, "expected a value, found the end of the text");
  return root;
}

function entriesOf(children: readonly JsonNode[]): readonly JsonEntry[] {
  const entries: JsonEntry[] = [];
  for (let index = 0; index < children.length; index += 2) {
    const [key, value] = [children[index], children[index + 1]];
    if (key?.kind === "scalar" && value !== undefined)
      entries.push({ key: String(key.value), start: key.start, end: key.end, value });
  }
  return entries;
}
