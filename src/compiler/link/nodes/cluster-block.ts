// Reads the cluster's block: settings that all nodes share.
import { notInEnum } from "../../catalog/codes.ts";
import { plainText, showDatum, type Datum } from "../../catalog/datum.ts";
import { rejectValue } from "../../catalog/types/text.ts";
import type { Report } from "../../catalog/value-type.ts";
import { diagnose } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import { didYouMean } from "../../diagnostics/wording.ts";
import type { Node } from "../../model/cluster.ts";
import type { BlockSyntax } from "../../syntax/syntax.ts";
import type { Cgroups, Targets } from "../../targets/target.ts";
import { defaultPlatform } from "../../targets/defaults.ts";
import { readBlock, type Block, type Entry } from "../values/blocks.ts";
import { osUnknown, treatedLike, unknownSetting, versionNewer } from "../codes.ts";
import { languageNames, languageOption, languageSetting, sectionsIn } from "../values/language-settings.ts";
import { acceptVersion, unknownVersion } from "../roles/nearest-versions.ts";
import { readSetting } from "../values/read-setting.ts";
import type { NodeView } from "../values/node-view.ts";
import type { Resolver } from "../values/resolve.ts";
import { platformNamed, type NamedPlatform } from "../../targets/newer-platform.ts";
import { groupBy } from "../../../support/group-by.ts";
import { memoizeByText } from "../../../support/memoize.ts";

/** Keys that aren't valid in the cluster block are reported, but remain in the result. */
export function readClusterBlock(syntax: BlockSyntax | undefined, resolver: Resolver, report: Report): Block {
  const settings = { has: (key: string) => languageSetting(key, "cluster") !== undefined };
  const place = {
    title: "the cluster block",
    sections: sectionsIn.cluster,
    settings,
    narrowings: "refused",
    wholeRole: new Set<string>(),
  } as const;
  const block = readBlock(syntax, place, { resolver, report });
  for (const { key, keySpan } of block.settings.values()) {
    if (settings.has(key)) continue;
    const near = nearest(key, [...languageNames("cluster"), ...sectionsIn.cluster]);
    report(diagnose(unknownSetting, keySpan, { key, place: place.title, nearest: near }));
  }
  return block;
}

export function readInstall({ settings }: Block, resolver: Resolver, report: Report): boolean {
  const entry = settings.get("install");
  const setting = entry && readSetting(entry, languageOption("install"), undefined, { resolver, report });
  return setting?.text === "true";
}

/** Reports unknown products and versions in `versions { … }`, even if no role uses them. */
export function checkVersions(block: Block, targets: Targets, resolver: Resolver, report: Report): void {
  const versions = block.sections.get("versions");
  if (versions === undefined) return;
  const daemons = groupBy([...targets.daemons.values()], ({ program }) => program);
  const versionsOf = (name: string): readonly string[] => [
    ...new Set(daemons.get(name)?.flatMap(({ releases }) => releases)),
  ];
  for (const { key, keySpan, value } of versions.entries.values()) {
    const named = daemons.get(key);
    if (named === undefined) {
      const products = [...daemons.keys()].filter(
        (name) => value.kind === "word" && versionsOf(name).includes(value.text),
      );
      const near = nearest(key, daemons.keys()) ?? (products.length === 1 ? products[0] : undefined);
      const data = { key, place: "`versions`", nearest: near };
      report(
        diagnose(unknownSetting, keySpan, {
          ...data,
          accepted: `available keys: ${[...daemons.keys()].join(", ")}`,
        }),
      );
      continue;
    }
    if (resolver.dependsOnNode(value)) continue;
    const datum = resolver.datum(value, undefined);
    if (datum === undefined) continue;
    const text = plainText(datum);
    if (text === undefined) {
      rejectValue(datum, { name: key }, "a version such as 1.0.0", report);
    } else if (!named.some((target) => acceptVersion(target, text, value.span, report))) {
      report(diagnose(notInEnum, value.span, unknownVersion(key, text, versionsOf(key))));
    }
  }
}

export interface NodePlatform extends Pick<Node, "platform" | "lacksOs" | "cgroups"> {
  /** True after an error in `os`: the real operating system is unknown. */
  readonly isAssumed: boolean;
}

/** The platform from the node's block, the cluster block or the default, in that order. */
export function platformOf(
  nodeBlock: Block,
  clusterBlock: Block,
  view: NodeView,
  targets: Targets,
  resolver: Resolver,
  report: Report,
): NodePlatform {
  const os = nodeBlock.settings.get("os") ?? clusterBlock.settings.get("os");
  const found = readOs(os, view, targets, resolver, report);
  const entry = nodeBlock.settings.get("cgroups") ?? clusterBlock.settings.get("cgroups");
  const written = entry && readSetting(entry, languageOption("cgroups"), view, { resolver, report });
  const fallback = found.isAssumed || entry !== undefined ? undefined : found.platform.cgroups;
  return {
    cgroups: (written?.text as Cgroups | undefined) ?? fallback,
    lacksOs: os === undefined || undefined,
    ...found,
  };
}

