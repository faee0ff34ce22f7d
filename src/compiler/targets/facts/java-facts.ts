// The Java versions that a daemon runs on: `java` in a manifest.
import type { NonEmpty, Sources } from "../../catalog/data-types.ts";
import type { VersionRange } from "../../catalog/version.ts";

/**
 * A major version of Java: 8 for 1.8.0, 17 for 17.0.15.
 * @asType integer
 * @minimum 5
 * @expects a major version of Java such as 8 or 17
 */
export type JavaVersion = number;

/** The Java versions that a range of daemon versions runs on. Both ends are inclusive. */
export interface JavaFacts extends VersionRange {
  readonly oldest: JavaVersion;
  /** Omitted if no newer Java is known to fail. */
  readonly newest?: JavaVersion;
  readonly options?: NonEmpty<RequiredJvmOption>;
  readonly sources: Sources;
}

/**
 * A JVM option that the daemon requires on newer Java versions. It is passed in `JDK_JAVA_OPTIONS`, which Java 8
 * ignores.
 */
export interface RequiredJvmOption {
  /** The first Java version that requires the option. */
  readonly from: JavaVersion;
  /**
   * @pattern ^-\S+$
   * @expects a JVM option without whitespace
   */
  readonly option: string;
  /** The JVM option is required only if this option of the daemon is set. */
  readonly with?: string;
}
