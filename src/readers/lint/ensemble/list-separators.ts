// Reports a list of servers that doesn't have the syntax of its image.
import serverLineInvalid from "../../../compiler/checks/zookeeper/server-line-invalid.ts";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { findListSeparators } from "../../../compiler/record/server-line.ts";
import type { ImageList, ImageFacts } from "../../../compiler/targets/target.ts";
import { memoize } from "../../../support/memoize.ts";
import { hasForm, isValidNumber, readPart, splitList } from "../../hosts/containers/image-lists.ts";
import { unknownMarker } from "../../hosts/syntax/shell-words.ts";
import { listVariableOf } from "../../import/loose-files/recognized-service.ts";
import { findInvalidKeys, groupByRepeatedId, type Server } from "../../import/loose-files/server-lines.ts";
import { finding } from "../finding.ts";
import { locateDaemon, locateNames, type CheckedDaemon } from "../locate.ts";
import { remindOfKeptConfiguration, spellVariable } from "../spelling.ts";
import { imageOf } from "../variables.ts";
import { certaintyOfImage } from "../certainty.ts";
import { parseAnyList, translateList } from "../image/other-images.ts";

export interface ServerList {
  readonly variable: string;
  readonly text: string;
  readonly syntax: ImageList;
}

export interface ListFault {
  readonly variable: string;
  readonly message: string;
  readonly label: string;
  readonly help: string;
  /** The whole list, if it only has the syntax of another image. */
  readonly translation?: string | undefined;
}

/** Undefined unless the image writes the server's lines from a variable. */
export function findServerList({ host, daemon }: Server): ServerList | undefined {
  const { container } = host;
  const image =
    certaintyOfImage(host) === "known" && container?.mountsConfiguration !== true ? imageOf(daemon) : undefined;
  const variable = (image && listVariableOf(image)) ?? "";
  const [text, syntax] = [container?.variables.get(variable), image?.lists?.[variable]];
  return text === undefined || text === "" || syntax === undefined ? undefined : { variable, text, syntax };
}

export function findListFault(server: Server): ListFault | undefined {
  return listFaults(server)[0];
}

/** Cached, because the checks of an ensemble ask once for each pair of servers. */
const listFaults = memoize((server: Server): readonly ListFault[] => {
  const list = findServerList(server);
  if (list === undefined) return [];
  // Only some versions reject a semicolon at the end of a line, which the check of that line reports.
  const isSplit = server.serverLines.every(({ faults }) => faults.every(({ kind }) => kind === "final-semicolon"));
  const separator = isSplit ? undefined : findWrongSeparator(list);
  const faults = [
    findQuotes(list),
    findOtherSyntax(list, imageOf(server.daemon)),
    findUnreadLines(list),
    findRejectedEntry(list),
    findLineBreak(list),
    separator,
    findEmptyEntry(list),
  ];
  return faults.filter((fault) => fault !== undefined);
});

/** False if the list is unknown, or if a mistake hides some of its servers or their roles. */
export function hasUsableList(server: Server): boolean {
  const hasWrongIds = findInvalidKeys(server.daemon).length > 0 || groupByRepeatedId(server.serverLines).length > 0;
  const faults = server.serverLines.flatMap((line) => line.faults);
  const isAmbiguous = faults.some(({ kind }) => kind === "several-servers" || kind === "mixed-roles");
  return server.isListKnown && !hasWrongIds && !isAmbiguous && findListFault(server) === undefined;
}

export function reportListFault(
  { variable, translation, ...words }: ListFault,
  checkedDaemon: CheckedDaemon,
): Diagnostic {
  const span = locateNames(checkedDaemon, [variable])?.value ?? locateDaemon(checkedDaemon);
  const help = translation === undefined ? words.help : `set ${spellVariable(checkedDaemon, variable, translation)}`;
  return finding(serverLineInvalid, span, { ...words, help: help + remindOfKeptConfiguration(checkedDaemon) });
}

const invalidLine = "ZooKeeper gets an invalid server line, and exits";

