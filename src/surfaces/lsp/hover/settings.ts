// Hovers for settings: their keys, the fields of structured values, and how a value is passed to the daemon.
import { optionIn, type Option } from "../../../compiler/catalog/option.ts";
import { partAt } from "../value-parts.ts";
import { formatVersions, versionIntervals } from "../../../compiler/catalog/availability.ts";
import { withoutQuotes } from "../../../compiler/link/names/findings.ts";
import { findOption } from "../../../compiler/link/roles/option-lookup.ts";
import { spanText } from "../../../compiler/text/source.ts";
import { formatPosition } from "../../../compiler/generate/describe-origin.ts";
import { changedBy, counterparts } from "../amended-items.ts";
import { areaOf, daemonOf, stepsTo, type BlockContext } from "../block-context.ts";
import { meaningOf, settingAt } from "./meaning.ts";
import { paragraphs, shownText, type HoverText } from "./cluster-cards.ts";
import { optionCard } from "./option-card.ts";
import { connectionText } from "./connections.ts";
import { platformCard, versionCard } from "./version-card.ts";
import type { FilePosition } from "../session.ts";
import { keysIn, resourceCard } from "../suggest/keys.ts";
import { suggestLanguageValues } from "../suggest/language-values.ts";
import { sectionDocs } from "../../explain/language-docs.ts";
import { findCursorOption } from "../suggest/cursor-option.ts";
import { hoverItem } from "./item-card.ts";
import { codeSpan } from "../../../support/markdown.ts";

export function hoverKey(position: FilePosition, context: BlockContext): HoverText | undefined {
  const { section, setting, leaf } = context;
  if (leaf === section?.key) {
    const area = areaOf(section);
    return area === undefined ? undefined : { text: `**${codeSpan(area)}**\n\n${sectionDocs[area]}`, span: leaf.span };
  }
  if (leaf !== setting?.key) return undefined;
  const text = keyCard(position, setting.key.text, context);
  if (text === undefined) return undefined;
  const own = settingAt(position, context);
  const value = own && `effective value on ${own.member.node.name}: ${shownText(own.setting)}`;
  // The value comes first, because the documentation of an option can be longer than the hover.
  const [title, ...documentation] = text.split("\n\n");
  const about = paragraphs(value, meaningOf(position, context));
  return { text: paragraphs(title, about, about && "---", ...documentation), span: leaf.span };
}

/** The key after `drop` in a block. Values are not shown, because they may be passwords. */
export function hoverRemoval(position: FilePosition, context: BlockContext): HoverText | undefined {
  const { declaration, path, leaf } = context;
  const removal = path.at(-2);
  if (removal?.kind !== "removal" || removal.key !== leaf) return undefined;
  const dropped = counterparts(changedBy(position.analysis, declaration), path).at(-1);
  if (dropped === undefined) return undefined;
  const { text, span } = removal.key;
  const card = keyCard(position, text, context);
  const effect = `Removes ${codeSpan(text)} of ${codeSpan(formatPosition(dropped.span))} from this cluster.`;
  return { text: card === undefined ? effect : `${effect}\n\n---\n\n${card}`, span };
}

function keyCard(position: FilePosition, key: string, context: BlockContext): string | undefined {
  const { declaration, section, narrowing } = context;
  const known = keysIn(position, { ...context, narrowing: undefined }).find(({ label }) => label === key);
  if (known?.documentation !== undefined) return known.documentation;
  const area = areaOf(section);
  if (area === "resources") return resourceCard(key);
  // These sections take any key.
  if (area === "users" || area === "peer_users" || area === "attributes")
    return `**${codeSpan(key)}** · in ${codeSpan(area)}\n\n${sectionDocs[area]}`;
  if (section !== undefined) return undefined;
  if (declaration.kind === "node")
    return `**${codeSpan(key)}** · label\n\nAvailable in strings as ${codeSpan(`\${node.${key}}`)}.`;
  const { target, version } = daemonOf(position.analysis, declaration, narrowing) ?? {};
  if (target === undefined || version === undefined) return undefined;
  const facts = findOption(target, version, key)?.facts ?? target.options.get(key);
  return facts && optionCard(facts, target, version);
}

