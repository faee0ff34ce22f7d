// Renders templates, which only have values, `each`, `if` and `unless`. The values are already quoted.
// Only its parser: to load the rest would slow every start.
import { parse as parseHandlebars } from "handlebars/dist/cjs/handlebars/compiler/base.js";
import { memoize } from "../../support/memoize.ts";
import type { Template } from "./target.ts";

/** What a template sees. */
export type View = string | boolean | readonly View[] | { readonly [name: string]: View };

type Values = Readonly<Record<string, View>>;

/** Throws if the template asks for a name that is missing from `values`. Handlebars would treat it as false in `{{#if}}`. */
export function render(template: Template, values: Values): string {
  const renderer = rendererOf(template);
  const key = JSON.stringify(values);
  if (renderer.latest?.values !== key) renderer.latest = { values: key, text: renderer.print([values]) };
  return renderer.latest.text;
}

/** The names that a template uses, or a syntax error with its zero-based line and column. */
export type ParsedTemplate =
  | { readonly names: readonly string[] }
  | { readonly problem: string; readonly line: number; readonly column: number };

export function parseTemplate(template: Template): ParsedTemplate {
  try {
    return { names: templateNames(template) };
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error;
    return { problem: error.message, line: error.line, column: error.column };
  }
}

/**
 * The names that a template uses, sorted: `port`, `servers[].host` for a field of a list's items, `servers[]` for the items
 * themselves. Throws a `TemplateError` if the template is invalid.
 */
export function templateNames(template: Template): readonly string[] {
  return [...rendererOf(template).names].sort();
}

class TemplateError extends Error {
  readonly line: number;
  readonly column: number;

  /** `line` and `column` are zero-based. */
  constructor(message: string, line: number, column: number) {
    super(message);
    this.line = line;
    this.column = column;
  }
}

/** What Handlebars makes of a template. Its own types have no optional parts. */
interface Body {
  readonly body: readonly Statement[];
  readonly blockParams?: readonly string[];
}

interface Part {
  readonly type: string;
  readonly loc: { readonly start: { readonly line: number; readonly column: number } };
}

interface Path extends Part {
  readonly original: string;
  /** Whether it starts with `@`. */
  readonly data: boolean;
  /** How often it has `../`. */
  readonly depth: number;
  readonly parts: readonly string[];
}

interface Statement extends Part {
  /** The text outside of `{{…}}`. */
  readonly value?: string;
  readonly path: Path;
  readonly params: readonly Path[];
  readonly hash?: object;
  readonly program?: Body;
  readonly inverse?: Body;
}

/** Prints with the values of the enclosing `{{#each}}` items, innermost first. */
type Print = (scopes: readonly View[]) => string;

interface Renderer {
  readonly names: ReadonlySet<string>;
  readonly print: Print;
  /** Most nodes have the same files as the node before them. Without this, a compile takes an eighth more CPU time. */
  latest?: { readonly values: string; readonly text: string };
}

/** Handlebars itself would compile a template to a function from text, which web pages can forbid. */
const rendererOf = memoize(({ name: file, text }: Template): Renderer => {
  const names = new Set<string>();

  /** `lists` are those of the enclosing `{{#each}}`, innermost first: `servers[]`. */
  function readBody(program: Body | undefined, lists: readonly string[]): Print {
    const parts = program?.body.map((statement) => readStatement(statement, lists)) ?? [];
    return (scopes) => parts.map((print) => print(scopes)).join("");
  }

  function readStatement(statement: Statement, lists: readonly string[]): Print {
    const { type, value: text = "", path, params, hash } = statement;
    if (type === "BlockStatement") return readBlock(statement, lists);
    if (type === "ContentStatement" || type === "CommentStatement")
      return () => (type === "ContentStatement" ? text : "");
    if (type !== "MustacheStatement") reject(statement, type);
    if (params.length > 0 || hash !== undefined) reject(statement, "a helper");
    const { valueIn } = readPath(path, lists);
    return (scopes) => {
      const value = valueIn(scopes);
      return typeof value === "string" ? value : JSON.stringify(value);
    };
  }

  function readBlock(block: Statement, lists: readonly string[]): Print {
    const { hash, program, inverse, params } = block;
    const helper = block.path.original;
    const [argument] = params;
    if (argument === undefined || params.length > 1 || !["each", "if", "unless"].includes(helper))
      reject(block, `{{#${helper}}}`);
    if (hash !== undefined || program?.blockParams !== undefined) reject(block, `{{#${helper} …}} with options`);
    const { name, valueIn } = readPath(argument, lists);
    const body = readBody(program, helper === "each" ? [`${name}[]`, ...lists] : lists);
    const otherwise = readBody(inverse, lists);
    return (scopes) => {
      const value = valueIn(scopes);
      if (isEmpty(value) !== (helper === "unless")) return otherwise(scopes);
      return helper === "each" && isList(value) ? value.map((item) => body([item, ...scopes])).join("") : body(scopes);
    };
  }

  function readPath(path: Path, lists: readonly string[]) {
    const { type, data, depth, parts, original } = path;
    if (type !== "PathExpression") reject(path, type);
    const name = [...lists.slice(depth, depth + 1), ...parts].join(".");
    if (data || depth > lists.length || name === "") reject(path, `{{${original}}}`);
    names.add(name);
    const valueIn = (scopes: readonly View[]): View => {
      const value = parts.reduce(fieldOf, scopes[depth]);
      if (value === undefined) throw new Error(`${file} uses ${name}, which its view does not define`);
      return value;
    };
    return { name, valueIn };
  }

  return { print: readBody(parse(text), []), names };
});

function parse(text: string): Body {
  try {
    return parseHandlebars(text) as Body;
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    // Syntax errors start with `Parse error on line 3`, other errors end with ` - 3:4`.
    const [, line = "1"] = /^Parse error on line (\d+)/.exec(message) ?? / - (\d+):\d+$/.exec(message) ?? [];
    throw new TemplateError(`invalid template: ${message.split("\n").at(-1) ?? ""}`, Number(line) - 1, 0);
  }
}

function reject({ loc }: Part, what: string): never {
  const message = `templates cannot use ${what}, only values, {{#each}}, {{#if}} and {{#unless}}`;
  throw new TemplateError(message, loc.start.line - 1, loc.start.column);
}

/** Values that a program does not have are `false`. */
function fieldOf(value: View | undefined, name: string): View | undefined {
  if (typeof value !== "object" || isList(value)) return value === false ? value : undefined;
  return Object.hasOwn(value, name) ? value[name] : undefined;
}

function isEmpty(value: View): boolean {
  return value === false || value === "" || (isList(value) && value.length === 0);
}

function isList(value: View): value is readonly View[] {
  return Array.isArray(value);
}
