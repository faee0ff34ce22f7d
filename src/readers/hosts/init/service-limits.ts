// Normalizes a service's limits from its init system's notation to that of records.
import { isUnitSetting } from "../../../compiler/model/unit-directives.ts";
import { memoize } from "../../../support/memoize.ts";

/** The kernel's default ceiling for open files per process. As a number of seconds, it is effectively infinite. */
const unlimited = "1048576";

/** `serviceSettings` has the init system's original strings. Values that can't be parsed are omitted. */
export const readLimits = memoize((serviceSettings: ReadonlyMap<string, string>): Readonly<Record<string, string>> => {
  const limits: Record<string, string> = {};
  for (const [name, text] of serviceSettings) {
    const value = readLimit(name, text);
    if (value !== undefined) limits[name] = value;
  }
  return limits;
});

/** systemd distinguishes several kinds of failure, and allows a soft limit before the hard limit. */
function readLimit(name: string, text: string): string | undefined {
  if (isUnitSetting(name)) return text;
  if (/(?:^|:)(?:infinity|unlimited)$/.test(text)) return unlimited;
  if (name === "restart") return text === "no" || text === "always" ? text : "on-failure";
  if (name === "open_files") return /(?<!\d)\d+$/.exec(text)?.[0];
  return readSeconds(text);
}

const second = 1_000_000;

/** The prefixes of the units in systemd.time(7), with their microseconds. The first match wins. */
const units: readonly (readonly [RegExp, number])[] = [
  [/^[u\u00B5\u03BC]s/, 1],
  [/^ms/, 1000],
  [/^(?:M$|month)/, 2_629_800 * second],
  [/^m/, 60 * second],
  [/^h/, 3600 * second],
  [/^d/, 86_400 * second],
  [/^w/, 604_800 * second],
  [/^y/, 31_557_600 * second],
];

/** `20`, `20s` or `1min 30s`, rounded up. */
function readSeconds(text: string): string | undefined {
  const parts = [...text.matchAll(/([\d.]+)\s*([a-zA-Z\u00B5\u03BC]*)/g)];
  if (parts.length === 0) return undefined;
  let microseconds = 0;
  for (const [, count, unit = ""] of parts) {
    const [, size = second] = units.find(([pattern]) => pattern.test(unit)) ?? [];
    microseconds += Number(count) * size;
  }
  return String(Math.ceil(microseconds / second));
}
