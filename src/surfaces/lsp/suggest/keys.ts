// Completions for keys in a block: the options of the role's daemon, and mesosc's own settings and sections.
import { optionIn, type Option } from "../../../compiler/catalog/option.ts";
import { inVersionRange, type Version } from "../../../compiler/catalog/version.ts";
import {
  clientOptions,
  isBuiltInSection,
  languageNames,
  languageOption,
  languageSetting,
  resourceDocs,
  sectionDocs,
  sectionOptions,
  sectionsIn,
  sectionsOf,
} from "../../../compiler/link/values/language-settings.ts";
import type { SectionArea } from "../../../compiler/link/values/blocks.ts";
import { isLaunchName, launchOf } from "../../../compiler/model/launch.ts";
import type { BlockSyntax } from "../../../compiler/syntax/syntax.ts";
import { syntaxAt } from "../../../compiler/syntax/walk.ts";
import { defaultValue } from "../../../compiler/targets/defaults.ts";
import { memoize } from "../../../support/memoize.ts";
import type { DaemonTarget } from "../../../compiler/targets/target.ts";
import { areaOf, settingScopeOf, daemonOf, variablesOf, type Surroundings } from "../block-context.ts";
import { literal, type Suggestion, type Suggestions } from "../completion-items.ts";
import type { Cursor } from "../cursor.ts";
import { optionBrief, settingCard } from "../hover/option-card.ts";
import { daemonCard } from "../hover/version-card.ts";
import type { FilePosition } from "../session.ts";
import { isIn } from "./nested-values.ts";
import { listedWords } from "./values.ts";
import { nodeKeys } from "./declared-names.ts";

export function suggestKeys(position: FilePosition, cursor: Cursor): Suggestions {
  const used = usedKeys(position, cursor);
  return keysIn(position, cursor).filter(({ label }) => !used.has(label));
}

/** Every key that a block or section accepts. Documentation for a daemon's options is loaded later, because there are hundreds. */
export function keysIn(position: FilePosition, around: Surroundings): Suggestions {
  const { section } = around;
  return section === undefined ? keysOfBlock(position, around) : keysOfSection(areaOf(section), position, around);
}

function keysOfBlock(position: FilePosition, { declaration, narrowing: outer }: Surroundings): Suggestions {
  const { analysis } = position;
  if (declaration?.kind === "client") {
    return [...clientOptions.values()].map((option) => ({
      ...suggestOption(option),
      documentation: settingCard(option, { takes: option.expects }),
    }));
  }
  const at = settingScopeOf(declaration);
  if (at === undefined) return [];
  const own = languageNames(at).flatMap((name): Suggestions => {
    const setting = languageSetting(name, at);
    if (setting === undefined || (outer !== undefined && setting.narrowing === "refused")) return [];
    const option = languageOption(name);
    const words = listedWords(name, position, declaration);
    const brief = suggestOption(option, option.default, words.length > 0 ? words : undefined);
    return [{ ...brief, documentation: settingCard(option, { words, takes: setting.takes }), rank: 2 }];
  });
  const active = daemonOf(analysis, declaration);
  const sections = (active === undefined ? sectionsIn[at] : sectionsOf(active.target)).map((area): Suggestion => ({
    kind: "section",
    label: area,
    detail: `${area} { … }`,
    documentation: sectionDocs[area],
    snippet: `${area} {\n  ${area === "backup" ? 'to = "${1:/backup/zookeeper}"' : ""}$0\n}`,
    rank: 3,
  }));
  const ownNames = new Set(own.map(({ label }) => label));
  const options = active === undefined ? [] : [...optionSuggestions(active.target, active.version), narrowingBlock];
  const others = options.filter(({ label }) => !ownNames.has(label));
  const custom = at === "node" ? [...nodeKeys(analysis)] : [];
  const ofNodes = custom.map(([label, text]) => suggestKey(label, `custom setting, for example ${text}`));
  return [...ofNodes, ...own, ...sections, ...others];
}

