// Runs `mesosc restore` and the real executor against simulated hosts, with faults. README.md explains `SIMULATE`.
import { describe, expect, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { seed } from "../helpers/fuzz.ts";
import { lacks } from "../helpers/needs.ts";
import { simulate } from "./driver.ts";
import {
  afterRemoval,
  fromStaleCheckout,
  restores,
  unmodeled,
  withFindings,
  withMisplacedData,
} from "./restore-inputs.ts";
import { printOutcome, type Outcome } from "./samples.ts";

const { SIMULATE: size = "1", SCENARIO: traced } = process.env;
const scale = size === "all" ? Infinity : Number(size);
const request = () => ({ folder: temporaryFolder(), changes: restores, restores: true, seed });

describe.skipIf(lacks("python3"))("a restore", scale > 1 ? { timeout: 0 } : {}, () => {
  test("keeps the invariants", async () => {
    const [singles, pairs] = scale === Infinity ? [null, 500] : [scale - 1, 2 * scale - 1];
    const outcome = await simulate<Outcome>({ do: "run", ...request(), singles, pairs });
    printOutcome("restores", outcome);
    expect(outcome.failures).toEqual([]);
    expect(outcome.counts["faults"]).toBeGreaterThan(0);
  });

  test("fails the simulation without any one of its safety rules", async () => {
    expect(await simulate({ do: "mutate", ...request() })).toMatchInlineSnapshot(`
      {
        "confirmation": "unconfirmed",
        "late_server": "no end",
        "new_epoch": "no end",
        "old_quorum": "lost write, old data",
        "preflight": "late refusal",
        "resume": "second rewind",
        "resync": "old data",
        "retire": "lost write",
        "rollout_refuses": "rollout during restore",
        "same_voters": "lost write",
        "undo": "not undone, state file, advice",
        "undo_is_final": "no end, advice",
        "undo_without_writes": "old data, lost write, second rewind",
        "unknown_servers": "lost write",
      }
    `);
  });

  test("explains why it can't proceed, and what the operator has to do next", async () => {
    const expected = {
      "the same hosts / limit / leader 0": "can't run with --limit",
      "the same hosts / plan / leader 0 / s3 dies at the start": "add -e mesosc_down=s3",
      "five servers / plan / leader 0 / s4 dies at the start / s5 dies at the start": "update s5 from its old logs",
      "a clone / plan / leader 0 / s3 dies at the start": "an unrelated history",
      "dynamic voters / plan / leader 0 / l1 dies at the start": "impose the old voters",
      "the same hosts / plan / leader 0 / backup-is-corrupt at the start":
        "Ensemble main is healthy again on s1, s2 and s3",
      "wiped hosts / plan / leader 0 / heap-is-too-small at the start": "Next: raise `jvm { heap }`",
      "a removed ensemble / plan / leader 0": "Restored ensemble main",
      "misplaced data / plan / leader 0": "Restored ensemble main",
      "filtered ports / plan / leader 0": "The servers couldn't form a quorum",
      "one server with filtered ports / plan / leader 0": "Restored ensemble main",
      "a stale checkout / plan / leader 0": /^Restored ensemble main(?![^]*Updated zookeeper-backup)[^]*is stale/,
      "with masters / plan / leader 0": "-e mesosc_restart=mesos-master",
    };
    const scenarios = Object.keys(expected).map((each) => `restore: ${each} / wait`);
    const changes = [...restores, ...unmodeled, ...withFindings, afterRemoval, withMisplacedData, fromStaleCheckout];
    const summaries = await simulate<string[]>({ do: "summaries", ...request(), changes, scenarios });
    for (const [index, text] of Object.values(expected).entries()) expect(summaries[index]).toMatch(text);
    const excerpts = summaries.map((each) => each.split("Unable to load database").length - 1);
    expect(Math.max(...excerpts)).toBe(1);
  });

  if (traced?.startsWith("restore: ") === true) {
    test("prints the trace of a scenario", async () => {
      const lines = await simulate<string[]>({ do: "trace", ...request(), scenario: traced });
      process.stdout.write(`${lines.join("\n")}\n`);
      expect(lines.filter((line) => line.includes("VIOLATION"))).toEqual([]);
    });
  }
});
