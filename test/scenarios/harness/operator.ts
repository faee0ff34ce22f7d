// An operator who logs in as a sudo user. A reboot ends a host's container, and the operator boots it again.
import { setTimeout as sleep } from "node:timers/promises";
import { assert } from "vitest";
import type { Environment } from "./environment.ts";
import { shell } from "./hosts.ts";
import type { Node } from "../../e2e/boot/node.ts";
import type { Checkout, Job } from "./checkout.ts";

export const login = '--ssh-config "$SSH_CONFIG" --ssh-user ops --sudo';
export const patch = `restart --run '! test -t 0 && echo "$(id -un) {{ x }}" >>/root/patched' --reboot`;

export interface Operator {
  mesosc(args: string, checkout?: Checkout): Job;
  /** The hosts that have shut down, in order. */
  readonly reboots: Node[];
  /** While this is set, they stay off. */
  staysOff: boolean;
}

export async function operate(environment: Environment, hosts: readonly Node[]): Promise<Operator> {
  for (const host of hosts)
    await shell(host, "id ops || useradd -m -p '*' ops; echo 'ops ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/ops");
  const bootId = (host: Node): Promise<string> => shell(host, "cat /proc/sys/kernel/random/boot_id");

  async function powerOn(host: Node, job: Job): Promise<void> {
    if (host.proc() === undefined) return;
    const before = await bootId(host);
    while ((await Promise.race([job, sleep(200)])) === undefined) {
      if (host.proc() !== undefined) continue;
      operator.reboots.push(host);
      if (operator.staysOff) return;
      await sleep(2000);
      await environment.boot(host);
      assert.notEqual(await bootId(host), before);
    }
  }

  const operator: Operator = {
    reboots: [],
    staysOff: false,
    mesosc(args, checkout = environment.checkout) {
      const job = checkout.run(`mesosc ${args} --yes ${login}`, { deadline: 1200 });
      const result = Promise.all([job, ...hosts.map((host) => powerOn(host, job))]).then(([ended]) => {
        environment.rollouts.push(ended);
        return ended;
      });
      return Object.assign(result, { kill: () => job.kill() });
    },
  };
  return operator;
}

export async function assertPatchedOnce({ reboots }: Operator, hosts: readonly Node[]): Promise<void> {
  assert.sameMembers(reboots, [...hosts]);
  for (const host of hosts) assert.equal(await shell(host, "cat /root/patched"), "root {{ x }}");
}
