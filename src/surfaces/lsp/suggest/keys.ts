// Completions for keys in a block: the options of the role's daemon, and mesosc's own settings and sections.
//
// A lower `rank` comes first, and the default is 1. `inSequence` maps the positions 0, 1, 2… to the ranks 0, 0.5, 0.67…, all
// below 1.
import { optionIn, type Option } from "../../../compiler/catalog/option.ts";
import { inVersionRange, type Version } from "../../../compiler/catalog/version.ts";
import {
  clientOptions,
  isBuiltInSection,
  languageNames,
  languageOption,
  languageSetting,
  resourceDocs,
  sectionOptions,
  sectionsIn,
  sectionsOf,
} from "../../../compiler/link/values/language-settings.ts";
import type { SectionArea } from "../../../compiler/link/values/blocks.ts";
import { isLaunchName, launchOf } from "../../../compiler/model/launch.ts";
import { memoize } from "../../../support/memoize.ts";
import type { DaemonTarget } from "../../../compiler/targets/target.ts";
import { areaOf, settingScopeOf, daemonOf, roleOf, scopeAt, variablesOf, type Surroundings } from "../block-context.ts";
import { changedBy, counterparts, itemsIn } from "../amended-items.ts";
import { keyOf } from "../../../compiler/link/amend/merge.ts";
import { directives } from "../../../compiler/targets/directives.ts";
import { findMissingSettings, requiredSettings } from "../fixes/missing-settings.ts";
import { inheritedText } from "../hover/meaning.ts";
import type { BlockItemSyntax } from "../../../compiler/syntax/syntax.ts";
import { createKeyFilter } from "./valid.ts";
import { inSequence, literal, type Suggestion, type Suggestions } from "../completion-items.ts";
import type { Cursor } from "../cursor.ts";
import { optionBrief, settingCard } from "../hover/option-card.ts";
import { daemonCard } from "../hover/version-card.ts";
import type { FilePosition } from "../session.ts";
import { otherEntries } from "./nested-values.ts";
import { listEnumValues } from "./language-values.ts";
import { labelExamples } from "./labels.ts";
import { sectionDocs } from "../../explain/language-docs.ts";
import { defaultValue } from "../../explain/defaults.ts";
import { codeSpan } from "../../../support/markdown.ts";

export function suggestKeys(position: FilePosition, cursor: Cursor): Suggestions {
  const used = otherEntries(position, cursor);
  const isValid = createKeyFilter(position, cursor);
  const inherited = inheritedItems(position, cursor);
  const likely = likelyKeys(position, cursor, [...inherited.keys()]);
  return keysIn(position, cursor)
    .filter(({ label }) => !used.has(label) && isValid(label))
    .map((key) => {
      const item = inherited.get(key.label);
      const value = item?.kind === "setting" ? inheritedText(position, item, cursor.section) : undefined;
      return {
        ...key,
        ...(likely.includes(key.label) && { rank: inSequence(likely.indexOf(key.label)) }),
        ...(value !== undefined && { detail: `inherits ${value}` }),
      };
    });
}

/**
 * The items that an override or an amendment can change, by key. They are in the declarations that an `amend` changes
 * (`changedBy`), and for an `on` block (a narrowing) also in its own role. `counterparts` selects the same section in each.
 */
export function inheritedItems(
  { analysis }: FilePosition,
  { declaration, narrowing, section }: Cursor,
): ReadonlyMap<string, BlockItemSyntax> {
  if (declaration === undefined) return new Map();
  const outer = [...changedBy(analysis, declaration), ...(narrowing === undefined ? [] : [declaration])];
  const items = counterparts(outer, section === undefined ? [] : [section]).flatMap(itemsIn);
  return new Map(items.map((item) => [keyOf(item), item]));
}

/** The most likely keys, in order: the missing ones, those that an override or amendment can change, and the common ones. */
function likelyKeys(
  { analysis }: FilePosition,
  { declaration, section }: Cursor,
  inherited: readonly string[],
): readonly string[] {
  if (declaration === undefined) return [];
  const area = areaOf(section);
  // The language's data lists the settings of a block by importance. The many systemd directives of `service` aren't ranked.
  if (isBuiltInSection(area))
    return [...inherited, ...sectionOptions[area].keys()].filter(
      (key) => !directives.has(key) || inherited.includes(key),
    );
  if (area === "resources") return [...inherited, ...Object.keys(resourceDocs)];
  if (area === "versions")
    return [...inherited, ...(analysis.cluster?.roles ?? []).map(({ target }) => target.program)];
  if (section !== undefined) return inherited;
  if (declaration.kind === "client") return [...inherited, ...clientOptions.keys()];
  if (declaration.kind === "cluster") return [...inherited, "os", "versions", "install", "firewall", "ssh"];
  const target = daemonOf(analysis, declaration)?.target;
  const role = roleOf(analysis, declaration);
  const missing = (role === undefined ? [] : findMissingSettings(role)).map(({ section, key }) => section ?? key);
  return target === undefined
    ? inherited
    : [...missing, ...inherited, ...(target.common ?? []), ...essentialOptions(target)];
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
    const words = listEnumValues(name, position, declaration);
    const brief = suggestOption(option, option.default, words.length > 0 ? words : undefined);
    return [{ ...brief, documentation: settingCard(option, { words, takes: setting.takes }), rank: beforeOptions }];
  });
  const active = daemonOf(analysis, declaration);
  const sections = sectionsAt(position, { declaration }).map((area): Suggestion => ({
    kind: "section",
    label: area,
    detail: `${area} { … }`,
    documentation: sectionDocs[area],
    snippet: `${area} {\n  ${requiredSnippets(area).join("\n  ")}$0\n}`,
    rank: beforeOptions,
  }));
  const ownNames = new Set([...own, ...sections].map(({ label }) => label));
  const options =
    active === undefined ? [] : [...optionSuggestions(active.target, active.version), narrowingBlock(position)];
  const others = options.filter(({ label }) => !ownNames.has(label));
  const custom = at === "node" ? [...labelExamples(analysis.cluster?.nodes)] : [];
  const ofNodes = custom.map(([label, text]) => ({
    ...suggestKey(label, `custom setting, for example ${text}`),
    rank: 0,
  }));
  return [...ofNodes, ...own, ...sections, ...others];
}

