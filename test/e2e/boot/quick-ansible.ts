// Speeds up Ansible by disabling work that no test needs.
import { writeFileSync } from "node:fs";
import { join } from "node:path";

/** Makes a directory the home of the user who runs Ansible, and returns the environment variables for it. */
export function quickAnsible(folder: string): Readonly<Record<string, string>> {
  const settings = `[defaults]
# By default, Ansible polls for results a thousand times per second.
internal_poll_interval = 0.03
# By default, Ansible searches for group_vars/ before each task on each host.
precedence = all_inventory, groups_inventory
`;
  writeFileSync(join(folder, ".ansible.cfg"), settings);
  return { HOME: folder };
}
