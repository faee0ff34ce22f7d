// Finds the documented messages that log lines contain literally.
//
// Each daemon's messages.yaml has entries such as this one. A text with several causes has an entry for each:
//
//     { text: "UnknownHostException", clues: ["parseProperties"], cause: "the hostname in … cannot be resolved" }
//
// `MessageFacts` in src/compiler/catalog/message.ts documents the keys.
import type { MessageFacts, Precondition } from "../../compiler/catalog/message.ts";
import { inVersionRange, type Version } from "../../compiler/catalog/version.ts";
import type { DaemonTarget } from "../../compiler/targets/target.ts";
import { groupBy } from "../../support/group-by.ts";

/** A message and the daemon or client that prints it. */
export interface LogMessage {
  readonly daemon: Pick<DaemonTarget, "name" | "title" | "inLogs">;
  readonly facts: MessageFacts;
}

/** Whether each precondition holds. Undefined if that is unknown. */
export type Observations = Readonly<Partial<Record<Precondition, boolean | undefined>>>;

/** What is known besides the log. */
export interface Circumstances {
  readonly version?: Version | undefined;
  /** The exit status. By default, it is read from the lines. */
  readonly status?: number | undefined;
  readonly observed?: Observations;
}

export interface KnownMessage {
  /** Null if only the exit status identifies the message. */
  readonly line: string | null;
  readonly facts: MessageFacts;
}

/** The message in the first line that has one, if it matches literally: a similar message is no evidence of a cause. */
export function firstKnownMessage(
  lines: readonly string[],
  daemon: DaemonTarget,
  circumstances: Circumstances = {},
): KnownMessage | undefined {
  const matches = knownMessages(lines, daemon, circumstances);
  const specific = matches.filter(({ facts }) => facts.general === undefined);
  return specific.find(({ facts }) => facts.help !== undefined) ?? specific[0] ?? matches[0];
}

/** The messages that a line contains, longest first. `context` is searched for clues. `status` and `explain` both start here. */
export function matchLine(line: string, messages: readonly LogMessage[], context = line): readonly LogMessage[] {
  const literal = messages.filter(
    ({ facts }) => contains(line, facts.text) && (facts.needsClue !== true || hasClue(facts, context)),
  );
  const longestFirst = literal.toSorted((left, right) => right.facts.text.length - left.facts.text.length);
  return likelyCauses(longestFirst, context);
}

/** Every message that one of the lines contains, whether or not it shows a cause. */
export function messagesIn(lines: readonly string[], { messages }: DaemonTarget): readonly MessageFacts[] {
  return messages.filter(({ text }) => lines.some((line) => contains(line, text)));
}

/** The message with which the daemon has exited by design, if it has. */
export function exitByDesign(
  lines: readonly string[],
  daemon: DaemonTarget,
  circumstances: Circumstances,
): KnownMessage | undefined {
  return knownMessages(lines, daemon, circumstances).find(({ facts }) => facts.exitsAfter !== undefined);
}

/** In the order of the lines. The message of the exit status comes last. */
function knownMessages(
  lines: readonly string[],
  daemon: DaemonTarget,
  { version, status = statusIn(lines.join("\n")), observed = {} }: Circumstances,
): readonly KnownMessage[] {
  const text = [...lines, status === undefined ? "" : `exit code ${status}`].join("\n");
  const isCurrent = (facts: MessageFacts): boolean => version === undefined || inVersionRange(facts, version);
  const ofStatus = daemon.messages.find((facts) => status !== undefined && facts.status === status && isCurrent(facts));
  // If the exit status identifies a message, a message about a different kind of exit by design isn't the cause. For example, a
  // daemon that crashes also logs that it gives up its leadership.
  const fitsStatus = ({ exitsAfter }: MessageFacts): boolean =>
    ofStatus === undefined || exitsAfter === undefined || exitsAfter === ofStatus.exitsAfter;
  // Unlike a single line that a user has pasted, these lines include the surrounding text, so a missing clue rules a cause out.
  const possible = all([daemon]).filter(
    ({ facts }) => fitsStatus(facts) && (facts.clues === undefined || hasClue(facts, text)),
  );
  const matches = lines.flatMap((line) => {
    const likely = matchLine(line, possible, text).flatMap(({ facts }) => (facts.inconclusive ? [] : facts));
    return [...groupBy(likely, (facts) => facts.text).values()].map((causes) => {
      // The installed version can differ from the declared one, so the version only chooses between causes.
      const current = causes.filter(isCurrent);
      const candidates = current.length > 0 ? current : causes;
      return { line, facts: anyOf(candidates.map((facts) => reconcile(facts, observed))) };
    });
  });
  return ofStatus === undefined ? matches : [...matches, { line: null, facts: ofStatus }];
}

