// Suggests values for mesosc's own settings, such as `os` and `zk`, from the targets and the cluster's declarations.
import { compareVersions } from "../../../compiler/catalog/version.ts";
import { isAlias } from "../../../compiler/link/roles/ensembles.ts";
import { daemonOf, roleOf } from "../block-context.ts";
import type { Platform } from "../../../compiler/targets/facts/platform-facts.ts";
import type { DaemonTarget, Targets } from "../../../compiler/targets/target.ts";
import type { DeclarationSyntax } from "../../../compiler/syntax/syntax.ts";
import { inSequence, rankIn, type Suggestions } from "../completion-items.ts";
import type { FilePosition } from "../session.ts";
import { clientValues } from "./clients.ts";
import { declarationsOf, suggestEnsembles } from "./declared-names.ts";

export function suggestLanguageValues(
  key: string,
  position: FilePosition,
  declaration: DeclarationSyntax | undefined,
): Suggestions {
  if (declaration?.kind === "client") return clientValues(key, position, declaration);
  const { analysis } = position;
  const { targets } = analysis;
  const daemon = daemonOf(analysis, declaration)?.target;
  switch (key) {
    case "os":
      return suggestPlatforms(targets);
    case "init":
      return suggestInitSystems(targets);
    case "packaging":
      return suggestPackagings(daemon === undefined ? [...targets.daemons.values()] : [daemon]);
    case "version":
      return daemon === undefined ? [] : suggestVersions(daemon.program, position);
    case "zk": {
      const znode = declaration?.kind === "masters" ? "mesos" : (roleOf(analysis, declaration)?.name ?? "name");
      return suggestEnsembles(position, `/${znode}`, "usual");
    }
    case "master":
      return suggestEnsembles(position, "/mesos", "other");
    case "alias_of":
      return suggestAliasTargets(position, declaration);
    default:
      return [];
  }
}

/** The values of an enumerated setting. Excludes ensembles and versions. */
export function listEnumValues(
  key: string,
  position: FilePosition,
  declaration: DeclarationSyntax | undefined,
): readonly string[] {
  if (key === "version" || key === "zk" || key === "master") return [];
  return suggestLanguageValues(key, position, declaration).map(({ label }) => label);
}

function suggestPlatforms(targets: Targets): Suggestions {
  return listPlatformsNewestFirst(targets).map(({ name, title, defaultInit }, index) => ({
    kind: "value",
    label: name,
    detail: `${title}, ${defaultInit}`,
    rank: inSequence(index),
  }));
}

/** The kernel version is the only measure of age that all distributions share. */
function listPlatformsNewestFirst({ platforms }: Targets): readonly Platform[] {
  return [...platforms.values()].sort(({ kernel: left }, { kernel: right }) => {
    // Only custom platforms lack a kernel version, and they come first.
    if (left === undefined || right === undefined) return Number(right === undefined) - Number(left === undefined);
    return compareVersions(right, left);
  });
}

const maxShownPlatforms = 3;

/** The detail names the platforms that use the init system by default: `init system of Debian 8, Debian 9, …`. */
function suggestInitSystems({ inits, platforms }: Targets): Suggestions {
  return [...inits.values()].map(({ name }) => {
    const matching = [...platforms.values()].filter(({ defaultInit }) => defaultInit === name);
    const titles = [...new Set(matching.map(({ title }) => title))];
    const shown = titles.length > maxShownPlatforms ? [...titles.slice(0, maxShownPlatforms), "…"] : titles;
    const detail = shown.length === 0 ? "init system" : `init system of ${shown.join(", ")}`;
    return { kind: "value", label: name, detail };
  });
}

function suggestPackagings(daemons: readonly DaemonTarget[]): Suggestions {
  const names = new Set(daemons.flatMap(({ packagings }) => Object.keys(packagings)));
  const common = [...daemons.flatMap(({ defaultPackaging }) => Object.values(defaultPackaging)), "container"];
  return [...names].map((name) => {
    const titles = daemons.filter(({ packagings }) => Object.hasOwn(packagings, name)).map(({ title }) => title);
    return { kind: "value", label: name, detail: titles.join(", "), rank: rankIn(common, name) };
  });
}

/** The newest version comes first. */
export function suggestVersions(daemon: string, { analysis }: FilePosition): Suggestions {
  const target = analysis.targets.daemons.values().find((candidate) => candidate.program === daemon);
  if (target === undefined) return [];
  return [...target.releases]
    .sort(compareVersions)
    .reverse()
    .map((label) => ({
      kind: "version",
      label,
      detail: label === target.defaultRelease && !target.requiresVersion ? "default" : undefined,
    }));
}

/** An alias can refer to neither itself nor another alias. */
function suggestAliasTargets({ analysis }: FilePosition, alias: DeclarationSyntax | undefined): Suggestions {
  return declarationsOf(analysis).flatMap((other): Suggestions => {
    if (other.kind !== "ensemble" || other.name === undefined) return [];
    if (other === alias || isAlias(other)) return [];
    return [{ kind: "ensemble", label: other.name.text, detail: `ensemble ${other.name.text}` }];
  });
}
