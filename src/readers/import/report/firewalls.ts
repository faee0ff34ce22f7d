// Finds the firewall that mesosc has deployed on the hosts. Its rules don't say enough about the clients to declare them.
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { firewallSuffix } from "../../../compiler/record/firewall-rules.ts";
import type { NodeFiles } from "../../hosts/files/node-files.ts";
import type { ImportedNode } from "../nodes/imported-node.ts";
import type { Question } from "./question.ts";

/** The table, and the script that loads it. The collector omits the table if it is large. */
const firewallFile = new RegExp(`${firewallSuffix}\\.(?:nft|sh)$`);

/** The cluster's name in the host's table: `prod` for /etc/mesosc/prod-firewall.nft. Undefined if the host has none. */
export function firewallIn(files: NodeFiles): string | undefined {
  const file = files.list("/etc/mesosc").find((name) => firewallFile.test(name));
  return file?.replace(firewallFile, "");
}

/** Whether the service belongs to such a firewall, and so starts no daemon. */
export function loadsFirewall(service: string, files: NodeFiles): boolean {
  return (service === "nftables" || service.endsWith(firewallSuffix)) && firewallIn(files) !== undefined;
}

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
