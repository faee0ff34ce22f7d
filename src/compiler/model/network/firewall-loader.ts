// Decides how the init system of a member loads the node's firewall at boot.
import type { Member } from "../cluster.ts";

export type FirewallLoader =
  | { readonly kind: "unit" | "job" }
  /** A script in /etc/init.d, and a command that registers it. `{service}` in the command is the script's name. */
  | { readonly kind: "enabled-script"; readonly enable: string }
  /** A script in `ROOT/init.d`, with links in `ROOT/rc2.d` to `ROOT/rc5.d`. */
  | { readonly kind: "linked-script"; readonly root: string };

const sysvRoots = ["/etc", "/etc/rc.d"];

/**
 * A custom init system gets an init script if its own services have one. Undefined if it starts services in some other way,
 * as runit does.
 */
export function firewallLoaderOf({ init, initFlavor, node }: Member): FirewallLoader | undefined {
  if (init.name === "systemd") return { kind: "unit" };
  if (init.name === "upstart") return { kind: "job" };

  const { files = [], enable } = init.flavours[initFlavor] ?? {};
  const writesInto = (directory: string): boolean => files.some(({ path }) => path.startsWith(`${directory}/`));
  if (enable !== undefined && sysvRoots.some((root) => writesInto(`${root}/init.d`)))
    return { kind: "enabled-script", enable };
  const linkedRoot = sysvRoots.find((root) => writesInto(`${root}/rc3.d`));
  if (linkedRoot !== undefined) return { kind: "linked-script", root: linkedRoot };

  // Red Hat's own init systems run the scripts in /etc/rc.d, even if a supervisor runs the cluster's services.
  return node.platform.family === "redhat" ? { kind: "linked-script", root: "/etc/rc.d" } : undefined;
}
