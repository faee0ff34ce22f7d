// java-unsupported: a daemon that doesn't support the host's Java version.
import { advise, assignment, removal } from "../../diagnostics/advice.ts";
import type { Member } from "../../model/cluster.ts";
import {
  formatJavaRange,
  isInJavaRange,
  javaRuntimeOf,
  supportedJava,
  type JavaRuntime,
} from "../../model/java/java-runtime.ts";
import { layoutOf } from "../../model/layout-of.ts";
import { daemonTitle, roleTitle } from "../../model/role-title.ts";
import { selectorSpan, settingSpan } from "../../model/spans.ts";
import { declareRoleCheck, type Finding } from "../check.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";

export default declareRoleCheck({
  code: "java-unsupported",
  severity: "warning",
  // The files don't show which Java is installed.
  existingFiles: false,
  title: "unsupported Java version",
  why: `Each version of a daemon supports a range of Java versions. On an older Java, it exits with "UnsupportedClassVersionError". Chronos, and Marathon before 1.6.590 and 1.7.188, also exit on any Java newer than 8, with "ClassNotFoundException: javax.xml.bind.JAXBContext" or "InaccessibleObjectException". The service then enters a restart loop. Where a JVM option solves the problem, mesosc adds it and reports nothing.

mesosc assumes that a host has the default Java of its operating system. To use a different Java, install it and set \`jvm { home = … }\` to its directory. mesosc reads the version from directory names such as \`java-8-openjdk-amd64\` or \`jdk-17.0.2\`; with other names, the version is unknown and isn't checked.

\`jvm { version = 8 }\` declares the version of the Java in \`home\` or, if \`home\` isn't set, of the host's \`java\` command.`,
  bad: `
framework chronos on m[1..2] {
  zk_path      = "/chronos"
  chronos.user = nobody
  jvm { version = 17 }
                  ^^ Java 17
}`,
  good: ["version = 17", 'home = "/usr/lib/jvm/temurin-8-jre-amd64"'],
  *checkRole({ members }) {
    for (const member of members) {
      const finding = homeInContainer(member) ?? versionOutOfRange(member);
      if (finding !== undefined) yield finding;
    }
  },
});

function homeInContainer(member: Member): Finding | undefined {
  const home = member.jvm.get("home");
  if (home === undefined || layoutOf(member)?.isImage !== true) return undefined;
  return {
    span: settingSpan(home, member.role),
    message: `${daemonTitle(member)} runs in a container, which can't use a Java that is installed on the host`,
    label: "must exist in the image",
    help: advise`${removal(member.role, ["jvm", "home"], "`home`")} to use the Java of the image`,
  };
}

function versionOutOfRange(member: Member): Finding | undefined {
  const supported = supportedJava(member.role.target, member.version);
  const runtime = supported && javaRuntimeOf(member);
  if (supported === undefined || runtime === undefined || isInJavaRange(supported, runtime.version)) return undefined;
  // An operating system's own package runs on its default Java.
  if (runtime.source === "platform" && layoutOf(member)?.ofPlatform === true) return undefined;
  const range = formatJavaRange(supported);
  const where = existingFilesAt(member.role) ? "" : `, in ${roleTitle(member.role)},`;
  const install = `install ${range} and${where} set \`jvm { home = … }\` to its directory`;
  const example = assignment(member.role, ["jvm", "version"], String(supported.newest ?? supported.oldest));
  const alternative = {
    platform: advise`; if the host's \`java\` is already a supported version, declare it: ${example}`,
    home: advise`; if the directory's name is misleading, declare the version: ${example}`,
    declared: "",
  }[runtime.source];
  return {
    span: runtime.span ?? selectorSpan(member.role),
    message: `${daemonTitle(member)} requires ${range}, but ${describeRuntime(runtime, member)}`,
    label: `Java ${runtime.version}`,
    help: advise`${install}${alternative}`,
  };
}

function describeRuntime({ source, version }: JavaRuntime, { node }: Member): string {
  if (source === "platform") return `the default on ${node.platform.title} is Java ${version}`;
  return `is configured with Java ${version}`;
}
