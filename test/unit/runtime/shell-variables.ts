// Derives the declarations that the files of a script need. Shell variables have dynamic scope, so this follows the calls.
import { groupBy } from "../../../src/support/group-by.ts";
import type { Access, Call, Scope } from "./shell-scopes.ts";

const keywords = ["environment", "reads", "sets", "internal"] as const;

export interface Declaration {
  readonly file: string;
  readonly keyword: (typeof keywords)[number];
  readonly name: string;
}

/** The accesses that refer to one variable. */
type Variable = Access[];

/** Finds the `local` or the command prefix that each access refers to. */
class Resolver {
  readonly variables: Variable[] = [];
  readonly called = new Set<Scope>();
  readonly #free = new Map<Scope, Set<Access>>();
  readonly #locals = new Map<Scope, Map<string, Variable>>();
  readonly #functions: ReadonlyMap<string, Scope>;

  constructor(functions: readonly Scope[]) {
    this.#functions = new Map(functions.map((scope) => [scope.name, scope]));
  }

  /** The accesses of a scope and of its callees that refer to a caller's variables, or to global ones. */
  freeIn(scope: Scope): ReadonlySet<Access> {
    const known = this.#free.get(scope);
    if (known !== undefined) return known;
    const free = new Set<Access>();
    const locals = new Map<string, Variable>();
    this.#free.set(scope, free);
    this.#locals.set(scope, locals);
    for (const access of scope.events.flatMap((event) => (event.kind === "call" ? this.#freeInCall(event) : [event]))) {
      const declares = access.kind === "local" || (access.kind === "write" && scope.isSubshell);
      const local = locals.get(access.name);
      if (local !== undefined) local.push(access);
      else if (declares) locals.set(access.name, [access]);
      else free.add(access);
    }
    this.variables.push(...locals.values());
    return free;
  }

  #freeInCall({ words, prefix }: Call, accesses = this.#freeInCommand(words)): readonly Access[] {
    const temporary = new Map(prefix.map((access) => [access.name, [access]]));
    this.variables.push(...temporary.values());
    return bind(accesses, temporary);
  }

  #freeInCommand([command = "", ...operands]: readonly string[]): readonly Access[] {
    if (command === "trap") return this.#freeInCommand(operands);
    return this.#functionsFor(command).flatMap((callee) => {
      this.called.add(callee);
      const own = [...this.freeIn(callee)];
      const callback = operands.findIndex((word) => this.#functions.has(word));
      if (callback < 0 || this.#callsOfArguments(callee).length === 0) return own;
      return [...own, ...this.#freeInCallback(callee, this.#freeInCommand(operands.slice(callback)))];
    });
  }

  /** `test_$2` can be any function with that prefix. */
  #functionsFor(command: string): readonly Scope[] {
    const prefix = /^\w+(?=\$)/.exec(command)?.[0];
    return [...this.#functions.values()].filter(({ name }) =>
      prefix === undefined ? name === command : name.startsWith(prefix),
    );
  }

  /** A callback runs inside the function that it is passed to, so it can refer to that function's variables. */
  #freeInCallback(runner: Scope | undefined, accesses: readonly Access[]): readonly Access[] {
    if (runner === undefined) return accesses;
    const free = this.#callsOfArguments(runner).flatMap((call) =>
      this.#freeInCall(call, this.#freeInCallback(this.#functions.get(call.words[0] ?? ""), accesses)),
    );
    return bind(free, this.#locals.get(runner));
  }

  /** The calls with which a function runs its arguments: directly, by forwarding them, or by storing one in `action`. */
  #callsOfArguments(scope: Scope): readonly Call[] {
    const storesAction = scope.events.some((event) => event.kind === "write" && event.name === "action");
    const calls = scope.events.filter((event) => event.kind === "call");
    return calls.filter(({ words: [command = "", ...operands] }) => {
      const callee = this.#functions.get(command);
      if (callee === undefined) return /^\$\{?[@\d]/.test(command);
      const forwards = storesAction || operands.some((word) => /^\$\{?@/.test(word));
      return forwards && callee !== scope && this.#callsOfArguments(callee).length > 0;
    });
  }
}

