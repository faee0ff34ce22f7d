// Parses JVM arguments, and finds those that make Java exit at startup.
import { removeUnderlined, type Help } from "../../diagnostics/advice.ts";
import java from "../../targets/java.generated.json" with { type: "json" };
import { mistyped } from "../../diagnostics/nearest.ts";
import { inVersionRange, type VersionRange, type Version } from "../../catalog/version.ts";

interface RejectedOptions extends VersionRange {
  readonly names: readonly string[];
}

const removed: readonly RejectedOptions[] = java.removed;
const experimental: readonly RejectedOptions[] = java.experimental;
const unlock = "-XX:+UnlockExperimentalVMOptions";

/** `UseG1GC` for `-XX:+UseG1GC`, `MaxPermSize` for `-XX:MaxPermSize=64m`, `-Xlog` for `-Xlog:gc`. */
export function javaOptionName(argument: string): string {
  return /^-XX:[+-]?(\w+)/.exec(argument)?.[1] ?? argument.replace(/[:=].*/s, "");
}

/** The first argument that Java treats as the main class: one that isn't an option, an option's value or a `@file`. */
export function findStrayArgument(words: readonly string[]): string | undefined {
  return words.find((word, at) => /^[^-@\s]/.test(word) && !java.valueFollows.includes(words[at - 1] ?? ""));
}

/** The first argument that this Java version rejects, with a suggested fix. */
export function findRejectedArgument(
  words: readonly string[],
  version: Version,
): { readonly word: string; readonly help: Help } | undefined {
  const isIn = (lists: readonly RejectedOptions[], word: string): boolean =>
    lists.some((list) => inVersionRange(list, version) && list.names.includes(javaOptionName(word)));
  if (!words.includes("-XX:+IgnoreUnrecognizedVMOptions")) {
    const word = words.find((each) => isIn(removed, each));
    if (word !== undefined) return { word, help: removeUnderlined("list item") };
  }
  const word = words.includes(unlock) ? undefined : words.find((each) => isIn(experimental, each));
  return word === undefined ? undefined : { word, help: `remove it, or put \`${unlock}\` before it` };
}

const wellFormed = new RegExp(`^(?:${java.forms.join("|")})$`, "s");
const knownFlags = [
  ...java.common,
  ...java.collectors.flat(),
  ...[...removed, ...experimental].flatMap(({ names }) => names),
];

/** The first argument that no Java version accepts: one of an unknown form, or a common flag with a typo. */
export function findMistypedArgument(
  words: readonly string[],
): { word: string; meant: string | undefined } | undefined {
  const isLenient = words.includes("-XX:+IgnoreUnrecognizedVMOptions");
  for (const word of words.filter((each) => each.startsWith("-"))) {
    if (!wellFormed.test(word)) return { word, meant: undefined };
    const flag = word.startsWith("-XX:") && !isLenient ? mistyped(javaOptionName(word), knownFlags) : undefined;
    if (flag !== undefined) return { word, meant: word.replace(javaOptionName(word), flag) };
  }
  return undefined;
}

/** Matches JVM arguments that set a memory size: `-Xmx2g`, `-XX:MaxRAMPercentage=50`. */
export const memoryOptionPattern = /^-Xm[nsx]\d|^-XX:(?:Max|Min|Initial)(?:Heap|RAM)/;

const sizeOptions: Readonly<Record<string, string>> = {
  "-Xmn": "NewSize",
  "-Xms": "InitialHeapSize",
  "-Xmx": "MaxHeapSize",
  "-Xss": "-Xss",
};

/**
 * What an option sets, so that two spellings can be compared: `-Xmx1k` sets `MaxHeapSize` to `1024`, `-XX:+UseG1GC` sets
 * `UseG1GC` to `+`, and `-Da=b` sets `-Da` to `b`. Undefined for options that can be repeated.
 */
export function parseAssignment(word: string): { readonly name: string; readonly value: string } | undefined {
  const [, property, text = ""] = /^(-D[^=]+)(?:=(.*))?$/s.exec(word) ?? [];
  if (property !== undefined) return { name: property, value: text };
  const [, sign = "", flag] = /^-XX:([+-])(\w+)$/.exec(word) ?? [];
  if (flag !== undefined) return { name: flag, value: sign };
  const [, name, value = ""] = /^(-X(?:m[nsx]|ss))(.*)$/.exec(word) ?? /^-XX:(\w+)=(\d.*)$/.exec(word) ?? [];
  return name === undefined ? undefined : { name: sizeOptions[name] ?? name, value: String(bytesIn(value) ?? value) };
}

/** Undefined if Java doesn't accept the size: `2gb`, `1.5g`. */
export function bytesIn(size: string): number | undefined {
  const [, number, unit = ""] = /^(\d+|0x[\da-f]+)([kmgt]?)$/i.exec(size) ?? [];
  return number === undefined
    ? undefined
    : Number(number) * 1024 ** ["", "k", "m", "g", "t"].indexOf(unit.toLowerCase());
}

/** Identifies the garbage collector that a flag such as `UseG1GC` selects. Undefined for other flags. */
export function collectorOf(flag: string): string | undefined {
  return java.collectors.find((flags) => flags.includes(flag))?.[0];
}
