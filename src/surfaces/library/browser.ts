// The public API for browsers: `import { check, compile, format } from "mesosc/browser"`.
import { resolve } from "node:path";
import {
  analyzeInput,
  checkInput,
  compileResult,
  differenceFrom,
  exportRequest,
  requireChecked,
  type Compiled,
  type Input,
} from "./library.ts";
import type { CheckResult } from "./check-result.ts";
import { printSnapshot } from "../../compiler/emit/snapshot.ts";
import { generate } from "../../compiler/generate/generate.ts";
import { exportJson, type ExportJson } from "../../operations/export/export-json.ts";
import { memoryDisk } from "./memory-disk.ts";

export * from "./shared-exports.ts";
export type { Compiled } from "./library.ts";

/** The contents of the cluster file and of the files that it includes or refers to, keyed by path. */
export interface Files {
  readonly files?: Readonly<Record<string, string>>;
}

/** Checks a cluster file, a zoo.cfg or a Compose file. Rejects only if the file is missing. */
export async function check(input: Input & Files): Promise<CheckResult> {
  return checkInput(...inMemory(input));
}

/** Compiles a cluster file. Rejects only if the file is missing. */
export async function compile(input: Input & Files): Promise<Compiled> {
  return compileResult(await analyzeFiles(input, { needsSecrets: true })).result;
}

/** The text of `mesosc compile --format snapshot`. Reads no secrets. Rejects with a `ClusterError` if the cluster file has errors. */
export async function snapshot(input: Input & Files): Promise<string> {
  return printSnapshot(generate(requireChecked(await analyzeFiles(input, { withholdsSecrets: true }))));
}

/**
 * The diff that `mesosc compile --format snapshot --check` prints, or an empty string if the `saved` snapshot is up to date.
 * Starts with the diagnostics of changes that are unsafe for a running cluster, such as `myid-changed`.
 * Reads no secrets. Rejects with a `ClusterError` if the cluster file has errors.
 */
export async function snapshotDiff(input: Input & Files, saved: string): Promise<string> {
  return differenceFrom(saved, ...inMemory(input));
}

/** The data of `mesosc export`. Reads no secrets. Rejects with a `ClusterError` if the cluster file has errors. */
export async function exportCluster(input: Input & Files): Promise<ExportJson> {
  return exportJson(requireChecked(await analyzeFiles(input, exportRequest)));
}

function analyzeFiles(input: Input & Files, more: Parameters<typeof analyzeInput>[2]): ReturnType<typeof analyzeInput> {
  return analyzeInput(...inMemory(input), more);
}

function inMemory({
  files = {},
  folder = "/",
  environment = {},
  ...input
}: Input & Files): Parameters<typeof checkInput> {
  const texts = new Map(Object.entries(files).map(([path, text]) => [resolve("/", folder, path), text]));
  return [{ ...input, folder: resolve("/", folder), environment }, memoryDisk(texts)];
}
