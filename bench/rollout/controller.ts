// Runs and times mesosc, Ansible and SSH in a lab.
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Lab } from "../../test/e2e/boot/lab.ts";
import { runInBackground } from "../../test/e2e/boot/run-in-background.ts";

/** In milliseconds. On a few cores, deploying a hundred hosts can take longer than a test may. */
const scriptTimeout = 30 * 60_000;

const playbook = "ansible-playbook -i out/inventory.yml out/rollout.yml";

export const roundCount = Number(process.env["ROUNDS"] ?? 3);

/** A part can take minutes, so it reports its progress on standard error. */
export function printProgress(text: string): void {
  console.error(`[${process.uptime().toFixed(0)} s] ${text}`);
}

/** The scripts that roll out prod.mesos. */
export interface Driver {
  /** After this script, a run has no changes. */
  readonly deploy: string;
  readonly run: string;
  readonly restart: string;
}

export function applyDriver(mesosc: string): Driver {
  const run = `"${process.execPath}" "${mesosc}" apply prod.mesos --yes --ssh-config ssh_config --deadline 600`;
  // The deployment isn't measured, and the default key exchange costs more CPU time than a host command.
  const deploy = `${run} --ssh-option KexAlgorithms=curve25519-sha256`;
  return { deploy, run, restart: `${run} --set restart=zookeeper` };
}

export function playbookDriver(mesosc: string): Driver {
  const compile = `"${process.execPath}" "${mesosc}" compile prod.mesos -o out/ --format ansible`;
  const deploy = `${compile}\nANSIBLE_SSH_TRANSFER_METHOD=piped ${playbook} --forks 10\n${compile}`;
  return { deploy, run: playbook, restart: `${playbook} -e restart=zookeeper` };
}

/** A script that logs in to the first hosts of a /24 network, as many at once as mesosc does. */
export function sshTrue(network: string, count: number): string {
  return `seq ${count} | xargs -P 100 -I N ssh -F ssh_config ${network}.N true`;
}

const sshConfig = (key: string): string => `User root
IdentityFile ${key}
StrictHostKeyChecking no
UserKnownHostsFile /dev/null
LogLevel ERROR
`;

export interface Controller {
  /** The working and home directory. The SSH key is its file `key`, which `ssh_config` uses. */
  readonly folder: string;
  /** Runs a script that must succeed, without open SSH connections. Resolves with its duration in seconds. */
  time(script: string): Promise<number>;
  deploy(driver: Driver, clusterFile: string): Promise<void>;
}

export function openController(lab: Lab): Controller {
  const folder = mkdtempSync(join(tmpdir(), "controller-"));
  writeFileSync(join(folder, "ssh_config"), sshConfig(join(folder, "key")));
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
    const { status, stdout, stderr } = await runInBackground(
      [...lab.enter, "env", "-C", folder, "-u", "PYTHONDONTWRITEBYTECODE", ...variables, "bash", "-ec", script],
      scriptTimeout,
    );
    if (status !== 0) throw new Error(`${script}\nexited with ${status}:\n${stdout}${stderr}`);
    return (performance.now() - start) / 1000;
  }

  async function deploy(driver: Driver, clusterFile: string): Promise<void> {
    writeFileSync(join(folder, "prod.mesos"), clusterFile);
    printProgress("deploying the cluster");
    await time(driver.deploy);
  }

  return { folder, time, deploy };
}
