// Traverses syntax trees, and finds the syntax node at an offset.
import type { Span } from "../text/source.ts";
import type { FileSyntax, Syntax } from "./syntax.ts";

/** In source order, which is the order of the fields. */
export function childrenOf(syntax: Syntax): readonly Syntax[] {
  if (syntax.kind === "file") return syntax.declarations;
  const children: Syntax[] = [];
  for (const held of Object.values(syntax) as Held[]) for (const child of heldIn(held)) children.push(child);
  return children;
}

export function namedChildren(syntax: Syntax): readonly (readonly [field: string, child: Syntax])[] {
  const fields = Object.entries(syntax) as readonly (readonly [field: string, held: Held])[];
  return fields.flatMap(([field, held]) => heldIn(held).map((child) => [field, child] as const));
}

type Held = Syntax | readonly Syntax[] | Span | string | true | undefined;

function heldIn(held: Held): readonly Syntax[] {
  if (typeof held !== "object") return [];
  return "kind" in held ? [held] : "length" in held ? held : [];
}

/** Calls `enter` for a node and its descendants, parents first. If `enter` returns `"skip"`, the descendants are skipped. */
export function visit(syntax: Syntax, enter: (syntax: Syntax, ancestors: readonly Syntax[]) => unknown): void {
  const ancestors: Syntax[] = [];
  function go(current: Syntax): void {
    if (enter(current, ancestors) === "skip") return;
    ancestors.push(current);
    for (const child of childrenOf(current)) go(child);
    ancestors.pop();
  }
  go(syntax);
}

/**
 * The path from the file to the innermost syntax node at an offset. A node includes its end offset, because the cursor is
 * often right after a word. If two nodes are adjacent, the second one wins.
 */
export function syntaxAt(file: FileSyntax, offset: number): readonly [FileSyntax, ...Syntax[]] {
  const path: [FileSyntax, ...Syntax[]] = [file];
  let current: Syntax | undefined = file;
  while (current !== undefined) {
    current = childrenOf(current).findLast(({ span }) => span.start <= offset && offset <= span.end);
    if (current !== undefined) path.push(current);
  }
  return path;
}
