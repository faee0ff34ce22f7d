// Describes the variables of `--set`, for `--help` and for the table in docs/reference/apply.md.
import { Help } from "commander";
import { variableDefaults, variableKinds } from "../../../operations/deploy/variables.generated.ts";

/** `alternative` follows the default, if the cluster can change that. */
type Description = readonly [example: string, effect: string, alternative?: string];

/** The executor's options.py defines the names and the defaults. */
const descriptions: Readonly<Record<string, Description>> = {
  adopt: [
    "adopt=m1,m2",
    "assign the services on these hosts, or on `all`, to this cluster, for example after renaming it",
  ],
  clients_updated: ["clients_updated=solr", "confirm that these clients, or `all`, have their new settings"],
  down: ["down=10.0.0.3", "confirm that these unreachable hosts are powered off, or may be locked out"],
  drain_batch: ["drain_batch=10", "drain this many agents at a time, after the canary"],
  drain_timeout: ["drain_timeout=1800", "allow this many seconds for a drain"],
  full_restart: ["full_restart=zookeeper", "restart all members of these services at once, with downtime"],
  gone: ["gone=10.0.0.3", "confirm that these hosts, by address or former name, have left the cluster permanently"],
  ignore_lost_tasks: ["ignore_lost_tasks=true", "keep draining agents although their tasks aren't replaced"],
  ignore_preflight: [
    "ignore_preflight=z2",
    "treat the preflight errors of these nodes or codes, or `all`, as warnings",
  ],
  install: [
    "install.zookeeper=COMMAND",
    "run this command to install a service's daemon, for new services and upgrades",
  ],
  keep_drift: ["keep_drift=true", "refuse a rollout that would overwrite manual edits on the hosts"],
  pause: ["pause=60", "wait this many seconds after each host or batch"],
  reboot_timeout: ["reboot_timeout=900", "allow this many seconds for a reboot by `restart --reboot`"],
  replace_secrets: ["replace_secrets=true", "overwrite secrets that the plan couldn't compare"],
  restart: ["restart=zookeeper", "force a rolling restart of these services"],
  restore_again: [
    "restore_again=EPOCH",
    "make `restore` restore the same archive once more; the restore prints the value",
  ],
  resync: [
    "resync=z1:zookeeper",
    "move the data of these services aside, and copy it from the other members; a node's name alone selects its unhealthy services",
  ],
  revert: ["revert=true", "deploy from a stale checkout, which reverts the changes that it lacks"],
  run_timeout: ["run_timeout=7200", "allow this many seconds for the command of `restart --run`"],
  skip_backup: ["skip_backup=z2", "take no backup before the change on these nodes, or on `all`"],
  start_empty: [
    "start_empty=main",
    "start this ensemble, or `masters`, without data, despite backups, unreachable members or kept data",
  ],
  tries: ["tries=600", "allow this many seconds for a service to become healthy", ", or three times `initLimit`"],
  unchecked: ["unchecked=marathon", "skip the health checks of these services, and require only a running process"],
  unlock: ["unlock=true", "take over the lock from another run, even if this run has nothing to change"],
  unsafe: [
    "unsafe=true",
    "proceed despite a blocked change or a missing task user, at the risk of downtime, lost tasks or lost data",
  ],
};

export interface VariableHelp {
  readonly name: string;
  readonly example: string;
  /** Includes the default, if there is one. */
  readonly effect: string;
}

export function describeVariables(): readonly VariableHelp[] {
  return [...variableKinds.keys()].map((name) => {
    const description = descriptions[name];
    if (description === undefined) throw new Error(`the variable ${name} has no description`);
    const [example, effect, alternative = ""] = description;
    const byDefault = variableDefaults.get(name);
    return {
      name,
      example,
      effect: byDefault === undefined ? effect : `${effect} (default: ${byDefault}${alternative})`,
    };
  });
}

/** Help is 80 columns wide, and a section is indented by two. */
const sectionWidth = 78;

/** The examples in one column, and their effects wrapped in a second one. */
export function formatVariables(variables: readonly VariableHelp[]): readonly string[] {
  const indent = Math.max(...variables.map(({ example }) => example.length)) + 2;
  return variables.flatMap(({ example, effect }) => {
    const lines = new Help().boxWrap(effect, sectionWidth - indent).split("\n");
    return lines.map((line, index) => (index === 0 ? example : "").padEnd(indent) + line);
  });
}
