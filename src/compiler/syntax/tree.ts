// Builds the syntax tree: one function for each rule in grammar/rules.ts.
import type { Literal, RuleName } from "../../../grammar/notation.ts";
import type { Match } from "../../../grammar/parser.ts";
import type { Token } from "../../../grammar/tokens.ts";
import { partOf, spanText, type Span } from "../text/source.ts";
import { plainText } from "./literal-value.ts";
import type * as s from "./syntax.ts";

type LabelValue = NonNullable<s.LabelSyntax["value"]>;

/** The result of each rule and token that other rules use. */
interface Results {
  WORD: s.WordSyntax;
  NAME: s.WordSyntax;
  STRING: s.StringSyntax;
  data: s.AddressSyntax;
  addresses: readonly s.AddressSyntax[];
  address: s.AddressSyntax;
  instance: s.WordSyntax;
  placement: s.SelectorSyntax;
  selector: s.SelectorSyntax;
  exclusion: readonly s.WordSyntax[];
  /** Empty if the value is missing. */
  equality: readonly LabelValue[];
  labelValue: LabelValue;
  block: s.BlockSyntax;
  reservation: s.WordSyntax;
  value: s.ValueSyntax;
  argument: readonly s.ValueSyntax[];
}

/** The parts that a rule has matched. After a syntax error, any part can be missing. */
export interface Parts extends Match, Partial<Results>, Partial<Record<Literal, Token>> {
  readonly parent: Parts | undefined;
}

/** `span` covers the rule's tokens, and `last` is the result of its last part. */
type Builder = (parts: Parts, span: Span, last: unknown) => s.Syntax | readonly s.Syntax[] | undefined;

/** The first part of a rule is always present, because it selects the rule. */
function keyOf({ WORD }: Parts): s.WordSyntax {
  if (WORD === undefined) throw new Error("a rule was matched without its key");
  return WORD;
}

function wordOrCall(
  word: s.WordSyntax | undefined,
  { argument, equality }: Parts,
  span: Span,
): s.WordSyntax | s.CallSyntax | undefined {
  if (word === undefined || argument === undefined) return word && withLabel(word, equality, span);
  const call = { kind: "call", callee: word, argument: argument[0], span } as const;
  return argument.length > 1 ? { ...call, hasError: true } : call;
}

/** `rack=a` and `rack = "a"` get the same text, by which an amendment finds an override. */
function withLabel(key: s.WordSyntax, equality: Parts["equality"], span: Span): s.WordSyntax {
  if (equality === undefined) return key;
  const [value] = equality;
  const text = `${key.text} = ${value === undefined ? "" : (plainText(value) ?? spanText(value.span))}`;
  const term = { kind: "word", text, label: { kind: "label", key, value, span }, span } as const;
  return value === undefined || value.hasError === true || key.hasError === true ? { ...term, hasError: true } : term;
}

export const builders: Readonly<Record<RuleName, Builder>> = {
  file: ({ items }) => items as s.DeclarationSyntax[],
  declaration: (_parts, _span, last) => last as s.DeclarationSyntax,
  amendment: ({ first }, span, last) => {
    const declaration = last as s.DeclarationSyntax;
    const modifier = { kind: "word", text: first.image, span: partOf(span, 0, first.image.length) } as const;
    return { modifier, ...declaration, keywordStart: declaration.span.start, span };
  },
  nodeRemoval: ({ first, node, selector }, span) => {
    const modifier = { kind: "word", text: first.image, span: partOf(span, 0, first.image.length) } as const;
    const keywordStart = node?.startOffset ?? span.start;
    return {
      modifier,
      kind: "node",
      pattern: undefined,
      selector,
      addresses: [],
      block: undefined,
      keywordStart,
      span,
    };
  },

  include: ({ STRING }, span) => ({ kind: "include", path: STRING, span }),
  let: ({ NAME, value }, span) => ({ kind: "let", name: NAME, value, span }),
  cluster: ({ NAME, block }, span) => ({ kind: "cluster", name: NAME, block, span }),
  group: ({ NAME, selector }, span) => ({ kind: "group", name: NAME, selector, span }),
  node: ({ NAME, data, addresses = [], block }, span) => {
    return { kind: "node", pattern: NAME, ...(data && { data }), addresses, block, span };
  },
  ensemble: ({ NAME, placement, block }, span) => ({ kind: "ensemble", name: NAME, selector: placement, block, span }),
  masters: ({ placement, block }, span) => ({ kind: "masters", selector: placement, block, span }),
  agents: ({ NAME, placement, block }, span) => ({ kind: "agents", name: NAME, selector: placement, block, span }),
  framework: ({ NAME, instance, placement, block }, span) => {
    return { kind: "framework", target: NAME, name: instance, selector: placement, block, span };
  },
  client: ({ NAME, instance, addresses = [], block }, span) => {
    return { kind: "client", target: NAME, name: instance, addresses, block, span };
  },

  data: ({ address }, span) => address ?? { kind: "word", text: "", span, hasError: true },
  addresses: ({ items }) => items as s.AddressSyntax[],
  address: (parts, span, last) => wordOrCall(parts.NAME, parts, span) ?? (last as s.AddressSyntax),
  instance: ({ NAME }) => NAME,
  placement: ({ selector }) => selector,
  selector: ({ items, exclusion }, span) => {
    if (items.length === 0 && exclusion === undefined) return undefined;
    return { kind: "selector", terms: items as s.WordSyntax[], except: exclusion ?? [], span };
  },
  exclusion: ({ items }) => items as s.WordSyntax[],
  term: ({ NAME, equality }, span) => NAME && withLabel(NAME, equality, span),
  equality: ({ labelValue }) => (labelValue === undefined ? [] : [labelValue]),
  labelValue: (_parts, _span, last) => last as LabelValue,

  block: ({ items }, span) => ({ kind: "block", items: items as s.BlockItemSyntax[], span }),
  override: ({ placement, block }, span) => ({ kind: "narrowing", selector: placement, block, span }),
  removal: ({ WORD, placement }, span) => ({ kind: "removal", key: WORD, selector: placement, span }),
  section: (parts, span) => ({ kind: "section", key: keyOf(parts), block: parts.block, span }),
  setting: (parts, span) => {
    const key = keyOf(parts);
    return { kind: "setting", key, value: key.hasError === true ? undefined : parts.value, span };
  },
  reservation: ({ WORD, ")": closer }, span) => {
    const role = { kind: "word", text: `(${WORD?.text ?? ""})`, span } as const;
    return WORD === undefined || closer === undefined ? { ...role, hasError: true } : role;
  },

  value: (parts, span, last) => wordOrCall(parts.WORD, parts, span) ?? (last as s.ValueSyntax),
  argument: ({ items }) => items as s.ValueSyntax[],
  list: ({ items, "]": closer }, span) => {
    const list = { kind: "list", items: items as s.ValueSyntax[], span } as const;
    return closer === undefined ? { ...list, hasError: true } : list;
  },
  map: ({ items }, span) => ({ kind: "map", entries: items as s.EntrySyntax[], span }),
  entry: (parts, span) => ({ kind: "entry", key: parts.STRING ?? keyOf(parts), value: parts.value, span }),
  flagValue: ({ value }) => value,
};
