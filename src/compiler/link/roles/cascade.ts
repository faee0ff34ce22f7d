// Resolves the precedence of settings: cluster < node < role < `on` block inside the role. The innermost wins.
import type { Report } from "../../catalog/value-type.ts";
import { diagnose } from "../../diagnostics/code.ts";
import { formatList } from "../../diagnostics/wording.ts";
import type { NarrowingSyntax, WordSyntax } from "../../syntax/syntax.ts";
import { emptySelector, unknownSetting, selectorUnmatched } from "../codes.ts";
import { mergeBlocks } from "../amend/merge.ts";
import { asMap } from "../values/block-forms.ts";
import type { Level, LinkContext } from "../context.ts";
import { viewOf, type NodeDraft } from "../nodes/nodes.ts";
import { isOpenEnded, type Selection, type Selectors } from "../nodes/selectors.ts";
import {
  optionAreas,
  readBlock,
  reportTwice,
  type Block,
  type BlockPlace,
  type Entry,
  type Section,
  type SectionArea,
} from "../values/blocks.ts";
import { namesIn, reportReplaced, type Entries } from "../values/replaced-entries.ts";

/** The entry that takes precedence, and the number of `on` blocks around it. */
export interface EffectiveEntry {
  readonly entry: Entry;
  readonly depth: number;
}

/** A section with the merged entries of all depths. */
export interface EffectiveSection extends Omit<Section, "entries"> {
  readonly depth: number;
  readonly entries: ReadonlyMap<string, EffectiveEntry>;
}

/** The merged settings of a role for the nodes that the same `on` blocks select. */
export interface EffectiveSettings {
  readonly settings: ReadonlyMap<string, EffectiveEntry>;
  readonly sections: ReadonlyMap<SectionArea, EffectiveSection>;
}

export interface Cascade {
  /** The same object for all nodes that the same `on` blocks select. */
  settingsOf(node: NodeDraft): EffectiveSettings;
  /** The role's own block, without any `on` block. */
  readonly common: EffectiveSettings;
}

/** A block, its position in the source, and the number of `on` blocks around its entries. */
interface Layer {
  readonly index: number;
  readonly depth: number;
  readonly block: Block;
}

/** Reads the `on` blocks of a role's block; `selection` is the nodes of the role. */
export function createCascade(block: Block, selection: Selection, place: BlockPlace, context: LinkContext): Cascade {
  const { selectors, report } = context;
  const root: Layer = { index: 0, depth: 0, block };
  let count = 1;
  const layersOf = new Map<NodeDraft, Layer[]>();

  const descend = (narrowings: readonly NarrowingSyntax[], depth: number, outer: Selection): void => {
    const outerNodes = new Set(outer.nodes.map(({ draft }) => draft));
    for (const narrowing of narrowings) {
      const layer: Layer = { index: count++, depth, block: readBlock(narrowing.block, place, context) };
      reportWholeRole(layer.block, place, report);
      if (narrowing.selector === undefined) continue;
      const selected = selectors.select(narrowing.selector);
      if (outer.isValid && outer.nodes.length > 0)
        for (const term of narrowing.selector.terms) reportOutside(term, outerNodes, selectors, report);
      const nodes = selected.nodes.filter(({ draft }) => outerNodes.has(draft));
      for (const { draft } of nodes) {
        const layers = layersOf.get(draft);
        if (layers === undefined) layersOf.set(draft, [layer]);
        else layers.push(layer);
      }
      descend(layer.block.narrowings, depth + 1, { nodes, isValid: outer.isValid && selected.isValid });
    }
  };
  descend(block.narrowings, 1, selection);

  const common = mergeLayers([root], undefined, context);
  const merged = new Map<string, EffectiveSettings>();
  return {
    common,
    settingsOf(node) {
      const layers = layersOf.get(node);
      if (layers === undefined) return common;
      const key = layers.map(({ index }) => index).join(" ");
      const known = merged.get(key);
      if (known !== undefined) return known;
      const outermostFirst = [root, ...layers].sort(
        (left, right) => left.depth - right.depth || left.index - right.index,
      );
      const settings = mergeLayers(outermostFirst, node, context);
      merged.set(key, settings);
      return settings;
    },
  };
}

/** Settings that apply to a whole role, such as `ids`, can't be set in an `on` block. */
function reportWholeRole({ settings }: Block, place: BlockPlace, report: Report): void {
  for (const { key, keySpan } of settings.values()) {
    if (!place.wholeRole.has(key)) continue;
    const advice = `\`${key}\` applies to the whole role: set it in the role's own block`;
    report(diagnose(unknownSetting, keySpan, { key, place: "an `on` block", nearest: undefined, advice }));
  }
}

/** A glob, label or group may also match nodes outside the role, but a node that is named explicitly must be in the role. */
function reportOutside(
  term: WordSyntax,
  nodesOfRole: ReadonlySet<NodeDraft>,
  selectors: Selectors,
  report: Report,
): void {
  const { nodes, isValid } = selectors.selections.get(term) ?? { nodes: [], isValid: false };
  const outside = nodes.filter(({ draft }) => !nodesOfRole.has(draft));
  const mayExceed = isOpenEnded(term) || selectors.namesGroup(term);
  if (!isValid || outside.length === 0 || (mayExceed && outside.length < nodes.length)) return;
  const names = outside.map(({ draft }) => draft.node.name);
  const message = `${formatList(names)} ${names.length === 1 ? "is" : "are"} not selected by the enclosing block`;
  const code = mayExceed || outside.some(({ draft }) => draft.entry !== undefined) ? selectorUnmatched : emptySelector;
  report(diagnose(code, term.span, { message, label: "outside the enclosing block", nodes: names }));
}

