// The lines that the `service` section adds to a systemd unit: the hardening, and the user's directives.
import { directives, type UnitSection } from "../targets/directives.ts";
import type { Member } from "../model/cluster.ts";
import { joinTexts } from "../../support/secret.ts";
import { wordsIn } from "../model/java/jvm-words.ts";
import { jvmArguments } from "../model/service-settings.ts";
import {
  directivesOf,
  hardeningOf,
  hasUnit,
  secretVariablesOf,
  secretVariablesPath,
  systemdVersion,
  unitComments,
} from "../model/unit-directives.ts";
import { quote } from "./quote.ts";
import type { Service, UnitLine } from "./tree.ts";

type Paths = Pick<Service, "user" | "directories" | "workingDirectory">;

/** Each part starts with an empty line and a comment. */
export function unitLinesOf(member: Member, service: Paths & Pick<Service, "name">): readonly UnitLine[] {
  if (member.service.size === 0 || !hasUnit(member)) return [];
  const lines: UnitLine[] = [];
  if (secretVariablesOf(member).length > 0)
    lines.push({ section: "Service", text: `EnvironmentFile=${secretVariablesPath(service.name)}` });
  const hardening = hardeningOf(member);
  if (hardening !== undefined) {
    for (const text of ["", unitComments.hardening]) lines.push({ section: "Service", text });
    for (const text of hardeningLines(member, service))
      lines.push({ section: "Service", text, origin: hardening.origin });
  }
  const started = new Set<UnitSection>();
  for (const { option, text, origin } of directivesOf(member)) {
    const section = directives.get(option.name)?.section ?? "Service";
    if (!started.has(section)) lines.push({ section, text: "" }, { section, text: unitComments.directives });
    started.add(section);
    for (const value of text.split("\n")) lines.push({ section, text: `${option.name}=${value}`, origin });
  }
  return lines;
}

/** The directories whose links make other units start the service. systemd itself ignores `[Install]` at boot. */
export function installDirectories(member: Member): readonly string[] {
  if (member.service.size === 0 || !hasUnit(member)) return [];
  const of = (name: string, suffix: string): readonly string[] =>
    (member.service.get(name)?.text.split(/ +/) ?? []).map((unit) => `${unit}.${suffix}`);
  const names = new Set([...of("WantedBy", "wants"), ...of("RequiredBy", "requires")]);
  names.delete("multi-user.target.wants");
  return Array.from(names, (name) => `/etc/systemd/system/${name}`);
}

/**
 * From this version, systemd has `@system-service`, and runs the guard outside the sandbox. In a sandbox, the guard couldn't
 * write its marker, and would mistake the mounts of `ReadWritePaths=` for the data disks.
 */
const fullSandbox = 239;
const withoutMounts = [
  "NoNewPrivileges",
  "CapabilityBoundingSet",
  "RestrictAddressFamilies",
  "SystemCallArchitectures",
];

/** A directive that the cluster file sets replaces the one of the hardening. */
function hardeningLines(member: Member, service: Paths): readonly string[] {
  const version = systemdVersion(member) ?? 0;
  // Root relies on its capabilities to write to the directories of other users.
  const needsCapabilities = service.user === "root" || member.service.has("AmbientCapabilities");
  const lines = Object.entries(member.role.target.hardening ?? {})
    .filter(([name]) => (version < fullSandbox ? withoutMounts.includes(name) : isIn(version, name)))
    .filter(([name]) => !member.service.has(name) && !(name === "CapabilityBoundingSet" && needsCapabilities))
    .map(([name, value]) => `${name}=${value}`);
  if (version < fullSandbox) return lines;
  const paths = [...new Set(writablePaths(member, service))].map((path) => quote("systemd-program", `-${path}`));
  return [...lines, `ReadWritePaths=${paths.join(" ")}`];
}

function isIn(version: number, name: string): boolean {
  return (directives.get(name)?.since ?? 0) <= version;
}

const fileOption = /^-(?:Xloggc:|Xlog:[^:]*:(?:file=)?|XX:(?:ErrorFile|LogFile)=)(\/[^:]*)\/[^/:]*(?::|$)/;
const directoryOption = /^(?:-D(?:java\.io\.tmpdir|[\w.]*log[s.]*dir)|\w*LOG_DIR)=(\/.*)/;

/** The daemon's directories, and those that the JVM's options name. The JVM and its tools communicate through /tmp. */
function writablePaths(member: Member, { directories, workingDirectory }: Paths): readonly string[] {
  const variables = member.environment.flatMap(({ name, text }) => [joinTexts([name, text], "="), ...wordsIn(text)]);
  const words = [...jvmArguments(member), ...variables].filter((word) => typeof word === "string");
  const named = words.flatMap(
    (word) =>
      fileOption.exec(word)?.[1] ??
      directoryOption.exec(word)?.[1] ??
      // The value is a directory or a file.
      /^-XX:HeapDumpPath=(\/.*)/.exec(word)?.[1]?.replace(/\/[^/]*\.(?:hprof|bin|dump)$/, "") ??
      [],
  );
  const own = workingDirectory ?? member.service.get("working_directory")?.text ?? "";
  return [...directories, own, ...named, "/tmp"].filter((path) => /^\/./.test(path));
}
