// A rollout doesn't start an ensemble empty while its data may still exist. Alice has deployed the cluster, and has its state
// file. Bob has only the cluster file. Each case runs as the playbook and as `mesosc apply`.
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { lacks } from "../helpers/needs.ts";
import { simulate } from "./driver.ts";

const ensemble = (settings = "", range = "1..3", more = ""): string => `cluster c { os = debian12  firewall = none }
node z[${range}] at 10.0.0.[${range}]
ensemble main on z* { ${settings} }
${more}`;
const backup = 'backup { to = "/backup" }';
const moved = 'dataDir = "/srv/zookeeper"';
const plain = ensemble();
const withBackup = ensemble(`${backup}  ${moved}`);
const withObserver = ensemble("observers = [z4]", "1..4");
const mastersWith = (settings: string): string =>
  ensemble(backup, "1..3", `node y[4..6] at 10.0.0.[4..6]\nmasters on y* { ${settings} }`);
const withMasters = mastersWith("");
const withMovedMasters = mastersWith('work_dir = "/srv/mesos"');
const replaced = ensemble("ids = { z4: 4 }", "1,2,4");
const onNewHosts = ensemble(`${backup}  ids = { z4: 1, z5: 2, z6: 3 }`, "4..6");

const all = ["z1", "z2", "z3"];
const off = (host: string) => ({ hosts: { [host]: { has_ssh: false } } });
const back = (host: string) => ({ hosts: { [host]: { has_ssh: true } }, after: 60 });
const startEmpty = { variables: { mesosc_start_empty: "main" } };
const bob = (source: string) => ({ by: "bob", source });
/** The data move takes a backup on each server. */
const backedUp = [{ source: plain }, { source: withBackup }];
const mastersBackedUp = [{ source: withMasters }, { source: withMovedMasters }];
/** The hosts of y4, y5 and y6. */
const masters = ["z4", "z5", "z6"];
const onlyZ3IsLeft = { reinstalled: ["z1", "z2"], ...off("z3") };

const saying = (pattern: RegExp) => ({ output: expect.stringMatching(pattern) as unknown });
const refused = (pattern: RegExp) => ({ status: 2, changed: [], bundles: [], locked: [], ...saying(pattern) });
const started = (...hosts: string[]) => ({ status: 0, changed: hosts.map((host) => `change ${host}`) });
const advisesRestore = refused(
  /backups of it on z1, z2 and z3\.\nTo recover the data, run `mesosc restore`.*start_empty=main/s,
);
const advisesReturn = (host: string) =>
  refused(new RegExp(`^(?!.*remove).*${host} can't be reached, and may have its data.\nBring ${host} back`, "s"));

