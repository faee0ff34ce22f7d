// The syntax tree. After a syntax error, any child can be missing.
import type { Span } from "../text/source.ts";

interface Node<Kind extends string> {
  readonly kind: Kind;
  readonly span: Span;
  /**
   * Whether a syntax error was reported. Later phases ignore such names and values. A declaration is marked
   * only for errors outside its block, which may leave it incomplete.
   */
  readonly hasError?: true;
}

export interface FileSyntax extends Node<"file"> {
  readonly declarations: readonly DeclarationSyntax[];
  readonly comments: readonly CommentSyntax[];
  /** Whether part of the source could not be read, and may contain declarations that seem to be missing. */
  readonly isIncomplete?: true;
}

/** `text` includes the `#`, `//` or `/*`. Comments aren't children of any syntax node. */
export interface CommentSyntax extends Node<"comment"> {
  readonly text: string;
  /** If the comment was probably meant as part of an unquoted value, the offset at which that value starts. */
  readonly valueStart?: number;
}

/** Unquoted text: a name, a key, a pattern, a number, `30s`, `0.23.0`, `main/mesos`, `10.0.0.[1..3]`, `zk://…`. */
export interface WordSyntax extends Node<"word"> {
  readonly text: string;
  /** Set for a term that selects nodes by label. Its text is then the whole of `rack = a`, which is no node's name. */
  readonly label?: LabelSyntax;
}

/** `rack = a` in a selector. */
export interface LabelSyntax extends Node<"label"> {
  readonly key: WordSyntax;
  readonly value: WordSyntax | StringSyntax | LetReferenceSyntax | undefined;
}

interface Declaration<Kind extends string> extends Node<Kind> {
  /** `amend` or `drop`. The span of the declaration includes it. */
  readonly modifier?: WordSyntax;
  /** The offset of the keyword after a modifier. */
  readonly keywordStart?: number;
}

export interface IncludeSyntax extends Declaration<"include"> {
  readonly path: StringSyntax | undefined;
}

export interface LetSyntax extends Declaration<"let"> {
  readonly name: WordSyntax | undefined;
  readonly value: ValueSyntax | undefined;
}

export interface ClusterSyntax extends Declaration<"cluster"> {
  readonly name: WordSyntax | undefined;
  readonly block: BlockSyntax | undefined;
}

export interface GroupSyntax extends Declaration<"group"> {
  readonly name: WordSyntax | undefined;
  readonly selector: SelectorSyntax | undefined;
}

export interface NodeSyntax extends Declaration<"node"> {
  readonly pattern: WordSyntax | undefined;
  /** Replaces the pattern in a `drop node` that has a label, several terms or `except`. */
  readonly selector?: SelectorSyntax | undefined;
  /** After `from`: a map with an entry for each node. */
  readonly data?: AddressSyntax;
  /** Empty without `at`. */
  readonly addresses: readonly AddressSyntax[];
  readonly block: BlockSyntax | undefined;
}

/** `… on m* { … }`. */
interface RoleNode<Kind extends string> extends Declaration<Kind> {
  readonly selector: SelectorSyntax | undefined;
  readonly block: BlockSyntax | undefined;
}

export type MastersSyntax = RoleNode<"masters">;

export interface EnsembleSyntax extends RoleNode<"ensemble"> {
  readonly name: WordSyntax | undefined;
}

export interface AgentsSyntax extends RoleNode<"agents"> {
  readonly name: WordSyntax | undefined;
}

export interface FrameworkSyntax extends RoleNode<"framework"> {
  /** The name of a target, such as `marathon`. */
  readonly target: WordSyntax | undefined;
  /** After `as`. */
  readonly name: WordSyntax | undefined;
}

export interface ClientSyntax extends Declaration<"client"> {
  /** A product such as `solr`, or any other name. */
  readonly target: WordSyntax | undefined;
  /** After `as`. */
  readonly name: WordSyntax | undefined;
  /** Empty without `at`. */
  readonly addresses: readonly AddressSyntax[];
  readonly block: BlockSyntax | undefined;
}

/** A declaration with an unknown keyword. Linking reports it and suggests the nearest keyword. */
export interface UnknownDeclarationSyntax extends Declaration<"unknown-declaration"> {
  readonly keyword: WordSyntax;
}

