// Asks for the clients of a deployed firewall. Its rules don't say enough about them to declare them.
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { firewallSuffix } from "../../../compiler/record/firewall-rules.ts";
import type { ImportedNode } from "../nodes/imported-node.ts";
import type { Question } from "./question.ts";

/**
 * Ends a cluster file with `firewall = nftables`. Without its clients, the next rollout would block them all, and the checks can't
 * detect that if the cluster's own services use the ports too. The empty address is an error until the user replaces it.
 */
export const missingClients = `
# TODO: declare the clients that the firewall admits; see \`mesosc explain client\`
client app at ""
`;

/** The errors that only the user's addresses can resolve. An `allow` comment would let the firewall block connections. */
export const missingAddressCodes: readonly string[] = ["firewall-no-clients", "firewall-source"];

export function* askAboutClients(nodes: readonly ImportedNode[]): Iterable<Question> {
  const restricted = nodes.filter(({ firewall }) => firewall !== undefined);
  if (restricted[0] === undefined) return;
  yield {
    text: `Which clients does the firewall on ${joinNames(restricted.map(({ name }) => name))} admit? Import can't recover them from /etc/mesosc/${restricted[0].firewall ?? ""}${firewallSuffix}.nft.`,
    help: "Declare them in place of the `client` line at the end of the cluster file. The firewall blocks all others.",
  };
}
