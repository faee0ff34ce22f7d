// JVM options that the host's Java version rejects.
import { expect, test } from "vitest";
import { messages } from "../../../../helpers/findings.ts";

const refused = (os: string, options: string, more = "", jvm = ""): readonly string[] =>
  messages(
    "jvm-refused",
    `cluster c { os = ${os} }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { jvm { options = [${options}] ${jvm} } ${more} }
`,
  );

const cms = '"-XX:+UseConcMarkSweepGC"';

test("the rejected options depend on the Java version", () => {
  expect(refused("debian11", cms)).toEqual([]);
  expect(refused("debian12", cms)).toEqual([
    "ZooKeeper 3.8.0 doesn't start with -XX:+UseConcMarkSweepGC, which Java 17 rejects",
  ]);
  expect(refused("debian12", '"-XX:MaxPermSize=256m"')).toHaveLength(1);
  expect(refused("debian12", '"-XX:-UseBiasedLocking"')).toEqual([]);
  expect(refused("debian13", '"-XX:-UseBiasedLocking"')).toHaveLength(1);
});

test("some options must be preceded by another option", () => {
  const zgc = '"-XX:+UseZGC"';
  expect(refused("debian11", zgc)).toHaveLength(1);
  expect(refused("debian11", `"-XX:+UnlockExperimentalVMOptions", ${zgc}`)).toEqual([]);
  expect(refused("debian12", zgc)).toEqual([]);
  expect(refused("debian12", `"-XX:+IgnoreUnrecognizedVMOptions", ${cms}`)).toEqual([]);
});

test("options are not checked for an unknown Java version", () => {
  expect(refused("debian12", cms, 'environment { JAVA_HOME = "/opt/java" }')).toEqual([]);
  expect(refused("debian12", cms, "packaging = container  version = 3.9.3")).toEqual([]);
});

test("options are checked against the selected Java", () => {
  expect(refused("debian12", cms, "", 'home = "/opt/jdk8"')).toEqual([]);
  expect(refused("debian12", cms, "", "version = 8")).toEqual([]);
  expect(refused("debian11", cms, "", 'home = "/opt/jdk-17.0.2"')).toHaveLength(1);
});

test("a tarball runs on the system's Java", () => {
  expect(refused("debian12", cms, "packaging = tarball  version = 3.9.3")).toHaveLength(1);
});

test("Java 8 doesn't have newer options", () => {
  expect(refused("ubuntu16.04", '"-Xlog:gc*:file=/var/log/gc.log"')).toEqual([
    "ZooKeeper 3.4.8 doesn't start with -Xlog:gc*:file=/var/log/gc.log, which Java 8 rejects",
  ]);
  expect(refused("ubuntu16.04", '"--add-opens=java.base/java.lang=ALL-UNNAMED"')).toHaveLength(1);
  expect(refused("ubuntu16.04", '"-Xloggc:/var/log/gc.log"')).toEqual([]);
  expect(refused("debian12", '"-Xlog:gc"')).toEqual([]);
});

test("a word without a hyphen is treated as the main class, unless it is an option's value", () => {
  expect(refused("debian12", '"-Xss1m", "None"')).toEqual([
    "ZooKeeper 3.8.0 doesn't start with None, which Java treats as the main class",
  ]);
  expect(refused("debian12", '"--add-opens", "java.base/java.lang=ALL-UNNAMED", "@/etc/java.args"')).toEqual([]);
});
