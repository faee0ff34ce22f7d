// Stores the long settings of a bundle once per manifest. Each agent's firewall lists all agents, so copies would grow quadratically.
import { isObject } from "../../support/json.ts";
import { sha256 } from "./digest.ts";
import { memoizeLast } from "../../support/memoize.ts";

/** In characters of JSON. Shorter settings stay in every entry, where they are easier to read. */
const shortestShared = 1024;

/** Returns a function that takes a manifest's bundles in order. Equal settings get one `settingsId`, and only the first keeps them. */
export function settingsEncoder(): (bundle: object) => object {
  const written = new Set<string>();
  // Equal rules are usually the same string, and so are compared without reading them.
  const idOf = memoizeLast((settings: unknown): string | undefined => {
    const text = JSON.stringify(settings);
    return text.length < shortestShared ? undefined : sha256(text).slice(0, 32);
  });
  return (bundle) => {
    const settingsId = "settings" in bundle ? idOf(bundle.settings) : undefined;
    if (settingsId === undefined) return bundle;
    if (written.has(settingsId)) return { ...bundle, settings: undefined, settingsId };
    written.add(settingsId);
    return { ...bundle, settingsId };
  };
}

/** Returns undefined if the settings are unknown, because `compile --node` has replaced the entry that had them. */
export type SettingsDecoder = (bundle: unknown) => unknown;

export function settingsDecoder(): SettingsDecoder {
  const known = new Map<unknown, unknown>();
  return (bundle) => {
    if (!isObject(bundle) || bundle["settingsId"] === undefined) return bundle;
    const settings = bundle["settings"] ?? known.get(bundle["settingsId"]);
    known.set(bundle["settingsId"], settings);
    return settings === undefined ? undefined : { ...bundle, settings };
  };
}
