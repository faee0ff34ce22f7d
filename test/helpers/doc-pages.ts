// The pages of the documentation, and the current output of their examples.
import { readFileSync, readdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { runExamples } from "./console.ts";
import { temporaryFolder } from "./folder.ts";

const root = join(import.meta.dirname, "../..");
const read = (page: string): string => readFileSync(join(root, page), "utf8");

export const pages = readdirSync(join(root, "docs"), { recursive: true, encoding: "utf8" }).flatMap((name) =>
  name.endsWith(".md") ? [`docs/${name}`] : [],
);

/** The examples of such a page run in test/integration. */
export function runsOpenssl(page: string): boolean {
  return /^\$ .*\bopenssl /m.test(read(page));
}

export function withCurrentOutput(page: string): Promise<string> {
  const folder = temporaryFolder();
  for (const name of ["docs", "fixtures"]) symlinkSync(join(root, name), join(folder, name));
  return runExamples(read(page), "console", { folder });
}