/** Compose keeps the quotes of `- ZOO_SERVERS="…"`, and so does Kubernetes. */
function findQuotes({ variable, text, syntax }: ServerList): ListFault | undefined {
  if (!/^(["']).*\1$/s.test(text) || splitList({ text }, syntax).length < 2) return undefined;
  const message = `the quotes around \`${variable}\` are part of the value, so its first and last servers are invalid`;
  return { variable, message, label: "the server can't start or join", help: "remove the quotes" };
}

/** Some images take whole lines, such as `server.1=zk1:2888:3888`, and the others only addresses. */
function findOtherSyntax({ variable, text, syntax }: ServerList, image: ImageFacts | undefined): ListFault | undefined {
  const hasLines = text.includes("=");
  if (image === undefined || hasLines === (syntax.line === undefined) || parseAnyList(text).length < 2)
    return undefined;
  return {
    variable,
    message: `\`${variable}\` has the syntax of another image, ${hasLines ? "with" : "without"} \`server.N=\` before each server`,
    label: hasLines ? "the server doesn't start" : "the server runs standalone, with its own data",
    help: "this image can't list these servers with their IDs and ports, so mount a zoo.cfg that does",
    translation: translateList(text, image),
  };
}

function findWrongSeparator({ variable, text, syntax: { separators } }: ServerList): ListFault | undefined {
  const written = findListSeparators(text).find((each) => !separators.includes(each));
  if (written === undefined) return undefined;
  const [wrong, right] = [written, separators.charAt(0)].map((each) => separatorNames[each] ?? `\`${each}\``);
  const message = `\`${variable}\` separates the servers with ${wrong}, but the image splits the list at ${right}`;
  return { variable, message, label: invalidLine, help: `separate the servers with ${right} only` };
}

const separatorNames: Readonly<Record<string, string>> = { ",": "commas", ";": "semicolons", " ": "spaces" };

/** What follows a line break inside an entry becomes a setting of its own. */
function findLineBreak({ variable, text, syntax }: ServerList): ListFault | undefined {
  // An image that writes the entries as they are doesn't depend on where it splits them.
  const entries = syntax.line === undefined ? [] : splitList({ text }, syntax);
  if (!entries.some(({ value }) => value.text.trim().includes("\n"))) return undefined;
  return {
    variable,
    message: `\`${variable}\` separates servers with line breaks, but the image splits the list at \`${syntax.separators}\``,
    label: "the server on the next line is lost",
    help: `write the list on one line, with \`${syntax.separators}\` between the servers`,
  };
}

function findUnreadLines({ variable, text, syntax }: ServerList): ListFault | undefined {
  const all = splitList({ text }, syntax).length;
  const read = splitList(readPart({ text }, syntax), syntax).length;
  if (read === all) return undefined;
  return {
    variable,
    message: `the image reads only the first line of \`${variable}\`, which has ${read} of the ${all} servers`,
    label: read < 2 ? "the server runs standalone, with its own data" : "the other servers can't join",
    help: "write the list on one line; in YAML, you can also start it with `>-` instead of `|`",
  };
}

function findRejectedEntry({ variable, text, syntax }: ServerList): ListFault | undefined {
  const { values: form, numberAfter = "" } = syntax;
  if (form === undefined) return undefined;
  const items = splitList({ text }, syntax).filter(({ value }) => !value.text.includes(unknownMarker));
  const label = "the container exits at once";
  const invalid = items.find(({ value }) => !hasForm(value.text, form));
  if (invalid !== undefined) {
    const message = `the image rejects the entry \`${invalid.value.text}\` of \`${variable}\``;
    return { variable, message, label, help: `write each server as ${form.means}; the image adds the client port` };
  }
  const unnumbered = items.find(({ number = "" }) => !isValidNumber(number, syntax) && !number.includes(unknownMarker));
  if (unnumbered === undefined || items.every(({ number }) => number === undefined)) return undefined;
  const message = `\`${variable}\` has server IDs after \`${numberAfter}\`, but no valid one for \`${unnumbered.value.text}\``;
  const help = `end every entry with \`${numberAfter}\` and the ID of its server, which is ${syntax.numbers?.means ?? "a number"}`;
  return { variable, message, label, help };
}

function findEmptyEntry({ variable, text, syntax }: ServerList): ListFault | undefined {
  // A line break after a separator ends the server's line before its value.
  const entries = syntax.keepsEmptyValues === true ? text.split(new RegExp(`[${syntax.separators}]`)) : [];
  if (!entries.some((entry) => /^[ \t]*(?:\n|$)/.test(entry))) return undefined;
  const message = `\`${variable}\` has an empty entry, for which the image writes a server line without an address`;
  const help = `write the list on one line, with \`${syntax.separators}\` only between the servers`;
  return { variable, message, label: invalidLine, help };
}
