// How the simulation tells safety, recovery and a safe stop apart, and the general message that ends a safe stop.
import { describe, expect, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { lacks } from "../helpers/needs.ts";
import { simulate } from "./driver.ts";
import { typicalRollouts } from "./inputs.ts";

async function trace(scenario: string): Promise<string> {
  const request = { do: "trace", folder: temporaryFolder(), changes: typicalRollouts, scenario } as const;
  return (await simulate<string[]>(request)).join("\n");
}

const restart = "a setting: 3 stay, 0 join, 0 leave / plan / leader 0";

describe.skipIf(lacks("python3"))("the simulation", () => {
  test("accepts a dead end after two faults, with the general message", async () => {
    const faults = [
      "j1 serves-foreign-data before the restart of zookeeper on s2",
      "s2 is-stopped after the probe on j1 in the restart of zookeeper on s2",
    ];
    const lines = await trace(`servers: 3 stay, 2 join, 0 leave / plan / leader 0 / ${faults.join(" / ")} / repeat`);
    expect(lines).toContain("AFTER SEVERAL FAULTS: no end");
    expect(lines).not.toContain("VIOLATION");
    expect(lines.replaceAll(/\b[\da-f]{12}\b/g, "0123456789ab")).toContain(`
The members of zookeeper, as last seen:
  host  voters          data             state
  s1    s1,s2,s3        0123456789ab     leader
  s2    s1,s2,s3        0123456789ab     stopped
  s3    s1,s2,s3        0123456789ab     serving
  j1    j1,j2,s1,s2,s3  no ID (differs)  standalone
  j2    not deployed    none             stopped
If there is no advice above, or it doesn't help, see "No advice helps" in docs/rollout-failures.md.`);
  });

  test("excuses the action that follows an unobservable fault", async () => {
    const lines = await trace(`${restart} / s3 dies before the change on s2 in the restart of zookeeper / repeat`);
    expect(lines).toContain("EXCUSED: stopping zookeeper on s2 took away the quorum");
    expect(lines).toMatch(/^ {2}s3 +s1,s2,s3 +unknown +unreachable$/m);
    expect(lines).not.toContain("VIOLATION");
  });

  test("shows no table if a rollback has left all members in order", async () => {
    const lines = await trace(`${restart} / files-do-not-start at the start / repeat`);
    expect(lines).toContain("The rollout has failed");
    expect(lines).not.toContain("The members of");
  });
});
