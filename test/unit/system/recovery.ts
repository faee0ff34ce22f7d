// Compiles two versions of a cluster, and recognizes their complete outputs.
import { createHash } from "node:crypto";
import { existsSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { mesosc, type Outcome } from "../../helpers/cli.ts";
import { temporaryFolder, contentsOf } from "../../helpers/folder.ts";

export const executable = join(import.meta.dirname, "../../../dist/mesosc.js");

/** All nodes change with `-D path`. */
export const clusterWith = (agents: number): string => `cluster c { os = debian12 }
let path = "a"
node m[1..3] at 10.0.0.[1..3]
node s[1..${agents}] at 10.0.1.[1..${agents}]
ensemble main on m[1..3]
masters on m[1..3] { zk = "zk://10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181/\${path}"  credentials = [{ principal: "m", secret: secret("env:SECRET") }] }
agents on s*
framework marathon on m[1..3] { mesos_authentication_secret_file = secret("env:SECRET")  mesos_authentication_principal = "m"  mesos_authentication = true  mesos_user = root }
`;
export const cluster = clusterWith(2);
export const environment = { ...process.env, SECRET: "never-tell", NO_COLOR: "1" };

export type Format = "tree" | "tar";

export function words(format: Format, path: string): readonly string[] {
  return ["compile", "c.mesos", "-o", "out", "--format", format, "-D", `path=${path}`];
}

/** A compile that isn't interrupted doesn't need a separate process. */
export function compile(folder: string, format: Format, path: string): Promise<Outcome> {
  return mesosc(words(format, path), { folder, environment });
}

/** A hash of a directory, except for what depends on its random key; undefined if it doesn't exist. */
export function digestOf(folder: string): string | undefined {
  if (!existsSync(folder)) return undefined;
  const contents = Object.entries(contentsOf(folder)).filter(([path]) => path !== ".mesosc.key");
  // The digests of secrets, and the times of secret files in archives, followed by a checksum.
  const text = JSON.stringify(contents).replaceAll(
    /\\"(?:hmac|secret)\\":\\"[\w:]+\\"|[0-7]{11} [0-7]{6} \\u0000/g,
    "",
  );
  return createHash("sha256").update(text).digest("hex");
}

/** The value of `path` for each possible output, by hash. */
export const completeOutputs: Record<Format, Map<string | undefined, string>> = { tree: new Map(), tar: new Map() };

export async function recordOutputs(...clusters: readonly string[]): Promise<void> {
  for (const text of clusters) {
    for (const format of ["tree", "tar"] as const) {
      const folder = temporaryFolder({ "c.mesos": text }, () => {});
      for (const path of ["a", "b"]) {
        expect(await compile(folder, format, path)).toMatchObject({ exitCode: 0 });
        completeOutputs[format].set(digestOf(join(folder, "out")), path);
      }
      rmSync(folder, { recursive: true });
    }
  }
}

/** Expects that the next compile succeeds and leaves nothing but its output and its digest key. */
export async function expectRecovery(folder: string, format: Format, path: string): Promise<void> {
  const { exitCode, messages } = await compile(folder, format, path);
  expect([exitCode, messages.match(/^error.*/gm)]).toEqual([0, null]);
  expect(completeOutputs[format].get(digestOf(join(folder, "out")))).toBe(path);
  expect(readdirSync(folder).sort()).toEqual(["c.mesos", "out", "secrets"]);
}
