// Looks up daemons, options and versions for `explain`.
import type { OptionFacts } from "../../compiler/catalog/option.ts";
import type { Version } from "../../compiler/catalog/version.ts";
import { nearest } from "../../compiler/diagnostics/nearest.ts";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { nearestVersions } from "../../compiler/link/roles/nearest-versions.ts";
import type { DaemonTarget } from "../../compiler/targets/target.ts";
import { UsageError, type CliContext } from "../../compiler/cli-context.ts";
import { knownVersion } from "../../compiler/catalog/newer-version.ts";

export interface FoundOption {
  readonly target: DaemonTarget;
  readonly facts: OptionFacts;
}

type Daemons = ReadonlyMap<string, DaemonTarget>;

/**
 * Finds a daemon by name, or all daemons that are released together under that name: `mesos` is the master and the
 * agent. Also accepts the service name of any version, such as `mesos-slave`.
 */
export function findTargets(name: string, daemons: Daemons): readonly DaemonTarget[] {
  const one = daemons.get(name);
  if (one !== undefined) return [one];
  const all = [...daemons.values()];
  const released = all.filter(({ program }) => program === name);
  if (released.length > 0) return released;
  return all.filter(({ packagings }) =>
    Object.values(packagings).some((layouts) => layouts.some(({ service }) => service.name === name)),
  );
}

/** Like `findTargets`, but also accepts a role. Used before an option: `agents credential`, `master quorum`. */
export function findOwners(name: string, daemons: Daemons): readonly DaemonTarget[] {
  const named = findTargets(name, daemons);
  return named.length > 0 ? named : [...daemons.values()].filter(({ role }) => role === name || role === `${name}s`);
}

/** The options whose values or notes mention a word, such as `srvr`. */
export function findMentions(word: string, target: DaemonTarget): readonly FoundOption[] {
  const mentions = ({ values = [], words = [], notes = [], risky = [] }: OptionFacts): boolean => {
    const texts = [...notes.map(({ text }) => text), ...risky.map(({ why }) => why)];
    return (
      [...values, ...words.map(({ name }) => name)].includes(word) || texts.some((text) => text.includes(`\`${word}\``))
    );
  };
  return [...target.options.values()].filter(mentions).map((facts) => ({ target, facts }));
}

/** Finds an option by its name, by its form on the command line (`--quorum`), by its environment variable or by an alias. */
export function findOptions(word: string, target: DaemonTarget): readonly FoundOption[] {
  const name = word.replace(/^--/, "");
  const all = [...target.options.values()];
  const own = target.options.get(name) ?? all.find(({ environment }) => environment === name);
  if (own !== undefined) return [{ target, facts: own }];
  const family = target.options.get(name.replace(/\.[^.]+$/, ".N"));
  const aliased = all.find(
    ({ aliases, documentedAs }) => aliases?.some((alias) => alias.name === name) ?? documentedAs === name,
  );
  const facts = aliased ?? (name.includes(".") ? family : undefined);
  return facts === undefined ? findVariables(word, target) : [{ target, facts }];
}

/** Finds an environment variable of a library that is released with the daemon. */
export function findVariables(name: string, target: DaemonTarget): readonly FoundOption[] {
  const libraries = target.variables.filter(({ program }) => program === target.program);
  const facts = libraries.find(({ known }) => known.has(name))?.known.get(name);
  return facts === undefined ? [] : [{ target, facts }];
}

export function unknownOption(option: string, targets: readonly DaemonTarget[], daemons: Daemons): UsageError {
  const [target] = targets;
  const name = option.replace(/^--/, "");
  const titles = targets.map(({ title }) => title).join(" and ");
  const near = nearest(
    name,
    targets.flatMap(({ optionNames }) => optionNames),
  );
  const elsewhere = [...daemons.values()].filter((other) => findOptions(name, other).length > 0);
  const help =
    elsewhere[0] !== undefined
      ? `${elsewhere[0].title} has this option: \`mesosc explain ${elsewhere[0].name} ${name}\``
      : near === undefined
        ? `\`mesosc explain ${target?.name ?? ""}\` lists its options`
        : `did you mean \`mesosc explain ${target?.name ?? ""} ${near}\`?`;
  return new UsageError(`${titles} has no option ${escapeControls(name)}`, help);
}

/** The known version whose data applies to a requested one. Warns if they differ. Throws `UsageError` if there is none. */
export function requestedVersion(
  version: string | undefined,
  target: DaemonTarget,
  cli: CliContext,
): Version | undefined {
  if (version === undefined) return undefined;
  const known = knownVersion(target, version);
  if (known !== undefined && known !== version)
    cli.stderr.write(
      `warning: ${target.title} ${version} is newer than the data in mesosc, and is treated like ${known}\n`,
    );
  if (known !== undefined) return known;
  const near = nearestVersions(version, target.releases).slice(0, 3);
  throw new UsageError(
    `${target.title} has no version ${escapeControls(version)}`,
    `closest versions: ${near.join(", ")}`,
  );
}
