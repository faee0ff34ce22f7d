// The connections from outside the cluster that a firewall change cuts: those of removed, moved and undeclared clients.
import { subtractAddresses } from "../../../compiler/catalog/address-ranges.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { addressKind } from "../../../compiler/model/network/connection-sources.ts";
import { isFirewall, parseRule } from "../../../compiler/record/firewall-rules.ts";
import type { NodeRecord } from "../../../compiler/record/record.ts";
import { firstOfEach, groupBy } from "../../../support/group-by.ts";
import { tryTo } from "../../../support/try-to.ts";
import type { BundleChange } from "../changes/bundle-changes.ts";
import type { ManualAction } from "../steps/step.ts";

/** Compares the rules rather than the clients, because records don't have a client's own addresses. */
export function blockedSourceActions(
  bundles: readonly BundleChange[],
  deployed: readonly NodeRecord[],
): readonly ManualAction[] {
  const changes = bundles.filter(isFirewall);
  const service = changes[0]?.name;
  if (service === undefined) return [];
  const running = deployed.filter(({ services }) => services.length > 0);
  const names = new Set(running.map(({ name }) => name));
  const texts = lostSources(changes, running);
  if (changes.some(({ kind, node, files }) => kind === "added" && files !== "unknown" && names.has(node)))
    texts.push("first check that `mesosc ports` lists every client: closing the ports cuts off all others");
  return texts.map((text) => ({ service, text }));
}

/** Omits the nodes' own addresses, because the steps stop their services first. */
function lostSources(changes: readonly BundleChange[], nodes: readonly NodeRecord[]): string[] {
  const own = nodes.flatMap(({ address }) => address ?? []).filter((address) => addressKind(address) !== "name");
  const byRule = groupBy(
    changes.flatMap(({ differences }) => differences),
    ({ name }) => name,
  );
  return [...byRule].flatMap(([name, differences]) => {
    // A rule has the same new sources on every host that keeps it.
    const kept = differences.filter(({ after }) => after !== undefined);
    const admitted = parseRule(kept[0]?.after)?.sources;
    if (admitted === undefined) return [];
    const old = firstOfEach(kept, ({ before }) => before).flatMap(({ before }) => parseRule(before)?.sources ?? []);
    const lost = tryTo(() => subtractAddresses(old, [...admitted, ...own])) ?? [];
    if (lost.length === 0) return [];
    return `first check that no client is left at ${formatList(lost)}: closing the ports cuts it off (\`${name}\`)`;
  });
}
