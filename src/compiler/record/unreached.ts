// Machines that left the cluster and couldn't be reached: with power again, their services come back with the old files.
import type { Palette } from "../diagnostics/palette.ts";
import { visible } from "../diagnostics/visible.ts";
import type { ClusterRecord } from "./record.ts";

export interface UnreachedMachine {
  readonly name: string;
  readonly address: string;
  /** The day on which it left, such as `2026-12-21`. */
  readonly since: string;
}

export function unreachedMachines({ nodes }: ClusterRecord): readonly UnreachedMachine[] {
  const machines: UnreachedMachine[] = [];
  for (const { name, address = name, unreached } of nodes) {
    if (unreached !== undefined) machines.push({ name, address, since: unreached });
  }
  return machines;
}

/** A line for each. */
export function printUnreached(machines: readonly UnreachedMachine[], palette: Palette): string {
  return machines
    .map(({ name, address, since }) => {
      const text = `${name} at ${address} left the cluster on ${since}, but couldn't be reached: its services may come back. Each rollout looks for it, until one has -e mesosc_gone=${address}`;
      return `${palette.warning("warning")}: ${visible(text)}\n`;
    })
    .join("");
}
