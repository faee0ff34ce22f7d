// Finds the places where Java's parser reads zoo.cfg or its dynamic file differently from how an editor shows them.
//
// If `dataDir=/data\` precedes `clientPort=2181`, the finding is "a backslash makes `clientPort` part of the value of `dataDir`".
import type { Diagnostic, Edit, Fix } from "../../../compiler/diagnostics/code.ts";
import { textMisread } from "../codes.ts";
import { isServerKey } from "../../../compiler/record/server-line.ts";
import { codePointName } from "../../../compiler/text/look-alikes.ts";
import type { Range, Span } from "../../../compiler/text/source.ts";
import { hasHarmfulBlank, isMembershipKey } from "../../hosts/cleaned-text.ts";
import { findLostBackslashes, readPropertyEntries, type Property } from "../../hosts/syntax/properties.ts";
import { unknownMarker } from "../../hosts/syntax/shell-words.ts";
import { traceBack } from "../../hosts/syntax/trace-back.ts";
import { fromFile, join } from "../../hosts/syntax/traced.ts";
import { traceWithoutTags, withoutPlaceholders } from "../../hosts/syntax/placeholders.ts";
import { finding } from "../finding.ts";
import { optionNamed } from "../options.ts";
import { isKnownOption } from "../unread-options.ts";
import type { Configuration } from "./configuration.ts";
import { ifKeyIsLost, ifValueIsWrong, toConsequence, type Consequence } from "./consequences.ts";
import { byteOrderMark, describeStray, howToSave, strayCharacter, type RawFile } from "./raw-file.ts";

/** One entry as Java reads it. The offsets refer to `text`. */
interface Entry extends Property {
  readonly configuration: Configuration;
  readonly file: RawFile;
  readonly isDynamic: boolean;
  /** The whole file, with its byte order mark, and without template tags. */
  readonly text: string;
  /** The key that the user sees. Undefined if the line looks empty, or like a comment. */
  readonly name: string | undefined;
  /** The value with its escapes and line breaks. */
  readonly sourceText: string;
  readonly locate: (range: Range) => Span;
}

interface Misreading extends Consequence {
  readonly at: Range;
  /** Never quotes a value, which can be a password. */
  readonly cause: string;
  readonly label: string;
  readonly help: string;
  readonly fix?: Fix | undefined;
}

const exits: Consequence = { severity: "error", effect: "ZooKeeper does not start" };

export function reportUtf16(span: Span): Diagnostic {
  const message = `the file is in UTF-16, so ${exits.effect}`;
  return finding(textMisread, span, { message, label: "read as ISO-8859-1", help: howToSave });
}

export function* checkMisreadText(
  configuration: Configuration,
  file: RawFile,
  isDynamic: boolean,
): Iterable<Diagnostic> {
  const { source, encoding } = file;
  if (encoding === "UTF-16") {
    yield reportUtf16({ source, start: 0, end: source.text.search(/[\r\n]|$/) });
    return;
  }
  const bom = encoding === "UTF-8 with a mark" ? byteOrderMark : "";
  const traced = join([bom, traceWithoutTags(fromFile(source.name, source.text))]);
  const locate = (range: Range): Span => {
    const { start = 0, end = 0 } = traceBack(traced, range) ?? {};
    return { source, start, end };
  };
  const { text } = traced;
  for (const property of readPropertyEntries(text)) {
    const { keyAt, valueAt } = property;
    const name = readPropertyEntries(withoutStrays(text.slice(keyAt.start, valueAt.end)))[0]?.key;
    const sourceText = text.slice(valueAt.start, valueAt.end);
    const misreading = findMisreading({ ...property, configuration, file, isDynamic, text, name, sourceText, locate });
    if (misreading === undefined) continue;
    const { at, cause, effect, ...words } = misreading;
    yield finding(textMisread, locate(at), { message: `${cause}, so ${effect}`, ...words });
  }
}

/** One finding for each entry, because the first mistake can cause the others. */
function findMisreading(entry: Entry): Misreading | undefined {
  const inKey = findStrayInKey(entry);
  if (inKey !== undefined) return inKey;
  if (entry.name === undefined || entry.name.includes(unknownMarker)) return undefined;
  const swallowed = findSwallowedLine(entry);
  if (swallowed !== undefined) return swallowed;
  // In `dataDir=/data # C:\data`, the comment is the real mistake, which the check of the value reports. But a malformed `\u` in
  // that comment keeps Java from reading the file at all.
  if (hasPathComment(entry) && entry.malformedEscapes.length === 0) return undefined;
  const inValue = findStrayInValue(entry);
  if (inValue !== undefined) return inValue;
  // The text of a placeholder can have backslashes and blanks of its own.
  if (withoutPlaceholders(entry.sourceText).includes(unknownMarker)) return undefined;
  return findBackslashes(entry) ?? findUtf8Path(entry) ?? findTrailingBlank(entry);
}

