// Remedies for unknown keys that other tools would accept, such as `env { … }` or `tls { enabled = true }`.
import { replaceText, reword, type Diagnostic } from "../../diagnostics/code.ts";
import { describe } from "../../diagnostics/describe.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";
import { didYouMean } from "../../diagnostics/wording.ts";
import { excerpt } from "../../syntax/problem.ts";
import { reservedDirectives } from "../../targets/directives.ts";
import { cover, spanText } from "../../text/source.ts";
import { isBuiltInSection, isFeature, sectionOptions } from "../values/language-settings.ts";
import { isAllowedSection, type Item } from "./items.ts";

/**
 * Undefined if no remedy applies. The diagnostic isn't always an error: a version that is newer than the data may have an
 * option with this name.
 */
export function explainUnknownKey(diagnostic: Diagnostic, item: Item): Diagnostic | undefined {
  return (
    explainSectionAsSetting(diagnostic, item) ??
    explainFeatureAsSection(diagnostic, item) ??
    explainWrapperSection(diagnostic, item) ??
    explainReservedDirective(diagnostic, item) ??
    explainAuthentication(diagnostic, item) ??
    explainSynonym(diagnostic, item)
  );
}

/** `jvm = "-Xmx2g"` should be `jvm { … }`. */
function explainSectionAsSetting(diagnostic: Diagnostic, item: Item): Diagnostic | undefined {
  const name = item.syntax.key.text;
  if (item.value === undefined || !isAllowedSection(name, item)) return undefined;
  const keys = isBuiltInSection(name) ? `; its keys are ${[...sectionOptions[name].keys()].join(", ")}` : "";
  const help = `write \`${name} { KEY = … }\`${keys}`;
  if (diagnostic.code.severity !== "error") return reword(diagnostic, { help });
  if (describe(diagnostic).help !== undefined) return undefined;
  const message = `\`${name}\` is a section, so its value must be a block or a map`;
  return reword(diagnostic, { message, label: "takes a block", help });
}

/** `tls { enabled = true }` should be `tls = true`. */
function explainFeatureAsSection(diagnostic: Diagnostic, item: Item): Diagnostic | undefined {
  const { syntax, section, declaration } = item;
  if (syntax.kind !== "section" || !isFeature(syntax.key.text)) return undefined;
  if (section !== undefined || declaration === "cluster" || declaration === "node") return undefined;
  const only = syntax.block?.items.length === 1 ? syntax.block.items[0] : undefined;
  if (only?.kind !== "setting" || only.value === undefined) return undefined;
  if (!["enable", "enabled"].includes(only.key.text)) return undefined;
  const text = `${syntax.key.text} = ${spanText(only.value.span)}`;
  return reword(diagnostic, { help: `write \`${excerpt(text)}\`` }, replaceText(syntax.span, text));
}

const labelWrappers: readonly string[] = ["labels", "tags", "vars", "meta"];
const settingWrappers: readonly string[] = ["config", "settings", "options", "properties", "flags"];

/** `labels { rack = r1 }` in a node should be `rack = r1`. The same goes for `config { … }` in a role. */
function explainWrapperSection(diagnostic: Diagnostic, { syntax, section, declaration }: Item): Diagnostic | undefined {
  if (syntax.kind !== "section" || section !== undefined) return undefined;
  const wrappers = declaration === "node" ? labelWrappers : settingWrappers;
  if (!wrappers.includes(syntax.key.text)) return undefined;
  const first = syntax.block?.items[0];
  const last = syntax.block?.items.at(-1);
  if (first === undefined || last === undefined) return undefined;
  const edits = [{ span: syntax.span, text: spanText(cover(first.span, last.span)) }];
  const words = {
    message: `there is no section \`${syntax.key.text}\``,
    label: "remove this",
    help: "write its settings directly in the enclosing block",
  };
  return reword(diagnostic, words, { title: `Remove \`${syntax.key.text} { … }\` around the settings`, edits });
}

/** `LimitNOFILE = 65536`, directly in a block or in `jvm`, names a systemd directive that mesosc writes itself. */
function explainReservedDirective(diagnostic: Diagnostic, { syntax, section }: Item): Diagnostic | undefined {
  if (section !== undefined && section !== "jvm") return undefined;
  const help = reservedDirectives.get(syntax.key.text);
  if (syntax.kind !== "setting" || help === undefined) return undefined;
  if (diagnostic.code.severity !== "error") return reword(diagnostic, { help });
  const message = `\`${syntax.key.text}\` is a systemd directive that mesosc manages, not a setting`;
  return reword(diagnostic, { message, help }, diagnostic.fix);
}

const authenticationKey = /^(?:auth|authentication|credentials|passwords?|sasl|username)$/i;

/** `password = …` or `authentication = true` in an ensemble should be `users { … }`. */
function explainAuthentication(diagnostic: Diagnostic, { syntax, section, declaration }: Item): Diagnostic | undefined {
  if (declaration !== "ensemble" || section !== undefined || !authenticationKey.test(syntax.key.text)) return undefined;
  if (existingFilesAt(syntax.span) !== undefined) return undefined;
  const help = 'to require a password from clients, write `users { USER = secret("env:NAME") }`';
  return reword(diagnostic, { help });
}

/** What other tools call a key. A row without `section` is about the name of a section itself. */
const synonyms: readonly { section?: string; name: string; otherNames: readonly string[] }[] = [
  { name: "environment", otherNames: ["env"] },
  { name: "jvm", otherNames: ["java"] },
  { section: "backup", name: "to", otherNames: ["path", "dir", "directory", "dest", "destination"] },
  { section: "backup", name: "every", otherNames: ["schedule", "interval", "cron"] },
  { section: "backup", name: "keep", otherNames: ["retention", "retain"] },
  { section: "jvm", name: "heap", otherNames: ["xmx", "memory", "heap_size"] },
  { section: "jvm", name: "options", otherNames: ["opts", "args", "flags"] },
];

function explainSynonym(diagnostic: Diagnostic, item: Item): Diagnostic | undefined {
  const { syntax, section } = item;
  const written = syntax.key.text.toLowerCase();
  const name = synonyms.find((row) => row.section === section && row.otherNames.includes(written))?.name;
  if (name === undefined) return undefined;
  const isValidHere = section !== undefined || (syntax.kind === "section" && isAllowedSection(name, item));
  if (!isValidHere) return undefined;
  return reword(diagnostic, { label: didYouMean(name, undefined) }, replaceText(syntax.key.span, name));
}