/** The causes that agree with the observations: the message's own, the alternative in its `requires`, or both. */
export function possibleCauses(facts: MessageFacts, observed: Observations = {}): readonly MessageFacts[] {
  const { requires, codes: _codes, recovery: _recovery, prevented: _prevented, ...shared } = facts;
  if (requires === undefined || observed[requires.that] === true) return [facts];
  const alternative = { ...shared, cause: requires.otherwise, help: requires.help };
  return observed[requires.that] === false ? [alternative] : [facts, alternative];
}

/** Lists the possible causes, with the remedy of the last one, which is safe for both. */
function reconcile(facts: MessageFacts, observed: Observations): MessageFacts {
  const causes = possibleCauses(facts, observed);
  return { ...(causes.at(-1) ?? facts), cause: anyOf(causes).cause };
}

/** Lists the causes that nothing distinguishes. */
function anyOf(causes: readonly MessageFacts[]): MessageFacts {
  const [first] = causes;
  if (first !== undefined && causes.every(({ cause }) => cause === first.cause)) return first;
  const text = first?.text ?? "";
  const cause = `one of these: ${causes.map((each, index) => `(${index + 1}) ${each.cause}`).join("; ")}`;
  return { text, cause, help: "For the remedies, pass the error to `mesosc explain`" };
}

/** The exit status in a message of systemd or of a generated SysV script. */
export function statusIn(text: string): number | undefined {
  const [, status] = /(?:code=exited, status=| ended with status )(\d+)/.exec(text) ?? [];
  return status === undefined ? undefined : Number(status);
}

/** The remedy in complete sentences, without the final period. It omits the message's `recovery`, which can delete data. */
export function remedyIn({ help, codes: [code] = [] }: MessageFacts): string | undefined {
  return help ?? (code === undefined ? undefined : `See \`mesosc explain ${code}\``);
}

/** For each message, the cause that the surrounding text points to. Otherwise all causes, beginning with those without clues. */
export function likelyCauses(messages: readonly LogMessage[], text: string): readonly LogMessage[] {
  const evidence = `${text}\nexit code ${statusIn(text) ?? "unknown"}`;
  return [...groupBy(messages, ({ facts }) => facts.text).values()].flatMap((causes) => {
    const indicated = causes.find(({ facts }) => hasClue(facts, evidence));
    if (indicated !== undefined) return [indicated];
    return causes.toSorted((left, right) => Number("clues" in left.facts) - Number("clues" in right.facts));
  });
}

/**
 * Whether the text has one of the clues. In a clue, `…` separates parts that must all be present, and `#` stands for any digit.
 */
export function hasClue({ clues = [] }: MessageFacts, text: string): boolean {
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
  const hasAllParts = parts.every((part) => {
    const position = line.indexOf(part, at);
    at = position + part.length;
    return position >= 0;
  });
  return hasAllParts && agreesOnCodes(line, message);
}

/** Matches the values in `status=203`, `exit code 101`, `errno=-2`, `code=exited` and `404 Not Found`. */
const statusCode =
  /(?<=(?:status|code|errno|error|signal|response)[ =:]{1,3})-?\d+|(?<=code ?= ?)[a-z]+|\b[45]\d\d(?= [a-z])/g;

/** Whether the line has every status code of the message: `status=1/FAILURE` doesn't agree with `status=203/EXEC`. */
export function agreesOnCodes(line: string, message: string): boolean {
  const expected = codesIn(message);
  const actual = expected.length === 0 ? [] : codesIn(line);
  return expected.every((code) => actual.includes(code));
}

function codesIn(text: string): readonly string[] {
  return text.toLowerCase().match(statusCode) ?? [];
}
