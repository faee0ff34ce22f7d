// The notation that rules.ts is written in. It follows tree-sitter's: a string is a literal token, and `$.name` is a rule.
import * as t from "./tokens.ts";

export type RuleName =
  | "file"
  | ("declaration" | "amendment" | "nodeRemoval")
  | ("include" | "let" | "cluster" | "group" | "node" | "ensemble" | "masters" | "agents" | "framework" | "client")
  | ("data" | "addresses" | "address" | "instance" | "placement")
  | ("selector" | "exclusion" | "term" | "equality" | "labelValue")
  | ("block" | "override" | "section" | "setting" | "removal" | "reservation")
  | ("value" | "argument" | "list" | "map" | "entry" | "flagValue");

export type Expression = Terminal | Reference | Group | Optional | List;

export interface Terminal {
  readonly kind: "literal" | "token";
  readonly name: string;
  readonly type: t.TokenType;
}

export interface Reference {
  readonly kind: "rule";
  readonly name: RuleName;
}

interface Group {
  readonly kind: "seq" | "choice";
  readonly members: readonly Expression[];
}

interface Optional {
  readonly kind: "optional";
  readonly item: Terminal | Reference;
}

interface List {
  readonly kind: "repeat" | "commaSep" | "commaSep1";
  readonly item: Expression;
}

export const WORD: Terminal = { kind: "token", name: "WORD", type: t.Word };
export const NAME: Terminal = { kind: "token", name: "NAME", type: t.Name };
export const STRING: Terminal = { kind: "token", name: "STRING", type: t.Text };
export const VARIABLE: Terminal = { kind: "token", name: "VARIABLE", type: t.LetReference };

const literals = {
  include: t.Include,
  let: t.Let,
  cluster: t.Cluster,
  group: t.Group,
  node: t.Node,
  ensemble: t.Ensemble,
  masters: t.Masters,
  agents: t.Agents,
  framework: t.Framework,
  client: t.Client,
  amend: t.Amend,
  drop: t.Drop,
  from: t.From,
  on: t.On,
  at: t.At,
  as: t.As,
  except: t.Except,
  "{": t.LeftBrace,
  "}": t.RightBrace,
  "[": t.LeftBracket,
  "]": t.RightBracket,
  "(": t.LeftParenthesis,
  ")": t.RightParenthesis,
  ":": t.Colon,
  "=": t.Equals,
};

export type Literal = keyof typeof literals;

function expand(member: Expression | Literal): Expression {
  return typeof member === "string" ? { kind: "literal", name: member, type: literals[member] } : member;
}

/** All members, in order. */
export function seq(...members: readonly (Expression | Literal)[]): Expression {
  return { kind: "seq", members: members.map(expand) };
}

/** Exactly one of the members. */
export function choice(...members: readonly (Expression | Literal)[]): Expression {
  return { kind: "choice", members: members.map(expand) };
}

export function optional(item: Terminal | Reference): Expression {
  return { kind: "optional", item };
}

/** Zero or more items, without separators. */
export function repeat(item: Expression): Expression {
  return { kind: "repeat", item };
}

/** Zero or more items, separated by commas. A trailing comma is allowed. */
export function commaSep(item: Expression): Expression {
  return { kind: "commaSep", item };
}

/** One or more items, separated by commas. */
export function commaSep1(item: Expression): Expression {
  return { kind: "commaSep1", item };
}

export type Rules = Readonly<Record<RuleName, Expression>>;

/** Passes `$` to the definition, so that a rule can refer to any other rule, or to itself. */
export function grammar(define: ($: Readonly<Record<RuleName, Reference>>) => Rules): Rules {
  return define(new Proxy({} as Record<RuleName, Reference>, { get: (_, name) => ({ kind: "rule", name }) }));
}
