// jvm-refused: arguments with which Java exits before the program starts.
import { mistakenForClass, refusedByJava } from "../model/java-options.ts";
import type { Member } from "../model/cluster.ts";
import { memoryIn } from "../model/jvm-memory.ts";
import { isInJavaRange, javaRuntimeOf, supportedJava } from "../model/java-runtime.ts";
import { programTitle } from "../model/role-title.ts";
import { jvmArguments } from "../model/service-settings.ts";
import type { Text } from "../../support/secret.ts";
import { settingSpan } from "../model/spans.ts";
import { declareRoleCheck, type Finding } from "./check.ts";

export default declareRoleCheck({
  code: "jvm-refused",
  severity: "error",
  title: "JVM option that Java refuses",
  why: `Java exits if it doesn't know an option, and the service manager keeps starting it. Each release removes some: Java 17 has no \`-XX:+UseConcMarkSweepGC\` any more. mesosc assumes the default Java of the operating system, unless \`jvm\` has \`home\` or \`version\`, or the program runs in a container.

Java takes the first argument without a hyphen for the class to start, and exits with "Could not find or load main class".

Java also takes \`-Xms\` of memory when it starts, and never more than \`-Xmx\`, which mesosc sets to \`heap\`. If the first is larger, Java exits with "Initial heap size set to a larger value than the maximum heap size".`,
  bad: `
ensemble main on m[1..3] { jvm { heap = 512MB  options = ["-Xms1g"] } }
                                                         ^^^^^^^^^^ larger than the heap`,
  good: ["-Xms1g", "-Xms512m"],
  *checkRole(role) {
    for (const member of role.members) {
      const options = member.jvm.get("options");
      if (options === undefined) continue;
      for (const flaw of [tooMuchMemory(member), strayWord(member), removedOption(member)])
        if (flaw !== undefined) yield { span: settingSpan(options, role), ...flaw };
    }
  },
});

type Flaw = Omit<Finding, "span">;

function tooMuchMemory(member: Member): Flaw | undefined {
  const words = jvmArguments(member);
  const [initial, most] = ["-Xms", "-Xmx"].map((name) => lastOf(words, name));
  if (initial === undefined || most === undefined || initial.megabytes <= most.megabytes) return undefined;
  return {
    message: `${programTitle(member)} doesn't start with ${initial.word}, which is more than ${most.word}`,
    label: "larger than the heap",
    help: "make `heap` larger, or leave `-Xms` out",
  };
}

function strayWord(member: Member): Flaw | undefined {
  const word = mistakenForClass(plainArguments(member));
  if (word === undefined) return undefined;
  return {
    message: `${programTitle(member)} doesn't start with ${word}, which Java takes for the class to run`,
    label: "not an option of Java",
    help: "remove it, or begin it with a hyphen",
  };
}

function removedOption(member: Member): Flaw | undefined {
  const runtime = javaRuntimeOf(member);
  if (runtime === undefined) return undefined;
  const { version, source } = runtime;
  // If the program doesn't run on this Java at all, the host must have a different one.
  const supported = supportedJava(member.role.target, member.release);
  if (supported !== undefined && !isInJavaRange(supported, version)) return undefined;
  const refused = refusedByJava(plainArguments(member), String(version));
  if (refused === undefined) return undefined;
  const isDefault = source === "platform";
  return {
    // The host can have a different Java.
    severity: "warning",
    message: `${programTitle(member)} doesn't start with ${refused.word}, which Java ${version} refuses`,
    label: isDefault ? `${member.node.platform.title} has Java ${version}` : `not supported by Java ${version}`,
    help: isDefault ? `${refused.help}; to use a different Java, set \`jvm { home = … }\`` : refused.help,
  };
}

/** Without secrets, which no message may show. */
function plainArguments(member: Member): readonly string[] {
  return jvmArguments(member).filter((word) => typeof word === "string");
}

/** The last one counts. */
function lastOf(words: readonly Text[], name: string) {
  return words
    .flatMap((word) => {
      const found = typeof word === "string" ? memoryIn(word) : undefined;
      return found?.name === name ? { word: String(word), ...found } : [];
    })
    .at(-1);
}
