// Reads the cluster file examples in the documentation, for tests that run them.
import { readFileSync } from "node:fs";
import { join } from "node:path";

/** The first `mesos` code block in a section of `docs/PAGE.md`. Throws if that section has none. */
export function docExample(page: string, heading: string): string {
  const text = readFileSync(join(import.meta.dirname, `../../docs/${page}.md`), "utf8");
  const section = text.split(/^## /m).find((each) => each.startsWith(`${heading}\n`)) ?? "";
  const example = /^```mesos\n([^]*?)^```$/m.exec(section)?.[1];
  if (example === undefined) throw new Error(`docs/${page}.md has no example under "${heading}"`);
  return example;
}
