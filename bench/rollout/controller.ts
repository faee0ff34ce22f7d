// Runs and times mesosc, Ansible and SSH in a lab.
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Lab } from "../../test/e2e/boot/lab.ts";
import { runInBackground } from "../../test/e2e/boot/run-in-background.ts";
import { findProgram } from "../../test/helpers/installed.ts";
import { sized } from "../size.ts";

/** In milliseconds. On a few cores, deploying a hundred hosts can take longer than a test may. */
const scriptTimeout = 30 * 60_000;

const playbook = "ansible-playbook -i out/inventory.yml out/rollout.yml";

export const roundCount = Number(process.env["ROUNDS"] ?? sized(3, 1));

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
  return { deploy, run: playbook, restart: `${playbook} -e mesosc_restart=zookeeper` };
}

/** A script that logs in to the first hosts of a /24 network, as many at once as mesosc does. */
export function sshTrue(network: string, count: number, parallel = 100): string {
  return `seq ${count} | xargs -P ${parallel} -I N ssh -F ssh_config ${network}.N true`;
}

const sshConfig = (key: string): string => `User root
IdentityFile ${key}
StrictHostKeyChecking no
UserKnownHostsFile /dev/null
LogLevel ERROR
`;

export interface Traffic {
  /** The input of all `ssh` processes, without what the protocol adds. */
  readonly bytes: number;
  readonly roundTrips: number;
}

/** A script that runs another one with a wrapper around `ssh`. The wrapper's words precede the arguments. */
function withSsh(folder: string, wrapper: (ssh: string) => string, script: string): string {
  mkdirSync(join(folder, "wrapper"), { recursive: true });
  writeFileSync(join(folder, "wrapper/ssh"), `#!/bin/sh\nexec ${wrapper(findProgram("ssh") ?? "")} "$@"\n`, {
    mode: 0o755,
  });
  return `PATH=${folder}/wrapper:$PATH\n${script}`;
}

const helper = (name: string): string => `${process.execPath} ${join(import.meta.dirname, name)}`;

/** The same script, on links with a round trip of this many milliseconds. */
export function onSlowLink({ folder }: Controller, milliseconds: number, script: string): string {
  return withSsh(folder, (ssh) => `${ssh} -o 'ProxyCommand=${helper("slow-link.ts")} %h %p ${milliseconds}'`, script);
}

/** Counting takes CPU time, so this run isn't timed. */
export async function measureTraffic(controller: Controller, script: string): Promise<Traffic> {
  const file = join(controller.folder, "traffic");
  writeFileSync(file, "");
  await controller.time(withSsh(controller.folder, (ssh) => `${helper("counting-ssh.ts")} ${file} ${ssh}`, script));
  const rows = readFileSync(file, "utf8").trimEnd().split("\n");
  const sum = (column: number): number => rows.reduce((total, row) => total + Number(row.split(" ")[column]), 0);
  return { bytes: sum(0), roundTrips: sum(1) };
}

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
  // Overrides the settings of a test run, whose codes the previous release may lack.
  writeFileSync(join(folder, "mesosc.json"), "{}");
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
