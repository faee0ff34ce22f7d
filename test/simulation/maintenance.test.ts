// Runs `mesosc restart`, `stop` and `start` against simulated hosts.
import { describe, expect, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { seed } from "../helpers/fuzz.ts";
import { lacks } from "../helpers/needs.ts";
import { simulate } from "./driver.ts";
import { printOutcome, type Outcome } from "./samples.ts";

const { SIMULATE: size = "1", SCENARIO: traced } = process.env;
const scale = size === "all" ? Infinity : Number(size);
const edit = "autopurge.snapRetainCount = 5";

const ensemble = (
  count: number,
  settings = "",
): string => `cluster c { os = debian12  firewall = none  versions { mesos = 1.11.0 } }
node z[1..${count}] at 10.0.0.[1..${count}]
ensemble main on z* { ${settings} }
`;
const mesos = (settings = ""): string => `${ensemble(3, settings)}node a[1..2] at 10.0.1.[1..2]
masters on z*
agents on z1, a*
`;
const clusters = [
  ["zookeeper", ensemble(3), ensemble(3, edit)],
  ["mesos-master", mesos(), mesos(edit)],
] as const;
const changes = ["restart", "restart --run", "restart --run --reboot", "stop z1", "stop"].flatMap((start) =>
  clusters.map(([service, before, after]) => ({
    name: `maintain ${service}: ${start}`,
    service,
    before,
    after,
    start,
  })),
);
const request = () => ({ folder: temporaryFolder(), changes, maintains: true, seed });

/** An event of table.py, and what it has to result in. */
type Row = readonly [event: object, status: number, output: string | RegExp, more?: object];
const deployed = (source: string): Row => [{ source }, 0, "finished"];
const stopZ3: Row = [{ maintain: "stop z3" }, 0, "Stopped zookeeper on z3", { consents: [] }];
const reboot = { maintain: "restart --reboot" };
const stuck = (isStuck: boolean) => ({ ...reboot, hosts: { z3: { ignores_reboots: isStuck } } });
const unfinished: Row = [stuck(true), 2, /z3 hasn't returned.*same boot ID.*Rebooted z2\./s];
const storedOn = (state: string) => ({ hosts: { z1: { storage: [`zookeeper ${state} /data: a reason`] } } });
const all = /Rebooted z., z. and z.\./;

const interruptsMasters: unknown = expect.stringMatching(
  /^for zookeeper, this interrupts mesos-master \(its leader exits/,
);

const cases: Readonly<Record<string, readonly Row[]>> = {
  "an action names the services that it interrupts, as `apply` does": [
    deployed(mesos()),
    [{ maintain: "restart zookeeper" }, 0, "", { review: { steps: [{ details: [] }] } }],
    [{ maintain: "stop zookeeper" }, 0, "", { review: { steps: [{ details: [interruptsMasters] }] } }],
    [{ maintain: "start zookeeper" }, 0, "Started"],
  ],
  "a start succeeds although another server was started by hand": [
    deployed(ensemble(3)),
    [{ maintain: "start z2", startedByHand: ["z1"], stopped: ["z2"], after: 30 }, 0, "Started zookeeper on z2"],
  ],
  "a finished restart starts afresh, and the leader goes last": [
    deployed(ensemble(3)),
    [reboot, 0, "Rebooted z2, z3 and z1."],
    [reboot, 0, all],
  ],
  "only a reboot requires consent for data in memory": [
    deployed(ensemble(3)),
    [{ maintain: "restart --run", ...storedOn("volatile") }, 0, "", { consents: [] }],
    [reboot, 0, all, { consents: ["data-loss"] }],
    [{ maintain: "restart --reboot z2" }, 0, "Rebooted z2", { consents: [] }],
  ],
  "unknown storage is a warning if another member has the data": [
    deployed(ensemble(3)),
    [{ ...reboot, ...storedOn("unknown") }, 0, "A reboot of z1 may erase the data", { consents: [] }],
  ],
  "unknown storage requires consent for the only copy": [
    deployed(ensemble(1)),
    [{ ...reboot, ...storedOn("unknown") }, 0, "Rebooted z1", { consents: ["downtime", "data-loss"] }],
  ],
  "an unfinished restart resumes": [
    deployed(ensemble(3)),
    unfinished,
    [stuck(false), 0, /Rebooted z3 and z1\..*skips z2/s],
  ],
  "a run without the first host continues the same restart": [
    deployed(ensemble(5)),
    [{ ...reboot, hosts: { z2: { ignores_reboots: true } } }, 2, "z2 hasn't returned"],
    [{ ...reboot, hosts: { z2: { has_ssh: false } }, variables: { mesosc_down: "z2" } }, 0, "This resumes"],
  ],
  "different arguments start over, with a warning": [
    deployed(ensemble(3)),
    unfinished,
    [{ ...stuck(false), maintain: "restart --run --reboot" }, 0, "It had different arguments"],
  ],
  "a stopped server isn't restarted, and explains the downtime of a second stop": [
    deployed(ensemble(3)),
    stopZ3,
    [{ maintain: "restart z3" }, 2, "until you run `mesosc start zookeeper z3`"],
    [{ maintain: "stop z2" }, 0, "`mesosc start zookeeper z3` first", { consents: ["downtime"] }],
  ],
  "an abandoned restart": [deployed(ensemble(3)), unfinished, [{ ...stuck(false), after: 7 * 86_400 }, 0, all]],
  "--fresh": [deployed(ensemble(3)), unfinished, [{ ...stuck(false), maintain: "restart --reboot --fresh" }, 0, all]],
  "unknown health may break the quorum": [
    deployed(ensemble(3)),
    [{ maintain: "stop z3", hosts: { z2: { rejects_probes: true } } }, 0, "Stopped", { consents: ["downtime"] }],
  ],
  "a refusal lists the consent that follows from its suggested flag": [
    deployed(ensemble(3)),
    [
      { maintain: "stop", hosts: { z2: { has_ssh: false } } },
      2,
      "z2 can't be reached",
      { needs: ["down=z2", "downtime"] },
    ],
  ],
  "a master that its peers can't reach doesn't count toward the quorum": [
    deployed(mesos()),
    [{ maintain: "restart mesos-master z2", hosts: { z3: { blocks_masters: true } } }, 2, "z1 can't connect to z3"],
    [{ maintain: "restart mesos-master" }, 2, /can't connect to z3.*Restarted mesos-master on z3\./s],
    [{ maintain: "restart mesos-master" }, 2, /mesos-master: 2 of 3 healthy; z3 was cut off/],
    [{ maintain: "stop mesos-master z3" }, 0, "Stopped", { consents: [] }],
    [{ maintain: "start mesos-master z3" }, 0, "Started"],
    [{ maintain: "stop mesos-master z2" }, 0, "z3 doesn't count toward the quorum", { consents: ["downtime"] }],
  ],
  "a single server has downtime": [deployed(ensemble(1)), [reboot, 0, "Rebooted z1", { consents: ["downtime"] }]],
  "a service outside the cluster file is unknown": [
    deployed(mesos()),
    [{ source: ensemble(3), maintain: "restart z2 --reboot" }, 0, "Rebooted z2", { consents: ["downtime"] }],
  ],
  "each quorum on a host counts": [
    deployed(mesos()),
    [{ maintain: "stop mesos-master z2" }, 0, "Stopped mesos-master on z2"],
    [{ maintain: "restart zookeeper z3 --run" }, 2, "Run `mesosc start mesos-master z2`"],
    [{ maintain: "restart z2 --reboot" }, 0, "mesos-master: 2 of 3 healthy"],
  ],
  "a stopped server blocks what needs its vote": [
    deployed(ensemble(3)),
    stopZ3,
    [{ source: ensemble(3, edit) }, 2, "Run `mesosc start zookeeper z3`", { changed: [] }],
    [{ source: ensemble(5) }, 2, "A membership change requires all members that stay"],
    [{ maintain: "restart z1" }, 2, "No rollout has finished deploying zookeeper on z4 and z5"],
    [{ maintain: "start z3" }, 0, "z3 is out of date"],
  ],
  "a stopped server is skipped, resynced or removed": [
    deployed(ensemble(5)),
    stopZ3,
    [{ source: ensemble(5, edit) }, 0, /4 of 5 healthy.*z3 was stopped by alice on .* \(new disk\). Skipped/s],
    [{ variables: { mesosc_resync: "z3" } }, 0, /5 of 5 healthy.*The resync starts it again/s],
    [{ maintain: "stop z5" }, 0, "Stopped"],
    [{ source: ensemble(3, edit), maintain: "stop z1" }, 2, "its quorum is unknown"],
    [{}, 0, "3 of 3 healthy"],
  ],
  "a pending edit makes no checkout stale": [
    deployed(ensemble(3)),
    [{ by: "bob", stateOf: "alice", source: ensemble(3, edit), maintain: "restart" }, 0, "out of date"],
    [{ source: ensemble(3) }, 0, "No changes."],
  ],
  "the cluster stops and starts in order": [
    deployed(mesos()),
    [{ maintain: "stop" }, 0, /Stopped mesos-slave.*Stopped mesos-master.*Stopped zookeeper/s],
    [{}, 0, "Skipped"],
    [{ maintain: "start z1" }, 0, "zookeeper can't serve until"],
    [{ maintain: "start" }, 0, /Started zookeeper.*Started mesos-master.*Started mesos-slave/s],
  ],
};

describe.skipIf(lacks("python3"))("a maintenance", scale > 1 ? { timeout: 0 } : {}, () => {
  test("keeps the invariants", async () => {
    const [singles, pairs] = scale === Infinity ? [null, 500] : [scale, scale];
    const outcome = await simulate<Outcome>({ do: "run", ...request(), singles, pairs });
    printOutcome("maintenance", outcome);
    expect(outcome.failures).toEqual([]);
  });

  test("fails the simulation without any one of its safety rules", async () => {
    expect(await simulate({ do: "mutate", ...request() })).toEqual({
      quorum: "no consent",
      resume: "false success, second reboot",
      skip: "stopped service",
    });
  });

  test("has the expected result in each case", async () => {
    const servers = Object.fromEntries([1, 2, 3, 4, 5].map((id) => [`z${id}`, `10.0.0.${id}`]));
    const results = await simulate<{ output: string }[][]>({
      do: "run_cases",
      folder: temporaryFolder(),
      nodes: { ...servers, a1: "10.0.1.1", a2: "10.0.1.2" },
      cases: Object.values(cases).map((rows) => rows.map(([event]) => event)),
    });
    for (const [index, [name, rows]] of Object.entries(cases).entries()) {
      for (const [row, [, status, output, more]] of rows.entries()) {
        const result = results[index]?.[row];
        expect.soft(result?.output, name).toMatch(output);
        expect.soft(result, `${name}: ${result?.output ?? ""}`).toMatchObject({ status, ...more });
      }
    }
  });

  if (traced?.startsWith("maintain ") === true) {
    test("prints the trace of a scenario", async () => {
      const lines = await simulate<string[]>({ do: "trace", ...request(), scenario: traced });
      process.stdout.write(`${lines.join("\n")}\n`);
      expect(lines.filter((line) => line.includes("VIOLATION"))).toEqual([]);
    });
  }
});
