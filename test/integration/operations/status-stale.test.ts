// Whether `status --ssh` calls a checkout stale.
import { expect, test } from "vitest";
import { isStale } from "../../../src/operations/status/runs.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { run } from "../../helpers/installed.ts";
import { lacks } from "../../helpers/needs.ts";

const script = `cd "$0" && git init -q new && cd new
for n in 1 2 3; do
  git -c user.name=a -c user.email=a@example.com commit -q --allow-empty -m $n
  [ $n != 1 ] || git clone -q . ../old
done
git clone -q --depth 1 "file://$PWD" ../shallow && git rev-parse HEAD~`;

test.skipIf(lacks("git")).each([
  [".", "a", true, true],
  [".", "b.otherKey.secrets", true, false],
  [".", undefined, true, false],
  [".", "unknown", true, false],
  ["old", "unknown", true, true],
  ["old", undefined, true, true],
  ["shallow", undefined, true, false],
  ["new", "a", true, false],
  ["new", "a", false, true],
])("directory %s, goal in the state file %s, change committed %s: %s", (name, seen, wasCommitted, expected) => {
  const folder = temporaryFolder({});
  const commit = run("sh", ["-c", script, folder]).stdout.trim();
  const last = { time: "", by: "", commit, isMaintenance: false, result: "finished", changes: [], steps: "" };
  expect(
    isStale(`${folder}/${name}`, seen, { run: last, number: 2, goal: "b.key.secrets", wasCommitted, command: "" }),
  ).toBe(expected);
});
