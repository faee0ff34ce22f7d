// Compiles templates with Handlebars, and restricts them to values, `each`, `if` and `unless`.
// The bundles load this module only for users' templates: scripts/templates.ts precompiles the built-in ones.
import Handlebars from "handlebars";
import { memoize } from "../../support/memoize.ts";
import type { Template } from "./target.ts";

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
export const templateNames = memoize((template: Template): readonly string[] => [...prepare(template).names].sort());

/** The result needs the helpers of render.ts. Throws a `TemplateError` if the template is invalid. */
export function compileTemplate(template: Template): Handlebars.TemplateDelegate {
  return Handlebars.compile(prepare(template).tree, compileOptions());
}

/** The JavaScript source of an argument for `Handlebars.template`, which then returns the same as `compileTemplate`. */
export function precompileTemplate(template: Template): string {
  return Handlebars.precompile(prepare(template).tree, compileOptions()) as string;
}

function compileOptions(): CompileOptions {
  const knownHelpers = { print: true, condition: true, items: true };
  return { noEscape: true, data: false, knownHelpers, knownHelpersOnly: true };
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

/** Validates a template, collects its names, and wraps each value in a helper call: `{{port}}` becomes `{{print port "port"}}`. */
function prepare({ text }: Template): { readonly tree: hbs.AST.Program; readonly names: ReadonlySet<string> } {
  const names = new Set<string>();

  /** `lists` are those of the enclosing `{{#each}}` blocks, innermost first: `servers[]`. */
  function visitBody(program: hbs.AST.Program | undefined, lists: readonly string[]): void {
    for (const statement of program?.body ?? []) {
      const { type } = statement;
      if (type === "BlockStatement") visitBlock(statement as hbs.AST.BlockStatement, lists);
      else if (type === "MustacheStatement") visitValue(statement as hbs.AST.MustacheStatement, lists);
      else if (type !== "ContentStatement" && type !== "CommentStatement") reject(statement, type);
    }
  }

  function visitValue(statement: hbs.AST.MustacheStatement, lists: readonly string[]): void {
    const { path, params } = statement;
    // Handlebars' types omit that some properties are optional.
    const { hash } = statement as Partial<hbs.AST.MustacheStatement>;
    if (params.length > 0 || hash !== undefined) reject(statement, "a helper");
    Object.assign(statement, helperCall("print", path, addName(path, lists)));
  }

  function visitBlock(block: hbs.AST.BlockStatement, lists: readonly string[]): void {
    const { params } = block;
    const { hash, program, inverse } = block as Partial<hbs.AST.BlockStatement>;
    const helper = block.path.original;
    const [argument] = params;
    if (argument === undefined || params.length > 1 || !["each", "if", "unless"].includes(helper))
      reject(block, `{{#${helper}}}`);
    if (hash !== undefined || program?.blockParams !== undefined) reject(block, `{{#${helper} …}} with options`);
    const name = addName(argument, lists);
    const call = helperCall(helper === "each" ? "items" : "condition", argument, name);
    block.params = [{ type: "SubExpression", loc: argument.loc, ...call }];
    visitBody(program, helper === "each" ? [`${name}[]`, ...lists] : lists);
    visitBody(inverse, lists);
  }

  function addName(expression: hbs.AST.Expression, lists: readonly string[]): string {
    if (expression.type !== "PathExpression") reject(expression, expression.type);
    const { data, depth, parts, original } = expression as hbs.AST.PathExpression;
    const name = [...lists.slice(depth, depth + 1), ...parts].join(".");
    if (data || depth > lists.length || name === "") reject(expression, `{{${original}}}`);
    names.add(name);
    return name;
  }

  const tree = parse(text);
  visitBody(tree, []);
  return { tree, names };
}

function helperCall(helper: string, value: hbs.AST.Expression, name: string) {
  const { loc } = value;
  return {
    path: { type: "PathExpression", data: false, depth: 0, parts: [helper], original: helper, loc },
    params: [value, { type: "StringLiteral", value: name, original: name, loc }],
  };
}

function parse(text: string): hbs.AST.Program {
  try {
    // Compiling removes the white space around block tags, which must happen only once.
    return Handlebars.parseWithoutProcessing(text);
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    // Syntax errors start with `Parse error on line 3`, other errors end with ` - 3:4`.
    const [, line = "1"] = /^Parse error on line (\d+)/.exec(message) ?? / - (\d+):\d+$/.exec(message) ?? [];
    throw new TemplateError(`invalid template: ${message.split("\n").at(-1) ?? ""}`, Number(line) - 1, 0);
  }
}

function reject({ loc }: hbs.AST.Node, construct: string): never {
  const message = `templates cannot use ${construct}, only values, {{#each}}, {{#if}} and {{#unless}}`;
  throw new TemplateError(message, loc.start.line - 1, loc.start.column);
}
