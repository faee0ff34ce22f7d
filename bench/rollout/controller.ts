// Runs and times mesosc, Ansible and SSH in a lab.
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Lab } from "../../test/e2e/boot/lab.ts";

export const playbook = "ansible-playbook -i out/inventory.yml out/rollout.yml";

export interface Controller {
  /** The working and home directory. The SSH key is its file `key`. */
  readonly folder: string;
  /** Runs a script that must succeed, without open SSH connections. Resolves with its duration in seconds. */
  time(script: string): Promise<number>;
  /** Rolls out a cluster file, and compiles it again so that the next run has no changes. */
  deploy(mesosc: string, clusterFile: string): Promise<void>;
}

export function openController(lab: Lab): Controller {
  const folder = mkdtempSync(join(tmpdir(), "controller-"));
  let runCount = 0;

  async function time(script: string): Promise<number> {
    // Apart from authentication, Ansible uses its default settings.
    const variables = [
      `HOME=${folder}`,
      "ANSIBLE_REMOTE_USER=root",
      `ANSIBLE_PRIVATE_KEY_FILE=${folder}/key`,
      "ANSIBLE_HOST_KEY_CHECKING=false",
      "ANSIBLE_SSH_COMMON_ARGS=-o UserKnownHostsFile=/dev/null -o LogLevel=ERROR",
      `ANSIBLE_SSH_CONTROL_PATH_DIR=/run/ssh-${++runCount}`,
    ];
    const start = performance.now();
    const { status, stdout, stderr } = await lab.run(
      "env",
      "-C",
      folder,
      "-u",
      "PYTHONDONTWRITEBYTECODE",
      ...variables,
      "bash",
      "-ec",
      script,
    );
    if (status !== 0) throw new Error(`${script}\nexited with ${status}:\n${stdout}${stderr}`);
    return (performance.now() - start) / 1000;
  }

  async function deploy(mesosc: string, clusterFile: string): Promise<void> {
    const compile = `"${process.execPath}" "${mesosc}" compile prod.mesos -o out/ --format ansible`;
    writeFileSync(join(folder, "prod.mesos"), clusterFile);
    await time(`${compile}\nANSIBLE_SSH_TRANSFER_METHOD=piped ${playbook} --forks 10\n${compile}`);
  }

  return { folder, time, deploy };
}