/**
 * Merges blocks from outermost to innermost. `draft` is one of the selected nodes.
 *
 * Named entries are merged if both sides are written as blocks. Otherwise, the inner value replaces the outer one as a whole:
 *
 *     resources { cpus = 8 }                      a section: merged
 *     environment = { Y: 2 }                      a section that is written as a map (`isMap`): replaces
 *     executor_environment_variables { B = b }    a setting whose map is written as a block (`entry.block`): merged
 *     resources = "cpus:2"                        an ordinary setting: replaces
 *
 * `reportReplaced` warns only if a replacement loses names, such as the outer `mem` in the last line.
 */
function mergeLayers(
  layers: readonly Layer[],
  draft: NodeDraft | undefined,
  { resolver, report }: LinkContext,
): EffectiveSettings {
  const node = draft?.node.name;
  const inSetting = ({ keySpan, value }: Entry): Entries => ({
    keySpan,
    names: namesIn(resolver.datum(value, draft && viewOf(draft, resolver))),
  });
  const inSection = ({ keySpan, entries }: Section | EffectiveSection): Entries => ({
    keySpan,
    names: [...entries.keys()],
  });
  const settings = new Map<string, EffectiveEntry>();
  const sections = new Map<SectionArea, EffectiveSection>();
  const set = (entries: Map<string, EffectiveEntry>, entry: Entry, depth: number): void => {
    const other = entries.get(entry.key);
    if (other?.depth === depth) reportTwice(entry.key, entry.keySpan, other.entry.keySpan, report, node);
    else entries.set(entry.key, { entry, depth });
  };
  // For a setting. Unless both are blocks, the inner one wins, with a possible warning if one of them is a block.
  const withOuterEntries = (entry: Entry, outer: Entry | undefined): Entry => {
    if (outer === undefined || (entry.block ?? outer.block) === undefined) return entry;
    if (entry.block === undefined || outer.block === undefined) {
      reportReplaced(inSetting(outer), inSetting(entry), report);
      return entry;
    }
    // `readBlock` has reported the items that a map can't have.
    const block = mergeBlocks(outer.block, entry.block, entry.keySpan, () => {});
    return { ...entry, block, value: asMap(block, () => {}) };
  };
  for (const { depth, block } of layers) {
    // `resources = "…"` replaces an outer `resources { … }`, and vice versa. `optionAreas` are the keys that have both forms.
    for (const entry of block.settings.values()) {
      const area = optionAreas.find((each) => each === entry.key);
      const section = area && sections.get(area);
      if (section?.depth === depth) {
        reportTwice(entry.key, entry.keySpan, section.keySpan, report, node);
        continue;
      }
      set(settings, withOuterEntries(entry, settings.get(entry.key)?.entry), depth);
      if (section === undefined) continue;
      reportReplaced(inSection(section), inSetting(entry), report);
      sections.delete(section.area);
    }
    for (const section of block.sections.values()) {
      const setting = settings.get(section.area);
      if (setting?.depth === depth) {
        reportTwice(section.area, section.keySpan, setting.entry.keySpan, report, node);
        continue;
      }
      if (setting !== undefined) reportReplaced(inSetting(setting.entry), inSection(section), report);
      settings.delete(section.area);
      const outer = sections.get(section.area);
      const isMerged = section.isMap !== true && outer?.isMap !== true;
      // A map can't be merged with a sibling `on` block's section, because neither takes precedence.
      if (!isMerged && outer?.depth === depth) reportTwice(section.area, section.keySpan, outer.keySpan, report, node);
      else if (!isMerged && outer !== undefined) reportReplaced(inSection(outer), inSection(section), report);
      const entries = new Map(isMerged ? outer?.entries : []);
      for (const entry of section.entries.values()) set(entries, entry, depth);
      sections.set(section.area, { depth, ...section, entries });
    }
  }
  return { settings, sections };
}

export interface LevelEntry {
  readonly level: Level;
  readonly entry: Entry;
}

/** The entries for a key that can be set at every level, from the innermost level to the cluster. */
export function* entriesOfLevels(
  key: string,
  daemon: string,
  settings: EffectiveSettings,
  node: NodeDraft,
  { cluster }: LinkContext,
): Generator<LevelEntry> {
  const own = settings.settings.get(key);
  if (own !== undefined) yield { level: own.depth === 0 ? "role" : "override", entry: own.entry };
  for (const [level, block] of [["node", node.block] as const, ["cluster", cluster.block] as const]) {
    // `versions { mesos = … }` is more specific, so it overrides `version` in the same block.
    const exact = key === "version" ? block.sections.get("versions")?.entries.get(daemon) : undefined;
    const entry = exact ?? block.settings.get(key);
    if (entry !== undefined) yield { level, entry };
  }
}
