// The runner of `.ci/full`, with scripts in place of the build and of Vitest.
import { chmodSync, existsSync, readFileSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../helpers/folder.ts";
import { runAsync } from "../../helpers/installed.ts";

const root = join(import.meta.dirname, "../../..");

/** A part waits up to a minute until `$TOGETHER` parts have started. The part `tls` fails. */
const vitest = `#!/bin/sh
part=\${6#full-}
echo "start $part" >>"$EVENTS"
echo "output of $part, with seed '$FUZZ' and daemons '$MESOSC_DAEMONS'"
for _ in $(seq 600); do
  [ "$(grep -c ^start "$EVENTS")" -ge "$TOGETHER" ] && break
  sleep 0.1
done
if [ "$part" = tls ]; then status=failed; else status=passed; fi
echo '{"testResults": [{"name": "/a", "assertionResults": [{"status": "'$status'", "fullName": "b"}]}]}' >"$TEST_REPORT"
echo "end $part" >>"$EVENTS"
[ $status = passed ]
`;

/** Runs a copy of the runner, because it replaces the reports in out/full/ of its checkout. */
async function runFull(args: readonly string[], together = 1) {
  const folder = temporaryFolder({
    "package.json": '{ "type": "module" }',
    "test/full.ts": readFileSync(join(root, "test/full.ts")),
    "bin/npm": "#!/bin/sh\n",
    "bin/npx": vitest,
    events: "",
  });
  for (const path of ["node_modules", "src", "test/helpers", "test/levels.ts"]) {
    symlinkSync(join(root, path), join(folder, path));
  }
  for (const name of ["npm", "npx"]) chmodSync(join(folder, "bin", name), 0o755);
  const result = await runAsync("env", [
    `PATH=${folder}/bin:${dirname(process.execPath)}:/usr/bin:/bin`,
    `EVENTS=${folder}/events`,
    `TOGETHER=${together}`,
    "FUZZ=7",
    "MESOSC_DAEMONS=/real",
    join(root, "node_modules/.bin/tsx"),
    join(folder, "test/full.ts"),
    ...args,
  ]);
  const read = (path: string) => readFileSync(join(folder, path), "utf8");
  return { ...result, folder, read, events: read("events").match(/.+/g) ?? [] };
}

test("parts run in the order of the arguments, each with its own seed and daemons", async () => {
  const { status, stdout, events } = await runFull(["mesos", "sweeps", "mesos"]);
  expect(events).toEqual(["start mesos", "end mesos", "start sweeps", "end sweeps"]);
  expect(stdout).toContain("output of mesos, with seed '' and daemons '/real'");
  expect(stdout).toContain("output of sweeps, with seed '7' and daemons ''");
  expect(status).toBe(0);
});

test("with --jobs, each part has a log, and a failure fails the run after all parts have ended", async () => {
  const { status, stdout, events, read } = await runFull(["--jobs", "2", "tls", "hosts", "teams"], 2);
  expect(events.slice(0, 2).sort()).toEqual(["start hosts", "start tls"]);
  expect(events[2]).toMatch(/^end /);
  expect(stdout).not.toContain("output of");
  expect(read("out/full/teams/output.log")).toContain("output of teams");
  expect(stdout).toMatch(/^tls .* FAILED\nhosts .* passed\nteams .* passed\n/m);
  expect(status).toBe(1);
});

test.for([
  [["--jobs", "0"], "--jobs requires a positive integer."],
  [["--jobs", "two"], "--jobs requires a positive integer."],
  [["hosts", "host"], "There is no part named host."],
] as const)("%j is refused before any part runs", async ([args, message]) => {
  const { status, stderr, folder } = await runFull(args);
  expect(stderr).toContain(message);
  expect(existsSync(join(folder, "out"))).toBe(false);
  expect(status).toBe(2);
});
