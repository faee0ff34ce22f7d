// The hosts' probe doesn't report a server as healthy if it no longer writes its transaction log.
import { describe, expect, test } from "vitest";
import { hostPartPath } from "../../../../src/operations/runtime-files.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { runAsync } from "../../../helpers/installed.ts";
import { lacks } from "../../../helpers/needs.ts";
import { stalledLogCases } from "../../../helpers/stalled-logs.ts";

/** The numbered files are the responses. Each pause counts as a second, and takes no time. */
const fakes = `cd "$1"; . "$2"; . "$3"
request=srvr
has_health_check() { true; }
query() { ask "$1"; }
exchange() { local next=([0-9]*); cat "$next"; [ \${#next[@]} = 1 ] || rm "$next"; }
send_bytes() { echo >>writes; }
sleep() { SECONDS=$((SECONDS + 1)); }`;
const script = `${fakes}
if is_log_stalled; then echo true; else echo false; fi
wc -l <writes`;

describe.skipIf(lacks("linux"))("the check for a stalled transaction log", () => {
  test.each(stalledLogCases)("judges $name", async ({ responses, isStalled, writes }) => {
    const folder = temporaryFolder({ ...Object.fromEntries(responses.entries()), writes: "" });
    const parts = ["lib/requests.sh", "rollout/stalled-log.sh"].map(hostPartPath);
    const { stdout, stderr } = await runAsync("bash", ["--norc", "-uc", script, "bash", folder, ...parts]);
    expect(stdout + stderr).toBe(`${isStalled}\n${writes}\n`);
  });

  const idle = "zk_sync_processor_request_queued\t6\nzk_cnt_sync_processor_queue_time_ms\t6\n";
  test.each([
    ["", idle, ""],
    [`record='{"localSessionsEnabled":"true"}'`, idle, "log-unchecked local-sessions\n"],
    ["leads_port=2888", "This ZooKeeper instance is not currently serving requests\n", "log-unchecked silent-leader\n"],
    ["", "mntr is not executed because it is not in the whitelist.\n", "log-unchecked no-counters\n"],
  ])("reports why it can't check a log: %s %j", async (facts, response, expected) => {
    const parts = ["lib/requests.sh", "rollout/stalled-log.sh"].map(hostPartPath);
    const call = `${fakes}\n${facts}\nreport_fact() { echo "$*"; }\nreport_log leading`;
    const result = await runAsync("bash", ["--norc", "-uc", call, "bash", temporaryFolder({ 0: response }), ...parts]);
    expect([result.status, result.stdout + result.stderr]).toEqual([0, expected]);
  });
});
