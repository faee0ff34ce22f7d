// The user that runs a service.
import type { LayoutFacts } from "../targets/target.ts";
import type { Member } from "./cluster.ts";
import { keytabsOf } from "./java/jaas.ts";
import { publicStart, wordsIn } from "./java/jvm-words.ts";
import { layoutOf } from "./layout-of.ts";
import { firstUnprivilegedPort, portsOf } from "./network/ports.ts";
import { jvmArguments, statedUser } from "./service-settings.ts";
import { isWritten } from "./spans.ts";
import { isWithin, normalizePath } from "./state-directories.ts";
import { directivesOf, hasUnit } from "./unit-directives.ts";

/** Root is only assumed for a service with a special need, until its cluster file states a user. */
export function serviceUser(member: Member, layout: LayoutFacts): string {
  return specialNeedOf(member) === undefined ? statedUser(member, layout) : "root";
}

/** Only the packaging's own user is created, because any other name could be misspelled, or belong to a directory service. */
export function createsUser(member: Member, layout: LayoutFacts): boolean {
  return layout.service.createsUser === true && serviceUser(member, layout) === layout.service.user;
}

/** Why the default user could break a service that has run as root. Completes "because it …", for `user-required`. */
export function specialNeedOf(member: Member): string | undefined {
  const layout = layoutOf(member);
  if (member.user !== undefined || layout?.service.createsUser !== true) return undefined;
  if (layout.launch !== undefined) return "has a custom installation, which may be accessible only to root";
  const port = portsOf(member).find((each) => each.port < firstUnprivilegedPort);
  if (port !== undefined) return `listens on port ${port.port}, which requires privileges`;
  // A command with the prefix `+` or `!` keeps its privileges.
  const command = directivesOf(member).find(
    ({ option, text }) => option.name.startsWith("Exec") && text.split("\n").some((line) => !/^[-@:]*[+!]/.test(line)),
  );
  if (command !== undefined && hasUnit(member)) return `has \`${command.option.name}\`, whose command may require root`;
  const path = foreignPathsOf(member, layout.service.directories ?? [])[0];
  return path && `uses ${path}, which may be accessible only to root`;
}

/** `entries` are the service's own directories, as the layout names them: `dataDir`, or `/var/log/{service}`. */
function foreignPathsOf(member: Member, entries: readonly string[]): readonly string[] {
  const own = entries.flatMap((entry) => member.settings.get(entry)?.text ?? []).map(normalizePath);
  const named = [...member.settings.values()].filter(
    (setting) => isWritten(setting) && setting.value.kind === "text" && setting.secret === undefined,
  );
  const files = named.filter(({ option: { facts } }) => facts.file === true || facts.input === true);
  const [locations, options] = [[member.prefix ?? "", member.jvm.get("home")?.text ?? ""], [...jvmArguments(member)]];
  for (const { name, text } of member.environment) {
    if (name === "PATH" || name === "JAVA_HOME") locations.push(publicStart(text));
    else options.push(text);
  }
  const writable = [`/var/log/${layoutOf(member)?.service.name}`, ...own];
  const isInHome = (path: string): boolean => isWithin(path, "/root") || isWithin(path, "/home");
  return [
    ...files.flatMap(({ text }) => pathsIn(text)),
    ...keytabsOf(member),
    ...[...own, ...locations].flatMap(pathsIn).filter(isInHome),
    ...options
      .flatMap(wordsIn)
      .flatMap((word) => pathsIn(publicStart(word)))
      .filter((path) => isInHome(path) || !isOpen(normalizePath(path), writable)),
  ];
}

/** `writable` has the service's directories. Java doesn't start if it can't open a GC log that root left anywhere else. */
function isOpen(path: string, writable: readonly string[]): boolean {
  // Software is installed for all users.
  if (path.endsWith(".jar") || /^\/(?:dev|usr\/(?:bin|lib|lib64|share))(?:\/|$)/.test(path)) return true;
  // The guard takes over the logs directly in these directories, but no subdirectory and no other file.
  return path === "/tmp" || writable.includes(path.replace(/\/[^/]*\.(?:log|hprof)$/, ""));
}

/** The absolute paths in `-Xlog:gc:file=/logs/gc.log:time` or `file:///etc/zk.xml`, but not those of `https://host/path`. */
function pathsIn(text: string): readonly string[] {
  return text.replaceAll("file://", "file:").match(/(?<=^|[\s=:,@])\/[^/\s=:,][^\s=:,]*/g) ?? [];
}
