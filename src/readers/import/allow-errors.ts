// Handles the errors in an imported cluster file. The cluster already runs with them, so most get an `allow` comment. A
// setting whose error can't be allowed is called invalid here: it gets a `TODO` comment, and the user is asked to replace it.
import type { Analysis } from "../../compiler/analysis.ts";
import { findSourcePasswords } from "../../compiler/diagnostics/source-passwords.ts";
import { applyFix } from "../../compiler/diagnostics/fixes.ts";
import type { Diagnostic, Edit, Fix } from "../../compiler/diagnostics/code.ts";
import { format } from "../../formatter/format.ts";
import { syntaxAt } from "../../compiler/syntax/walk.ts";
import { spanText, type Span } from "../../compiler/text/source.ts";
import { firstOfEach } from "../../support/group-by.ts";
import type { Question } from "./report/question.ts";
import { unknownDirectory } from "../hosts/unknown-values.ts";
import { allowFix } from "./allow-fix.ts";

export interface AllowedSource {
  /** Formatted. Includes the invalid settings, so `compile` fails until the user replaces them. */
  readonly text: string;
  /** The analysis of the source without the invalid settings. */
  readonly analysis: Analysis;
  readonly questions: readonly Question[];
  /** The names of the invalid settings, as a single service has them: a server's `id` instead of the ensemble's `ids`. */
  readonly invalidNames: ReadonlySet<string>;
}

/** An error can mask others, which appear only after it is allowed. */
const maxPasses = 6;

/**
 * Comments out an invalid setting while the rest of the file is analyzed. The private-use character distinguishes these
 * comments from real ones, so that the setting can be restored at the end.
 */
const temporaryComment = "# \uE000";

const lineStarts = /^/gm;
const paddedEquals = / +=/;

export function allowErrors(unformatted: string, analyze: (text: string) => Analysis): AllowedSource {
  let text = tryToFormat(unformatted);
  let analysis = analyze(text);
  const invalidSettings: string[] = [];
  for (let pass = 0; pass < maxPasses; pass++) {
    const errors = analysis.diagnostics.filter(({ code }) => code.severity === "error");
    const invalidSpans = findInvalidSettings(errors, analysis);
    // Invalid settings go first, because removing them can change the other errors.
    const edits = invalidSpans.length > 0 ? invalidSpans.map(commentOut) : acceptErrors(errors);
    if (edits.length === 0) break;
    // Several nodes can have the same setting, which needs only one question.
    invalidSettings.push(...new Set(invalidSpans.map(readSetting)));
    text = tryToFormat(editClusterFile(edits));
    analysis = analyze(text);
  }
  return {
    text: tryToFormat(text.replaceAll(temporaryComment, "")),
    analysis,
    // A directory that import couldn't determine has a placeholder as its value, and already has a question.
    questions: invalidSettings.filter((setting) => !setting.includes(unknownDirectory)).map(askForReplacement),
    invalidNames: new Set(invalidSettings.map(extractName)),
  };
}

function findInvalidSettings(errors: readonly Diagnostic[], { files: [file] }: Analysis): readonly Span[] {
  if (file === undefined) return [];
  const spans = new Set<Span>();
  for (const { code, span } of errors) {
    if (code.allowable !== false) continue;
    const setting = syntaxAt(file, span.start).findLast(({ kind }) => kind === "setting");
    if (setting !== undefined) spans.add(setting.span);
  }
  return [...spans];
}

function commentOut(span: Span): Edit {
  const comment = readSetting(span).replaceAll(lineStarts, temporaryComment);
  return { span, text: `\n# TODO: replace this invalid setting; run \`mesosc check\` for details\n${comment}\n` };
}

function acceptErrors(errors: readonly Diagnostic[]): readonly Edit[] {
  // An assumption matches the hosts, or else the import would have written a setting. Its fix states it.
  const fixFor = (error: Diagnostic): Fix | undefined =>
    (error.code.isAssumption === true ? error.fix : undefined) ?? allowFix(error, "imported from the existing cluster");
  const edits = errors.flatMap((error) => fixFor(error)?.edits ?? []);
  // A line can have the same error twice.
  return firstOfEach(edits, ({ span, text }) => `${span.start} ${text}`);
}

/** Each edit refers to its source, and `applyFix` returns the new text of every source. Here, that is the cluster file. */
function editClusterFile(edits: readonly Edit[]): string {
  const [text = ""] = applyFix({ title: "", edits }).values();
  return text;
}

function askForReplacement(setting: string): Question {
  const hasPassword = findSourcePasswords([{ uri: "", name: "", text: setting }]).length > 0;
  // Import generates references such as `${node.rack}`, so the user wouldn't recognize a value that has one.
  const subject = hasPassword || setting.includes("${node.") ? extractName(setting) : setting;
  return { text: `What should replace the invalid setting \`${subject}\`?`, help: "Run `mesosc check` for details." };
}

/** Returns `name = value`, without the padding that aligns the equals signs. */
function readSetting(span: Span): string {
  return spanText(span).replace(paddedEquals, " =");
}

function extractName(setting: string): string {
  const [name = ""] = setting.split(" =");
  return name === "ids" ? "id" : name;
}

/** Returns the source unchanged if it has syntax errors. */
export function tryToFormat(text: string): string {
  const result = format({ uri: "", name: "", text });
  return "text" in result ? result.text : text;
}
