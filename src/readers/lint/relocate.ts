// Moves a diagnostic from the imported cluster file to the user's files, in the way that its code declares.
import {
  replaceText,
  type Diagnostic,
  type Fix,
  type InExistingFiles,
  type Related,
  type Severity,
  type Words,
} from "../../compiler/diagnostics/code.ts";
import { describe, helpOf, messageOf } from "../../compiler/diagnostics/describe.ts";
import type { FileSyntax } from "../../compiler/syntax/syntax.ts";
import type { ExistingFiles } from "../../compiler/text/existing-files.ts";
import { spanText, type Span } from "../../compiler/text/source.ts";
import type { Finding } from "../../compiler/checks/check.ts";
import { unknownText } from "../hosts/syntax/shell-words.ts";
import { existingFilesOf } from "./existing-files.ts";
import { firstOfEach } from "../../support/group-by.ts";
import { locateDaemon, type Subject } from "./locate.ts";
import { originOf, type Imported, type Origin } from "./origin.ts";
import { narrowTo, placeOfMembers, placeOfSetting } from "./setting-places.ts";
import { unknownNames } from "./unread-options.ts";
import { readOptionValue } from "./values.ts";

/** A finding of the ordinary checks in the user's files. */
export interface Relocated extends Finding {
  readonly code: Diagnostic["code"];
  readonly severity: Severity;
  readonly subject: Subject;
}

/** One finding for each place that has the setting. Empty if the code doesn't apply, or if the files lack the facts for it. */
export function relocate(diagnostic: Diagnostic, file: FileSyntax, imported: Imported): readonly Relocated[] {
  const rule = diagnostic.code.existingFiles;
  if (rule === undefined || rule === false || spanText(diagnostic.span).includes(unknownText)) return [];
  const origin = originOf(diagnostic.span, file, imported, (diagnostic.data as Partial<Words> | null)?.nodes);
  const files = origin && existingFilesOf(origin, imported);
  if (origin === undefined || files === undefined || rule.needs?.every((fact) => files.shows(fact)) === false)
    return [];

  // An external ensemble repeats the servers of a URL, whose own setting has the same errors.
  if (origin.key !== undefined && origin.setting === undefined && !("run" in diagnostic.code)) return [];

  const option = typeof origin.key === "string" ? origin.key : (origin.key?.[0] ?? "");
  const subjects = origin.members
    .flatMap((member) => imported.subjectOf(member) ?? [])
    .filter((subject) => hasKnownValue(subject, option));
  const places = placesOf(diagnostic.span, origin, subjects);
  const words = {
    code: diagnostic.code,
    severity: severityOf(diagnostic, rule, files, option, places.length > 0),
    message: messageOf(diagnostic),
    label: describe(diagnostic).label,
    help: rule.help === undefined ? helpOf(diagnostic) : rule.help || undefined,
  };
  return (places.length > 0 ? places : placeAtDaemon(rule, subjects)).map(({ subject, span }) => ({
    ...words,
    subject,
    span,
    fix: relocateFix(diagnostic, origin, subject, files, option),
    related: diagnostic.related.flatMap((each) => relocateRelated(each, subject, file, imported)),
  }));
}

interface Located {
  readonly subject: Subject;
  readonly span: Span;
}

function placeAtDaemon({ about }: InExistingFiles, subjects: readonly Subject[]): readonly Located[] {
  if (about === "members") return subjects.slice(-1).map((subject) => ({ subject, span: placeOfMembers(subject) }));
  return subjects.slice(0, 1).map((subject) => ({ subject, span: locateDaemon(subject) }));
}

/** A placeholder stands for the value of an option that is unknown, or that `values.ts` has judged already. */
function hasKnownValue({ daemon }: Subject, option: string): boolean {
  const reading = readOptionValue(daemon, option);
  return (reading === undefined || reading.kind === "respelled") && !unknownNames(daemon).includes(option);
}

function severityOf(
  { code }: Diagnostic,
  { severity: declared, about = "setting" }: InExistingFiles,
  files: ExistingFiles,
  option: string,
  isLocated: boolean,
): Severity {
  const severity = (typeof declared === "function" ? declared(files, option) : declared) ?? code.severity;
  const mayBeSetElsewhere = about === "setting" && !isLocated;
  return severity === "error" && mayBeSetElsewhere ? "warning" : severity;
}

function placesOf(span: Span, origin: Origin, subjects: readonly Subject[]): readonly Located[] {
  const places = subjects.flatMap((subject) => {
    const own = correspondingSpan(span, origin, subject);
    return own === undefined ? [] : { subject, span: own };
  });
  // Services can share a file, or an anchor in it.
  return firstOfEach(places, ({ span: { source, start } }) => `${source.uri} ${start}`);
}

/** The part of the user's setting that corresponds to a span of the imported one. */
function correspondingSpan(span: Span, { key, setting }: Origin, subject: Subject): Span | undefined {
  const text = spanText(span).replaceAll(/^"|"$/g, "");
  const place = key === undefined ? undefined : placeOfSetting(subject, key, wordAround(span));
  if (place === undefined || setting === undefined) return place && narrowTo(place.value, text);
  if (span.end <= setting.key.span.end) return place.name;
  return isWholeValue(span, setting.value?.span) ? place.value : narrowTo(place.value, text);
}

/** The start of the item of a list that contains the span, up to the end of the span. */
function wordAround({ source, start, end }: Span): string {
  let first = start;
  while (/[^\s"[]/.test(source.text.charAt(first - 1))) first--;
  return source.text.slice(first, end).replaceAll('"', "");
}

function isWholeValue({ start, end }: Span, value: Span | undefined): boolean {
  return value === undefined || (start <= value.start && value.end <= end);
}

/** Prefers the host of the finding itself. */
function relocateRelated(
  { span, message }: Related,
  { host }: Subject,
  file: FileSyntax,
  imported: Imported,
): readonly Related[] {
  const origin = originOf(span, file, imported);
  const subjects = origin?.members.flatMap((member) => imported.subjectOf(member) ?? []) ?? [];
  const subject = subjects.find((each) => each.host === host) ?? subjects[0];
  const moved = origin?.setting && subject && correspondingSpan(span, origin, subject);
  return moved === undefined ? [] : [{ span: moved, message }];
}

/** Carries over a fix that replaces a part of the setting, if the user's file has the same text there. */
function relocateFix(
  { fix, otherFix }: Diagnostic,
  origin: Origin,
  subject: Subject,
  files: ExistingFiles,
  option: string,
): Fix | undefined {
  for (const [edit, second] of [fix?.edits ?? [], otherFix?.edits ?? []]) {
    if (edit === undefined || second !== undefined || edit.text === "") continue;
    const span = correspondingSpan(edit.span, origin, subject);
    if (span === undefined) continue;
    // Import can write a whole value differently, as it does a ZooKeeper URL.
    const effective = isWholeValue(edit.span, origin.setting?.value?.span)
      ? subject.daemon.options.get(option)?.text
      : "";
    if (![spanText(edit.span).replaceAll('"', ""), effective].includes(spanText(span))) continue;
    const text = files.value(option, edit.text);
    if (/^[^\s\u2026]+$/.test(text) && text !== spanText(span)) return replaceText(span, text);
  }
  return undefined;
}
