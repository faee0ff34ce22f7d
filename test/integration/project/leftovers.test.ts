// A test run removes the leftovers of killed runs, and leaves active runs alone.
import { spawn, spawnSync, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { groupNames, makeGroup, removeGroup } from "../../helpers/cgroups.ts";
import { bases, ownedName, sweep } from "../../helpers/leftovers.ts";
import { lacks } from "../../helpers/needs.ts";

/** The name of a run whose process has exited. */
function nameOfTheDead(): string {
  const { pid } = spawnSync("true");
  return ownedName(pid);
}

function sleeperIn(run: string): ChildProcess {
  const child = spawn("sleep", ["600"], { stdio: "ignore" });
  for (const group of makeGroup(run, "node")) writeFileSync(join(group, "cgroup.procs"), String(child.pid));
  return child;
}

it("removes the directories of finished runs", () => {
  const folders = [nameOfTheDead(), ownedName()].map((name) => join(bases.disk, name));
  for (const folder of folders) mkdirSync(join(folder, "below"), { recursive: true });
  sweep();
  expect(folders.map((folder) => existsSync(folder))).toEqual([false, true]);
});

it("keeps the directories of other containers until they are old", () => {
  const [recent, old] = [join(bases.disk, "mesosc-run-7-1-elsewhere"), join(bases.disk, "mesosc-run-8-1-elsewhere")];
  for (const folder of [recent, old]) mkdirSync(folder);
  utimesSync(old, new Date(0), new Date(0));
  sweep();
  expect([existsSync(recent), existsSync(old)]).toEqual([true, false]);
});

it.skipIf(lacks("cgroups"))("kills the processes of finished runs, also in nested cgroups", async () => {
  const [dead, alive] = [nameOfTheDead(), ownedName()];
  const [ofDead, ofAlive] = [sleeperIn(dead), sleeperIn(alive)];
  const ended = once(ofDead, "exit");
  sweep();
  expect(await ended).toEqual([null, "SIGKILL"]);
  expect(ofAlive.exitCode).toBeNull();
  expect(groupNames("mesosc-run-")).toEqual([alive]);
  removeGroup(alive);
});
