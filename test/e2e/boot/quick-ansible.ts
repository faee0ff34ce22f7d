// Speeds up Ansible by disabling work that no test needs.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { run } from "../../helpers/installed.ts";

/** Makes a directory the home of the user who runs Ansible, and returns the environment variables for it. */
export function quickAnsible(folder: string): Readonly<Record<string, string>> {
  const settings = `[defaults]
# By default, Ansible polls for results a thousand times per second.
internal_poll_interval = 0.03
# By default, Ansible searches for group_vars/ before each task on each host.
precedence = all_inventory, groups_inventory
`;
  writeFileSync(join(folder, ".ansible.cfg"), settings);
  // Each task is a fork, in which garbage collection would copy all of the memory.
  const modules = run("env", [`HOME=${folder}`, "/usr/bin/python3", "-m", "site", "--user-site"]).stdout.trim();
  mkdirSync(modules, { recursive: true });
  writeFileSync(join(modules, "usercustomize.py"), "import gc\ngc.disable()\n");
  return { HOME: folder };
}
