// Tests which options Java rejects, and compares the result with mesosc's data.
import { javaOptionName, findRejectedArgument } from "../../src/compiler/model/java/java-options.ts";
import { run } from "../helpers/installed.ts";
import { javaOptions } from "./java-options.ts";

const unlocked = ["-XX:+UnlockDiagnosticVMOptions", "-XX:+UnlockExperimentalVMOptions"];

/** `programs` are paths of `java` executables. The default is the installed one. */
export function surveyJava(programs: readonly string[]): void {
  for (const java of programs.length > 0 ? programs : ["java"]) {
    const { stdout, stderr } = run(java, [...unlocked, "-XX:+PrintFlagsFinal", "-version"]);
    const version = /version "(?:1\.)?(\d+)/.exec(stderr)?.[1];
    if (version === undefined) {
      console.log(`${java} doesn't say its version: ${stderr.trim()}`);
      continue;
    }
    console.log(`\n# Java ${version}\n`);
    const wrong: string[] = [];
    for (const option of javaOptions) {
      const answer = reactionTo(option, java, stdout);
      const isKnown = findRejectedArgument([option], version) !== undefined;
      if (answer !== "works") console.log(`${option.padEnd(52)} ${answer}`);
      if (answer.startsWith("exits") !== isKnown)
        wrong.push(`${option.padEnd(52)} ${isKnown ? "isn't refused" : "is refused"}`);
    }
    console.log(`\n## Wrong or missing in targets/java.yaml for Java ${version}\n\n${wrong.join("\n") || "nothing"}`);
  }
}

/** `flags` lists all flags of this Java, with their kinds: `bool UseZGC = false {experimental} {default}`. */
function reactionTo(option: string, java: string, flags: string): string {
  const flag = flags.split("\n").find((line) => line.trim().split(/\s+/)[1] === javaOptionName(option));
  if (flag?.includes("{product}") === true) return "works";
  const { status, stderr } = run(java, [option, "-version"]);
  const [message = ""] = stderr.split("\n").filter((line) => /warning|^Error|^Unrecognized/.test(line));
  if (status !== 0) return `exits: ${message}`;
  return /Ignoring option/.test(message) ? `is ignored: ${message}` : "works";
}
