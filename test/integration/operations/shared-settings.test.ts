// The compiler and the executor agree on the state file's shared settings, and no record grows faster than the cluster.
import { execFileSync } from "node:child_process";
import { readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { inventoryOf } from "../../../bench/inventory.ts";
import { parseState, type StateLine } from "../../../src/compiler/record/state-file.ts";
import { updateState } from "../../../src/operations/state/update-state.ts";
import { mesosc } from "../../helpers/cli.ts";
import { strictFolder } from "../../helpers/folder.ts";
import { lacks } from "../../helpers/needs.ts";

const root = join(import.meta.dirname, "../../..");

function python(...words: readonly string[]): void {
  const env = { ...process.env, PYTHONPATH: join(root, "src/runtime/executor") };
  execFileSync("python3", ["-B", ...words], { env, stdio: "pipe" });
}

const rewrite = `import sys, pathlib
from mesosc_rollout.inputs import state_file
file = pathlib.Path(sys.argv[1])
state_file.write(file, state_file.read(file))`;

test.skipIf(lacks("python3"))("the addresses of 100 agents are stored once", async () => {
  const folder = strictFolder({ ...inventoryOf(100) });
  const state = join(folder, "out.deployed");
  const run = async (command: string): Promise<string> => {
    const { exitCode, results, messages } = await mesosc(command.split(" "), { folder });
    expect(exitCode, messages).toBe(0);
    return results;
  };
  const lastAgent = JSON.parse(inventoryOf(100)["hosts.json"])["r5-agent100"].ip;
  const countIn = (text: string): number => text.split(`${lastAgent},`).length - 1;

  await run("compile cluster.mesos -o plain");
  expect(countIn(readFileSync(join(folder, "plain/mesosc.json"), "utf8"))).toBe(3);
  await run("compile cluster.mesos --format ansible");
  python(join(root, "bench/write_state.py"), join(folder, "out"), state);
  const text = readFileSync(state, "utf8");
  expect(countIn(text)).toBe(3);
  expect(await run("plan cluster.mesos")).toMatch(/^no changes/);

  // Both programs keep the settings when they rewrite the file.
  updateState({ root: join(folder, "out"), shown: "out" }, (lines) => lines.map((line) => `${line.text}\n`).join(""));
  python("-c", rewrite, state);
  expect(statSync(state).size).toBe(Buffer.byteLength(text));
  const bundles = (parseState(text) as StateLine[]).flatMap(({ bundle }) => bundle?.settings["agents tasks"] ?? []);
  expect(bundles.filter((rule) => String(rule).includes(lastAgent))).toHaveLength(100);

  writeFileSync(join(folder, "hosts.json"), inventoryOf(101)["hosts.json"]);
  expect(countIn(await run("plan cluster.mesos --format json"))).toBe(6);

  const cut = text.replace(/[^\n]*\n$/, "");
  writeFileSync(state, cut);
  expect(parseState(cut)).toMatchObject({ kind: "damaged" });
  expect(() => python("-c", rewrite, state)).toThrow("no line has the settings");
});
