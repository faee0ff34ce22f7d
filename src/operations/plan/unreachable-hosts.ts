// Hosts that were unreachable when they were removed from the cluster. If one boots again, its services start with the old files.
import type { Palette } from "../../compiler/diagnostics/palette.ts";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import type { ClusterRecord } from "../../compiler/record/record.ts";

export interface UnreachableHost {
  readonly name: string;
  readonly address: string;
  /** The date of the removal, such as `2026-12-21`. */
  readonly since: string;
}

export function unreachableHosts({ nodes }: ClusterRecord): readonly UnreachableHost[] {
  const hosts: UnreachableHost[] = [];
  for (const { name, address = name, unreached } of nodes) {
    if (unreached !== undefined) hosts.push({ name, address, since: unreached });
  }
  return hosts;
}

export function printUnreached(hosts: readonly UnreachableHost[], palette: Palette): string {
  return hosts
    .map(({ name, address, since }) => {
      const text = `${name} at ${address} was unreachable when it was removed on ${since}, so its services may come back. Every rollout tries to reach it until you run \`mesosc apply --set gone=${address}\``;
      return `${palette.warning("warning")}: ${escapeControls(text)}\n`;
    })
    .join("");
}
