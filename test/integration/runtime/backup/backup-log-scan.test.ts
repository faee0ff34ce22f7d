// The backup script finds the records of a transaction log with Perl, or else with awk. Both must find the same ones.
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { run, type RunResult } from "../../../helpers/installed.ts";
import { lacks } from "../../../helpers/needs.ts";
import { log, preallocated, record, zxid, zxids } from "./files.ts";

const sources = join(import.meta.dirname, "../../../../targets/runtime/host/backup");
const five = log(zxids(1, 1, 5));
const next = record(zxid(1, 6));
/** A restore begins such an epoch. */
const high = 2_147_000_000;

describe.skipIf(lacks("perl")).each([
  ["Perl", "base64() { false; }"],
  ["awk", "command() { false; }; perl() { false; }"],
])("with %s", (_, withoutOther) => {
  function scanLog(content: Buffer, from: bigint, to?: bigint): RunResult {
    const script = `set -o pipefail; . "$0/archive.sh"; . "$0/zookeeper-files.sh"; ${withoutOther}; scan_log "$@"`;
    const file = join(temporaryFolder({ log: content }), "log");
    return run("bash", ["-c", script, sources, file, String(from), String(to ?? "")]);
  }

  test.each<[string, Buffer, string]>([
    ["an empty file", Buffer.alloc(0), "16 0 0 "],
    ["only a header", preallocated(log([])), "16 0 0 "],
    ["no space after the last record", five, `${five.length} 1 5 `],
    ["a record that the file cuts off", Buffer.concat([five, next.subarray(0, -1)]), `${five.length} 1 5 `],
    ["a record without its end mark", preallocated(Buffer.concat([five, next.subarray(0, -1)])), `${five.length} 1 5 `],
    ["an impossible length", Buffer.concat([five, Buffer.alloc(99, 255)]), `${five.length} 1 5 `],
    ["a gap", Buffer.concat([five, record(zxid(1, 7)), next]), `${five.length} 1 5 gap`],
    ["a gap in the next epoch", Buffer.concat([five, record(zxid(2, 2))]), `${five.length} 1 5 gap`],
    ["a high epoch", Buffer.concat([five, record(zxid(high, 1), 87)]), `${five.length + 100} ${high} 1 `],
  ])("follows a log with %s", (_name, content, expected) => {
    expect(scanLog(content, 0n)).toMatchObject({ status: 0, stdout: `${expected}\n`, stderr: "" });
  });

  test("passes older records, and stops at the last zxid", () => {
    const { stdout } = scanLog(log([...zxids(1, 1, 300), zxid(1, 400)]), zxid(1, 9), zxid(1, 100));
    expect(stdout).toBe(`${log(zxids(1, 1, 100)).length} 1 100 \n`);
  });

  test("fails for a file that isn't a log", () => {
    expect(scanLog(Buffer.alloc(99, "x"), 0n).status).toBe(1);
  });
});
