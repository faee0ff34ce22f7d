// Determines the Java version that a service runs on, and the versions that its daemon supports.
import { inVersionRange, type Version } from "../../catalog/version.ts";
import type { JavaFacts, JavaVersion, DaemonTarget } from "../../targets/target.ts";
import type { Member } from "../cluster.ts";
import { layoutOf } from "../layout-of.ts";
import type { Span } from "../../text/source.ts";

export interface JavaRuntime {
  readonly version: JavaVersion;
  /** Where the version comes from: `jvm { version }`, the name of the Java home, or the operating system's default. */
  readonly source: "declared" | "home" | "platform";
  /** The setting that the version comes from, unless it is the operating system's default. */
  readonly span?: Span | undefined;
}

/** Undefined if the target declares no supported Java versions for this version of the daemon. */
export function supportedJava({ java }: DaemonTarget, version: Version): JavaFacts | undefined {
  return java.find((facts) => inVersionRange(facts, version));
}

export function isInJavaRange({ oldest, newest = Infinity }: JavaFacts, version: JavaVersion): boolean {
  return oldest <= version && version <= newest;
}

/** `Java 8`, `Java 7 or 8`, `Java 6 to 8`, `Java 8 or newer` */
export function formatJavaRange({ oldest, newest }: JavaFacts): string {
  if (newest === undefined) return `Java ${oldest} or newer`;
  if (newest === oldest) return `Java ${oldest}`;
  return `Java ${oldest} ${newest === oldest + 1 ? "or" : "to"} ${newest}`;
}

/** Undefined if the version is unknown. */
export function javaRuntimeOf(member: Member): JavaRuntime | undefined {
  const declared = member.jvm.get("version");
  if (declared?.value.kind !== "number") return inferredJavaRuntime(member);
  return { version: declared.value.value, source: "declared", span: declared.valueSpan };
}

/** Infers the Java version from the service's files and operating system, ignoring `jvm { version }`. */
export function inferredJavaRuntime(member: Member): JavaRuntime | undefined {
  const setting = member.jvm.get("home");
  const variable = ignoresJavaHome(member) ? undefined : member.environment.find(({ name }) => name === "JAVA_HOME");
  const home = setting?.text ?? variable?.text;
  if (home !== undefined) {
    const version = typeof home === "string" ? javaVersionInPath(home) : undefined;
    const span = setting?.valueSpan ?? variable?.keySpan;
    return version === undefined ? undefined : { version, source: "home", span };
  }
  const packaged = member.node.platform.packages?.["java"];
  if (packaged === undefined || layoutOf(member)?.isImage === true) return undefined;
  return { version: Number.parseInt(packaged.replace(/^1\./, ""), 10), source: "platform" };
}

/** Whether the member's start script runs the `java` on the `PATH`, regardless of `JAVA_HOME`. */
export function ignoresJavaHome(member: Member): boolean {
  const versions = layoutOf(member)?.ignoresJavaHome;
  return versions !== undefined && inVersionRange(versions, member.version);
}

/** The names that vendors give their directories: `java-8-openjdk-amd64`, `jre-1.8.0`, `jdk8u392-b08`, `temurin-17-jdk`. */
const versionedName =
  /^(?:java|jdk|jre|(?:adopt)?openjdk|temurin|zulu|(?:amazon-)?corretto)-?(?:1\.([5-8])|([5-9]|[1-4]\d))(?:$|[-._+u])/;

/** The major version in the name of a Java home, or of the JDK that contains it as `jre`. */
export function javaVersionInPath(home: string): JavaVersion | undefined {
  const directories = home.split("/").filter((name) => name !== "");
  const name = directories.at(directories.at(-1) === "jre" ? -2 : -1) ?? "";
  const [, legacy, major = legacy] = versionedName.exec(name) ?? [];
  return major === undefined ? undefined : Number(major);
}
