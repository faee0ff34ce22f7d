// Reports the firewalls that mesosc has deployed on a host. Their rules don't say enough about the clients to declare them.
import { firewallSuffix } from "../../../compiler/record/firewall-rules.ts";
import type { NodeFiles } from "../../hosts/files/node-files.ts";
import type { UnimportedFile } from "./unread-files.ts";

const reason =
  "import doesn't recover a firewall; add `firewall = nftables` and the clients in this file, or the next rollout removes it";

export function unreadFirewalls(files: NodeFiles): readonly UnimportedFile[] {
  const tables = files.list("/etc/mesosc").filter((name) => name.endsWith(`${firewallSuffix}.nft`));
  return tables.map((name) => ({ path: `/etc/mesosc/${name}`, reason }));
}

/** Whether the service belongs to such a firewall, and so starts no daemon. */
export function loadsFirewall(service: string, files: NodeFiles): boolean {
  const hasDropIn = service === "nftables" && unreadFirewalls(files).length > 0;
  return hasDropIn || (service.endsWith(firewallSuffix) && files.list("/etc/mesosc").includes(`${service}.nft`));
}
