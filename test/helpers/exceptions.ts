// Exceptions to a property that a test file checks. Each has a reason, and fails once no case needs it.
import { expect, test } from "vitest";

export interface Exceptions<Case> {
  /** Whether an exception applies. Ask only about a case that would otherwise fail. */
  excuse(subject: Case): boolean;
  /** Declares the test for stale entries. It has to be the last of its file, and needs all cases to have run. */
  testAllAreNeeded(): void;
}

/** `entries` maps each reason to the cases that it applies to. */
export function listExceptions<Case>(entries: Readonly<Record<string, (subject: Case) => boolean>>): Exceptions<Case> {
  const unused = new Set(Object.keys(entries));
  return {
    excuse(subject) {
      const reason = Object.keys(entries).find((each) => entries[each]?.(subject));
      if (reason !== undefined) unused.delete(reason);
      return reason !== undefined;
    },
    testAllAreNeeded: () => test("each exception is still needed", () => expect([...unused]).toEqual([])),
  };
}

/** Exceptions for diagnostic codes, by reason. Each code is an entry of its own. */
export function exceptCodes(byReason: Readonly<Record<string, readonly string[]>>): Exceptions<string> {
  const entries = Object.entries(byReason).flatMap(([reason, codes]) =>
    codes.map((code) => [`${code}: ${reason}`, (other: string) => other === code] as const),
  );
  return listExceptions(Object.fromEntries(entries));
}
