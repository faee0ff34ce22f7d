// Runs mesosc's collector on hosts, and compares its result with the cluster file.
import type { Node } from "../../e2e/boot/node.ts";
import { assertSucceeded } from "./assertions.ts";
import type { Checkout } from "./checkout.ts";

export const ssh = 'ssh -i "$ANSIBLE_PRIVATE_KEY_FILE" -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -q';

/** Writes an archive for each host to `nodes/` in the checkout. */
export async function collectFiles(checkout: Checkout, hosts: readonly Node[]): Promise<void> {
  const commands = hosts.map(({ name, address }) => `${ssh} root@${address} sh -s <collect.sh >nodes/${name}.tar`);
  const script = ["rm -rf nodes", "mkdir nodes", "mesosc import --collector >collect.sh", ...commands].join(" && ");
  assertSucceeded(await checkout.run(script), "the collector");
}

// The lab gives every service this variable to speed up Java. It is real drift, but not the rollout's.
const removeLabVariable = `set -e
for archive in nodes/*.tar; do
  mkdir unpacked
  tar -xpf "$archive" -C unpacked
  find unpacked -path '*/mesosc/environments/*' -exec sed -z -i /^JAVA_TOOL_OPTIONS=/d {} +
  tar -cf "$archive" -C unpacked .
  rm -r unpacked
done`;

/** Checks that `status`, `status --from` and `plan` report no difference from the cluster file. */
export async function assertInSync(checkout: Checkout, hosts: readonly Node[]): Promise<void> {
  await collectFiles(checkout, hosts);
  assertSucceeded(await checkout.run(removeLabVariable), "editing the archives");
  const commands = ["status --timeout 20", "status --from nodes", "plan --from out --check"];
  const failed: string[] = [];
  for (const command of commands) {
    const { exit } = await checkout.run(`mesosc ${command} prod.mesos`);
    if (exit !== 0) failed.push(`\`${command}\` exited with ${exit}`);
  }
  if (failed.length > 0) throw new Error(failed.join(", "));
}