function readOs(
  entry: Entry | undefined,
  view: NodeView,
  targets: Targets,
  resolver: Resolver,
  report: Report,
): Pick<NodePlatform, "platform" | "isAssumed"> {
  const { platforms } = targets;
  const fallback = defaultPlatform(platforms);
  const datum = entry === undefined ? undefined : resolver.datum(entry.value, view);
  if (datum === undefined) return { platform: fallback, isAssumed: entry !== undefined };
  const platform = acceptPlatform(datum, targets, report);
  if (platform !== undefined) return { platform, isAssumed: false };
  const near = reportUnknownOs(datum, targets, report);
  // Assume the most similar platform, to avoid a cascading error about the packaging.
  return { platform: (near === undefined ? undefined : platforms.get(near)) ?? fallback, isAssumed: true };
}

/** The platform that a value names. Warns if it is newer than the data. */
export function acceptPlatform(datum: Datum, { platforms }: Targets, report: Report): NamedPlatform | undefined {
  const platform = platformNamed(platforms, plainText(datum) ?? "");
  if (platform?.like !== undefined)
    report(diagnose(versionNewer, datum.span, treatedLike(platform.name, platform.like.name)));
  return platform;
}

/** Reports an unknown operating system, and returns the most similar supported one. */
export function reportUnknownOs(datum: Datum, { platforms }: Targets, report: Report): string | undefined {
  const text = plainText(datum);
  if (text === undefined) return rejectValue(datum, { name: "os" }, "an operating system such as debian12", report);
  const { closest, advice } = adviseOnOs(platforms, text);
  report(diagnose(osUnknown, datum.span, { message: `unknown operating system ${showDatum(datum)}`, ...advice }));
  return closest;
}

/** Cached, because the data of thousands of nodes can have the same value. */
const adviseOnOs = memoizeByText((platforms: Targets["platforms"], text: string) => {
  const known = [...platforms.keys()].sort((left, right) => left.localeCompare(right, "en", { numeric: true }));
  // The user may have written only the distribution, such as `debian`.
  const family = known.filter((name) => familyAndNumber(name)[0] === text.toLowerCase());
  const closest = family.at(-1) ?? platformOfCodename(text) ?? nearestOs(text, known);
  // A number as far off as in `debian1` lacks a digit, and says nothing about the version.
  const near =
    platformOfCodename(text) === undefined && 2 * familyAndNumber(text)[1] < familyAndNumber(closest ?? "")[1]
      ? undefined
      : closest;
  const advice = {
    label: family.length > 0 ? `add the version, such as \`${near}\`` : didYouMean(near, "unknown"),
    help: `supported: ${(family.length > 0 ? family : known).join(", ")}; if yours is missing, use the closest version of the same distribution`,
    nearest: near,
  };
  return { closest, advice };
});

/** `ubuntu22.04` for `Ubuntu 22.04.3 LTS`, and `rocky9` for `Rocky Linux 9.3`. */
export function platformSpelled(text: string, known: readonly string[]): string | undefined {
  const letters = (name: string): string =>
    name
      .toLowerCase()
      .replace(/red ?hat(?: enterprise)?/, "rhel")
      .replace(/\(.*|gnu|linux|lts|server|[^a-z\d]/g, "");
  // A platform's name omits the patch version, and often the minor version.
  const spellings = [text, text.replace(/(\.\d+)\.\d+/, "$1"), text.replace(/(\.\d+)+/, "")].map(letters);
  return (
    spellings.flatMap((spelling) => known.filter((name) => letters(name) === spelling))[0] ?? platformOfCodename(text)
  );
}

const codenames: Readonly<Record<string, string>> = {
  wheezy: "debian7",
  jessie: "debian8",
  stretch: "debian9",
  buster: "debian10",
  bullseye: "debian11",
  bookworm: "debian12",
  trixie: "debian13",
  trusty: "ubuntu14.04",
  xenial: "ubuntu16.04",
  bionic: "ubuntu18.04",
  focal: "ubuntu20.04",
  jammy: "ubuntu22.04",
  noble: "ubuntu24.04",
  resolute: "ubuntu26.04",
};

/** `debian12` for `bookworm` or `debian-bookworm`. */
function platformOfCodename(text: string): string | undefined {
  return Object.entries(codenames).find(([codename]) => text.toLowerCase().includes(codename))?.[1];
}

/** Tries a normalized name (`Ubuntu-2204` is `ubuntu22.04`), then the closest version, then the most similar name. */
function nearestOs(text: string, known: readonly string[]): string | undefined {
  const same = platformSpelled(text, known);
  if (same !== undefined) return same;
  const [family, number] = familyAndNumber(text);
  const distance = (name: string): number => Math.abs(familyAndNumber(name)[1] - number);
  const relatives = known.filter((name) => familyAndNumber(name)[0] === family);
  if (Number.isNaN(number) || relatives.length === 0) return nearest(text, known);
  return relatives.reduce((best, name) => (distance(name) < distance(best) ? name : best));
}

function familyAndNumber(name: string): readonly [family: string, number: number] {
  const [, family = name, number] = /^([A-Za-z-]*[A-Za-z])[-_]?(\d+(?:\.\d+)?)$/.exec(name) ?? [];
  return [family.toLowerCase(), Number(number ?? Number.NaN)];
}
