// The hosts' probe doesn't report a server as healthy if it no longer writes its transaction log.
import { describe, expect, test } from "vitest";
import { hostPartPath } from "../../../../src/operations/runtime-files.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { runAsync } from "../../../helpers/installed.ts";
import { lacks } from "../../../helpers/needs.ts";
import { stalledLogCases } from "../../../helpers/stalled-logs.ts";

/** The numbered files are the responses. Each pause counts as a second, and takes no time. */
const script = `cd "$1"; . "$2"; . "$3"
request=srvr
has_health_check() { true; }
query() { ask "$1"; }
exchange() { local next=([0-9]*); cat "$next"; [ \${#next[@]} = 1 ] || rm "$next"; }
send_bytes() { echo >>writes; }
sleep() { SECONDS=$((SECONDS + 1)); }
if is_log_stalled; then echo true; else echo false; fi
wc -l <writes`;

describe.skipIf(lacks("linux"))("the check for a stalled transaction log", () => {
  test.each(stalledLogCases)("judges $name", async ({ responses, isStalled, writes }) => {
    const folder = temporaryFolder({ ...Object.fromEntries(responses.entries()), writes: "" });
    const parts = ["lib/requests.sh", "rollout/stalled-log.sh"].map(hostPartPath);
    const { stdout, stderr } = await runAsync("bash", ["--norc", "-uc", script, "bash", folder, ...parts]);
    expect(stdout + stderr).toBe(`${isStalled}\n${writes}\n`);
  });
});
