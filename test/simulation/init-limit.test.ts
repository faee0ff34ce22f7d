// A run doesn't begin if the servers' snapshots couldn't be sent within `initLimit`, and it waits for a sync that can. z1 is the leader.
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { lacks } from "../helpers/needs.ts";
import { simulate } from "./driver.ts";

const ensemble = (settings: string) => ({
  source: `cluster c { os = debian12  firewall = none }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { ${settings} }
`,
});
const withDiffs = ensemble("forceSnapshotSync = false  snapshotSizeFactor = 0.33");
const withSnapshots = ensemble("forceSnapshotSync = true");
const patient = ensemble("forceSnapshotSync = true  initLimit = 200");
const reporting = (outcome: string) => ({
  hosts: Object.fromEntries(["z1", "z2", "z3"].map((host) => [host, { outcomes: { sync_time: outcome } }])),
});
const large = reporting("short `initLimit = 60`, which is enough for 1057 MB in 1000005 znodes");
const saying = (text: string): unknown => expect.stringContaining(text);
const advice = saying("set `initLimit = 60`");
const refused = { status: 2, changed: [], output: advice, locked: [] };
const restarted = { status: 0, changed: ["change z1", "change z2", "change z3"] };

/** The events of table.py, and the result of the last one. */
const cases: Readonly<Record<string, readonly [events: readonly object[], expected: object]>> = {
  "the playbook refuses to turn snapshots on": [[withDiffs, { ...withSnapshots, ...large }], refused],
  "`apply` refuses that too": [[withDiffs, { ...withSnapshots, ...large, isApply: true }], refused],
  "a server that is down doesn't get the new files either": [
    [withDiffs, { ...withSnapshots, ...large, stopped: ["z2"] }],
    refused,
  ],
  "servers that send diffs aren't refused": [[withSnapshots, { ...withDiffs, ...large }], restarted],
  "an unknown size is a warning": [
    [withDiffs, { ...withSnapshots, ...reporting("unknown its snapshots are compressed") }],
    { ...restarted, output: saying("can't check that `initLimit` (10 ticks, 20 s) is long enough") },
  ],
  "`restart` is refused": [
    [withSnapshots, { maintain: "restart", ...large }],
    { status: 2, output: expect.stringMatching(/^(?!.*Restarted).*set `initLimit = 60`/s) as unknown },
  ],
  "`restart` brings back a server that is down, and stops at the next one": [
    [withSnapshots, { maintain: "restart", ...large, stopped: ["z2"] }],
    { status: 2, output: saying("Restarted zookeeper on z2.") },
  ],
  "`start` only warns": [
    [withSnapshots, { maintain: "stop z2" }, { maintain: "start z2", ...large }],
    { status: 0, output: advice },
  ],
  "`start` ends an outage": [
    [withSnapshots, { maintain: "start", ...large, stopped: ["z1", "z2", "z3"] }],
    { status: 0 },
  ],
  "a lost server gets its resync": [
    [withSnapshots, { ...large, stopped: ["z2"], variables: { mesosc_resync: "z2" } }],
    { status: 0, output: saying("Resynced zookeeper on z2") },
  ],
  "a rollout waits for a sync within `initLimit`": [[withSnapshots, { ...patient, syncSeconds: 350 }], restarted],
  "`restart` waits for it too": [[patient, { maintain: "restart", syncSeconds: 350 }], { status: 0 }],
  "`tries` still limits the wait": [
    [patient, { maintain: "restart", syncSeconds: 350, variables: { mesosc_tries: 100 } }],
    { status: 2 },
  ],
};

describe.skipIf(lacks("python3"))("with a lot of data", () => {
  const folder = temporaryFolder({}, afterAll);
  let results: readonly (readonly { readonly output: string }[])[] = [];

  beforeAll(async () => {
    const nodes = Object.fromEntries([1, 2, 3].map((number) => [`z${number}`, `10.0.0.${number}`]));
    results = await simulate({ do: "run_cases", folder, nodes, cases: Object.values(cases).map(([events]) => events) });
  });

  test.for(Object.entries(cases).map(([name, [, expected]], index) => ({ name, expected, index })))(
    "$name",
    ({ expected, index }) => {
      const result = results[index]?.at(-1);
      expect(result, result?.output).toMatchObject(expected);
    },
  );
});
