// The hosts' probe reports a server's digest mismatches, and whether a write adds to them.
import { describe, expect, test } from "vitest";
import { hostPartPath } from "../../../../src/operations/runtime-files.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { runAsync } from "../../../helpers/installed.ts";
import { lacks } from "../../../helpers/needs.ts";

/** The numbered files are the responses. */
const script = `cd "$1"; . "$2"; . "$3"
request=srvr
has_health_check() { true; }
query() { ask "$1"; }
exchange() { local next=([0-9]*); cat "$next"; rm "$next"; }
send_bytes() { true; }
report_fact() { echo "$*"; }
report_mismatches`;

const count = (value: string): string => `zk_digest_mismatches_count\t${value}\n`;
const write = ["Zxid: 0x200000001\n", "Zxid: 0x200000003\n"];

describe.skipIf(lacks("linux"))("the probe of the digest counter", () => {
  test.each([
    ["a healthy server", [count("0")], "mismatches 0\n"],
    ["a version without the counter", ["zk_watch_count\t0\n"], ""],
    ["a diverged server", [count("13"), ...write, count("15")], "mismatches 13\nmismatch-growth 2\n"],
    [
      "an old count with Prometheus",
      [count("1.0E7"), ...write, count("1.0E7")],
      "mismatches 10000000\nmismatch-growth 0\n",
    ],
    ["a write without a transaction", [count("13"), "Zxid: 0x1\n", "Zxid: 0x1\n", count("13")], "mismatches 13\n"],
    ["a restart during the write", [count("13"), ...write, count("0")], "mismatches 13\n"],
  ])("reports %s", async (_, responses, expected) => {
    const folder = temporaryFolder(Object.fromEntries(responses.entries()));
    const parts = ["lib/requests.sh", "rollout/digests.sh"].map(hostPartPath);
    const { stdout, stderr } = await runAsync("bash", ["--norc", "-uc", script, "bash", folder, ...parts]);
    expect(stdout + stderr).toBe(expected);
  });
});
