// Finds the firewall that mesosc has deployed on a host.
import { firewallSuffix } from "../../../compiler/record/firewall-rules.ts";
import type { NodeFiles } from "../../hosts/files/node-files.ts";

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
