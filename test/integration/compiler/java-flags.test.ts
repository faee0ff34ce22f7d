// The check for mistyped JVM options, compared with the real Java.
import { describe, expect, test } from "vitest";
import { findMistypedArgument } from "../../../src/compiler/model/java/java-options.ts";
import { run } from "../../helpers/installed.ts";
import { lacks } from "../../helpers/needs.ts";

describe.skipIf(lacks("java"))("Java", () => {
  test("has no flag that is mistaken for a typo", () => {
    const unlocked = ["-XX:+UnlockDiagnosticVMOptions", "-XX:+UnlockExperimentalVMOptions"];
    const { stdout } = run("java", [...unlocked, "-XX:+PrintFlagsFinal", "-version"]);
    const flags = stdout.match(/\w+(?= +:?=)/g) ?? [];
    expect(flags.length).toBeGreaterThan(500);
    expect(flags.filter((flag) => findMistypedArgument([`-XX:${flag}=1`]) !== undefined)).toEqual([]);
  });

  test.each(["-xx:+UseG1GC", "-XX:UseG1GC", "-XX:+UseGlGC", "-duser.timezone=UTC", "--XX:+UseG1GC"])(
    "rejects %s",
    (word) => {
      expect(findMistypedArgument([word])).toBeDefined();
      expect(run("java", [word, "-version"]).status).not.toBe(0);
    },
  );
});
