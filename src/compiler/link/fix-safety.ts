// Turns safe fixes into suggestions where their context makes the meaning uncertain.
import type { Diagnostic } from "../diagnostics/code.ts";
import type { FileSyntax, Syntax } from "../syntax/syntax.ts";
import { syntaxAt } from "../syntax/walk.ts";
import type { Targets } from "../targets/target.ts";
import { lastBefore, spanText, type Span } from "../text/source.ts";
import { declarationAround } from "./amend/heads.ts";
import { clientOptions, isBuiltInSection, sectionOptions } from "./values/language-settings.ts";

/** A fix for one use of a variable isn't safe, because it changes the other uses too: `"1"` and `1` differ in JSON. */
export function withSuggestionsInLets(diagnostics: readonly Diagnostic[], files: readonly FileSyntax[]): Diagnostic[] {
  return demote(diagnostics, ({ span }) => declarationAround(span, files)?.kind === "let");
}

/** The parser joins `24 hours` to `24hrs`. That is only right for a duration or a size: a label would change. */
export function withSuggestionsInText(
  diagnostics: readonly Diagnostic[],
  files: readonly FileSyntax[],
  targets: Targets,
): Diagnostic[] {
  return demote(diagnostics, ({ span }) => {
    const isJoined = /^\d[\d.]*\s+[a-z]+$/i.test(spanText(span));
    return (
      isJoined && !settingTypes(pathTo(span, files), targets).some((type) => type === "duration" || type === "size")
    );
  });
}

function demote(diagnostics: readonly Diagnostic[], isUncertain: (diagnostic: Diagnostic) => boolean): Diagnostic[] {
  return diagnostics.map((diagnostic) => {
    const { fix } = diagnostic;
    return fix?.safe === true && isUncertain(diagnostic) ? { ...diagnostic, fix: { ...fix, safe: false } } : diagnostic;
  });
}

/** From the declaration to the syntax at a span. */
export function pathTo({ source, start }: Span, files: readonly FileSyntax[]): readonly Syntax[] {
  const file = files.find(({ span }) => span.source === source);
  const declaration = lastBefore(start, file?.declarations ?? []);
  return file && declaration ? syntaxAt({ ...file, declarations: [declaration] }, start).slice(1) : [];
}

/** The types of the setting whose value ends the path: one for each daemon that has the setting. */
export function settingTypes(path: readonly Syntax[], { daemons }: Targets): readonly string[] {
  const [declaration] = path;
  const setting = path.at(-2);
  if (setting?.kind !== "setting") return [];
  const section = path.findLast((syntax) => syntax.kind === "section")?.key.text;
  const typeIn = (options: ReadonlyMap<string, { readonly type?: string }>): readonly string[] =>
    [options.get(setting.key.text)?.type ?? []].flat();
  if (isBuiltInSection(section)) return typeIn(sectionOptions[section]);
  if (section !== undefined) return section === "resources" ? ["size"] : [];
  if (declaration?.kind === "client") return typeIn(clientOptions);
  return [...daemons.values()].flatMap(({ role, options }) => (role === declaration?.kind ? typeIn(options) : []));
}
