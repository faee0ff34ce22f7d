// Runs sequences of operations that a host can miss. README.md explains `SIMULATE`.
import { describe, expect, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { seed } from "../helpers/fuzz.ts";
import { lacks } from "../helpers/needs.ts";
import { simulate } from "./driver.ts";
import { printOutcome, type Outcome } from "./samples.ts";

const { SIMULATE: size = "1", SCENARIO: traced } = process.env;
const scale = size === "all" ? 300 : Number(size);

/** `Sequence` in sequences.py describes the events. */
const regressions: readonly string[] = [
  // The servers with the restored data copied that of a server that had missed the restore and the removal.
  "sequence: 3 servers with backups / leader 0 / z3 dies / restore / remove / z3 returns / declare",
  // The advice didn't say that the old server could still vote under the ID of its successor.
  "sequence: 3 servers / leader 0 / z2 dies / replace z2 by z4 / z4 dies / z2 returns",
  // A server that had missed its own replacement counted as a member when it was declared again.
  "sequence: 3 servers / leader 2 / z2 dies / replace z2 by z4 / z2 returns / replace z3 by z2",
  "sequence: 3 servers / leader 0 / z3 dies / replace z3 by z4 / remove / replace z4 by z3",
  // The cluster got a new ID when it was declared again, so no run removed a server that had left earlier.
  "sequence: 3 servers / leader 0 / z3 dies / replace z3 by z4 / remove / declare",
  // The advised resync of a server that had missed a restore was impossible during a membership change.
  "sequence: 3 servers / leader 1 / z2 dies / restore / replace z3 by z4",
  // `start` refused a server that had missed a restore without naming it, and `apply` skipped that server.
  "sequence: 3 servers / leader 1 / stop z1 / z1 dies / restore",
  // `start` refused the server that the resync of a late one needed.
  "sequence: 3 servers / leader 0 / z2 dies / restore / stop z1 / z2 returns / start z1",
  // The resync of a server that had missed a restore needed a second source, which couldn't start before that resync.
  "sequence: 3 servers / leader 1 / z1 dies / restore / z3 dies / remove / z1 returns / declare",
  // `apply` required a stopped server, which `start` refused because the cluster file had dropped the other restored one.
  "sequence: 3 servers with backups / leader 0 / z1 dies / remove / restore / z1 returns / stop / z3 dies / replace z2 by z4 / z3 returns / remove",
  // The resync of a server that had caught up with a restore preceded the start of its second source.
  "sequence: 3 servers with backups / leader 0 / replace z3 by z4 with a new ID / z4 dies / restore / z2 dies / remove",
  // A server that had caught up with a leaving one counted as outdated, so the advice was to restore a serving ensemble.
  "sequence: 3 servers / leader 2 / z1 dies / replace z3 by z4 with a new ID / z1 returns / stop z4 / z1 dies / restore / z4 dies / remove / replace z4 by z3 with a new ID",
  // The cluster got a new ID when it was declared again on other hosts, so a server that had left earlier counted as foreign.
  "sequence: 3 servers / leader 0 / z1 dies / replace z1 by z4 with a new ID / remove / replace z4 by z5 / z1 returns / restore",
  // `stop` asked for a rollout that had nothing to do while a server that had missed the restore was down.
  "sequence: 3 servers with backups / leader 1 / remove / z1 dies / restore / stop",
  // The operator passed the placeholder in `resync=HOST:zookeeper` as a name, instead of first comparing the data.
  "sequence: 3 servers / leader 1 / z3 dies / restore / z3 returns / stop / z1 dies / start",
];

/** `run_sequences` in sequence_player.py describes the request. */
function run(request: object): Promise<Outcome & { readonly trace: readonly string[] }> {
  return simulate({ do: "run_sequences", folder: temporaryFolder(), ...request });
}

describe.skipIf(lacks("python3"))("a sequence of operations", scale > 1 ? { timeout: 0 } : {}, () => {
  test("keeps the invariants", async () => {
    const outcome = await run({ seed, count: 6 * scale });
    printOutcome("sequences", outcome);
    expect(outcome.failures).toEqual([]);
    expect(outcome.counts["missed"]).toBeGreaterThan(0);
  });

  test("keeps the invariants in the sequences that once failed", async () => {
    expect(await run({ scenarios: regressions })).toMatchObject({ failures: [] });
  });

  test("serves data from before a restore unless returning servers compare their data", async () => {
    const { failures } = await run({ seed: 1, count: 20, having: ["restore", "remove"], reverts: "compare_data" });
    expect(failures).toMatchObject([{ invariant: "old data" }]);
    expect(await run({ scenarios: failures.map(({ scenario }) => scenario) })).toMatchObject({ failures: [] });
  });

  if (traced?.startsWith("sequence: ") === true) {
    test("prints the trace of a sequence", async () => {
      const { trace, failures } = await run({ scenarios: [traced], isTraced: true });
      process.stdout.write(`${trace.join("\n")}\n`);
      expect(failures).toEqual([]);
    });
  }
});
