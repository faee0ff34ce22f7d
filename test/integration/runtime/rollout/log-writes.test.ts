// The hosts' scripts find a failed write of the transaction log, and don't mistake a harmless error for one.
import { describe, expect, test } from "vitest";
import { hostPartPath } from "../../../../src/operations/runtime-files.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { runAsync } from "../../../helpers/installed.ts";
import { lacks } from "../../../helpers/needs.ts";

/** The shell stands for the server. It has the file `server.log` open, as well as `copy.out` with the same entries. */
const script = `cd "$1"; . "$3"; . "$4"; . "$5"
service=none
has_systemd() { false; }
exec 8<server.log 9<copy.out
judge_log_writes $$ "$2"`;

const entry = (thread: string, exception: string, frame: string, year = 2099): string =>
  `${year}-01-09 10:00:00,123 [${thread}] ERROR ZooKeeperCriticalThread: Severe unrecoverable error, from thread : ${thread}
${exception}
\tat java.base/java.io.BufferedOutputStream.flush(BufferedOutputStream.java:142)
\tat org.apache.zookeeper.server.${frame}(Source.java:378)
`;
const commit = "persistence.FileTxnLog.commit";
const fullDisk = entry("SyncThread:1", "java.io.IOException: No space left on device", commit);
const readOnly = entry(
  "SyncThread:1",
  "java.io.FileNotFoundException: log.1 (Read-only file system)",
  "persistence.FileTxnLog.append",
);
const lostLeader = entry(
  "FollowerRequestProcessor:1",
  "java.net.SocketException: Socket closed",
  "quorum.Learner.request",
);
const lostSocket = entry("SyncThread:1", "java.lang.NullPointerException", "quorum.SendAckRequestProcessor.flush");
const threadDump = `${lostLeader}"SyncThread:1" #30 prio=5 runnable\n\tat org.apache.zookeeper.server.${commit}(Source.java:378)\n`;

describe.skipIf(lacks("linux"))("the check for a failed write of the transaction log", () => {
  test.each([
    ["a healthy server", "", "0", "intact"],
    ["a full disk", fullDisk, "14", "failed"],
    ["a read-only disk", readOnly, "1", "failed"],
    ["a failure without a counter", fullDisk, "", "failed"],
    ["a failure before `srst` has reset the counter", fullDisk, "0", "failed"],
    ["a text log that was rotated", "", "14", "suspected"],
    ["a text log that ends on the full disk", fullDisk.slice(0, fullDisk.indexOf("\n")), "1", "suspected"],
    ["the loss of a leader", lostLeader + lostSocket, "2", "intact"],
    ["more errors than the text log explains", lostLeader, "2", "suspected"],
    ["a thread dump", threadDump, "1", "intact"],
    ["the failure of an earlier process", entry("SyncThread:1", "java.io.IOException", commit, 2020), "0", "intact"],
    ["no counter and no logged failure", lostLeader, "", "unknown"],
  ])("judges %s", async (_, log, errors, expected) => {
    const folder = temporaryFolder({ "server.log": log, "copy.out": log });
    const parts = ["lib/processes.sh", "lib/logs.sh", "lib/log-writes.sh"].map(hostPartPath);
    const { stdout, stderr } = await runAsync("bash", ["--norc", "-uc", script, "bash", folder, errors, ...parts]);
    expect(stdout + stderr).toBe(`${expected}\n`);
  });
});
