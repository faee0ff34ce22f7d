// Links the effective words and variables of a service to the records of where they are written.
import { groupBy } from "../../../support/group-by.ts";
import { parseAssignment, setting, toText, type TracedSetting, type Traced } from "./traced.ts";

/** What the reader of a service or a script has recorded. */
export interface TracedCommands {
  /** In the same order as the plain commands. */
  readonly commands: readonly (readonly Traced[])[];
  /** In the order in which they take effect. */
  readonly variables: readonly TracedSetting[];
  /** The variables that a container's image doesn't read. */
  readonly ignored?: readonly TracedSetting[];
  /** The directives of a unit, or the keys of a Compose service. */
  readonly keys?: readonly TracedSetting[];
}

/** Returns the last assignment that gives each variable its effective value. Without one, the variable has no position. */
export function traceVariables(
  effective: ReadonlyMap<string, string>,
  assignments: readonly TracedSetting[],
): Map<string, TracedSetting> {
  const variables = new Map<string, TracedSetting>();
  for (const [name, value] of effective) variables.set(name, setting("variable", name, value));
  for (const each of assignments) {
    const { text: name } = each.origin.name;
    if (effective.get(name) === each.text) variables.set(name, each);
  }
  return variables;
}

/** Returns the written word for each effective word. Equal words are paired from the end, where a daemon's arguments are. */
export function traceWords(effective: readonly string[], traced: readonly Traced[]): readonly Traced[] {
  const unpaired: ReadonlyMap<string, Traced[]> = new Map(
    Array.from(groupBy(traced, toText), ([text, same]) => [text, [...same]]),
  );
  return effective
    .toReversed()
    .map((text) => unpaired.get(text)?.pop() ?? { text })
    .reverse();
}

/** The words that have the form `NAME=value`, as after `env`. */
export function parseAssignments(words: readonly Traced[]): readonly TracedSetting[] {
  return words.flatMap((word) => (/^\w+=/.test(word.text) ? (parseAssignment(word) ?? []) : []));
}