/** mesosc's own settings come after the likely keys, and before the hundreds of other options. */
const beforeOptions = 0.999;

/** The sections that a declaration's block accepts. */
export function sectionsAt(
  { analysis }: FilePosition,
  { declaration }: Pick<Surroundings, "declaration">,
): readonly SectionArea[] {
  const at = settingScopeOf(declaration);
  const active = daemonOf(analysis, declaration);
  return active !== undefined ? sectionsOf(active.target) : at === undefined ? [] : sectionsIn[at];
}

/** The required settings of a section, with their examples as placeholders. */
export function requiredSnippets(area: SectionArea, except?: string): readonly string[] {
  return Object.entries(requiredSettings[area] ?? {})
    .filter(([key]) => key !== except)
    .map(([key, example], index) => `${key} = "\${${index + 1}:${literal(example)}}"`);
}

function narrowingBlock(position: FilePosition): Suggestion {
  const [node] = scopeAt(position).nodes;
  return {
    kind: "keyword",
    label: "on",
    detail: "on SELECTOR { … }",
    documentation: "Settings that apply only to the selected nodes.",
    snippet: `on \${1:${node?.name ?? "node"}} {\n  $0\n}`,
    rank: beforeOptions,
  };
}

/** The options that every cluster has: those that mesosc sets by default, ports, state directories and identity. */
const essentialOptions = memoize(
  ({ derived, ports, stateDirectories, identity }: DaemonTarget): ReadonlySet<string> =>
    new Set([
      ...Object.entries(derived).flatMap(([name, derivation]) =>
        // With `for` or `with`, mesosc sets the option only for further instances on a node, or together with another option.
        typeof derivation === "object" && (derivation.for ?? derivation.with) !== undefined ? [] : [name],
      ),
      ...ports.flatMap(({ setting, when }) => (when === undefined ? [setting] : [])),
      ...stateDirectories,
      ...identity.map(({ option }) => option),
    ]),
);

function optionSuggestions(target: DaemonTarget, version: Version): Suggestions {
  return [...target.options.values()].flatMap((facts): Suggestions => {
    const option = optionIn(facts, version);
    if (option === undefined) return [];
    const suggestion = suggestOption(option, defaultValue(target, option));
    const { name } = facts;
    return [{ ...suggestion, option: { target: target.name, version, name } }];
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
  // `authProvider.N` stands for numbered keys.
  const snippet = `${literal(label).replace(/\.N$/, ".${1:1}")} = $0`;
  return { kind: "option", label, detail, documentation, snippet };
}

/** Without `hasCards`, the documentation is omitted. */
export function keysOfSection(
  area: SectionArea | undefined,
  { analysis }: FilePosition,
  { declaration, narrowing }: Surroundings,
  hasCards = true,
): Suggestions {
  if (isBuiltInSection(area)) {
    const member = daemonOf(analysis, declaration, narrowing)?.member;
    // Settings such as `main_class` and `executable` describe how the daemon is launched, and only some packagings accept them.
    // Without a member, the packaging is unknown, so all are suggested.
    const launch = member && (launchOf(member) ?? {});
    return [...sectionOptions[area].values()]
      .filter(({ name }) => launch === undefined || !isLaunchName(name) || name in launch)
      .map((option) => ({ ...suggestOption(option), documentation: hasCards ? settingCard(option) : undefined }));
  }
  switch (area) {
    case "environment": {
      const active = daemonOf(analysis, declaration, narrowing);
      const variables = active === undefined ? [] : variablesOf(analysis, active);
      return variables.map(({ option, program }) => ({
        ...suggestOption(option),
        documentation: hasCards ? settingCard(option, { where: program }) : undefined,
      }));
    }
    case "versions": {
      const daemons = new Map(analysis.targets.daemons.values().map((target) => [target.program, target]));
      return [...daemons].map(([daemon, { releases }]) =>
        suggestKey(daemon, `up to ${releases.at(-1) ?? ""}`, hasCards ? daemonCard(analysis, daemon) : undefined),
      );
    }
    case "resources":
      return Object.entries(resourceDocs).map(([label, detail]) => suggestKey(label, detail, resourceCard(label)));
    default:
      return [];
  }
}

export function resourceCard(name: string): string {
  return `**${codeSpan(name)}** · resource\n\n${resourceDocs[name.replace(/\(.*/, "")] ?? "custom resource, for frameworks that support it"}`;
}
