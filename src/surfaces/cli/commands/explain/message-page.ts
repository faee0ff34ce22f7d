// Prints the daemons' error messages with their causes.
import { capitalize } from "../../../../compiler/diagnostics/wording.ts";
import { firstOfEach, groupBy } from "../../../../support/group-by.ts";
import type { Palette } from "../../../../compiler/diagnostics/palette.ts";
import { codes as allCodes } from "../../../explain/codes.generated.ts";
import { alignColumns } from "../../../../compiler/text/columns.ts";
import type { LogMessage } from "../../../../operations/logs/known-messages.ts";
import type { MessageFacts } from "../../../../compiler/catalog/message.ts";
import { wrapText } from "../../../../support/wrap.ts";

/** Merges identical messages of several daemons. */
function merge(messages: readonly LogMessage[]) {
  const groups = groupBy(messages, ({ facts }) => `${facts.text}\n${facts.cause}`);
  return [...groups.values()].map((same) => ({
    daemons: [...new Set(same.map(daemonVersionsOf))].join("; "),
    facts: same[0].facts,
  }));
}

/** A short form for the page of a code: each message, then the daemons that print it and its cause. */
export function messageList(messages: readonly LogMessage[]): string {
  return merge(messages)
    .flatMap(({ daemons, facts }) => {
      const reason = wrapText(`${daemons}: ${facts.cause}`, 72).split("\n");
      return [`    ${facts.text}`, ...reason.map((line) => `        ${line}`)];
    })
    .join("\n");
}

/** `Mesos master 1.0.0 to 1.4.3`, `Marathon since 1.3.0`. */
export function daemonVersionsOf({ daemon, facts: { since, until } }: LogMessage): string {
  if (until === undefined) return since === undefined ? daemon.title : `${daemon.title} since ${since}`;
  if (since === undefined) return `${daemon.title} up to ${until}`;
  return `${daemon.title} ${since === until ? since : `${since} to ${until}`}`;
}

/** The page of a message: its causes, and the related codes. */
export function messagePage(messages: readonly LogMessage[], palette: Palette): string {
  const distinct = firstOfEach(merge(messages), ({ facts }) => facts.cause);
  const byMessage = groupBy(distinct, ({ daemons, facts }) => `${daemons}\n${facts.text}`);
  return [...byMessage.values()]
    .map((causes) => {
      const [{ daemons, facts }] = causes;
      const heading = `${palette.strong(`${daemons}:`)}\n\n    ${facts.text}`;
      const hasSeveral = causes.length > 1;
      const parts = causes.flatMap((each, index) => causeParts(each.facts, hasSeveral ? index + 1 : undefined));
      const hasClues = hasSeveral && causes.some((each) => each.facts.clues !== undefined);
      const hint = hasClues ? ["To narrow down the cause, also pass the surrounding lines and the stack trace."] : [];
      return `${[heading, ...parts, ...hint].join("\n\n")}\n`;
    })
    .join("\n");
}

/** `number` is the position among several possible causes. */
function causeParts(facts: MessageFacts, number?: number): readonly string[] {
  const { cause, clues, help, recovery, prevented, codes = [] } = facts;
  const signs = clues?.map((clue) => `\`${clue}\``).join(" or ");
  const label = `Possible cause ${number ?? ""}${signs === undefined ? "" : `, indicated by ${signs}`}`;
  // A code covers only some of the causes, so its title says which.
  const commands = alignColumns(codes.map((code) => [`    mesosc explain ${code}`, `# ${findTitle(code)}`]));
  return [
    wrapText(`${number === undefined ? "Cause" : label}: ${cause}.`),
    ...[help, recovery].flatMap((advice) => (advice === undefined ? [] : wrapText(`${advice}.`))),
    ...(prevented === undefined ? [] : [wrapText(`${capitalize(prevented)}.`)]),
    ...(codes.length === 0 ? [] : [`Related diagnostics:\n\n${commands.join("\n")}`]),
  ];
}

function findTitle(code: string): string {
  return allCodes.get(code)?.title ?? code;
}

export function messageJson({ daemon, facts }: LogMessage) {
  const { text, since = null, until = null, absentIn = [], cause, codes = [], prevented = null } = facts;
  const help = [facts.help, facts.recovery].filter((advice) => advice !== undefined).join(". ") || null;
  return { program: daemon.name, text, since, until, absentIn, cause, codes, prevented, help };
}
