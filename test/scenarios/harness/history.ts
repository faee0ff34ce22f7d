// Records what the client has sent and what was acknowledged, and compares that with a server's copy of the data.
import type { Copy } from "../scripts/inspect.ts";
import { branches, fillBranch } from "../scripts/large-tree.ts";
import { errorCodes, type Operation, type Znode } from "../scripts/session.ts";
import type { Event } from "../scripts/write.ts";

interface Request {
  readonly operations: readonly Operation[];
  readonly marker?: string;
  isAcknowledged: boolean;
}

/** What is wrong with each znode, by path. */
export type Faults = Map<string, string>;

export interface History {
  record(event: Event): void;
  /** The markers of the acknowledged rounds, oldest first. */
  readonly markers: readonly string[];
  acknowledgedRequests(): number;
  /** The znodes to read: all that the client has written, and a sample of the large tree. */
  paths(): string[];
  /** After a restore, each session only needs the writes up to its last marker in the copy. */
  faultsIn(copy: Copy, wasRestored: boolean): Faults;
}

const largeTree = branches.flatMap(fillBranch);
const sampleOfTree = largeTree.filter((_, index) => index % 20 === 0);

/** The client only sends requests that the earlier ones make valid, so these errors show that a server has wrong data. */
const impossibleErrors = new Set(Object.values(errorCodes));

export function createHistory(): History {
  const sessions: Request[][] = [];
  const markers: string[] = [];
  const rejections: Faults = new Map();

  function record(event: Event): void {
    const latest = sessions.at(-1)?.at(-1);
    if (event.kind === "session") sessions.push([]);
    else if (event.kind === "sent") sessions.at(-1)?.push({ ...event, isAcknowledged: false });
    else if (latest === undefined) throw new Error("a reply without a request");
    else if (event.kind === "acknowledged") {
      latest.isAcknowledged = true;
      if (latest.marker !== undefined) markers.push(latest.marker);
    } else if (impossibleErrors.has(event.code))
      rejections.set(latest.operations[0]?.path ?? "", `a write was rejected with error ${event.code}`);
  }

  function faultsIn({ znodes, listed }: Copy, wasRestored: boolean): Faults {
    const faults = new Map(rejections);
    const compare = (path: string, allowed: readonly State[]): void => {
      const found = describe(znodes[path]);
      const expected = allowed.map(describe);
      if (!expected.includes(found)) faults.set(path, `${found}, instead of ${expected.join(" or ")}`);
    };
    for (const requests of sessions) {
      const last = wasRestored
        ? requests.findLastIndex(({ marker }) => marker !== undefined && znodes[`/${marker}`] !== errorCodes.noNode)
        : requests.findLastIndex(({ isAcknowledged }) => isAcknowledged);
      for (const [path, allowed] of allowedStates(requests, last)) compare(path, allowed);
    }
    for (const { path, value, owner } of sampleOfTree) compare(path, [{ value, owner }]);
    const present = new Set([...listed, ...branches]);
    for (const { path } of largeTree) if (!present.has(path)) faults.set(path, "missing from the large tree");
    return faults;
  }

  return {
    record,
    markers,
    acknowledgedRequests: () => sessions.flat().filter(({ isAcknowledged }) => isAcknowledged).length,
    paths() {
      const written = sessions.flat().flatMap(({ operations }) => operations);
      return [...new Set([...written, ...sampleOfTree].map(({ path }) => path))];
    },
    faultsIn,
  };
}

/** A znode, or the error that reading it returns. */
type State = Znode | number;

/** The states that each znode of a session may have, if the requests after the index `last` may or may not have been applied. */
function allowedStates(requests: readonly Request[], last: number): Map<string, State[]> {
  const allowed = new Map<string, State[]>();
  const ephemeral: string[] = [];
  for (const [index, { operations }] of requests.entries()) {
    for (const operation of operations) {
      const before = allowed.get(operation.path) ?? [errorCodes.noNode];
      const after = stateAfter(operation, before.at(-1));
      allowed.set(operation.path, index <= last ? [after] : [...before, after]);
      if (operation.kind === "create" && operation.isEphemeral === true) ephemeral.push(operation.path);
    }
  }
  // The session may have expired.
  for (const path of ephemeral) allowed.get(path)?.push(errorCodes.noNode);
  return allowed;
}

function stateAfter(operation: Operation, before: State | undefined): State {
  if (operation.kind === "create") return { value: operation.value, owner: operation.owner };
  if (operation.kind === "delete" || typeof before !== "object") return errorCodes.noNode;
  return operation.kind === "setData" ? { ...before, value: operation.value } : { ...before, owner: operation.owner };
}

function describe(state: State | undefined): string {
  if (state === undefined) return "not read";
  if (state === errorCodes.noNode) return "missing";
  return typeof state === "number" ? `unreadable (error ${state})` : `"${state.value}" of "${state.owner}"`;
}
