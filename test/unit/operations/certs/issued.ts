// A project whose certificates have been issued.
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { expect } from "vitest";
import { Project } from "./project.ts";

export let firstRun: Record<string, string> | undefined;

/** A project after its first run. The files are reused, because generating keys is slow. */
export async function issued(): Promise<Project> {
  const project = new Project();
  if (firstRun === undefined) expect(await project.summary()).toBe("issued issued issued issued");
  firstRun ??= project.files();
  for (const [file, text] of Object.entries(firstRun)) {
    const path = project.path(`pki/${file}`);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text.slice(5), { mode: text.slice(0, 4) });
  }
  return project;
}
