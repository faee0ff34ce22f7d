// Searches every state of a membership change for a lost write: every order of nodes, every moment and quorum of one write, and
// every quorum that could serve afterward. step-model.ts has the rules and their assumptions.
import type { State, StepModel } from "./step-model.ts";

export interface SearchResult {
  readonly states: number;
  /** The first loss that the search found. The search ends there. */
  readonly loss: string | undefined;
  /** Whether the search reached the end of the change. If the steps got stuck earlier, the absence of a loss proves nothing. */
  readonly finishes: boolean;
}

/** The search is breadth-first, so it reports one of the earliest losses. */
export function search(model: StepModel, beginnings: readonly State[]): SearchResult {
  const states = new Map(beginnings.map((state) => [keyOf(state), state]));
  let finishes = false;
  // The loop also visits the states that it adds.
  for (const state of states.values()) {
    const loss = model.lossIn(state);
    if (loss !== undefined) return { states: states.size, loss, finishes };
    finishes ||= model.isFinal(state);
    for (const next of model.successors(state)) states.set(keyOf(next), next);
  }
  return { states: states.size, loss: undefined, finishes };
}

function keyOf({ index, done, permitted, holders, unchecked }: State): string {
  return `${index} ${done} ${permitted} ${holders} ${unchecked}`;
}