const narrowingBlock: Suggestion = {
  kind: "keyword",
  label: "on",
  detail: "on SELECTOR { … }",
  documentation: "Settings that apply only to the selected nodes.",
  snippet: "on ${1:node} {\n  $0\n}",
  rank: 4,
};

/** The options that most clusters need: those that mesosc sets by default, ports, state directories and identity. */
const commonOptions = memoize(
  ({ derived, ports, stateDirectories, identity }: DaemonTarget): ReadonlySet<string> =>
    new Set([
      ...Object.entries(derived).flatMap(([name, derivation]) =>
        typeof derivation === "object" && (derivation.for ?? derivation.with) !== undefined ? [] : [name],
      ),
      ...ports.flatMap(({ setting, when }) => (when === undefined ? [setting] : [])),
      ...stateDirectories,
      ...identity.map(({ option }) => option),
    ]),
);

function optionSuggestions(target: DaemonTarget, version: Version): Suggestions {
  const common = commonOptions(target);
  return [...target.options.values()].flatMap((facts): Suggestions => {
    const option = optionIn(facts, version);
    if (option === undefined) return [];
    const suggestion = suggestOption(option, defaultValue(target, option));
    const { name } = facts;
    return [{ ...suggestion, option: { target: target.name, version, name }, rank: common.has(name) ? 0 : 1 }];
  });
}

function suggestOption(option: Option, usual = option.default, words?: readonly string[]): Suggestion {
  const { deprecated } = option.facts;
  return {
    ...suggestKey(option.name, optionBrief(option, usual, words)),
    deprecated: deprecated !== undefined && inVersionRange(deprecated, option.version),
  };
}

function suggestKey(label: string, detail: string, documentation?: string): Suggestion {
  return { kind: "option", label, detail, documentation, snippet: `${literal(label)} = $0` };
}

function keysOfSection(
  area: SectionArea | undefined,
  { analysis }: FilePosition,
  { declaration, narrowing }: Surroundings,
): Suggestions {
  if (isBuiltInSection(area)) {
    const member = daemonOf(analysis, declaration, narrowing)?.member;
    const launch = member && (launchOf(member) ?? {});
    return [...sectionOptions[area].values()]
      .filter(({ name }) => launch === undefined || !isLaunchName(name) || name in launch)
      .map((option) => ({ ...suggestOption(option), documentation: settingCard(option) }));
  }
  switch (area) {
    case "environment": {
      const active = daemonOf(analysis, declaration, narrowing);
      const variables = active === undefined ? [] : variablesOf(analysis, active);
      return variables.map(({ option, program }) => ({
        ...suggestOption(option),
        documentation: settingCard(option, { where: program }),
      }));
    }
    case "versions": {
      const daemons = new Map([...analysis.targets.daemons.values()].map((target) => [target.program, target]));
      return [...daemons].map(([daemon, { defaultRelease }]) =>
        suggestKey(daemon, `default ${defaultRelease}`, daemonCard(analysis, daemon)),
      );
    }
    case "resources":
      return Object.entries(resourceDocs).map(([label, detail]) => suggestKey(label, detail, resourceCard(label)));
    default:
      return [];
  }
}

export function resourceCard(name: string): string {
  return `**\`${name}\`** · resource\n\n${resourceDocs[name.replace(/\(.*/, "")] ?? "custom resource, for frameworks that support it"}`;
}

/** The other keys of the same block. */
function usedKeys({ file, offset }: FilePosition, { word }: Cursor): ReadonlySet<string> {
  const block = syntaxAt(file, offset).findLast((syntax): syntax is BlockSyntax => syntax.kind === "block");
  const keys = (block?.items ?? []).flatMap((item) =>
    item.kind === "setting" || item.kind === "section" ? item.key : [],
  );
  return new Set(keys.filter(({ span }) => !isIn(span, word)).map(({ text }) => text));
}
