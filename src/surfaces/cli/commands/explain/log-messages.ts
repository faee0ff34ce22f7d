// Looks up the error messages of daemons and clients, by log line or by the diagnostic code that detects their cause.
//
// The line "myid file is missing" finds ZooKeeper's message with that text, whose `facts` have the cause. A message with several
// causes has an entry for each, and a clue is further text in the line that points to one of them. `likelyCauses` keeps that
// entry, or else all. An entry with `needsClue` only applies if its clue is present. A daemon's markers, `inLogs`, are texts by
// which its log lines can be recognized.
import { getSystemErrorMap } from "node:util";
import {
  agreesOnCodes,
  all,
  contains,
  likelyCauses,
  matchLine,
  statusIn,
  type LogMessage,
} from "../../../../operations/logs/known-messages.ts";
import { groupBy } from "../../../../support/group-by.ts";
import { memoizeText } from "../../../../support/memoize.ts";
import { capitalize } from "../../../../compiler/diagnostics/wording.ts";
import type { MessageFacts } from "../../../../compiler/catalog/message.ts";
import type { ClientFacts, DaemonTarget } from "../../../../compiler/targets/target.ts";

/** The messages whose cause mesosc reports with this code. */
export function messagesOf(
  code: string,
  daemons: Iterable<DaemonTarget>,
  clients: Iterable<ClientFacts> = [],
): readonly LogMessage[] {
  return [...all(daemons), ...allOfClients(clients)].filter(({ facts }) => facts.codes?.includes(code) === true);
}

/**
 * The messages that a log line contains or partly quotes, best match first. A client's message must match literally,
 * because most of a client's log isn't about ZooKeeper.
 */
export function messagesLike(
  text: string,
  daemons: Iterable<DaemonTarget>,
  clients: Iterable<ClientFacts> = [],
): readonly LogMessage[] {
  const line = wordsOf(text);
  // Fewer than four consecutive words could be from any program.
  const isLiteral = ({ facts }: LogMessage): boolean => contains(text, facts.text) || quotes(line, facts, 4);
  const literal = allOfClients(clients).filter(isLiteral);
  const ofDaemons = daemonMessagesLike(text, daemons);
  if (literal.length === 0) return ofDaemons;
  return [...likelyCauses(literal, text), ...ofDaemons.filter(isLiteral)];
}

/** What `status` would find in the line, or else the similar messages. */
function daemonMessagesLike(text: string, daemons: Iterable<DaemonTarget>): readonly LogMessage[] {
  const targets = [...daemons];
  const messages = all(targets);
  // A daemon's list also has some exceptions that its clients throw, such as Kafka's ZooKeeperClientTimeoutException. Only those
  // can match a line from other software.
  const clientExceptions = messages.filter(({ facts }) => isClientException(facts, text, targets));
  if (clientExceptions.length > 0 || isForeign(text, targets)) return clientExceptions;
  const weight = weigher(messages);
  const isOwn = ({ daemon }: LogMessage): boolean => isFrom(text, daemon);
  const literal = literalMessages(text, messages, weight);
  if (literal.some(isOwn)) return literal;
  const similar = similarMessages(text, targets, weight);
  // The daemon that has printed the line may word the message differently.
  return literal.length > 0 ? [...similar.filter(isOwn), ...literal] : similar;
}

/** The most specific message comes first. An exit status can identify one too: `marathon.service: … status=101/n/a`. */
function literalMessages(text: string, messages: readonly LogMessage[], weight: Weigher): readonly LogMessage[] {
  const weightOf = ({ facts }: LogMessage): number => weight(wordsOfMessage(facts.text));
  const scoreOf = (each: LogMessage): number => weightOf(each) + (isFrom(text, each.daemon) ? sameDaemonBonus : 0);
  // Any program can print a generic message, such as "file is missing". With `needsClue`, the line has also matched a clue.
  const credible = matchLine(text, messages).filter(
    (each) => isFrom(text, each.daemon) || each.facts.needsClue === true || weightOf(each) >= minWeight,
  );
  const status = statusIn(text);
  if (credible.length > 0 || status === undefined)
    return credible.toSorted((left, right) => scoreOf(right) - scoreOf(left));
  return messages.filter(({ daemon, facts }) => facts.status === status && text.includes(daemon.name));
}

/** Rare words weigh more: "address already in use" is generic, while "myid" is specific. */
function similarMessages(text: string, targets: readonly DaemonTarget[], weight: Weigher): readonly LogMessage[] {
  const messages = all(targets);
  const markers = [...new Set(targets.flatMap(({ inLogs }) => inLogs))];
  const withoutMarkers = (of: string): string =>
    markers.reduce((rest, mark) => (rest.includes(mark) ? rest.replaceAll(mark, " ") : rest), of);
  const line = wordsOf(withoutMarkers(text));
  const inLine = new Set(line);
  // A clue can't be matched loosely, and neither can a status code: `status=1/FAILURE` isn't similar to `status=203/EXEC`.
  const matches = messages
    .filter(({ facts }) => facts.needsClue !== true && agreesOnCodes(text, facts.text))
    .map((message) => {
      const words = wordsOfMessage(withoutMarkers(message.facts.text));
      // Skip messages with few words in common, because comparing word order is slow.
      const isPossible = words.filter((word) => inLine.has(word)).length * 2 > Math.min(words.length, line.length);
      const common = isPossible ? commonWords(words, line) : [];
      const shared = weight(common);
      const own = isFrom(text, message.daemon);
      const contained = shared >= minMatchRatio * weight(words);
      // Either the line has most of the message, or the message has all of the line. A short line could match by chance, so its
      // words must be consecutive. It needs at least three, or two if it has the daemon's marker.
      const isExcerpt = common.length === line.length && (line.length > 4 || quotes(line, message.facts, own ? 2 : 3));
      const found = isExcerpt || (contained && (own || shared >= minWeight));
      return {
        message,
        isQuoted: quotes(line, message.facts, 2),
        found,
        score: shared + (own ? sameDaemonBonus : 0),
      };
    })
    .filter(({ found }) => found)
    .sort((left, right) => right.score - left.score);
  // If the best match is a quotation, drop the messages that are only similar.
  const closest = matches[0]?.isQuoted === true ? matches.filter(({ isQuoted }) => isQuoted) : matches;
  return likelyCauses(
    closest.map(({ message }) => message),
    text,
  );
}

