// Lists what each function of a shell file does with variables, and which commands it runs.
import { parse, type Command, type For, type SyntaxNode } from "unbash";

export interface Access {
  readonly kind: "read" | "write" | "local";
  readonly name: string;
  readonly scope: Scope;
}

export interface Call {
  readonly kind: "call";
  readonly words: readonly string[];
  /** The assignments that apply only to this command. */
  readonly prefix: readonly Access[];
}

/** A function, or the top level of a file, whose name is empty. Its events are in source order. */
export interface Scope {
  readonly name: string;
  readonly file: string;
  /** The function's body is a subshell, which is how POSIX sh makes variables local. */
  readonly isSubshell: boolean;
  readonly events: (Access | Call)[];
}

interface Context {
  readonly scope: Scope;
  readonly scopes: Scope[];
  readonly loop?: For;
}

/** The other names in capitals belong to the shell or to programs. */
const ownName = /^(?:[a-z]|MESOSC_)\w*$/;

export function scopesOf(file: string, source: string): readonly Scope[] {
  const scope: Scope = { name: "", file, isSubshell: false, events: [] };
  const scopes = [scope];
  // The parser's nodes are lazy, and serializing them expands all of them.
  visitAll(JSON.parse(JSON.stringify(parse(source))), { scope, scopes });
  return scopes;
}

function record(kind: Access["kind"], name: string, { scope }: Context): void {
  if (ownName.test(name)) scope.events.push({ kind, name, scope });
}

function visitAll(value: unknown, context: Context): void {
  if (typeof value !== "object" || value === null) return;
  if ("errors" in value) throw new Error(`${context.scope.file}: ${JSON.stringify(value.errors)}`);
  if ("type" in value) visit(value as SyntaxNode, context);
  else for (const child of Object.values(value)) visitAll(child, context);
}

function visit(node: SyntaxNode, context: Context): void {
  if (node.type === "Function") {
    const scope: Scope = {
      name: node.name.value,
      file: context.scope.file,
      isSubshell: node.body.type === "Subshell",
      events: [],
    };
    context.scopes.push(scope);
    visit(node.body, { ...context, scope });
  } else if (node.type === "For") {
    visitAll(node.wordlist, context);
    record("write", node.name.value, context);
    visit(node.body, { ...context, loop: node });
  } else if (node.type === "Command") {
    visitCommand(node, context);
  } else {
    for (const name of namesReadBy(node, context.loop)) record("read", name, context);
    visitAll(Object.values(node), context);
    record("write", nameWrittenBy(node), context);
  }
}

function namesReadBy(node: SyntaxNode, loop: For | undefined): readonly string[] {
  if (node.type === "SimpleExpansion") return [node.text.slice(1)];
  if (node.type === "ArithmeticWord" && node.parts === undefined) return namesIn(node.value);
  if (node.type === "Slice") return [...namesIn(node.offset.text), ...namesIn(node.length?.text)];
  if (node.type === "Assignment") return [...(node.append === true ? [node.name] : []), ...namesIn(node.index?.text)];
  if (node.type !== "ParameterExpansion") return [];
  // Indirect references are followed only in the form `for key in a b; do … ${!key}`.
  const indirect = node.prefix === "!" && loop?.name.value === node.parameter ? (loop.wordlist ?? []) : [];
  return [node.parameter, ...namesIn(node.index?.text), ...indirect.map(({ value }) => value)];
}

function namesIn(arithmetic = ""): readonly string[] {
  return arithmetic.match(/\w+/g) ?? [];
}

function nameWrittenBy(node: SyntaxNode): string {
  if (node.type === "FileDescriptorVariable") return node.name;
  if (node.type === "ParameterExpansion" && /^:?=$/.test(node.operation?.operator ?? "")) return node.parameter;
  let target: SyntaxNode | undefined;
  if (node.type === "ArithmeticBinary" && /^(?:[-+*/%&|^]|<<|>>)?=$/.test(node.operator)) target = node.left;
  if (node.type === "ArithmeticUnary" && ["++", "--"].includes(node.operator)) target = node.operand;
  return target?.type === "ArithmeticWord" ? target.value : "";
}

function visitCommand({ name: command, prefix, suffix }: Command, context: Context): void {
  const { scope } = context;
  const temporary: Access[] = [];
  for (const node of prefix) {
    visit(node, context);
    // A default, `a=${a:-1}`, doesn't supply the variable.
    if (node.type !== "Assignment" || node.text.startsWith(`${node.name}=\${${node.name}:-`)) continue;
    if (command === undefined) record("write", node.name, context);
    else temporary.push({ kind: "write", name: node.name, scope });
  }
  visitAll([command, suffix], context);
  if (command === undefined) return;
  const operands = suffix.flatMap((node) => (node.type === "Word" ? [node.value] : []));
  const assigned = suffix.flatMap((node) => (node.type === "Assignment" ? [node.name] : []));
  if (command.value === "local") for (const name of [...operands, ...assigned]) record("local", name, context);
  for (const name of [...assigned, ...outputsOf(command.value, operands)]) record("write", name, context);
  scope.events.push({ kind: "call", words: [command.value, ...operands], prefix: temporary });
}

function outputsOf(command: string, operands: readonly string[]): readonly string[] {
  if (["read", "mapfile", "readarray"].includes(command)) return operands;
  return command === "printf" && operands[0] === "-v" ? operands.slice(1, 2) : [];
}
