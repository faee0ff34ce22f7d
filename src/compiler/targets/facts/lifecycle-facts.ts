// The support status of a daemon's versions: `lifecycle` in a manifest.
import type { NonEmpty, SingleLine, Sources } from "../../catalog/data-types.ts";
import type { Version, VersionRange } from "../../catalog/version.ts";

/** The versions that are past their end of life or have critical security advisories. */
export interface LifecycleFacts {
  /**
   * The day on which the table was last compared with its sources.
   * @pattern ^\d{4}-\d\d-\d\d$
   * @expects a date such as "2026-12-28"
   */
  readonly asOf: string;
  /**
   * The series that `init` writes and that advice names, such as `3.9`. Defaults to the newest.
   * @pattern ^\d+\.\d+$
   * @expects a series such as "3.9"
   */
  readonly recommendedSeries?: string;
  /** Oldest first. The first entry that includes a version applies. List no future dates: the checks read no clock. */
  readonly endOfLife?: NonEmpty<EndOfLife>;
  /** The affected versions of each advisory that the daemon's maintainers rate as critical, by CVE ID. */
  readonly advisories?: Readonly<Record<string, NonEmpty<VersionRange>>>;
  readonly sources: Sources;
}

export interface EndOfLife {
  readonly until: Version;
  /**
   * The month in which support ended.
   * @pattern ^\d{4}-\d\d$
   * @expects a month such as "2024-02"
   */
  readonly date: string;
  /** The name of the project that publishes the later versions, if it is a different one. */
  readonly successor?: SingleLine;
}
