// The settings in a mesosc.json next to cluster files: severities and excluded files.
import type { Diagnostic, Severity } from "../diagnostics/code.ts";
import type { Source } from "../text/source.ts";

export interface SettingsFile {
  readonly source: Source;
  /** The absolute path that globs are relative to. */
  readonly folder: string;
}

export interface Settings {
  /** Severity overrides by code. Errors can't be lowered, except those with `isAssumption`. */
  readonly severities: ReadonlyMap<string, Severity | "off">;
  /** Globs, relative to the directory of mesosc.json. */
  readonly exclude: readonly string[];
  /** Problems with the file itself. */
  readonly diagnostics: readonly Diagnostic[];
}

export const noSettings: Settings = { severities: new Map(), exclude: [], diagnostics: [] };

/** Overrides severities and removes diagnostics that are off. */
export function applySeverities(
  diagnostics: readonly Diagnostic[],
  { severities }: Pick<Settings, "severities">,
): readonly Diagnostic[] {
  if (severities.size === 0) return diagnostics;
  return diagnostics.flatMap((diagnostic) => {
    const severity = severities.get(diagnostic.code.code);
    if (severity === undefined || severity === diagnostic.code.severity) return [diagnostic];
    if (severity === "off") return [];
    return diagnostic.code.isNeverRaised === true
      ? [diagnostic]
      : [{ ...diagnostic, code: { ...diagnostic.code, severity } }];
  });
}

/**
 * Whether a mesosc.json is the manifest of an output directory, not a settings file. A manifest starts with the version of
 * mesosc, so the first few hundred characters of the file are enough.
 */
export function isManifest(beginning: string): boolean {
  const hasSettings = /^[^{]*\{[^[{]*"(?:severities|exclude)"\s*:/.test(beginning);
  return !hasSettings && /^\uFEFF?\s*\{\s*"(?:mesosc|cluster)"\s*:\s*"/.test(beginning);
}

/** Whether a parsed mesosc.json contains only the keys of a settings file. */
export function looksLikeSettings(value: unknown): boolean {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return false;
  const keys = Object.keys(value);
  return keys.length > 0 && keys.every((key) => ["$schema", "severities", "exclude"].includes(key));
}
