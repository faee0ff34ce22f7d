// Determines how long an assignment is certain if it follows `&&`, `||` or `|`, or is in a subshell.

/** The whole script, `{ … }` or `( … )`. */
interface Group {
  /** The number of assignments before the group. */
  readonly start: number;
  /** The operator on which the current command depends, and the number of assignments before that operator. */
  condition?: { readonly operator: string; readonly start: number } | undefined;
}

const conditionalOperators = new Set(["&&", "||", "|"]);

/** In `x && A=2 && first $A; second $A`, the value of `A` is certain for `first`. At the `;`, it is passed to `forget`. */
export class AssignmentLifetimes {
  /** The names of the assigned variables that are still certain, in the order of their assignments. */
  readonly #names: string[] = [];
  readonly #script: Group = { start: 0 };
  readonly #openGroups: Group[] = [];
  readonly #forget: (name: string) => void;

  constructor(forget: (name: string) => void) {
    this.#forget = forget;
  }

  add(name: string): void {
    this.#names.push(name);
  }

  /** Follows a brace, a parenthesis or the separator after a command. */
  follow(token: string): void {
    if (token === "{" || token === "(") {
      this.#openGroups.push({ start: this.#names.length });
      return;
    }
    const group = this.#openGroups.at(-1) ?? this.#script;
    // A command after a further `&&` runs only if the earlier ones have run.
    if (token === "&&" && group.condition?.operator === "&&") return;
    if (group.condition !== undefined) this.#forgetSince(group.condition.start);
    group.condition = conditionalOperators.has(token) ? { operator: token, start: this.#names.length } : undefined;

    if (token === "}" || token === ")") this.#openGroups.pop();
    const endsSubshell = token === ")" && group !== this.#script;
    if (endsSubshell) this.#forgetSince(group.start);
  }

  #forgetSince(start: number): void {
    for (const name of this.#names.splice(start)) this.#forget(name);
  }
}