export interface SelectorSyntax extends Node<"selector"> {
  readonly terms: readonly WordSyntax[];
  readonly except: readonly WordSyntax[];
}

export interface BlockSyntax extends Node<"block"> {
  readonly items: readonly BlockItemSyntax[];
}

export interface SettingSyntax extends Node<"setting"> {
  readonly key: WordSyntax;
  readonly value: ValueSyntax | undefined;
}

export interface SectionSyntax extends Node<"section"> {
  readonly key: WordSyntax;
  readonly block: BlockSyntax | undefined;
}

/** An override for some nodes of a role: `on m1 { … }`. */
export interface NarrowingSyntax extends Node<"narrowing"> {
  readonly selector: SelectorSyntax | undefined;
  readonly block: BlockSyntax | undefined;
}

/** `drop KEY` or `drop on SELECTOR`, in the block of an amendment. */
export interface RemovalSyntax extends Node<"removal"> {
  readonly key: WordSyntax | undefined;
  readonly selector: SelectorSyntax | undefined;
}

/** Escapes are decoded, and interpolations are separate parts. */
export interface StringSyntax extends Node<"string"> {
  readonly parts: readonly (TextSyntax | InterpolationSyntax)[];
}

export interface TextSyntax extends Node<"text"> {
  readonly text: string;
}

/** `${node.name}`: `path` is `node.name`; the span covers `${` to `}`. */
export interface InterpolationSyntax extends Node<"interpolation"> {
  readonly path: string;
}

/** `$NAME`. */
export interface LetReferenceSyntax extends Node<"let-reference"> {
  readonly name: string;
}

export interface ListSyntax extends Node<"list"> {
  readonly items: readonly ValueSyntax[];
}

export interface MapSyntax extends Node<"map"> {
  readonly entries: readonly EntrySyntax[];
}

export interface EntrySyntax extends Node<"entry"> {
  readonly key: WordSyntax | StringSyntax;
  readonly value: ValueSyntax | undefined;
}

/** `secret("env:NAME")`, `file("PATH")`, `json("PATH#/KEY")`. */
export interface CallSyntax extends Node<"call"> {
  readonly callee: WordSyntax;
  readonly argument: ValueSyntax | undefined;
}

export type AddressSyntax = WordSyntax | StringSyntax | LetReferenceSyntax | CallSyntax;
export type ValueSyntax = WordSyntax | StringSyntax | LetReferenceSyntax | ListSyntax | MapSyntax | CallSyntax;
export type BlockItemSyntax = SettingSyntax | SectionSyntax | NarrowingSyntax | RemovalSyntax;
export type RoleSyntax = EnsembleSyntax | MastersSyntax | AgentsSyntax | FrameworkSyntax;
export type DeclarationSyntax =
  | IncludeSyntax
  | LetSyntax
  | ClusterSyntax
  | GroupSyntax
  | NodeSyntax
  | RoleSyntax
  | ClientSyntax
  | UnknownDeclarationSyntax;
export type Syntax =
  | FileSyntax
  | DeclarationSyntax
  | SelectorSyntax
  | LabelSyntax
  | BlockSyntax
  | BlockItemSyntax
  | ValueSyntax
  | EntrySyntax
  | TextSyntax
  | InterpolationSyntax;

const roleKinds: ReadonlySet<string> = new Set<RoleSyntax["kind"]>(["ensemble", "masters", "agents", "framework"]);

export function isRole(declaration: DeclarationSyntax): declaration is RoleSyntax {
  return roleKinds.has(declaration.kind);
}

/** The keywords that start declarations, for messages. Unlike the grammar's list, this one doesn't load chevrotain. */
export const declarationWords = [
  "include",
  "let",
  "cluster",
  "group",
  "node",
  "ensemble",
  "masters",
  "agents",
  "framework",
  "client",
] as const;

export const sectionWords = [
  "versions",
  "service",
  "environment",
  "jvm",
  "backup",
  "software",
  "certificates",
  "ssh",
  "resources",
  "attributes",
  "kerberos",
  "peer_users",
  "users",
] as const;

/** The setting whose value is a term of a selector, or a list of terms. */
export const selectorSetting = "observers";

/** The words that can precede a declaration. */
export const modifierWords = ["amend", "drop"] as const;
