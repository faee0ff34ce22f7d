// Operating systems: the files in targets/platforms.
import type { Sources, NonEmptyString } from "../../catalog/data-types.ts";
import type { VersionRange, Version } from "../../catalog/version.ts";

/**
 * The cgroups version that a system boots with. `hybrid` is v1 with an additional v2 hierarchy that has no controllers.
 */
export type Cgroups = "v1" | "hybrid" | "v2";

/**
 * @pattern ^[a-z]+[0-9.]+$
 * @expects a name and version such as "amzn2"
 */
type SystemName = string;

/** An operating system. */
export interface Platform {
  /**
   * @pattern ^[a-z][a-z0-9.-]*$
   * @expects a lowercase name such as "debian12"
   */
  readonly name: string;
  readonly title: NonEmptyString;
  /**
   * Equivalent systems: name → title. Each becomes a platform with the same facts.
   * @propertyNames {"pattern":"^[a-z][a-z0-9.-]*$","expects":"a lowercase name such as \"rocky9\""}
   * @expects an object with the names and titles of equivalent systems
   */
  readonly aliases?: Readonly<Record<string, NonEmptyString>>;
  /**
   * Other names by which the system identifies itself in files such as /etc/os-release: `amzn2`.
   * @expects a list of names by which the system identifies itself
   */
  readonly systems?: readonly SystemName[];
  readonly family: "debian" | "redhat";
  /** The platform that stands in for a missing `os`, and that the quick fix of `os-assumed` writes. */
  readonly isUsual?: true;
  readonly cgroups?: Cgroups;
  /** The Linux kernel version. */
  readonly kernel?: Version;
  /** The kernel options that select a different cgroups version. */
  readonly kernelOptions?: Partial<Readonly<Record<Cgroups, NonEmptyString>>>;
  /** Ports that system services use unless they are disabled. */
  readonly ports?: readonly SystemPort[];
  /** The versions of the system's own packages, by daemon. `java` is the major version of the default Java. */
  readonly packages?: Readonly<Record<string, Version>>;
  /** The package of the default Java, for `install = true`. */
  readonly javaPackage?: NonEmptyString;
  /** Versions that a packaging doesn't publish for this system. Diagnostics suggest other versions. */
  readonly unpackaged?: readonly PackageGap[];
  /** Packagings whose services require something that the system lacks: name → what is missing. */
  readonly lacks?: Readonly<Record<string, NonEmptyString>>;
  readonly defaultInit: NonEmptyString;
  /** The installer maps the host's own name to 127.0.1.1 in /etc/hosts. */
  readonly ownName?: "loopback";
  /**
   * Init system → flavor.
   * @minProperties 1
   * @expects an object with an init system and its flavor
   */
  readonly inits: Readonly<Record<string, NonEmptyString>>;
  /** Values for the templates of init systems, such as whether systemd supports `ExecStartPre=+`. */
  readonly facts: Readonly<Record<string, boolean | string | number>>;
  /** @expects a list of sources for these facts */
  readonly sources?: readonly NonEmptyString[];
}

/** A port on which a service of the operating system listens. */
export interface SystemPort {
  /**
   * @asType integer
   * @minimum 1
   * @maximum 65535
   */
  readonly port: number;
  readonly address: NonEmptyString;
  /** The service, such as `systemd-resolved`. */
  readonly by: NonEmptyString;
  /** How to free the port: `set DNSStubListener=no in /etc/systemd/resolved.conf`. */
  readonly off: NonEmptyString;
}

/** Versions of a daemon that were not published in a packaging: the whole version range, or only `releases`. */
export interface PackageGap extends VersionRange {
  readonly program: string;
  readonly packaging: string;
  readonly releases?: readonly Version[];
  readonly sources: Sources;
}
