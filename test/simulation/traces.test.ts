// Comparing the traces of two commits only shows something if a trace is repeatable, and has the run's commands.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { lacks } from "../helpers/needs.ts";
import { simulate } from "./driver.ts";
import { changesIn } from "./named-changes.ts";

const scenarios = [
  "a setting: 3 stay, 0 join, 0 leave / plan with apply / leader 0 / s2 reboots before the restart of zookeeper on s3 / revert",
];

async function traces(): Promise<readonly string[]> {
  const directory = temporaryFolder();
  await simulate({ do: "run", folder: temporaryFolder(), changes: changesIn(scenarios), scenarios, traces: directory });
  return readdirSync(directory).map((name) => readFileSync(join(directory, name), "utf8"));
}

test.skipIf(lacks("python3"))(
  "a scenario has the same trace in each run, with labeled commands and events",
  async () => {
    const [first, second] = [await traces(), await traces()];
    expect(second).toEqual(first);
    expect(first).toEqual([expect.stringMatching(/ survey.*gather[^]*"type": "review"[^]* step.*change[^]* release/)]);
  },
);
