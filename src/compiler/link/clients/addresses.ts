// Reads a client's addresses: IP addresses, networks, DNS names, and the cluster's own nodes.
import { maxClientAddresses } from "../../../support/limits.ts";
import type { Report } from "../../catalog/value-type.ts";
import { diagnose } from "../../diagnostics/code.ts";
import type { ClientAddress } from "../../model/clients/client.ts";
import { isWildcard } from "../../model/network/loopback.ts";
import type { ClientSyntax, WordSyntax } from "../../syntax/syntax.ts";
import { limitExceeded, networkMalformed } from "../codes.ts";
import type { ClientContext } from "../context.ts";
import { bracketRange } from "../names/patterns.ts";
import { readNetwork } from "../nodes/networks.ts";
import { expandAddresses, readAddress, type AddressText } from "../nodes/node-addresses.ts";
import type { NodeDraft } from "../nodes/nodes.ts";
import { invalid } from "../values/node-view.ts";

/** What the clients that have been read so far have in total. */
export interface AddressTotals {
  count: number;
  /** The nodes that clients run on. */
  readonly hosts: Set<NodeDraft>;
}

/** Omits duplicates, and addresses with errors. */
export function readAddresses(
  syntax: ClientSyntax,
  totals: AddressTotals,
  context: ClientContext,
): readonly ClientAddress[] {
  const { resolver, selectors, report } = context;
  const addresses = new Map<string, ClientAddress>();
  for (const term of syntax.addresses) {
    if (totals.count > maxClientAddresses) break;
    const isLabel = term.kind === "word" && term.label !== undefined;
    const datum = isLabel ? undefined : resolver.datum(term, undefined);
    const values = datum?.kind === "map" ? datum.entries.map(({ value }) => value) : undefined;
    let texts =
      expandAddresses(datum && values ? { kind: "list", items: values, span: datum.span } : datum, report) ?? [];
    if (term.kind === "word" && (isLabel || selectsNodes(term, texts, context))) {
      const drafts = selectors.selectTerms([term]).nodes.map(({ draft }) => draft);
      for (const draft of drafts) totals.hosts.add(draft);
      texts = drafts.map(({ node }) => ({ text: node.address?.text ?? node.name, span: term.span }));
    }
    totals.count += texts.length;
    if (totals.count > maxClientAddresses) {
      const message = `the clients have more than ${maxClientAddresses} addresses`;
      const help = "use networks, such as 10.30.0.0/16, instead of large patterns";
      report(diagnose(limitExceeded, term.span, { message, label: "exceeds the limit", help }));
      break;
    }
    for (const text of texts) {
      const address = text.text.includes("/") ? readNetwork(text, report) : readHost(text, report);
      if (address === undefined) break;
      if (!addresses.has(address.text)) addresses.set(address.text, address);
    }
  }
  return [...addresses.values()];
}

function selectsNodes(
  { text }: WordSyntax,
  expanded: readonly AddressText[],
  { nodes, declarations }: ClientContext,
): boolean {
  const isGlob = /[*?]/.test(text) && /[a-z]/i.test(text) && !text.includes(":");
  return isGlob || declarations.groups.has(text) || expanded.some((name) => nodes.drafts.has(name.text));
}

/** Other tools' notations for several hosts are rejected, because some of them are valid as a single address or name. */
function readHost(address: AddressText, report: Report): ClientAddress | undefined {
  const intended = intendedHosts(address.text);
  if (intended !== undefined) {
    const message = `\`${address.text}\` is not a host or a network`;
    return report(diagnose(networkMalformed, address.span, { message, label: `write \`${intended}\`` }));
  }
  const host = readAddress(address, report);
  return host === invalid ? undefined : host;
}

function intendedHosts(text: string): string | undefined {
  if (["*", "any", "all", "anywhere"].includes(text)) return "0.0.0.0/0, ::/0";
  if (isWildcard(text)) return `${text}/0`;
  if (/^(?:\d+\.){1,3}\*(?:\.\*)*$/.test(text)) {
    const fixed = text.split(".").filter((part) => part !== "*");
    return `${[...fixed, 0, 0, 0].slice(0, 4).join(".")}/${8 * fixed.length}`;
  }
  return /^(?:\d+\.){3}\d+(?:-|\.\.)[\d.]+$/.test(text) ? bracketRange(text) : undefined;
}
