// The simulated `mesosc apply` plans again until the state file is stable.
import { expect, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { lacks } from "../helpers/needs.ts";
import { simulate } from "./driver.ts";
import { changesIn } from "./named-changes.ts";

/** The events of a colleague who reverts an interrupted change from a stale checkout. */
async function eventsWith(start: string): Promise<readonly string[]> {
  const fault = "operator-interrupts before the restart of zookeeper on s3";
  const scenario = `a setting: 3 stay, 0 join, 0 leave / ${start} / leader 0 / ${fault} / stale-revert`;
  const request = { do: "trace", folder: temporaryFolder(), changes: changesIn([scenario]), scenario } as const;
  const lines = await simulate<string[]>(request);
  return lines.flatMap((line) => /VIOLATION.*|bob(?: plans again| compiles|: exit status \d)/.exec(line) ?? []);
}

test.skipIf(lacks("python3"))("`apply` replaces an outdated plan, which a playbook can only refuse", async () => {
  expect((await eventsWith("plan with apply")).slice(0, 2)).toEqual(["bob plans again", "bob: exit status 0"]);
  expect((await eventsWith("plan")).slice(0, 3)).toEqual(["bob: exit status 2", "bob: exit status 2", "bob compiles"]);
});
