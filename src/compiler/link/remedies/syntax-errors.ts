// Improves the syntax errors whose remedy depends on the targets, which the parser doesn't read.
import { replaceText, reword, type Diagnostic } from "../../diagnostics/code.ts";
import { didYouMean } from "../../diagnostics/wording.ts";
import { adviseValue, excerpt, type Problem } from "../../syntax/problem.ts";
import type { FileSyntax } from "../../syntax/syntax.ts";
import type { Targets } from "../../targets/target.ts";
import { cover, spanText, type Span } from "../../text/source.ts";
import { pathTo, settingTypes } from "../fix-safety.ts";
import { whereToWrite } from "../keys/homes.ts";
import { platformSpelled } from "../nodes/cluster-block.ts";

export function withSyntaxRemedies(
  diagnostics: readonly Diagnostic[],
  files: readonly FileSyntax[],
  targets: Targets,
): readonly Diagnostic[] {
  return diagnostics.map((diagnostic) => {
    if (diagnostic.code.code !== "syntax-error") return diagnostic;
    return (
      explainSettingOutsideBlock(diagnostic, targets) ??
      explainPlatformName(diagnostic, files, targets) ??
      explainNameBeforeProduct(diagnostic, files, targets) ??
      explainBareValues(diagnostic, files, targets) ??
      diagnostic
    );
  });
}

/** For `tickTime = 2s` at the top level of a file, names the blocks that accept the key. */
function explainSettingOutsideBlock(diagnostic: Diagnostic, targets: Targets): Diagnostic | undefined {
  const { looseKey } = diagnostic.data as Problem;
  const advice = looseKey === undefined ? undefined : whereToWrite(looseKey, targets);
  if (advice === undefined) return undefined;
  return reword(diagnostic, { help: `${advice}; for a variable, write \`let ${looseKey} = …\`` });
}

const severalWords = /^\w+[ :]/;

/** For `os = ubuntu 22.04`, the parser suggests quotes, which would only lead to an unknown operating system. */
function explainPlatformName(
  diagnostic: Diagnostic,
  files: readonly FileSyntax[],
  { platforms }: Targets,
): Diagnostic | undefined {
  const { span } = diagnostic;
  const text = spanText(span);
  if (!severalWords.test(text) || !isOsValue(span, files)) return undefined;
  const name = platformSpelled(text, [...platforms.keys()]);
  const message = `the name of an operating system is one word, found \`${excerpt(text)}\``;
  const label = didYouMean(name, "not a name");
  if (name === undefined) return reword(diagnostic, { message, label, help: "`mesosc explain os` lists the names" });
  return reword(diagnostic, { message, label, help: `write \`os = ${name}\`` }, replaceText(span, name));
}

function isOsValue(span: Span, files: readonly FileSyntax[]): boolean {
  // Outside a section, the path to a value has four steps: declaration, block, setting and value.
  const path = pathTo(span, files);
  const setting = path.length === 4 ? path[2] : undefined;
  return setting?.kind === "setting" && setting.key.text === "os" && setting.value?.span.end === span.end;
}

/** For `framework batch marathon`, the parser's fix inserts `as`, which would make `batch` an unknown product. */
function explainNameBeforeProduct(
  diagnostic: Diagnostic,
  files: readonly FileSyntax[],
  { daemons, clients }: Targets,
): Diagnostic | undefined {
  if (diagnostic.fix === undefined) return undefined;
  const [declaration] = pathTo(diagnostic.span, files);
  if (declaration?.kind !== "framework" && declaration?.kind !== "client") return undefined;
  const { kind, target: first, name: second } = declaration;
  if (first === undefined || second?.span.start !== diagnostic.span.start) return undefined;

  const isProduct = (name: string): boolean =>
    kind === "client" ? clients.has(name) : daemons.get(name)?.role === "framework";
  if (isProduct(first.text) || !isProduct(second.text)) return undefined;

  const swapped = `${second.text} as ${first.text}`;
  const words = {
    message: `the product \`${second.text}\` must come before the name \`${excerpt(first.text)}\``,
    label: "the product",
    help: `write \`${kind} ${excerpt(swapped)}\``,
  };
  return reword(diagnostic, words, replaceText(cover(first.span, second.span), swapped));
}

const plainWords = /^[\w.:/*@+, -]+$/;
const commaSeparated = /^[^, ]+(?:, *[^, ]+)+$/;

/** `ruok, stat` and `ruok stat` become `[ruok, stat]` if the option takes a list, and `"ruok, stat"` if it takes a string. */
function explainBareValues(
  diagnostic: Diagnostic,
  files: readonly FileSyntax[],
  targets: Targets,
): Diagnostic | undefined {
  if ((diagnostic.data as Problem).isBareValues !== true) return undefined;
  const { span } = diagnostic;
  const text = spanText(span);
  const path = pathTo(span, files);
  const index = path.findLastIndex(({ kind }) => kind === "setting");
  const setting = path[index];
  if (setting?.kind !== "setting" || setting.value?.span.start !== span.start || !plainWords.test(text))
    return undefined;
  const [type, otherType] = new Set(settingTypes(path.slice(0, index + 2), targets));
  if (otherType !== undefined) return undefined;
  const key = setting.key.text;

  if (type === "list") {
    const list = `[${text.split(/[ ,]+/).join(", ")}]`;
    // After a space, a word could also be the key of a setting that lacks its value.
    const fix = { title: "Put it in brackets", edits: [{ span, text: list }], safe: commaSeparated.test(text) };
    return reword(diagnostic, { help: adviseValue(key, list) }, fix);
  }
  // Without a comma, the parser's message already fits a string.
  if (type !== "string" || !text.includes(",")) return undefined;
  const words = {
    message: `\`${excerpt(key)}\` takes a string, and an unquoted value can't contain commas`,
    label: "must be in quotes",
    help: adviseValue(key, `"${text}"`),
  };
  return reword(diagnostic, words, { title: "Put it in quotes", edits: [{ span, text: `"${text}"` }] });
}