/** The events of table.py, and the result of the last one. */
const cases: Readonly<Record<string, readonly [events: readonly object[], expected: object]>> = {
  "blank hosts start": [[{ source: withBackup }], started(...all)],
  "blank hosts start although another node is down": [
    [{ source: ensemble(backup, "1..3", "node y4 at 10.0.0.4"), ...off("z4") }],
    started(...all),
  ],
  "backups refuse the start": [[...backedUp, { ...bob(withBackup), reinstalled: all }], advisesRestore],
  "backups refuse a dry run": [[...backedUp, { ...bob(withBackup), reinstalled: all, check: true }], advisesRestore],
  "backups refuse the start with a state file": [
    [...backedUp, { source: withBackup, reinstalled: all }],
    advisesRestore,
  ],
  "the state file has the directory that the cluster file has dropped": [
    [...backedUp, { source: ensemble(moved), reinstalled: all }],
    advisesRestore,
  ],
  "backups count on renamed nodes": [
    [...backedUp, { ...bob(withBackup.replaceAll(/\bz(?=[[*])/g, "y")), reinstalled: all }],
    refused(/backups of it on y1, y2 and y3/),
  ],
  "backups count outside the limit": [
    [...backedUp, { ...bob(withBackup), reinstalled: all, limit: ["z1"] }],
    advisesRestore,
  ],
  "the advice names an archive on a host that isn't a server": [
    [...backedUp, { ...bob(`${onNewHosts}node y1 at 10.0.0.1`), reinstalled: all }],
    refused(/`mesosc restore y1:\/backup\/.*\.tar`/),
  ],
  "a backup directory that isn't mounted may have backups": [
    [{ source: withBackup, hosts: { z2: { lacks_backup_disk: true } } }],
    refused(/has failed on z2 \(\/backup is not mounted\)\.\nMake the backup directory readable/),
  ],
  "start_empty starts beside backups, which the review and the summary name": [
    [...backedUp, { ...bob(withBackup), reinstalled: all, ...startEmpty }],
    {
      ...started(...all),
      review: {
        steps: expect.arrayContaining([
          expect.objectContaining({ details: ["starts empty, although there are backups of it on z1, z2 and z3"] }),
        ]) as unknown,
      },
      ...saying(/Its earlier backups on z1, z2 and z3 are never pruned/),
    },
  ],
  "start_empty works with a state file": [
    [...backedUp, { source: withBackup, reinstalled: all, ...startEmpty }],
    started(...all),
  ],
  "start_empty starts reinstalled observers too": [
    [{ source: withObserver }, { source: withObserver, reinstalled: [...all, "z4"], ...startEmpty }],
    started(...all, "z4"),
  ],
  "start_empty leaves a healthy ensemble alone": [[...backedUp, { source: withBackup, ...startEmpty }], started()],
  "start_empty doesn't discard the data of a reachable voter": [
    [{ source: plain }, { source: plain, reinstalled: ["z1", "z2"], ...startEmpty }],
    { status: 2, changed: [], ...saying(/mesosc restore/) },
  ],
  "an unreachable voter may have the data": [
    [{ source: plain }, { ...bob(plain), ...onlyZ3IsLeft }],
    advisesReturn("z3"),
  ],
  "so it may with a state file": [[{ source: plain }, { source: plain, ...onlyZ3IsLeft }], advisesReturn("z3")],
  "so it may if it is declared down, and outside the limit": [
    [{ source: plain }, { ...bob(plain), ...onlyZ3IsLeft, limit: ["z1", "z2"], variables: { mesosc_down: "z3" } }],
    advisesReturn("z3"),
  ],
  "so it may if it is replaced, and declared gone": [
    [{ source: plain }, { ...bob(replaced), ...onlyZ3IsLeft, variables: { mesosc_gone: "10.0.0.3" } }],
    advisesReturn("10.0.0.3"),
  ],
  "so it may if it is replaced with a state file": [
    [{ source: plain }, { source: replaced, ...onlyZ3IsLeft, variables: { mesosc_gone: "10.0.0.3" } }],
    advisesReturn("z3"),
  ],
  "start_empty then starts the new voters": [
    [
      { source: withBackup },
      {
        source: ensemble(`${backup}  ${moved}  ids = { z4: 4 }`, "1,2,4"),
        ...onlyZ3IsLeft,
        variables: { mesosc_gone: "10.0.0.3", ...startEmpty.variables },
      },
    ],
    started("z1", "z2", "z4"),
  ],
  "start_empty grows a reinstalled server": [
    [{ source: ensemble("", "1") }, { source: plain, reinstalled: ["z1"], ...startEmpty }],
    started(...all),
  ],
  "the voter that is back isn't outvoted": [
    [{ source: plain }, { ...bob(plain), ...onlyZ3IsLeft }, { ...bob(plain), ...back("z3") }],
    refused(/lost its majority with z1 and z2.*mesosc restore/),
  ],
  "start_empty starts without the unreachable voter": [
    [{ source: plain }, { ...bob(plain), ...onlyZ3IsLeft, ...startEmpty }],
    started("z1", "z2"),
  ],
  "so it does with a state file": [
    [{ source: plain }, { source: plain, ...onlyZ3IsLeft, ...startEmpty }],
    started("z1", "z2"),
  ],
  "a blank voter that has missed the first start joins later": [
    [
      { source: plain, ...off("z3"), ...startEmpty },
      { source: plain, ...back("z3") },
    ],
    { ...started("z3"), ...saying(/3 of 3 healthy/) },
  ],
  "start_empty needs a quorum": [
    [{ source: plain, hosts: { ...off("z2").hosts, ...off("z3").hosts }, ...startEmpty }],
    refused(/no quorum without z2 and z3/),
  ],
  "a single server that is replaced may have the data": [
    [
      { source: ensemble("", "1") },
      {
        source: ensemble("", "4"),
        ...off("z1"),
        variables: { mesosc_gone: "10.0.0.1", mesosc_unsafe: true, mesosc_confirm: "main" },
      },
    ],
    refused(/can't be reached, and may have its data/),
  ],
  "no warning suggests removing a single server": [
    [{ source: ensemble("", "1", "node y2 at 10.0.0.2") }, off("z1")],
    saying(/^(?!.*remove).*Keep z1 in the cluster file/s),
  ],
  "an observer has the data": [
    [{ source: withObserver }, { ...bob(withObserver), reinstalled: all }],
    refused(/data of an earlier start on z4\.\nTo recover the data, run `mesosc restore`/),
  ],
  "start_empty doesn't leave the old data on an observer": [
    [{ source: withObserver }, { ...bob(withObserver), reinstalled: all, ...startEmpty }],
    refused(/z4 would keep the old data/),
  ],
  "an unreachable observer may have the data": [
    [{ source: withObserver }, { ...bob(withObserver), reinstalled: all, ...off("z4") }],
    advisesReturn("z4"),
  ],
  "a reinstalled voter has kept its data disk": [
    [{ source: plain }, { ...bob(plain), reinstalled: all, keptData: ["z3"] }],
    refused(/data of an earlier start on z3\./),
  ],
  "an unreachable master may have the registry": [[{ source: withMasters, ...off("z6") }], advisesReturn("y6")],
  "the masters' backups refuse their start": [
    [...mastersBackedUp, { ...bob(withMovedMasters), reinstalled: masters }],
    refused(/masters would start without data, but there are backups of it on y4.*explain restore-masters/s),
  ],
  "that procedure starts them with the logs that it has placed": [
    [
      ...mastersBackedUp,
      {
        ...bob(withMovedMasters),
        reinstalled: masters,
        initializedLogs: masters,
        variables: { mesosc_full_restart: "mesos-master" },
      },
    ],
    { status: 0, ...saying(/mesos-master has the data again/) },
  ],
  "start_empty only covers the roles that it names": [
    [{ source: withMasters, ...off("z6"), ...startEmpty }],
    refused(/start_empty=main,masters/),
  ],
  "`mesosc start` doesn't start reinstalled servers": [
    [{ source: plain }, { ...onlyZ3IsLeft, maintain: "start z1 z2" }],
    { changed: [], ...saying(/^(?!.*remove)/s) },
  ],
};

const runs = Object.entries(cases).flatMap(([name, [events, expected]]) =>
  [false, true].map((isApply) => ({
    name: `${name} (${isApply ? "apply" : "playbook"})`,
    events: events.map((event) => ({ ...event, isApply: isApply && !("check" in event) })),
    expected,
  })),
);

describe.skipIf(lacks("python3"))("an ensemble without data", () => {
  const folder = temporaryFolder({}, afterAll);
  let results: readonly (readonly { readonly output: string }[])[] = [];

  beforeAll(async () => {
    const nodes = Object.fromEntries([1, 2, 3, 4, 5, 6].map((number) => [`z${number}`, `10.0.0.${number}`]));
    results = await simulate({ do: "run_cases", folder, nodes, cases: runs.map(({ events }) => events) });
  });

  test.for(runs.map((run, index) => ({ ...run, index })))("$name", ({ expected, index }) => {
    const result = results[index]?.at(-1);
    expect(result, result?.output).toMatchObject(expected);
  });
});
