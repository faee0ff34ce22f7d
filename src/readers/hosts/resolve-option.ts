// Resolves a name from a daemon's command line, files or environment to one of its options.
import type { Option } from "../../compiler/catalog/option.ts";
import type { Version } from "../../compiler/catalog/version.ts";
import { findOption } from "../../compiler/link/roles/option-lookup.ts";
import type { DaemonTarget } from "../../compiler/targets/target.ts";
import { groupBy } from "../../support/group-by.ts";
import { memoize } from "../../support/memoize.ts";
import type { ConfiguredOption } from "./daemon-arguments.ts";

export interface ResolvedOption extends ConfiguredOption {
  readonly option: Option;
}

/** Resolves negations such as `no-switch_user` and `disable_http_compression`. Undefined if the version has no such option. */
export function resolveOption(
  target: DaemonTarget,
  version: Version,
  name: string,
  given: ConfiguredOption,
): ResolvedOption | undefined {
  const exact = findOption(target, version, name);
  if (exact !== undefined) return { option: exact, ...given, text: normalizeValue(given.text, exact, target) };
  const positive = name.startsWith("no-") ? name.slice("no-".length) : negationsOf(target).get(name)?.[0].name;
  const option = positive === undefined ? undefined : findOption(target, version, positive);
  return option === undefined ? undefined : { ...given, option, text: "false" };
}

const negationsOf = memoize(({ options }: DaemonTarget) => {
  const forms = [...options.values()].flatMap(({ name, form = [] }) => form.map(({ off }) => ({ name, off })));
  return groupBy(forms, ({ off }) => off);
});

/** Normalizes a value, because daemons accept more spellings than cluster files do. Undefined means an enabled flag. */
function normalizeValue(text: string | undefined, option: Option, { traits }: DaemonTarget): string | undefined {
  if (text === undefined) return undefined;
  switch (option.type) {
    case "boolean":
      // An empty value enables the flag: `--quiet=`, `MARATHON_DISABLE_HTTP=`.
      if (text === "") return undefined;
      return /^[01]$/.test(text) && traits["reads-digits-as-booleans"] !== undefined ? String(text === "1") : text;
    case "list":
      // Mesos ignores empty items: `cgroups/cpu,cgroups/mem,`.
      return option.separator === undefined ? text.replaceAll(/,(?=\s*(?:,|$))/g, "") : text;
    case "attributes":
      // Mesos also splits attributes at line breaks.
      return text.trim().replaceAll(/\s*\n\s*/g, ";");
    case "zk-hosts":
      // Chronos takes a URL, too, and ignores its path.
      return text.replace(/^zk:\/\/([^/]*).*$/, "$1");
    default:
      return text;
  }
}
