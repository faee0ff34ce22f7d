// Hover texts for the daemons and versions in a `versions` section, and for operating systems.
import type { Version } from "../../../compiler/catalog/version.ts";
import { roleTitle } from "../../../compiler/model/role-title.ts";
import type { Platform } from "../../../compiler/targets/facts/platform-facts.ts";
import type { DaemonTarget } from "../../../compiler/targets/target.ts";
import type { Analysis } from "../../../compiler/analysis.ts";
import { knownVersion } from "../../../compiler/catalog/newer-version.ts";
import { codeSpan } from "../../../support/markdown.ts";

export function daemonCard(analysis: Analysis, daemon: string): string | undefined {
  const targets = targetsOf(analysis, daemon);
  const [first] = targets;
  if (first === undefined) return undefined;
  const { releases, defaultRelease, requiresVersion } = first;
  return `${head(daemon, targets)}\n\n- ${releases.length} versions, ${rangeText(releases)}${requiresVersion ? "" : `\n- default ${codeSpan(defaultRelease)}`}`;
}

export function versionCard(analysis: Analysis, daemon: string, version: Version): string {
  const targets = targetsOf(analysis, daemon);
  const { releases = [], defaultRelease, requiresVersion } = targets[0] ?? {};
  const running = (analysis.cluster?.roles ?? []).filter(
    ({ target, members }) => target.program === daemon && members.some((member) => member.release === version),
  );
  const lines = [
    describeVersion(version, releases),
    ...(version === defaultRelease && requiresVersion === false ? ["default"] : []),
    ...running.map((role) => `used by ${roleTitle(role)}`),
  ];
  return [head(version, targets), lines.map((line) => `- ${line}`).join("\n")].join("\n\n");
}

/** The defaults that an operating system implies. */
export function platformCard(analysis: Analysis, platform: Platform): string {
  const { name, title, defaultInit, cgroups, packages = {} } = platform;
  const packaged = Object.entries(packages).map(
    ([program, version]) =>
      `${program === "java" ? "Java" : (targetsOf(analysis, program)[0]?.title ?? program)} ${version}`,
  );
  const lines = [
    `- init system: ${defaultInit}`,
    ...(cgroups === undefined ? [] : [`- cgroups: ${cgroups}`]),
    ...(packaged.length === 0 ? [] : [`- system packages: ${packaged.join(", ")}`]),
  ];
  return `**${codeSpan(name)}** · ${title}\n\n${lines.join("\n")}`;
}

function describeVersion(version: Version, releases: readonly Version[]): string {
  const known = knownVersion({ releases }, version);
  const all = `${releases.length} versions`;
  if (known === undefined) return `unknown version; mesosc supports ${all}, ${rangeText(releases)}`;
  if (known !== version) return `newer than the data in mesosc; treated like ${codeSpan(known)}`;
  return version === releases.at(-1) ? `latest of ${all}` : `one of ${all}, ${rangeText(releases)}`;
}

/** Several targets can share one entry in `versions`, such as the Mesos master and agent. */
function targetsOf({ targets }: Analysis, daemon: string): readonly DaemonTarget[] {
  return [...targets.daemons.values()].filter((target) => target.program === daemon);
}

function head(what: string, targets: readonly DaemonTarget[]): string {
  return `**${codeSpan(what)}** · ${targets.map(({ title }) => title).join(", ")}`;
}

function rangeText(versions: readonly Version[]): string {
  return `${versions[0] ?? ""} to ${versions.at(-1) ?? ""}`;
}
