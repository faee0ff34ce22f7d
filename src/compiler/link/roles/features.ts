// Reads the features that a role enables, such as `metrics = true`, and expands them to options.
import { firstOfEach } from "../../../support/group-by.ts";
import type { Option } from "../../catalog/option.ts";
import { readValue } from "../../catalog/types.ts";
import type { Value } from "../../catalog/value.ts";
import { certificateFiles } from "../../model/tls/certificates.ts";
import type { Feature, Member, Origin } from "../../model/cluster.ts";
import { applies } from "../../model/conditions.ts";
import { javaRuntimeOf } from "../../model/java/java-runtime.ts";
import { isNameSet, withoutUnknownOptions } from "../../model/option-values.ts";
import type { FeatureOption, FeatureValue } from "../../targets/facts/feature-facts.ts";
import { viewOf, type NodeDraft } from "../nodes/nodes.ts";
import { featureNames, isOwnOption, languageOption } from "../values/language-settings.ts";
import { makeSetting, readSetting } from "../values/read-setting.ts";
import type { EffectiveSettings } from "./cascade.ts";
import type { RoleContext } from "./context.ts";
import { literalFor } from "./derive.ts";
import { findOption } from "./option-lookup.ts";

/** Creates a reader of the enabled features, for the nodes that share these effective settings. */
export function createFeaturesReader(
  { settings }: EffectiveSettings,
  context: RoleContext,
): (node: NodeDraft) => readonly Feature[] {
  const { target, resolver } = context;
  const entries = featureNames(target.role)
    .filter((name) => !isOwnOption(name, target))
    .flatMap((name) => settings.get(name)?.entry ?? []);
  const read = (node?: NodeDraft): readonly Feature[] => {
    const view = node && viewOf(node, resolver);
    return entries
      .filter((entry) => readSetting(entry, languageOption(entry.key), view, context)?.text === "true")
      .map(({ key, keySpan }) => ({ name: key, span: keySpan }));
  };
  if (entries.some(({ value }) => resolver.dependsOnNode(value))) return read;
  const shared = read();
  return () => shared;
}

/** Adds the options that the member's features set. They replace mesosc's defaults, but not explicit options. */
export function withFeatureOptions(member: Member, context: RoleContext): Member {
  if (member.features.length === 0) return member;
  const { target } = context;
  const settings = new Map(member.settings);
  for (const feature of member.features) {
    const matching = (target.features[feature.name]?.sets ?? []).filter((entry) => isFor(entry, member));
    for (const entry of firstOfEach(matching, ({ option }) => option)) {
      const option = findOption(target, member.version, entry.option);
      if (option === undefined || isExplicit(member, option.name)) continue;
      const value = resolveFeatureOption(entry, option, feature, member, context);
      if (value !== undefined) settings.set(option.name, makeSetting(option, value, featureOrigin(feature, entry)));
    }
  }
  return { ...member, settings };
}

/** Whether the cluster file sets or unsets the option, possibly as a Java property or a variable. */
export function isExplicit(member: Member, key: string): boolean {
  const setting = member.settings.get(key);
  if (setting !== undefined) return setting.keySpan !== undefined;
  if (member.unsetOptions.has(key) || member.invalidOptions.has(key)) return true;
  return isNameSet(member, key) === true;
}

export function featureOrigin({ name, span }: Feature, { why }: FeatureValue): Origin {
  const how = `set by mesosc for \`${name} = true\``;
  return { kind: "derived", how: why === undefined ? how : `${how}: ${why}`, from: [span] };
}

/** The path in the certificate directory. */
export function issuedFile(kind: "node" | "ca", { node }: Member): string {
  return kind === "ca" ? certificateFiles.ca : certificateFiles.node(node.name);
}

function isFor(entry: FeatureOption, member: Member): boolean {
  const { packaging, oldestJava = 0 } = entry;
  const java = javaRuntimeOf(member)?.version ?? Infinity;
  return (
    applies(entry, withoutUnknownOptions(member)) &&
    packaging?.includes(member.packaging) !== false &&
    java >= oldestJava
  );
}

function resolveFeatureOption(
  { value, certificate, sameAs }: FeatureOption,
  option: Option,
  { span }: Feature,
  member: Member,
  context: RoleContext,
): Value | undefined {
  if (sameAs !== undefined) return member.settings.get(sameAs)?.value;
  if (certificate === undefined) return value === undefined ? undefined : literalFor(option, value, context);
  return readValue(context.certificates.read(issuedFile(certificate, member), span), option, context.report);
}
