// Finds the documented messages that log lines contain literally.
import type { MessageFacts } from "../../compiler/catalog/message.ts";
import type { DaemonTarget } from "../../compiler/targets/target.ts";
import { groupBy } from "../../support/group-by.ts";

/** A message and the daemon or client that prints it. */
export interface LogMessage {
  readonly daemon: Pick<DaemonTarget, "name" | "title" | "inLogs">;
  readonly facts: MessageFacts;
}

/** The message in the first line that has one, if it matches literally: a similar message is no evidence of a cause. */
export function firstKnownMessage(
  lines: readonly string[],
  daemon: DaemonTarget,
): { readonly line: string; readonly facts: MessageFacts } | undefined {
  const text = lines.join("\n");
  const possible = all([daemon]).filter(({ facts }) => facts.clues === undefined || hasClue(facts, text));
  const found = lines.flatMap((line) => {
    const literal = possible.filter(({ facts }) => contains(line, facts.text));
    const longestFirst = literal.toSorted((left, right) => right.facts.text.length - left.facts.text.length);
    return likelyCauses(longestFirst, text).flatMap(({ facts }) => (facts.inconclusive ? [] : { line, facts }));
  });
  const specific = found.filter(({ facts }) => facts.general === undefined);
  return specific.find(({ facts }) => facts.help !== undefined) ?? specific[0] ?? found[0];
}

/** The remedy in complete sentences, without the final period. Only evidence about the data justifies its `recovery`. */
export function remedyIn({ help, codes: [code] = [] }: MessageFacts): string | undefined {
  return help ?? (code === undefined ? undefined : `See \`mesosc explain ${code}\``);
}

/** For each message, the cause that the surrounding text points to. Otherwise all causes, with the general ones first. */
export function likelyCauses(messages: readonly LogMessage[], text: string): readonly LogMessage[] {
  return [...groupBy(messages, ({ facts }) => facts.text).values()].flatMap((causes) => {
    const indicated = causes.find(({ facts }) => hasClue(facts, text));
    if (indicated !== undefined) return [indicated];
    return causes.toSorted((left, right) => Number("clues" in left.facts) - Number("clues" in right.facts));
  });
}

function hasClue({ clues = [] }: MessageFacts, text: string): boolean {
  const isPresent = (part: string): boolean => text.includes(part) || text.replaceAll(/\d/g, "#").includes(part);
  return clues.some((clue) => clue.split("…").every((part) => isPresent(part.trim())));
}

export function all(daemons: Iterable<DaemonTarget>): LogMessage[] {
  return [...daemons].flatMap((daemon) => daemon.messages.map((facts) => ({ daemon, facts })));
}

/** Whether the line contains the whole message. `…` in the message is a wildcard. */
export function contains(line: string, message: string): boolean {
  const parts = message.split("…").map((part) => part.trim());
  // Very short messages would match unrelated lines.
  if (parts.join("").length < 10) return false;
  let at = 0;
  return parts.every((part) => {
    const found = line.indexOf(part, at);
    at = found + part.length;
    return found >= 0;
  });
}
