// Measures whether the cost of the recommended cluster grows with its size, and no faster.
import { execFileSync } from "node:child_process";
import { statSync } from "node:fs";
import { dirname, join } from "node:path";
import { current, firstCompile, inMilliseconds, mesosc, project, removed, scratch, writeInventory } from "./builds.ts";
import { measureOpening } from "./editor.ts";
import { inventoryOf } from "./inventory.ts";
import { alternate, peakMemory, printRatio, printRow, time, printPaired } from "./measure.ts";
import { sized } from "./size.ts";

const agents = 2_000;

export async function measureScaling(): Promise<void> {
  const plain = writeInventory("plain", inventoryOf(agents));
  const saved = writeInventory("saved", inventoryOf(agents));
  const open = writeInventory("open", inventoryOf(agents, { firewall: "none" }));
  mesosc(current, "compile", saved, "--format", "snapshot", "-o", join(dirname(saved), "cluster.snap"));

  const snapshot = { name: "beside a snapshot", input: saved, baseline: plain };
  await compareInputs("check of 2,000 agents", snapshot, (input) => mesosc(current, "check", input));
  await compareInputs("opening them in an editor", snapshot, (input) => measureOpening(current.program, input));
  const firewall = { name: "with the firewall", input: plain, baseline: open };
  await compareInputs("first compile of 2,000 agents", firewall, (input) => firstCompile(current, input));

  const [small, large] = [sizesFor(agents / 10), sizesFor(agents)];
  for (const name of ["manifest", "state file", "JSON plan"] as const)
    printRatio(
      `${name} of 2,000 agents, ratio to 200`,
      `${(large[name] / 1e6).toFixed(1)} MB`,
      large[name] / small[name],
      11,
    );

  const byRack = writeInventory("racks", inventoryOf(agents, { isByRack: true }));
  const [one = NaN, many = NaN] = [plain, byRack].map((input) => peakMemory(current.program, "check", input));
  printRatio("memory for a declaration per rack, ratio to one", `${many.toFixed(0)} MB`, many / one, 1.2);
  removed(current.out);
}

async function compareInputs(
  title: string,
  { name, input, baseline }: Readonly<Record<"name" | "input" | "baseline", string>>,
  measure: (input: string) => number | Promise<number>,
): Promise<void> {
  const times = await alternate(7, { baseline: () => measure(baseline), own: () => measure(input) });
  printRow(title, inMilliseconds(times.baseline));
  printPaired(`  ${name}`, inMilliseconds(times.own), [times.own, times.baseline], 1.3);
}

/** In bytes. The plan adds one agent, which changes every firewall. */
function sizesFor(count: number): Record<"manifest" | "state file" | "JSON plan", number> {
  const input = writeInventory("sized", inventoryOf(count));
  firstCompile(current, input);
  const manifest = statSync(join(current.out, "mesosc.json")).size;
  const grown = writeInventory("grown", inventoryOf(sized(count, 3) + 1));
  const plan = execFileSync(
    process.execPath,
    [current.program, "plan", grown, "--from", current.out, "--format", "json"],
    {
      maxBuffer: Infinity,
      stdio: "pipe",
    },
  );
  mesosc(current, "compile", input, "--format", "ansible", "-o", removed(current.out));
  const state = join(scratch, "state");
  const env = { ...process.env, PYTHONPATH: join(project, "src/runtime/executor") };
  time(["python3", "-B", join(import.meta.dirname, "write_state.py"), current.out, state], { env });
  return { manifest, "state file": statSync(state).size, "JSON plan": plan.length };
}
