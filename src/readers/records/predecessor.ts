// Describes what runs an imported daemon until its handover.
import { groupBy } from "../../support/group-by.ts";
import type { Palette } from "../../compiler/diagnostics/palette.ts";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { joinNames } from "../../compiler/link/names/collapse-ranges.ts";
import type { ClusterRecord, Predecessor } from "../../compiler/record/record.ts";

export function describePredecessor(
  { kind, name = "", image = "" }: Predecessor,
  style = (text: string) => text,
): string {
  switch (kind) {
    case "process":
      return "the unmanaged process";
    case "service":
      return `the service ${style(name)}`;
    case "runit":
      return `the runit service ${style(name)}`;
    case "supervisor":
      return `the supervisord program ${style(name)}`;
    case "container":
      return `the ${style(image)} container`;
  }
}

/** The playbook disables a supervised program itself, in its first boot file. It doesn't edit files that start other things too. */
export function manualBootFiles({ kind, bootFiles }: Predecessor): readonly string[] {
  return kind === "runit" || kind === "supervisor" ? bootFiles.slice(1) : bootFiles;
}

/** For `status`: a probe can't distinguish the predecessor from the service. */
export function printPendingHandovers({ nodes }: ClusterRecord, palette: Palette): string {
  const pending = nodes.flatMap(({ name: node, services }) =>
    services.flatMap(({ name, predecessor }) => (predecessor === undefined ? [] : { node, name })),
  );
  const lines = [...groupBy(pending, ({ name }) => name)].map(([name, group]) => {
    const text = `${name} on ${joinNames(group.map(({ node }) => node))} still runs as it was imported, outside the generated service. The first rollout hands it over; see \`mesosc plan\``;
    return `${palette.warning("warning")}: ${escapeControls(text)}\n`;
  });
  return lines.join("");
}
