// The znodes that make a snapshot take a moment. A snapshot isn't atomic, so the client's writes then fall into it.
import type { Operation } from "./session.ts";

export const treeRoot = "/tree";

/** The client spreads its own znodes over these parents too. */
export const branches = Array.from({ length: 40 }, (_, index) => `${treeRoot}/b${index}`);

/** The creation of a branch and its 500 children, which never change. */
export function fillBranch(branch: string): (Operation & { readonly kind: "create" })[] {
  const paths = [branch, ...Array.from({ length: 500 }, (_, index) => `${branch}/n${index}`)];
  return paths.map((path) => ({ kind: "create", path, value: path.padEnd(200, "."), owner: "tree" }));
}