export function hoverField({ analysis, offset }: FilePosition, context: BlockContext): HoverText | undefined {
  const { declaration, narrowing, setting, section, entry, path, leaf } = context;
  if (entry === undefined || setting === undefined || section !== undefined) return undefined;
  const active = daemonOf(analysis, declaration, narrowing);
  if (active === undefined) return undefined;
  const { target, version } = active;
  const option = findOption(target, version, setting.key.text);
  if (option === undefined) return undefined;
  const steps = stepsTo(
    path.slice(
      0,
      path.findIndex(({ span }) => span === entry.span),
    ),
  );
  const name = spanText(withoutQuotes(entry.key.span));
  const field = partAt(option, steps)?.fields.find((each) => each.name === name);
  if (field === undefined) return undefined;
  const ranges = versionIntervals(target.releases, (each) => {
    const then = optionIn(option.facts, each);
    return then !== undefined && partAt(then, steps)?.fields.some((other) => other.name === name) === true;
  });
  const owner = [setting.key.text, ...steps.flatMap((step) => (step.kind === "entry" ? [step.key] : []))].join(".");
  const item = offset > entry.key.span.end ? itemAt(option, leaf, offset) : undefined;
  const text = [
    ...(item === undefined ? [] : [item.text, "---"]),
    `**${codeSpan(name)}** · field of ${codeSpan(owner)} in ${target.title} ${version}`,
    [
      `- takes ${field.brief}`,
      ...(field.facts.required === true ? ["- required"] : []),
      `- versions: ${formatVersions(ranges, target.releases)}`,
    ].join("\n"),
  ].join("\n\n");
  return { text, span: offset <= entry.key.span.end ? entry.key.span : leaf.span };
}

export function hoverValue(position: FilePosition, context: BlockContext): HoverText | undefined {
  const { setting, leaf } = context;
  if (setting?.value === undefined || leaf.span.start < setting.value.span.start) return undefined;
  const card = valueCard(position, context);
  const option = findCursorOption(position, context);
  const item = option && itemAt(option, leaf, position.offset);
  const text = paragraphs(item?.text, card?.text, connectionText(position, context), meaningOf(position, context));
  return text === "" ? undefined : { text, span: item?.span ?? card?.span ?? setting.value.span };
}

function itemAt(option: Option, { kind, span }: BlockContext["leaf"], offset: number): HoverText | undefined {
  const isLiteral = kind === "word" || kind === "string" || kind === "text";
  return isLiteral ? hoverItem(option, withoutQuotes(span), offset) : undefined;
}

/** Describes a version or another known word, or shows the value in the daemon's syntax. */
function valueCard(position: FilePosition, context: BlockContext): HoverText | undefined {
  const { declaration, setting, section, narrowing, leaf } = context;
  if (setting?.value === undefined) return undefined;
  const { analysis } = position;
  if (areaOf(section) === "versions" && leaf.kind === "word") {
    return { text: versionCard(analysis, setting.key.text, leaf.text), span: leaf.span };
  }
  if (section !== undefined) return undefined;
  const daemon = daemonOf(analysis, declaration, narrowing);
  if (setting.key.text === "version" && leaf.kind === "word" && daemon !== undefined) {
    return { text: versionCard(analysis, daemon.target.program, leaf.text), span: leaf.span };
  }
  const platform =
    setting.key.text === "os" ? analysis.targets.platforms.get(spanText(withoutQuotes(leaf.span))) : undefined;
  if (platform !== undefined) return { text: platformCard(analysis, platform), span: leaf.span };
  const word =
    leaf.kind === "word"
      ? suggestLanguageValues(setting.key.text, position, declaration).find(({ label }) => label === leaf.text)
      : undefined;
  if (word?.detail !== undefined) return { text: `**${codeSpan(word.label)}** · ${word.detail}`, span: leaf.span };
  const member = settingAt(position, context)?.member ?? daemon?.member;
  if (member === undefined) return undefined;
  const { value, key } = setting;
  const settings = [...member.settings.values()].filter(({ valueSpan }) => valueSpan === value.span);
  const lines = settings
    .filter((one) => one.option.name !== key.text || one.text !== spanText(value.span).replace(/^"|"$/g, ""))
    .map((one) => `- ${codeSpan(one.option.name)} ${shownText(one)}`);
  if (lines.length === 0) return undefined;
  const { node, role, release } = member;
  return { text: `${role.target.title} ${release} on ${node.name} receives\n\n${lines.join("\n")}`, span: value.span };
}
