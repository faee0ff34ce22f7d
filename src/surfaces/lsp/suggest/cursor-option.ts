// Finds the option that describes the value at the cursor.
import { optionIn, type Option } from "../../../compiler/catalog/option.ts";
import {
  clientOptions,
  isBuiltInSection,
  languageSetting,
  levelNames,
  sectionOptions,
} from "../../../compiler/link/values/language-settings.ts";
import { findOption } from "../../../compiler/link/roles/option-lookup.ts";
import { areaOf, settingScopeOf, daemonOf, variablesOf } from "../block-context.ts";
import type { DeclarationSyntax } from "../../../compiler/syntax/syntax.ts";
import type { Cursor } from "../cursor.ts";
import type { FilePosition } from "../session.ts";

export function findCursorOption(
  { analysis }: FilePosition,
  { setting, section, declaration }: Pick<Cursor, "setting" | "section" | "declaration">,
): Option | undefined {
  const key = setting?.key.text;
  if (key === undefined) return undefined;
  if (declaration?.kind === "client") return clientOptions.get(key);
  const area = areaOf(section);
  if (isBuiltInSection(area)) return sectionOptions[area].get(key);
  const daemon = daemonOf(analysis, declaration);
  if (area === "environment" && daemon !== undefined)
    return variablesOf(analysis, daemon).find(({ option }) => option.name === key)?.option;
  if (section !== undefined) return undefined;

  // Some of mesosc's own settings shadow a daemon's option, such as `version` in Mesos and `user` in Chronos.
  if (daemon === undefined || levelNames.includes(key)) return findLanguageOption(key, declaration);
  return findOption(daemon.target, daemon.version, key) ?? findLanguageOption(key, declaration);
}

function findLanguageOption(key: string, declaration: DeclarationSyntax | undefined): Option | undefined {
  const scope = settingScopeOf(declaration);
  const setting = scope && languageSetting(key, scope);
  // mesosc's own settings have no version ranges, so any version gives the same option.
  return setting && optionIn(setting.facts, "0");
}

/** The separator of a list that is written as one string; undefined for other values. */
export function findListSeparator(position: FilePosition, cursor: Cursor): string | undefined {
  const option = findCursorOption(position, cursor);
  return option?.type === "list" && cursor.steps.length === 0 ? (option.separator ?? ",") : undefined;
}
