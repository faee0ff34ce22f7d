// Compares the Java versions that a daemon supports with the Java version of its host.
import { expect, test } from "vitest";
import { supportedJava } from "../../../../../src/compiler/model/java/java-runtime.ts";
import { sectionsOf } from "../../../../../src/compiler/link/values/language-settings.ts";
import { help, messages } from "../../../../helpers/findings.ts";
import { targets } from "../../../../helpers/init.ts";

const cluster = (os: string, framework: string, settings: string): string => `cluster c { os = ${os} }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m*
masters on m*
framework ${framework} on m[1..2] { ${settings} }
`;
const warnings = (os: string, framework: string, settings = ""): readonly string[] =>
  messages("java-unsupported", cluster(os, framework, settings));

test("a Java that is too old or too new is reported with the supported range", () => {
  expect(warnings("ubuntu14.04", "marathon", "version = 1.1.2")).toEqual([
    "Marathon 1.1.2 requires Java 8, but the default on Ubuntu 14.04 is Java 7",
  ]);
  expect(warnings("ubuntu18.04", "marathon", "version = 1.6.352")).toEqual([
    "Marathon 1.6.352 requires Java 8, but the default on Ubuntu 18.04 is Java 11",
  ]);
  expect(warnings("debian12", "chronos", "version = 2.5.1")).toEqual([
    "Chronos 2.5.1 requires Java 7 or 8, but the default on Debian 12 is Java 17",
  ]);
  expect(help("java-unsupported", cluster("debian12", "chronos", ""))).toContain("jvm { home");
});

test.each([
  ["1.6.567", 1],
  ["1.6.590", 0],
  ["1.7.174", 1],
  ["1.7.188", 0],
  ["1.11.24", 0],
])("Marathon %s on Java 17 has %i warnings", (release, count) => {
  expect(warnings("debian12", "marathon", `version = ${release}`)).toHaveLength(count);
});

test("ZooKeeper is checked too, except in a container", () => {
  const ensemble = (os: string, settings: string): readonly string[] =>
    messages("java-unsupported", cluster(os, "mesos-dns", "").replace("main on m*", `$& { ${settings} }`));
  expect(ensemble("debian8", "packaging = tarball  version = 3.5.9")).toEqual([
    "ZooKeeper 3.5.9 requires Java 8 or newer, but the default on Debian 8 is Java 7",
  ]);
  expect(ensemble("debian7", "packaging = debian")).toEqual([]);
  expect(ensemble("debian8", "packaging = container  version = 3.5.9")).toEqual([]);
  expect(ensemble("debian12", 'packaging = container  version = 3.9.3  jvm { home = "/opt/jdk8" }')).toEqual([
    "ZooKeeper 3.9.3 runs in a container, which can't use a Java that is installed on the host",
  ]);
});

test.each([
  ["/usr/lib/jvm/java-11-openjdk-amd64", 11],
  ["/usr/lib/jvm/temurin-17-jre-amd64/", 17],
  ["/usr/lib/jvm/java-1.7.0-openjdk/jre", 7],
  ["/usr/lib/jvm/jre-1.6.0", 6],
  ["/opt/jdk-21.0.2+13", 21],
  ["/opt/jdk7u80", 7],
  ["/opt/zulu11.62.17-ca-jdk11.0.18-linux_x64", 11],
])("%s is Java %i", (home, version) => {
  const expected = [`Chronos 3.0.2 requires Java 8, but is configured with Java ${version}`];
  expect(warnings("centos7", "chronos", `jvm { home = "${home}" }`)).toEqual(expected);
  expect(warnings("centos7", "chronos", `environment { JAVA_HOME = "${home}" }`)).toEqual(expected);
});

test.each(["/opt/java", "/usr/lib/jvm/default-java", "/opt/jdk-2024", "/opt/java64", "/opt/jdk-17/old", "/opt/jdk8"])(
  "%s is not reported",
  (home) => expect(warnings("debian12", "chronos", `jvm { home = "${home}" }`)).toEqual([]),
);

test("a declared version overrides those of the operating system and the directory name", () => {
  expect(warnings("debian12", "chronos", "jvm { version = 8 }")).toEqual([]);
  expect(warnings("debian12", "chronos", 'jvm { home = "/opt/jdk-17"  version = 8 }')).toEqual([]);
  expect(warnings("centos7", "chronos", 'jvm { home = "/opt/java"  version = 11 }')).toHaveLength(1);
});

test("JAVA_HOME doesn't count if the start script ignores it", () => {
  const old = "version = 1.4.13  packaging = tarball";
  expect(warnings("debian12", "marathon", `${old}  environment { JAVA_HOME = "/opt/jdk8" }`)).toHaveLength(1);
  expect(warnings("debian12", "marathon", `${old}  jvm { home = "/opt/jdk8" }`)).toEqual([]);
});

test.each(['"jdk8"', '"/opt/jdk8/bin/java"', '"/opt/jdk8/bin/"', '"/opt/my jdk"', '"/opt/a:b"', '["/opt/jdk8"]'])(
  "home = %s is rejected",
  (home) => expect(messages("wrong-type", cluster("centos7", "chronos", `jvm { home = ${home} }`))).toHaveLength(1),
);

test("home conflicts with JAVA_HOME, but not with JAVA_OPTS", () => {
  const reserved = (variable: string): readonly string[] =>
    messages("environment-reserved", cluster("debian12", "chronos", `jvm { home = "/j" } environment { ${variable} }`));
  expect(reserved('JAVA_HOME = "/k"')).toEqual(["`JAVA_HOME` is already set by `jvm { home = … }`"]);
  expect(reserved('JAVA_OPTS = "-Xmx1g"')).toEqual([]);
});

test("every platform has a Java version, and every version of a JVM daemon has a supported range", () => {
  const platforms = [...targets.platforms.values()].filter(({ packages }) => packages?.["java"] === undefined);
  expect(platforms.map(({ name }) => name)).toEqual([]);
  for (const target of targets.daemons.values()) {
    if (!sectionsOf(target).includes("jvm")) continue;
    expect(target.releases.filter((release) => supportedJava(target, release) === undefined)).toEqual([]);
  }
});
