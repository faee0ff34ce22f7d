// The restores that are simulated: the cluster file with which the backup was taken, a disaster, and the file for the restore.
import { changeOf, kinds, type Kind, type Rollout } from "./inputs.ts";

interface Restore extends Rollout {
  /** See `_suffer_disaster` in restore_scenario.py. Without one, the servers are healthy, and only their data is unwanted. */
  readonly disaster?:
    | "wiped"
    | "destroyed"
    | "failed-upgrade"
    | "removed"
    | "misplaced"
    | "filtered"
    | "one-filtered"
    | "stale";
  /** The cluster file of the upgrade that fails. */
  readonly upgrade?: string;
}

function kindOf(title: string): Kind {
  const kind = kinds.find((each) => each.title === title);
  if (kind === undefined) throw new Error(`no kind of change is called ${title}`);
  return kind;
}

function restore(name: string, old: string, now = old, title = "servers"): Restore {
  return changeOf(kindOf(title), `restore: ${name}`, old.split(" "), now.split(" "));
}

const three = "s1 s2 s3";
const upgrade = restore("a failed upgrade", three, three, "an upgrade from 3.4");
const observed = changeOf(kindOf("servers"), "restore: an observer", ["s1", "s2", "s3"], ["s1", "s2", "s3"], {
  old: ["o1"],
  now: ["o1"],
});
const withText = ({ before, after, ...rest }: Restore, text: string, replacement: string): Restore => ({
  ...rest,
  before: before.replace(text, replacement),
  after: after.replace(text, replacement),
});
const mesos = `cluster c { firewall = none }
node s[1..3] at 10.0.0.[1..3]
ensemble main on s* { backup { to = "/backup" } }
masters on s*
`;

/** The simulated ZooKeeper lacks the behavior that makes these risky, so only their refusals are tested. */
export const unmodeled: readonly Restore[] = [
  withText(restore("a clone", three), "cluster c", "cluster staging"),
  withText(restore("dynamic voters", "s1 s2 l1", "s1 s2 j1"), "packaging", "reconfigEnabled = true  packaging"),
];

export const afterRemoval: Restore = { ...restore("a removed ensemble", three), disaster: "removed" };

export const withMisplacedData: Restore = {
  ...withText(restore("misplaced data", three), "packaging", 'dataLogDir = "/txlog"  packaging'),
  disaster: "misplaced",
};

export const withFindings: readonly Restore[] = [
  { ...restore("filtered ports", three), disaster: "filtered" },
  { ...restore("one server with filtered ports", three), disaster: "one-filtered" },
];

const backedUp = restore("a stale checkout", three);
const keepsTwo = backedUp.before.replace("packaging", 'backup { to = "/backup"  keep = 2 }  packaging');
export const fromStaleCheckout: Restore = { ...backedUp, before: keepsTwo, after: keepsTwo, disaster: "stale" };

export const restores: readonly Restore[] = [
  restore("the same hosts", three),
  restore("five servers", "s1 s2 s3 s4 s5"),
  restore("one server", "s1"),
  observed,
  { ...restore("wiped hosts", three), disaster: "wiped" },
  restore("new hosts, and the old ones run", "l1 l2 l3", "j1 j2 j3"),
  { ...restore("new hosts, and the old ones are destroyed", "l1 l2 l3", "j1 j2 j3"), disaster: "destroyed" },
  restore("more servers", three, `${three} j1 j2`),
  restore("fewer servers", "s1 l1 l2", "s1"),
  restore("other data directories", three, three, "a data move"),
  { ...upgrade, after: upgrade.before, upgrade: upgrade.after, disaster: "failed-upgrade" },
  { ...restore("imported servers", three), imported: true },
  { name: "restore: with masters", service: "zookeeper", before: mesos, after: mesos },
];
