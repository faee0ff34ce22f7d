// The table of results, and the files with the commands' output.
import { appendFileSync, existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Result } from "./checkout.ts";
import type { Measurements } from "./workload.ts";

const folder = resolve(process.env["SCENARIO_OUTPUT"] ?? join(import.meta.dirname, "../../../out/scenarios"));

export interface Outcome {
  readonly name: string;
  /** What the scenario threw, if anything. */
  readonly failure: unknown;
  readonly rollouts: readonly Result[];
}

export interface Row extends Outcome {
  readonly measurements: Measurements | undefined;
}

/** Creates the empty log file of a scenario. */
export function createLog(name: string): string {
  mkdirSync(folder, { recursive: true });
  const path = join(folder, `${name.toLowerCase().replace(/\W+/g, "-")}.log`);
  writeFileSync(path, "");
  return path;
}

/** Reports a ZooKeeper scenario. */
export function report({ measurements, ...outcome }: Row): void {
  appendRow("results.md", outcome, {
    "acknowledged writes": String(measurements?.acknowledged ?? ""),
    "servers read": String(measurements?.copies ?? ""),
    "lost or damaged znodes": measurements === undefined ? "" : String(measurements.lost ?? "unknown"),
    "longest outage": measurements === undefined ? "" : `${measurements.outageSeconds.toFixed(1)} s`,
  });
}

/** Prints a row, and appends it to a table. The message is that of the first failed rollout, or of the last one. */
export function appendRow(
  file: string,
  { name, failure, rollouts }: Outcome,
  measured: Readonly<Record<string, string>>,
): void {
  const shown = rollouts.find(({ exit }) => exit !== 0) ?? rollouts.at(-1);
  const cells = {
    scenario: name,
    // Chai appends the compared values to the message.
    result: failure instanceof Error ? `FAIL: ${failure.message.replace(/: expected .*/s, "")}` : "pass",
    "exit codes": rollouts.map(({ exit }) => exit).join(", "),
    ...measured,
    "last message": lastMessage(shown?.output ?? ""),
  };
  const columns = Object.keys(cells);
  const header = `${tableRow(columns)}\n${tableRow(columns.map(() => "---"))}\n`;
  const row = tableRow(Object.values(cells));
  const table = join(folder, file);
  appendFileSync(table, `${existsSync(table) ? "" : header}${row}\n`);
  console.log(row);
}

function tableRow(cells: readonly string[]): string {
  return `| ${cells.map((cell) => cell.replace(/[\s|]+/g, " ").slice(0, 240)).join(" | ")} |`;
}

/** The summary of `apply`. For the playbook, the last error, or else the last message of a task. */
export function lastMessage(output: string): string {
  if (!/^(PLAY |error\[)/m.test(output)) return output.trim().split("\n\n").at(-1) ?? "";
  const blocks = output.split(
    /^(?=(?:fatal|failed|ok|changed|skipping): |\.\.\.ignoring|PLAY |TASK |NO MORE HOSTS|error\[)/m,
  );
  const [block = ""] = [/FAILED!|^error\[|ERROR[!\]]/, /UNREACHABLE!/, /"msg":/].flatMap(
    (pattern) => blocks.findLast((candidate) => pattern.test(candidate)) ?? [],
  );
  const message = /"msg":\s*("(?:[^"\\]|\\.)*"|\[(?:[\s,]|"(?:[^"\\]|\\.)*")*\])/.exec(block)?.[1];
  return message === undefined ? block : [JSON.parse(message) as string | string[]].flat().join(" ");
}
