// Adds `allow` comments for the errors in a running cluster. A setting whose error can't be allowed becomes a question.
import type { Analysis } from "../../compiler/analysis.ts";
import { applyFix } from "../../compiler/diagnostics/fixes.ts";
import type { Diagnostic, Edit } from "../../compiler/diagnostics/code.ts";
import { format } from "../../compiler/syntax/format.ts";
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
  /** The names of the invalid settings. */
  readonly open: ReadonlySet<string>;
}

/** An error can mask others, which appear only after it is allowed. */
const maxPasses = 6;

/** Temporarily comments out a setting while the others are compared. */
const commentMarker = "# \uE000";

export function allowErrors(unformatted: string, analyze: (text: string) => Analysis): AllowedSource {
  let text = formatted(unformatted);
  let analysis = analyze(text);
  const invalid: string[] = [];
  for (let pass = 0; pass < maxPasses; pass++) {
    const errors = analysis.diagnostics.filter(({ code }) => code.severity === "error");
    const spans = invalidSettings(errors, analysis);
    const edits = spans.length > 0 ? spans.map(commentOut) : allowComments(errors);
    const [edited] = applyFix({ title: "", edits }).values();
    if (edited === undefined) break;
    // Nodes can have the same setting in different places.
    invalid.push(...new Set(spans.map(settingAt)));
    text = formatted(edited);
    analysis = analyze(text);
  }
  return {
    text: formatted(text.replaceAll(commentMarker, "")),
    analysis,
    // An unknown directory has its own question.
    questions: invalid
      .filter((setting) => !setting.includes(unknownDirectory))
      .map((setting) => ({ text: questionAbout(setting), help: "Run `mesosc check` for details." })),
    open: new Set(invalid.map(nameIn)),
  };
}

/** A reference to a node's setting is import's own notation, which the user never wrote. */
function questionAbout(setting: string): string {
  return `What should replace the invalid setting \`${setting.includes("${node.") ? nameIn(setting) : setting}\`?`;
}

/** Finds the settings whose errors can't be allowed. */
function invalidSettings(errors: readonly Diagnostic[], { files: [file] }: Analysis): readonly Span[] {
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
  const comment = settingAt(span).replaceAll(/^/gm, commentMarker);
  return { span, text: `\n# TODO: replace this invalid setting; run \`mesosc check\` for details\n${comment}\n` };
}

function allowComments(errors: readonly Diagnostic[]): readonly Edit[] {
  const edits = errors.flatMap((error) => allowFix(error, "imported from the existing cluster")?.edits ?? []);
  // A line can have the same error twice.
  return firstOfEach(edits, ({ span, text }) => `${span.start} ${text}`);
}

/** The source of a setting, without alignment padding. */
function settingAt(span: Span): string {
  return spanText(span).replace(/ +=/, " =");
}

/** The setting's name in a record, where each server has an `id` instead of the ensemble's `ids`. */
function nameIn(setting: string): string {
  const name = setting.replace(/ =[^]*/, "");
  return name === "ids" ? "id" : name;
}

/** Returns the source unchanged if it has syntax errors. */
function formatted(text: string): string {
  const result = format({ uri: "", name: "", text });
  return "text" in result ? result.text : text;
}
