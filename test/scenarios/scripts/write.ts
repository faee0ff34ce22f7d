// write new|shared PASSWORD SERVER...: the client of the scenarios. It prints an `Event` before and after each request.
//
// It makes ten rounds of writes per second. With `shared`, it only uses ACLs that other znodes already have.
import { setTimeout as sleep } from "node:timers/promises";
import { branches, fillBranch, treeRoot } from "./large-tree.ts";
import { openSession, Rejection, type Operation, type Session } from "./session.ts";

export type Event =
  /** A session writes only its own znodes, and ends at its first failure. So only its last request can be in doubt. */
  | { readonly kind: "session" }
  /** A round ends by creating a child of the root, whose name is the `marker`. */
  | { readonly kind: "sent"; readonly operations: readonly Operation[]; readonly marker?: string }
  | { readonly kind: "acknowledged"; readonly time: number }
  | { readonly kind: "rejected"; readonly code: number };

const [acls, password = "", ...servers] = process.argv.slice(2);
let count = 0;

function print(event: Event): void {
  console.log(JSON.stringify(event));
}

/** Another client may have created the tree, or some of it. */
async function ensureTree(session: Session): Promise<void> {
  if (!(await session.list()).includes(treeRoot.slice(1))) await session.create(treeRoot);
  const existing = (await session.list(treeRoot)).map((name) => `${treeRoot}/${name}`);
  for (const branch of branches) if (!existing.includes(branch)) await session.write(fillBranch(branch));
}

/** The requests of a round, before its marker. `own` has the session's znodes, oldest first. */
function requestsOf(round: number, name: string, own: string[]): Operation[][] {
  const path = `${branches[round % branches.length]}/${name}`;
  const owner = (purpose: string): string => (acls === "new" ? `${name}-${purpose}` : "tree");
  const older = own[Math.floor(own.length / 2)] ?? path;
  own.push(path);
  const changes: (() => Operation[])[] = [
    () => [{ kind: "setData", path: older, value: name }],
    () => [{ kind: "setAcl", path: older, owner: round % 2 === 0 ? "" : owner("changed") }],
    () => [{ kind: "delete", path: own.shift() ?? path }],
    () => [{ kind: "create", path: `${path}-live`, value: name, owner: "tree", isEphemeral: true }],
    () => [
      { kind: "create", path: `${path}-multi`, value: name, owner: owner("multi") },
      { kind: "setData", path: older, value: name },
      { kind: "delete", path: own.shift() ?? path },
    ],
  ];
  return [
    [{ kind: "create", path, value: name, owner: round % 3 === 0 ? "tree" : owner("first") }],
    changes[round % changes.length]?.() ?? [],
    // The server then discards its newest ACL, so a snapshot doesn't show which ID the next one gets.
    [{ kind: "create", path: `${path}-lock`, value: name, owner: owner("lock"), isEphemeral: true }],
    [{ kind: "delete", path: `${path}-lock` }],
  ];
}

async function send(session: Session, operations: readonly Operation[], marker?: string): Promise<void> {
  print({ kind: "sent", operations, ...(marker !== undefined && { marker }) });
  try {
    await session.write(operations);
  } catch (error) {
    if (error instanceof Rejection) print({ kind: "rejected", code: error.code });
    throw error;
  }
  print({ kind: "acknowledged", time: Date.now() });
}

async function writeUntilFailure(server: string): Promise<never> {
  const session = await openSession(server, password);
  await ensureTree(session);
  print({ kind: "session" });
  const own: string[] = [];
  for (;;) {
    // Not a sequential znode: an ensemble that has lost data would reuse its name.
    const name = `write-${process.pid}-${++count}`;
    for (const operations of requestsOf(count, name, own)) await send(session, operations);
    await send(session, [{ kind: "create", path: `/${name}`, value: "", owner: "" }], name);
    await sleep(100);
  }
}

for (;;) {
  for (const server of servers) await writeUntilFailure(server).catch(() => sleep(50));
}
