// Requires a case in cases.txt for the success and the failure of each host command, and for each fault of a host.
import { expect, test } from "vitest";
import { simulate } from "../driver.ts";
import { lacks } from "../../helpers/needs.ts";

const gapsByReason = {
  "reports problems as facts, and exits with 0": [
    "failure of drift",
    "failure of find_archives",
    "failure of gather",
    "failure of preflight",
    "failure of probe",
    "failure of roster",
    "failure of test_connections",
    "failure of unanswered",
    "failure of errors_since_change",
  ],
  "fails only if /var/lib/mesosc is unreadable or read-only, which isn't modeled": [
    "failure of clashes",
    "failure of close_backups",
    "failure of compare_secrets",
    "failure of lines",
    "failure of removed_lines",
  ],
  "needs files from another version of mesosc, as in test/integration/runtime/rollout/scripts.test.ts": [
    "success of update_scripts",
    "failure of update_scripts",
  ],
  "is a step of a restore that has the name of a shell function": ["finish", "restart", "retire", "swap"].flatMap(
    (name) => [`success of ${name}`, `failure of ${name}`],
  ),
  "needs Docker, as in matrix.scenario.ts": ["success of pull_image", "failure of pull_image"],
  "needs Marathon, as in mesos-maintenance.scenario.ts": ["success of fetch_page", "failure of fetch_page"],
  "keeps commands from reaching the host": ["fault dies", "fault drops-connection", "fault hangs", "fault loses-ssh"],
  "equals a blank host": ["fault is-reinstalled"],
  "equals the event `runs-imported-loop`": ["fault respawns"],
  "equals `gather replaces=any`": ["fault rival-unlocks-all-but"],
  "changes only the ID and the position of the data": ["fault has-foreign-data", "fault serves-foreign-data"],
  "needs TLS or authentication, which the model's health check lacks": ["fault rejects-probes"],
};

test.skipIf(lacks("python3"))("each host command and fault has a case in cases.txt, or a reason", async () => {
  expect(await simulate({ do: "contract_gaps" })).toEqual(Object.values(gapsByReason).flat().sort());
});