/** Adds accesses to the variables with their names, and returns the others. */
function bind(accesses: readonly Access[], variables?: ReadonlyMap<string, Variable>): readonly Access[] {
  for (const access of accesses) variables?.get(access.name)?.push(access);
  return accesses.filter(({ name }) => variables?.has(name) !== true);
}

/** Each script is the scopes of all its files, including its generated values. The result can have duplicates. */
export function requiredDeclarations(scripts: readonly (readonly Scope[])[]): readonly Declaration[] {
  const all = scripts.flatMap(declarationsOfScript);
  const outputs = new Set(all.filter(({ keyword }) => keyword === "sets").map(({ file, name }) => `${file} ${name}`));
  return all.filter(({ file, keyword, name }) => keyword !== "internal" || !outputs.has(`${file} ${name}`));
}

/** The `local` variables that another function uses, as `FUNCTION: NAME`. */
export function sharedLocals(scopes: readonly Scope[]): readonly string[] {
  const functions = scopes.filter(({ name }) => name !== "");
  const resolver = new Resolver(functions);
  for (const scope of functions) resolver.freeIn(scope);
  const shared = resolver.variables.flatMap(([declaration, ...uses]) =>
    declaration?.kind === "local" && uses.some(({ scope }) => scope !== declaration.scope) ? [declaration] : [],
  );
  return [...new Set(shared.map(({ scope, name }) => `${scope.name}: ${name}`))].toSorted();
}

function declarationsOfScript(scopes: readonly Scope[]): readonly Declaration[] {
  const functions = scopes.filter(({ name }) => name !== "");
  const resolver = new Resolver(functions);
  const topLevel = scopes.flatMap((scope) => (scope.name === "" ? [...resolver.freeIn(scope)] : []));
  const escaping = functions.flatMap((scope) => [...resolver.freeIn(scope)].filter(({ kind }) => kind === "write"));
  // Outside the library, a function without a caller is a command. Each command is a process with its own global variables.
  const commands = functions.filter((scope) => !resolver.called.has(scope) && !scope.file.startsWith("lib/"));
  const processes = [topLevel, ...commands.map((scope) => [...topLevel, ...resolver.freeIn(scope)])];
  const globals = processes.flatMap((accesses) => [...groupBy(accesses, ({ name }) => name).values()]);
  return [...[...resolver.variables, ...globals].flatMap(declarationsOfVariable), ...declare("internal", escaping)];
}

function declarationsOfVariable(variable: readonly Access[]): readonly Declaration[] {
  const accesses = [...new Set(variable)];
  const reads = accesses.filter(({ kind }) => kind === "read");
  const writes = accesses.filter(({ kind }) => kind === "write");
  if (writes.length === 0) return declare("environment", reads);
  return [...declare("reads", acrossFiles(reads, writes)), ...declare("sets", acrossFiles(writes, reads))];
}

function acrossFiles(accesses: readonly Access[], others: readonly Access[]): readonly Access[] {
  return accesses.filter(({ scope }) => others.some((other) => other.scope.file !== scope.file));
}

function declare(keyword: Declaration["keyword"], accesses: readonly Access[]): readonly Declaration[] {
  return accesses.map(({ scope, name }) => ({ file: scope.file, keyword, name }));
}

export function writtenDeclarations(file: string, source: string): readonly Declaration[] {
  return [...source.matchAll(/^#: (.*)$/gm)].flatMap(([, line = ""]) => {
    const [first, ...names] = line.split(/ +/);
    const keyword = keywords.find((each) => each === first);
    if (keyword === undefined) throw new Error(`${file}: unknown declaration: ${line}`);
    return names.map((name) => ({ file, keyword, name }));
  });
}
