// A host's report on how its services have ended, and on the runs that it has seen (src/runtime/host/rollout/diagnose.sh).

/** `unknown` if the run belongs to another controller or container, or if this system has no /proc. */
export type HolderState = "running" | "exited" | "unknown";

export interface HostReport {
  /** The host's clock, in seconds since 1970. */
  readonly now: number;
  /** Of the run that holds the host's lock. The controller adds it. */
  readonly holderState?: HolderState;
  /** The rest of each line that starts with these words. */
  after(...words: readonly string[]): readonly string[];
}

/** Both maps are by the name of the node. */
export interface HostReports {
  readonly reports: ReadonlyMap<string, HostReport>;
  /** Why a reachable host has sent no report. */
  readonly unreported: ReadonlyMap<string, string>;
  /** Whether all earlier runs were requested. */
  readonly hasHistory: boolean;
}

/** Returns the reason if the output is incomplete. */
export function parseReport(output: string): HostReport | string {
  const lines = output.split("\n");
  const after = (...words: readonly string[]): readonly string[] => {
    const prefix = `${words.join(" ")} `;
    return lines.filter((line) => line.startsWith(prefix)).map((line) => line.slice(prefix.length));
  };
  const now = Number(after("now")[0]);
  if (now > 0) return { now, after };
  return after("problem").length > 0
    ? "only root can read its logs and records (--sudo)"
    : "the host's report is incomplete";
}