function hasPathComment({ configuration: { daemon }, key, sourceText }: Entry): boolean {
  return optionNamed(daemon, key)?.type === "path" && /[ \t](?:#|\/\/)/.test(sourceText);
}

function withoutStrays(text: string): string {
  return text.replaceAll(strayCharacter, (character) => (/\p{Zs}/u.test(character) ? " " : ""));
}

function straysIn({ text }: Entry, { start, end }: Range): readonly Range[] {
  const matches = [...text.slice(start, end).matchAll(strayCharacter)];
  return matches.map(({ index }) => ({ start: start + index, end: start + index + 1 }));
}

/** Replaces each stray space with a blank, except at the ends of the entry, and removes the invisible characters. */
function removeStrays(entry: Entry): Fix {
  const { text, keyAt, valueAt, locate } = entry;
  const visible = withoutPadding(text, { start: keyAt.start, end: valueAt.end });
  const edits = straysIn(entry, { start: keyAt.start, end: valueAt.end }).map((range): Edit => {
    const isInside = visible.start <= range.start && range.end <= visible.end;
    return { span: locate(range), text: isInside ? withoutStrays(text.charAt(range.start)) : "" };
  });
  return { title: "Remove the invisible characters", edits, safe: true };
}

function withoutPadding(text: string, { start, end }: Range): Range {
  const blanked = text.slice(start, end).replaceAll(strayCharacter, " ");
  return { start: end - blanked.trimStart().length, end: start + blanked.trimEnd().length };
}

function findStrayInKey(entry: Entry): Misreading | undefined {
  const { text, name, keyAt, locate, file, isDynamic } = entry;
  const [stray] = straysIn(entry, keyAt);
  const consequence = stray && consequenceOfGarbledKey(entry);
  if (stray === undefined || consequence === undefined) return undefined;
  const character = describeStray(text.charAt(stray.start));
  const checkedDaemon = name === undefined ? "a line that looks like a comment or an empty line" : `\`${name}\``;
  const cause = `${checkedDaemon} ${stray.start === keyAt.start ? "starts with" : "contains"} ${character}`;
  const words = { ...consequence, cause, label: "ZooKeeper reads it as part of a key" };
  if (stray.start > 0 || file.encoding !== "UTF-8 with a mark")
    return { ...words, at: stray, help: "remove the character", fix: removeStrays(entry) };
  // Editors hide the byte order mark, so the fix adds a comment after it. Java reads that line as a key, which ZooKeeper ignores.
  const comment: Edit = { span: locate(stray), text: `# ZooKeeper${text.includes("\r\n") ? "\r\n" : "\n"}` };
  const fix = isDynamic ? undefined : { title: "Start the file with a comment", edits: [comment] };
  return { ...words, at: keyAt, help: howToSave, fix };
}

/** Undefined if the garbled key is harmless. */
function consequenceOfGarbledKey(entry: Entry): Consequence | undefined {
  const { configuration, name, key, isDynamic, malformedEscapes } = entry;
  // ZooKeeper rejects any unknown key in a dynamic file, and parses the rest of a membership key as a number.
  if (isDynamic || isMembershipKey(key) || malformedEscapes.length > 0) return exits;
  const lost = name ?? swallowedKey(entry);
  if (lost === undefined || !isKnownOption(configuration.daemon.target, lost)) return undefined;
  // Another line can have the same setting.
  const lines = configuration.daemon.traced.properties.get(lost) ?? [];
  return lines.length > 1 && name !== undefined ? undefined : ifKeyIsLost(configuration, lost);
}

function findStrayInValue(entry: Entry): Misreading | undefined {
  const { configuration, key, text, valueAt } = entry;
  const [stray] = straysIn(entry, valueAt);
  if (stray === undefined || !isEffective(entry)) return undefined;
  return {
    ...ifValueIsWrong(configuration, key),
    at: stray,
    cause: `the value of \`${key}\` contains ${describeStray(text.charAt(stray.start))}`,
    label: "ZooKeeper reads it as part of the value",
    help: "remove the character",
    fix: removeStrays(entry),
  };
}

/** Whether ZooKeeper has the option, and no later line overrides this one. */
function isEffective({ configuration: { daemon }, key, value }: Entry): boolean {
  const lines = daemon.traced.properties.get(key) ?? [];
  const isLast = lines.length < 2 || lines.at(-1)?.text === withoutStrays(value).trim();
  return isLast && isKnownOption(daemon.target, key);
}

/** The key of the first continued line, if that line is a setting of its own. */
function swallowedKey({ configuration, text, keyAt, valueAt }: Entry): string | undefined {
  const [, key] = /\\(?:\r\n?|\n)[ \t]*([\w.-]+)[ \t]*=/.exec(text.slice(keyAt.start, valueAt.end)) ?? [];
  return key !== undefined && isKnownOption(configuration.daemon.target, key) ? key : undefined;
}

function findSwallowedLine(entry: Entry): Misreading | undefined {
  const { configuration, key, text, keyAt, valueAt, locate } = entry;
  const lost = swallowedKey(entry);
  // The line after the backslash is a comment, or a setting such as `clientPort=2181`.
  const continuation = lost === undefined ? /\\\s+#/ : /\\\s+[\w.-]+[ \t]*=/;
  const offset = text.slice(keyAt.start, valueAt.end).search(continuation);
  // Only a backslash at the very end of a line joins lines. Before a blank, it escapes that blank.
  if (offset < 0 || !/[\r\n]/.test(text.charAt(keyAt.start + offset + 1))) return undefined;
  const at = { start: keyAt.start + offset, end: keyAt.start + offset + 1 };
  // This value is wrong, and the next setting is missing. The message names the latter consequence if it is an error.
  const [wrong, missing] = [ifValueIsWrong(configuration, key), lost && ifKeyIsLost(configuration, lost)];
  return {
    ...(missing && missing.severity === "error" ? missing : wrong),
    at,
    cause: `a backslash makes ${lost === undefined ? "the next comment" : `\`${lost}\``} part of the value of \`${key}\``,
    label: "joins the next line to this one",
    help: "remove the backslash",
    fix: { title: "Remove the backslash", edits: [{ span: locate(at), text: "" }] },
  };
}

