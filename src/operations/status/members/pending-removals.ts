// Names the deployed services that the cluster file lacks. Without their settings, `status` can't probe them.
import type { Palette } from "../../../compiler/diagnostics/palette.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { membersOf, type Cluster } from "../../../compiler/model/cluster.ts";
import type { ClusterRecord } from "../../../compiler/record/record.ts";

export function printPendingRemovals({ nodes }: ClusterRecord, { roles }: Cluster, palette: Palette): string {
  const declared = new Set(
    membersOf(roles).map(({ node, role }) => `${node.address?.text ?? node.name} ${role.target.name}`),
  );
  const removed = nodes.flatMap(({ name, address = name, services }) =>
    services.filter(({ program }) => !declared.has(`${address} ${program}`)).map((each) => `${each.name} on ${name}`),
  );
  const text = `the cluster file lacks ${formatList(removed)}, which may still be running until \`mesosc apply\` has finished`;
  return removed.length === 0 ? "" : `${palette.warning("warning")}: ${escapeControls(text)}\n`;
}
