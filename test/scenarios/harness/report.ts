// The table of results, and the files with the playbook's output.
import { appendFileSync, existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Result } from "./checkout.ts";
import type { Measurements } from "./workload.ts";

const folder = resolve(process.env["SCENARIO_OUTPUT"] ?? join(import.meta.dirname, "../../../out/scenarios"));

const header = `| scenario | result | exit codes | writes lost | longest outage | last message |
| --- | --- | --- | --- | --- | --- |
`;

export interface Row {
  readonly name: string;
  readonly failure: string | undefined;
  readonly rollouts: readonly Result[];
  readonly measurements: Measurements | undefined;
}

/** Creates the empty log file of a scenario. */
export function createLog(name: string): string {
  mkdirSync(folder, { recursive: true });
  const path = join(folder, `${name.toLowerCase().replace(/\W+/g, "-")}.log`);
  writeFileSync(path, "");
  return path;
}

/** Prints a row, and appends it to `results.md`. The message is that of the first failed rollout, or of the last one. */
export function report({ name, failure, rollouts, measurements }: Row): void {
  const shown = rollouts.find(({ exit }) => exit !== 0) ?? rollouts.at(-1);
  const cells = [
    name,
    failure === undefined ? "pass" : `FAIL: ${failure}`,
    rollouts.map(({ exit }) => exit).join(", "),
    measurements === undefined ? "" : `${measurements.lost ?? "unknown"} of ${measurements.acknowledged}`,
    measurements === undefined ? "" : `${measurements.outageSeconds.toFixed(1)} s`,
    lastMessage(shown?.output ?? ""),
  ];
  const row = `| ${cells.map((cell) => cell.replace(/[\s|]+/g, " ").slice(0, 240)).join(" | ")} |`;
  const table = join(folder, "results.md");
  appendFileSync(table, `${existsSync(table) ? "" : header}${row}\n`);
  console.log(row);
}

/** The last error, or else the last message of a task. */
export function lastMessage(output: string): string {
  const blocks = output.split(
    /^(?=(?:fatal|failed|ok|changed|skipping): |\.\.\.ignoring|PLAY |TASK |NO MORE HOSTS|error\[)/m,
  );
  const [block = ""] = [/FAILED!|^error\[|ERROR[!\]]/, /UNREACHABLE!/, /"msg":/].flatMap(
    (pattern) => blocks.findLast((candidate) => pattern.test(candidate)) ?? [],
  );
  const message = /"msg":\s*("(?:[^"\\]|\\.)*"|\[(?:[\s,]|"(?:[^"\\]|\\.)*")*\])/.exec(block)?.[1];
  return message === undefined ? block : [JSON.parse(message) as string | string[]].flat().join(" ");
}
