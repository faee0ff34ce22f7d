// One reading of a server's counters, and of its host.
import type { ReportedFact } from "../../../compiler/targets/target.ts";
import type { Heap } from "./perf-data.ts";

export interface Sample {
  /** Omits the counters that the server didn't report. */
  readonly values: Readonly<Partial<Record<ReportedFact, number>>>;
  /** Whether the server is configured to reject a request for counters. */
  readonly isRestricted: boolean;
  /** Only with `--ssh`. */
  readonly host?: HostResources | undefined;
}

/** The milliseconds between two samples. */
export const defaultPause = 1000;

export type Samples = readonly [first: Sample, second: Sample];

/** A file system with data directories. */
export interface Disk {
  readonly directories: readonly string[];
  /** As in `df`, the blocks that are reserved for root don't count. */
  readonly usedPercent: number;
  readonly freeBytes: number;
  /** 0 for a file system without inodes. */
  readonly usedInodesPercent: number;
}

export interface HostResources {
  readonly disks: readonly Disk[];
  /** The data directories whose file systems couldn't be read. */
  readonly unreadDirectories: readonly string[];
  /** 0 if the server's process wasn't found, which usually requires root. */
  readonly pid: number;
  readonly heap: Heap | undefined;
  /** The host's clock when the heap was read. The delays of SSH would distort a rate. */
  readonly seconds: number;
}

export function hasValues({ values }: Sample): boolean {
  return Object.keys(values).length > 0;
}

/** Takes the mean of `MIN/MEAN/MAX`. NaN for a missing or empty fact. */
export function parseCounter(fact: unknown): number {
  if (typeof fact === "number") return fact;
  if (typeof fact !== "string") return Number.NaN;
  const [only = "", mean = only] = fact.split("/");
  return Number.parseFloat(mean);
}

/** By how much a total has grown between the samples. Undefined if it is unknown, or if a restart has reset it. */
export function measureGrowth([first, second]: Samples, name: ReportedFact): number | undefined {
  const growth = Number(second.values[name]) - Number(first.values[name]);
  return growth >= 0 ? growth : undefined;
}
