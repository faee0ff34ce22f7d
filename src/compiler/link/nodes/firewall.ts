// Reads `firewall` and `source_addresses`. In a node's block, both names can also be labels.
// A label is a key of the user's choice, to which values can refer, as in `${node.firewall}`.
import { plainText, type Datum } from "../../catalog/datum.ts";
import { rejectValue } from "../../catalog/types/text.ts";
import type { Report } from "../../catalog/value-type.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import { memoize } from "../../../support/memoize.ts";
import type { Address, Node } from "../../model/cluster.ts";
import { addressKind } from "../../model/network/connection-sources.ts";
import type { Block, Entry } from "../values/blocks.ts";
import { languageOption } from "../values/language-settings.ts";
import type { NodeView } from "../values/node-view.ts";
import { readSetting } from "../values/read-setting.ts";
import type { Resolver } from "../values/resolve.ts";
import { readNetwork } from "./networks.ts";

export type NodeFirewall = Pick<Node, "firewall" | "lacksFirewall" | "sourceAddresses">;

interface FirewallContext {
  readonly resolver: Resolver;
  readonly report: Report;
  readonly hasClients: boolean;
  /** The paths of all interpolations. */
  readonly uses: { has(path: string): boolean };
}

export const firewallSettings: readonly string[] = ["firewall", "source_addresses"];

/**
 * A node's `firewall = ufw` is a label if the file refers to it, or if the cluster block has no `firewall` for it to override. Its
 * `source_addresses` is a label until the file says something about who may connect.
 */
export function createFirewallReader(
  cluster: Block,
  context: FirewallContext,
): (block: Block, view: NodeView) => NodeFirewall {
  const { resolver, report, hasClients, uses } = context;
  const isLabel = (entry: Entry, view: NodeView): boolean => {
    const datum = resolver.datum(entry.value, view);
    const text = (datum && plainText(datum)) ?? "";
    if (text === "nftables" || text === "none") return false;
    if (uses.has("node.firewall")) return true;
    // A misspelling such as `nftable` counts as the setting, so that it is rejected instead of ignored.
    return !cluster.settings.has("firewall") && nearest(text, ["nftables"]) === undefined;
  };
  const read = (block: Block, view: NodeView): NodeFirewall => {
    const own = block.settings.get("firewall");
    const entry = own === undefined || isLabel(own, view) ? cluster.settings.get("firewall") : own;
    if (entry === undefined && !hasClients && !cluster.settings.has("source_addresses")) return { lacksFirewall: true };
    const kind = entry && readSetting(entry, languageOption("firewall"), view, context)?.text;
    const sources = block.settings.get("source_addresses") ?? cluster.settings.get("source_addresses");
    const datum = sources && resolver.datum(sources.value, view);
    return {
      firewall: entry !== undefined && kind === "nftables" ? { kind, span: entry.value.span } : undefined,
      lacksFirewall: entry === undefined || undefined,
      sourceAddresses:
        datum && (datum.kind === "list" ? datum.items : [datum]).flatMap((item) => readSource(item, report) ?? []),
    };
  };
  const readerOf = memoize((block: Block) => {
    const entries = [block, cluster].flatMap(({ settings }) =>
      firewallSettings.flatMap((key) => settings.get(key) ?? []),
    );
    const isPerNode = entries.some(({ value }) => resolver.dependsOnNode(value));
    let shared: NodeFirewall | undefined;
    return (view: NodeView): NodeFirewall => (isPerNode ? read(block, view) : (shared ??= read(block, view)));
  });
  // Most nodes set neither key, and share the result of the cluster block.
  return (block, view) => readerOf(firewallSettings.some((key) => block.settings.has(key)) ? block : cluster)(view);
}

function readSource(datum: Datum, report: Report): Address | undefined {
  const text = plainText(datum) ?? "";
  if (text.includes("/")) return readNetwork({ text, span: datum.span }, report);
  const kind = addressKind(text);
  if (kind !== "name") return { text, kind, span: datum.span };
  return rejectValue(datum, { name: "source_addresses" }, "an IP address, or a network such as 10.0.0.0/24", report);
}
