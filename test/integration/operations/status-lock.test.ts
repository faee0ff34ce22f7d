// `status --ssh` advises `unlock=true` only for a lock that the executor wouldn't take over by itself.
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { withHolderState } from "../../../src/operations/ssh/lock-holder.ts";
import { parseReport, type HostReport } from "../../../src/operations/status/events/host-report.ts";
import { historyIn, unfinishedIn } from "../../../src/operations/status/events/runs.ts";
import { run } from "../../helpers/installed.ts";
import { lacks } from "../../helpers/needs.ts";

const executor = join(import.meta.dirname, "../../../src/runtime/executor");

/** The holder that the executor records. `pid` is a Python expression. */
function holderOf(pid: string): string {
  const script = `import os, sys
sys.path.insert(0, sys.argv[1])
from mesosc_rollout.facts.lock import Holder
print(Holder.of_process(${pid}, "token"))`;
  return run("python3", ["-B", "-c", script, executor]).stdout.trim();
}

function adviceFor(holder: string): string {
  const lines = ["now 100", `locked 2026-12-30T13:00:00 ${holder} 30`, 'history 1 c run started {"time":70}'];
  const reports = new Map([["z1", withHolderState(parseReport(lines.join("\n")) as HostReport)]]);
  return unfinishedIn(reports, historyIn(reports, "c"), 100_000)
    .map(({ message }) => message)
    .join("\n");
}

describe.skipIf(lacks("python3"))("the lock of a run", () => {
  test("that has exited on this machine needs no flag", () => {
    const advice = adviceFor(holderOf("os.getpid()"));
    expect(advice).toMatch(/the next run on this machine takes the lock over[^]*was interrupted/);
    expect(advice).not.toContain("unlock");
  });

  test("that is in progress on this machine isn't to be taken over", () => {
    const advice = adviceFor(holderOf(String(process.pid)));
    expect(advice).toMatch(/still in progress on this machine[^]*hasn't ended/);
    expect(advice).not.toContain("unlock");
  });

  test("in a different container with the same host name needs the flag", () => {
    const holder = holderOf("os.getpid()").replace(/\/\w+\//, "/0123456789ab/");
    expect(adviceFor(holder)).toMatch(/unlock=true[^]*hasn't ended/);
  });
});