function findBackslashes(entry: Entry): Misreading | undefined {
  const { configuration, key, sourceText, valueAt, malformedEscapes, locate } = entry;
  // A number or an address has no use for a backslash, so its own check judges the value that Java reads.
  const type = isMembershipKey(key) ? undefined : optionNamed(configuration.daemon, key)?.type;
  const isPath = type === "path";
  const lost =
    isPath || type === "string" ? findLostBackslashes(sourceText).map((offset) => valueAt.start + offset) : [];
  const [malformed] = malformedEscapes;
  const [first = malformed?.start] = lost;
  if (first === undefined || (malformed === undefined && !isEffective(entry))) return undefined;
  const edits = lost.map((start): Edit => ({ span: locate({ start, end: start + 1 }), text: "\\\\" }));
  // A network path starts with two backslashes, which Java reads as one.
  if (/^\\\\[^\\]/.test(sourceText))
    edits.unshift({ span: locate({ start: valueAt.start, end: valueAt.start + 2 }), text: "\\\\\\\\" });
  const help = `double each backslash${isPath ? ", or write `/`, which Windows accepts too" : ""}`;
  const fix = edits.length === 0 ? undefined : { title: "Double the backslashes", edits };
  if (malformed !== undefined) {
    const cause = `\`${key}\` has \`\\u\` without four hexadecimal digits`;
    return { ...exits, at: malformed, cause, label: "starts a Unicode escape", help, fix };
  }
  const shown = entry.value.trim().replaceAll(/\p{Cc}/gu, (character) => `<${codePointName(character)}>`);
  const hasData = configuration.daemon.target.stateDirectories.includes(key);
  return {
    ...ifValueIsWrong(configuration, key),
    at: { start: first, end: first + 2 },
    cause: `Java reads each backslash in \`${key}\` as an escape`,
    label: isPath ? `the path is read as \`${shown}\`` : "the backslash is dropped",
    help: hasData ? `${help}; if the server has run, move its data too` : help,
    fix,
  };
}

function findUtf8Path(entry: Entry): Misreading | undefined {
  const { configuration, key, file, sourceText, valueAt, locate } = entry;
  const characters = [...sourceText.matchAll(/[^\0-\x7f]/g)];
  const isPath = optionNamed(configuration.daemon, key)?.type === "path";
  if (characters.length === 0 || file.encoding === "other" || !isPath || !isEffective(entry)) return undefined;
  const edits = characters.map(({ 0: character, index }): Edit => {
    const span = locate({ start: valueAt.start + index, end: valueAt.start + index + 1 });
    return { span, text: `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}` };
  });
  return {
    ...ifValueIsWrong(configuration, key),
    at: valueAt,
    cause: `\`${key}\` is in UTF-8 instead of ISO-8859-1`,
    label: "has characters outside ASCII",
    help: `write them as Unicode escapes, such as \`${edits[0]?.text ?? ""}\``,
    fix: { title: "Write Unicode escapes", edits },
  };
}

/** A blank is harmful after the value of a membership key, as in `group.1=1:2:3 `. Server lines have their own check. */
function findTrailingBlank(entry: Entry): Misreading | undefined {
  const { configuration, key, text, valueAt, locate } = entry;
  if (isServerKey(key) || !hasHarmfulBlank(entry) || !isEffective(entry)) return undefined;
  // ZooKeeper stopped trimming these values in 3.5, the first version with `dynamicConfigFile`.
  const consequence = toConsequence(configuration.findFailure(({ reads }) => reads("dynamicConfigFile")));
  const at = { start: withoutPadding(text, valueAt).end, end: valueAt.end };
  const fix = { title: "Remove the blank", edits: [{ span: locate(at), text: "" }], safe: true };
  const help = "remove the blank at the end of the line";
  return (
    consequence && { ...consequence, at, cause: `\`${key}\` ends with a blank`, label: "part of the value", help, fix }
  );
}
