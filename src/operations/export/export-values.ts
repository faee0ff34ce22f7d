// Converts the settings of a service to typed JSON values without secrets.
import type { Option } from "../../compiler/catalog/option.ts";
import { printValue, readText } from "../../compiler/catalog/types.ts";
import type { Json, Value } from "../../compiler/catalog/value.ts";
import { settingsOf, type Member, type Setting } from "../../compiler/model/cluster.ts";
import { environmentOf } from "../../compiler/model/java/java-environment.ts";
import { parseAssignment } from "../../compiler/model/java/java-options.ts";
import { jvmCommandLine } from "../../compiler/model/java/jvm-command-line.ts";
import { numericValue, optionOf } from "../../compiler/model/member-settings.ts";
import { isSet } from "../../compiler/model/option-values.ts";
import { passedText } from "../../compiler/model/secret-settings.ts";
import { memoize } from "../../support/memoize.ts";
import { maskPasswords } from "../../support/plain-passwords.ts";
import { mask, Secret, type Text } from "../../support/secret.ts";

type NamedValue = readonly [name: string, value: unknown];

/** Replaces the content of a file, which can have passwords in any syntax. */
const filePlaceholder = "(file)";

export function setOptions(member: Member): readonly NamedValue[] {
  return settingsOf(member).map(settingJson);
}

const settingJson = memoize((setting: Setting): NamedValue => {
  const { option, value, text } = setting;
  // `text` has a duration in ticks, whether or not the cluster file does.
  if (option.unit === "ticks") return [option.name, Number(text)];
  const passed = passedText(setting);
  const isHidden = option.facts.sensitive === true && passed instanceof Secret && value.kind !== "content";
  return [option.name, isHidden ? mask(passed) : valueJson(value, option)];
});

/** Omits an option that a JVM property or a variable may set, because its default doesn't apply then. */
export function defaultOptions(member: Member): readonly NamedValue[] {
  const { options, propertyPrefix } = member.role.target;
  const words = jvmWords(member);
  const properties = new Set(words.map((word) => parseAssignment(word)?.name));
  return [...options.values()].flatMap((facts) => {
    const option = optionOf(member, facts.name);
    if (option === undefined || member.settings.has(option.name)) return [];
    const property = facts.systemProperty ?? (propertyPrefix && propertyPrefix + facts.name);
    return properties.has(`-D${property}`) || isSet(member, facts) !== false ? [] : defaultJson(option);
  });
}

const defaultJson = memoize((option: Option): readonly NamedValue[] => {
  // `server.N` stands for a family of options.
  const isKnown = option.default !== undefined && !option.name.endsWith(".N");
  const value = isKnown ? readText(String(option.default), option) : undefined;
  return value === undefined ? [] : [[option.name, valueJson(value, option)]];
});

function valueJson(value: Value, option: Option): unknown {
  switch (value.kind) {
    case "boolean":
      return value.value;
    case "number":
    case "duration":
    case "size":
      return numericValue(value);
    case "list":
      return value.items.map((item) => publicText(item, option.name));
    case "json":
      return publicJson(value.json, option.name);
    case "pairs":
      return Object.fromEntries(
        value.pairs.map(({ name, text }) => {
          const isAmount = option.type === "resources" && Number.isFinite(Number(text));
          return [name, isAmount ? Number(text) : publicText(text, name)];
        }),
      );
    case "content":
      return value.users ?? filePlaceholder;
    case "text":
    case "zk":
      return publicText(printValue(value, option), option.name);
  }
}

function publicJson(json: Json, key: string): unknown {
  if (typeof json === "string" || json instanceof Secret) return publicText(json, key);
  if (json === null || typeof json !== "object") return json;
  if (Array.isArray(json)) return json.map((item: Json) => publicJson(item, key));
  const fields = json as Readonly<Record<string, Json>>;
  // Mesos lists variables and parameters as `{ name, value }` or `{ key, value }`.
  const label = fields["name"] ?? fields["key"];
  return Object.fromEntries(
    Object.entries(fields).map(([name, field]) => [
      name,
      publicJson(field, name === "value" && typeof label === "string" ? label : name),
    ]),
  );
}

export function environmentJson(member: Member): Readonly<Record<string, string>> {
  return Object.fromEntries(
    environmentOf(member).map(({ name, text, content }) => [
      name,
      content === undefined ? publicText(text, name) : filePlaceholder,
    ]),
  );
}

/** `name` is the key of the value, if it has one. */
export function publicText(text: Text, name = ""): string {
  return maskPasswords(mask(text), name);
}

/** The value of a property can contain spaces and quotes. */
export function publicJvmArgument(argument: Text): string {
  const [, name, value = ""] = /^(-D[^=]+)=(.*)$/s.exec(mask(argument)) ?? [];
  return name === undefined ? publicText(argument) : `${name}=${publicText(value, name)}`;
}

/** A word that starts with `(secret` could be any number of options. */
function jvmWords(member: Member): readonly string[] {
  return jvmCommandLine(member).flatMap(({ word }) => mask(word).split(/\s+/));
}
