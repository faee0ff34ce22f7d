// Scenarios use the flags of `mesosc apply`. With DRIVER=playbook, they run the playbook, which older builds also have.
import { scaledSeconds } from "../../helpers/timeouts.ts";

export interface Driver {
  /** The command that rolls out prod.mesos. */
  rollOut(args: string): string;
  /** The command that continues a rollout. The playbook keeps its compiled plan. */
  resume(args: string): string;
  /** The arguments of `mesosc restore` for these flags. */
  restoreArguments(args: string): string;
  /** Matches the output of a run that has changed a host. */
  readonly changed: RegExp;
}

const withTimeout = (args: string): string => `--set tries=${scaledSeconds(30)} ${args}`;

/**
 * Replaces the harness's short timeout with mesosc's default, which some elections need. ZooKeeper 3.8.0 can fail to
 * synchronize its only follower several times, for 20 seconds each (ZOOKEEPER-4685). With TLS, an elected Mesos master can
 * stall for a minute before the next one takes over.
 */
export const defaultTimeout = "--set tries=300";

/** Both drivers accept downtime, so that a scenario's refusal doesn't depend on that consent. */
const applyCommand = (args: string): string =>
  `mesosc apply prod.mesos --yes --allow downtime --ssh-config "$SSH_CONFIG" ${withTimeout(args)}`;

const playbookCommand = (args: string): string =>
  `ansible-playbook -i out/inventory.yml out/rollout.yml -e mesosc_allow_downtime=true ${ansibleArguments(withTimeout(args))}`;

/** Other arguments are passed on. */
function ansibleArguments(args: string): string {
  return args
    .replace(
      /--set install\.(\S+)='([^']*)'/g,
      (_, service: string, command: string) => `-e '${JSON.stringify({ mesosc_install: { [service]: command } })}'`,
    )
    .replaceAll("--set ", "-e mesosc_")
    .replaceAll("--allow revert", "-e mesosc_revert=true")
    .replaceAll("--confirm ", "-e mesosc_confirm=")
    .replaceAll("--node", "--limit")
    .replaceAll("--dry-run", "--check --diff");
}

export const apply: Driver = {
  rollOut: applyCommand,
  resume: applyCommand,
  restoreArguments: (args) => args,
  changed: /^Steps$/m,
};

/** Refuses a plan with downtime. */
export const applyWithoutDowntime: Driver = {
  ...apply,
  rollOut: (args) => applyCommand(args).replace(" --allow downtime", ""),
};

export const playbook: Driver = {
  rollOut: (args) => `mesosc compile prod.mesos -o out/ --format ansible && ${playbookCommand(args)}`,
  resume: playbookCommand,
  restoreArguments: (args) => `-- ${ansibleArguments(args)}`,
  changed: /changed=[1-9]/,
};

function driverNamed(name = "apply"): Driver {
  const found = { apply, playbook }[name];
  if (found === undefined) throw new Error(`DRIVER=${name}: use apply or playbook`);
  return found;
}

export const driver = driverNamed(process.env["DRIVER"]);