/** Several daemons can print the same message. Among those, sorts the given daemons first. */
export function preferring(daemons: ReadonlySet<string>, messages: readonly LogMessage[]): readonly LogMessage[] {
  const rank = ({ daemon }: LogMessage): number => (daemons.has(daemon.name) ? 0 : 1);
  const byText = groupBy(messages, ({ facts }) => facts.text);
  return [...byText.values()].flatMap((same) => same.toSorted((left, right) => rank(left) - rank(right)));
}

/** The fraction of a message that must match. */
const minMatchRatio = 0.8;
/** The weight that must match if the log line doesn't identify its daemon. A word unique to one message weighs 1. */
const minWeight = 1.4;
const sameDaemonBonus = 0.5;

function allOfClients(clients: Iterable<ClientFacts>): LogMessage[] {
  return [...clients].flatMap(({ name, title, messages = [] }) =>
    messages.map((facts) => ({ daemon: { name, title: capitalize(title), inLogs: [] }, facts })),
  );
}

/** Whether there are at least `least` words and they appear consecutively in the message. */
function quotes(words: readonly string[], { text }: MessageFacts, least: number): boolean {
  if (words.length < least) return false;
  return text.split("…").some((part) => ` ${wordsOfMessage(part).join(" ")} `.includes(` ${words.join(" ")} `));
}

/** Whether the log line contains one of the daemon's markers. */
function isFrom(text: string, { inLogs }: LogMessage["daemon"]): boolean {
  return inLogs.some((mark) => text.includes(mark));
}

/** Whether the line names a Java class of other software, such as Kafka. */
function isForeign(text: string, daemons: readonly DaemonTarget[]): boolean {
  const classes = text.match(/\b(?:[a-z][a-z\d_]*\.){2,}[A-Z]\w*/g) ?? [];
  return classes.some((name) => !sharedPackages.test(name)) && !daemons.some((daemon) => isFrom(text, daemon));
}

/** Whether the message starts with an exception of a client, such as Kafka, and the line names that exception. */
function isClientException({ text }: MessageFacts, line: string, daemons: readonly DaemonTarget[]): boolean {
  const [, name] = /^[a-z.]+\.(\w+Exception): /.exec(text) ?? [];
  return name !== undefined && line.includes(name) && isForeign(text, daemons);
}

/** Packages that any JVM application can use. */
const sharedPackages =
  /^(?:java|javax|jdk|sun|com\.sun|scala|akka|org\.slf4j|org\.eclipse\.jetty|io\.netty|org\.jboss\.netty)\./;

/** Splits into words, dropping those with digits because they vary between lines. A system error counts as one word. */
function wordsOf(text: string): readonly string[] {
  const words = text
    .toLowerCase()
    .replace(systemErrors, (error) => error.replaceAll(" ", "_"))
    .match(/[\p{L}\p{N}_]+(?:['\u2019]\p{L}+)?/gu);
  return (words ?? []).filter((word) => !/\p{N}/u.test(word));
}

/** Cached for the daemons' messages, which each search splits several times. */
const wordsOfMessage = memoizeText(wordsOf);

/** System errors such as "permission denied", which any daemon can print. */
const systemErrors = new RegExp([...getSystemErrorMap().values()].map(([, text]) => text.toLowerCase()).join("|"), "g");

type Weigher = (words: readonly string[]) => number;

/** Weighs each word by its rarity among the messages (inverse document frequency), from 0 to 1. */
function weigher(messages: readonly LogMessage[]): Weigher {
  const texts = new Set(messages.map(({ facts }) => facts.text));
  const counts = new Map<string, number>();
  for (const text of texts) {
    for (const word of new Set(wordsOfMessage(text))) counts.set(word, (counts.get(word) ?? 0) + 1);
  }
  const weightOf = (word: string): number => 1 - Math.log(counts.get(word) ?? 1) / Math.log(texts.size);
  return (words) => words.reduce((sum, word) => sum + weightOf(word), 0);
}

/** The longest common subsequence of two word lists. */
function commonWords(left: readonly string[], right: readonly string[]): readonly string[] {
  let row: (readonly string[])[] = Array.from({ length: right.length + 1 }, () => []);
  for (const word of left) {
    const next: (readonly string[])[] = [[]];
    right.forEach((other, at) => {
      const [before, above, beside] = [row[at] ?? [], row[at + 1] ?? [], next[at] ?? []];
      next.push(word === other ? [...before, word] : above.length >= beside.length ? above : beside);
    });
    row = next;
  }
  return row.at(-1) ?? [];
}
