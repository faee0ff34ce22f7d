// mesosc's built-in settings and sections, and where each is allowed.
import language from "../../targets/language.generated.json" with { type: "json" };
import { directiveOption, directives } from "../../targets/directives.ts";
import { optionIn, type Option, type OptionFacts } from "../../catalog/option.ts";
import type { RoleKind } from "../../catalog/data-types.ts";
import type { DaemonTarget } from "../../targets/target.ts";
import type { SectionArea } from "./blocks.ts";
import { memoize, memoizeText } from "../../../support/memoize.ts";

export type Place = "cluster" | "node" | RoleKind;

export interface LanguageSetting {
  readonly facts: OptionFacts;
  /** Describes the accepted values, if the type alone doesn't. */
  readonly takes?: string;
  readonly places: readonly Place[];
  /** Set if the setting isn't allowed in an `on` block. */
  readonly narrowing?: "refused";
  /** The setting is a boolean that expands to the options in the target's `features`. */
  readonly feature?: true;
}

const settings = language.settings as readonly LanguageSetting[];

/** mesosc's settings are the same in all versions. */
function asOptions(facts: readonly OptionFacts[]): ReadonlyMap<string, Option> {
  return new Map(facts.flatMap((one) => optionIn(one, "0") ?? []).map((option) => [option.name, option]));
}

const options = asOptions(settings.map(({ facts }) => facts));
const byName = new Map(settings.map((setting) => [setting.facts.name, setting]));

/** Looks up a built-in setting; undefined if it isn't allowed in this kind of block. */
export function languageSetting(name: string, place: Place): LanguageSetting | undefined {
  const setting = byName.get(name);
  return setting?.places.includes(place) === true ? setting : undefined;
}

/** The summary of a built-in setting, and the kinds of blocks that allow it. */
export function describeSetting(
  name: string,
): { readonly summary: string; readonly places: readonly string[]; readonly takes: string | undefined } | undefined {
  const setting = byName.get(name);
  return setting && { summary: setting.facts.summary ?? "", places: setting.places, takes: setting.takes };
}

/** The names of mesosc's settings in a kind of block. */
export const languageNames = memoizeText((place: Place): readonly string[] =>
  settings.filter(({ places }) => places.includes(place)).map(({ facts }) => facts.name),
);

/** The names of the settings that enable a feature in a kind of block. */
export function featureNames(place: Place): readonly string[] {
  return languageNames(place).filter(isFeature);
}

/** Whether a custom target has an option with the name of a feature, such as `tls`. The option takes precedence. */
export function isOwnOption(name: string, target: DaemonTarget): boolean {
  return isFeature(name) && target.options.has(name) && !Object.hasOwn(target.features, name);
}

/** The key that sets an option in a cluster file: `chronos.user`, because an unqualified `user` is the service's user. */
export function optionKey(target: DaemonTarget, option: string): string {
  return option === "user" ? `${target.name}.${option}` : option;
}

export function isFeature(name: string): boolean {
  return byName.get(name)?.feature === true;
}

/** Settings that are allowed in the cluster, a node and every role. The innermost value takes precedence. */
export const levelNames: readonly string[] = settings
  .filter(({ places }) => places.includes("cluster") && places.includes("masters"))
  .map(({ facts }) => facts.name);

/** A built-in setting as an `Option`, so that its value is parsed the same way. */
export function languageOption(name: string): Option {
  const option = options.get(name);
  if (option === undefined) throw new Error(`no language setting ${name}`);
  return option;
}

/** The sections whose keys mesosc defines. */
export type BuiltInSection = "service" | "jvm" | "kerberos" | "backup" | "software" | "certificates" | "ssh";

export const sectionOptions: Readonly<Record<BuiltInSection, ReadonlyMap<string, Option>>> = {
  service: asOptions([...(language.service as readonly OptionFacts[]), ...directives.values().map(directiveOption)]),
  kerberos: asOptions(language.kerberos as readonly OptionFacts[]),
  jvm: asOptions(language.jvm as readonly OptionFacts[]),
  certificates: asOptions(language.certificates as readonly OptionFacts[]),
  ssh: asOptions(language.ssh as readonly OptionFacts[]),
  software: asOptions(language.software as readonly OptionFacts[]),
  backup: asOptions(language.backup as readonly OptionFacts[]),
};

/** The settings of a `client` block. */
export const clientOptions: ReadonlyMap<string, Option> = asOptions(language.client as readonly OptionFacts[]);

export function isBuiltInSection(name: string | undefined): name is BuiltInSection {
  return name !== undefined && Object.hasOwn(sectionOptions, name);
}

/** The sections of each kind of block. */
export const sectionsIn: Readonly<Record<Place, readonly SectionArea[]>> = {
  cluster: ["versions", "certificates", "ssh"],
  node: ["versions"],
  ensemble: ["service", "environment", "jvm", "users", "peer_users", "kerberos", "backup", "software"],
  masters: ["service", "environment", "software"],
  agents: ["service", "environment", "resources", "attributes", "software"],
  framework: ["service", "environment", "jvm", "software"],
};

/** The sections that a daemon's role allows. `jvm` is allowed only if one of the daemon's files uses it. */
export const sectionsOf = memoize(({ role, packagings }: DaemonTarget): readonly SectionArea[] => {
  const files = Object.values(packagings).flatMap((layouts) => layouts.flatMap((layout) => layout.files));
  const runsOnJava = files.some(({ view = {} }) => Object.values(view).some((path) => path.startsWith("jvm.")));
  return sectionsIn[role].filter((area) => area !== "jvm" || runsOnJava);
});
/** The predefined Mesos resources. Users can define others. */
export const resourceDocs: Readonly<Record<string, string>> = language.resources;
