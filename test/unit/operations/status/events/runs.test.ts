// What `status --ssh` reports as unfinished, from the lines of the hosts' histories.
import { expect, test } from "vitest";
import { parseReport, type HostReport } from "../../../../../src/operations/status/events/host-report.ts";
import { disruptionsIn, historyIn, unfinishedIn } from "../../../../../src/operations/status/events/runs.ts";

const start = Date.parse("2026-12-21T14:00Z") / 1000;

/** Each run is `COMMAND RESULT`, a minute after the one before. Version 0.6 records a `maintenance` without its command. */
function unfinishedAfter(runs: readonly string[], days = 0): readonly string[] {
  const lines = runs.map((run, index) => {
    const [name = "", result] = run.split(" ");
    const command = ["apply", "maintenance"].includes(name) ? undefined : name;
    const fields = JSON.stringify({ number: index, time: start + 60 * index, by: "ops@b", steps: "steps", command });
    return `history 1 c-0123abcd${name === "apply" ? "" : ".maintenance"} run${index} ${result} ${fields}`;
  });
  const reports = new Map([["z1", parseReport([`now ${start}`, ...lines].join("\n")) as HostReport]]);
  return unfinishedIn(reports, historyIn(reports, "c"), 1000 * (start + days * 86_400)).map(({ message }) => message);
}

test.each([
  [["start failed"]],
  [["stop started"]],
  [["restart failed", "restart finished"]],
  [["apply paused", "apply finished"]],
  [["apply finished", "apply undone"]],
])("nothing is left to resume after %j", (runs) => {
  expect(unfinishedAfter(runs)).toEqual([]);
});

test.each([
  [["restart failed", "start finished"], "The restart of 2026-12-21 14:00 UTC by ops@b has failed"],
  [["restart started", "apply finished"], "The restart of 2026-12-21 14:00 UTC by ops@b was interrupted"],
  [["maintenance failed"], "The maintenance of 2026-12-21 14:00 UTC by ops@b has failed"],
  [["apply paused", "apply undone", "restart finished"], "The rollout of 2026-12-21 14:00 UTC by ops@b has paused"],
])("a run stays unfinished after %j", (runs, message) => {
  expect(unfinishedAfter(runs)).toEqual([expect.stringContaining(message)]);
});

test("a paused rollout shows the steps that remain, and not those that it has taken", () => {
  const fields = JSON.stringify({ time: start, by: "ops@b", steps: "restart z1; stop z2", remaining: "stop z2" });
  const reports = new Map([["z1", parseReport(`now ${start}\nhistory 1 c run paused ${fields}`) as HostReport]]);
  const [{ message } = expect.unreachable()] = unfinishedIn(reports, historyIn(reports, "c"), 1000 * start);
  expect(message).toMatch(/ has paused\. Still to do: stop z2\. /);
});

test("a restart is abandoned after a week, but a rollout isn't", () => {
  expect(unfinishedAfter(["restart failed", "apply failed"], 7)).toEqual([expect.stringContaining("The rollout")]);
});

function reportsOf(...lines: readonly string[]): ReadonlyMap<string, HostReport> {
  return new Map([["z1", parseReport([`now ${start + 500}`, ...lines].join("\n")) as HostReport]]);
}

const killed = (fields = {}): string => `history 1 c one started ${JSON.stringify({ time: start, ...fields })}`;
const idleLock = "locked 0 ops@b/one 490";

test.each([
  ["a later run begins", [`history 1 c two finished {"time":${start + 40},"ended":${start + 50}}`], 40],
  ["its lock has been idle for a while", [idleLock], 130],
  ["its lock expires, if a command still runs", [idleLock, "busy a command is running"], 600],
  ["its lock expires, if no lock was read", [], 600],
])("a killed run explains errors until %s", (_, lines, seconds) => {
  const reports = reportsOf(killed(), ...lines);
  expect(disruptionsIn(reports, historyIn(reports, "c"))[0]?.ended).toBe(start + seconds);
});

test.each([{ command: "restore" }, { retains: "1 c zero finished {}" }])("%j marks a killed restore", (fields) => {
  const reports = reportsOf(killed(fields));
  const [unfinished] = unfinishedIn(reports, historyIn(reports, "c"), 1000 * start);
  expect(unfinished?.message).toMatch(/^The restore of .* was interrupted\. `mesosc restore` shows how to continue\.$/);
});
