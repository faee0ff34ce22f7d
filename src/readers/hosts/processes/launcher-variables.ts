// Separates the variables that were set for a running daemon from those that its launchers added.
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import type { DaemonArguments } from "../daemon-arguments.ts";
import { normalize, type NodeFiles } from "../files/node-files.ts";
import { environmentOfProcess, ownUnitOf, wordsIn } from "./process-facts.ts";
import { isClassPathOption } from "../syntax/command-words.ts";

/** The variables that each kind of launcher sets for every process. */
const launcherVariables = {
  shell: String.raw`PATH|(?:OLD)?PWD|SHLVL|_|PS[1-4]|BASH_\S+|(?:LS|LESS|HIST)_?\w*`,
  login: String.raw`HOME|USER|LOGNAME|MAIL|SHELL|LANG(?:UAGE)?|(?:COLOR)?TERM|TZ|EDITOR|PAGER|HOSTNAME|MOTD_SHOWN|(?:LC|SSH|XDG|DBUS)_\w+`,
  sudo: String.raw`SUDO_\w+|USERNAME|DISPLAY|XAUTHORITY`,
  systemd: String.raw`NOTIFY_SOCKET|INVOCATION_ID|JOURNAL_STREAM|(?:MAIN|MANAGER)PID|PIDFILE|(?:RUNTIME|STATE|CACHE|LOGS|CONFIGURATION|CREDENTIALS)_DIRECTORY|(?:SYSTEMD|MEMORY_PRESSURE|WATCHDOG)_\w+|LISTEN_(?:PID|FDS|FDNAMES)`,
  init: String.raw`RUNLEVEL|PREVLEVEL|runlevel|previous|INIT_VERSION|CONSOLE|LANGSH_SOURCED|(?:UPSTART|SUPERVISOR)_\w+|MAILTO`,
  java: String.raw`NLSPATH|XFILESEARCHPATH|JAVA_MAIN_CLASS_\d+`,
};

const launcherVariable = new RegExp(`^(?:${Object.values(launcherVariables).join("|")})$`);

/** Variables that affect many daemons: those of Java, the allocator, the dynamic linker, glog and Go. */
const runtimeVariable =
  /^(?:_?JAVA|JDK|MALLOC|LD|GLOG)_(?!MAIN_CLASS)|^(?:CLASSPATH|GO(?:GC|MAXPROCS|MEMLIMIT|DEBUG))$/;

export function isReadByDaemon({ target, layout }: DaemonArguments, variable: string): boolean {
  if (runtimeVariable.test(variable) || Object.hasOwn(layout.service.environment ?? {}, variable)) return true;
  const prefixes = [target.environmentPrefix, ...target.variables.map(({ prefix }) => prefix)];
  return prefixes.some((prefix) => prefix !== undefined && prefix !== "" && variable.startsWith(prefix));
}

/** Keeps the variables that were set deliberately for the daemon. `configured` has the variables from its start files. */
export function withOwnVariables(
  running: DaemonArguments,
  files: NodeFiles,
  configured: ReadonlyMap<string, string> = new Map(),
): DaemonArguments {
  const { target, process, container } = running;
  // The engine reports which variables a container was given.
  if (process === undefined || container !== undefined) return running;
  // A service starts with an empty environment, but a shell or a supervisor passes on variables that are irrelevant to the daemon.
  const inherits = ownUnitOf(process, files) === undefined;
  const environment = new Map<string, string>();
  const inherited: string[] = [];
  for (const [name, value] of running.environment) {
    const isIntended = configured.has(name) || isReadByDaemon(running, name);
    if (!isIntended && launcherVariable.test(name)) continue;
    if (!isIntended && inherits) inherited.push(name);
    else environment.set(name, value);
  }

  const classPath = ownClassPath(running, files);
  if (classPath === "") environment.delete("CLASSPATH");
  else if (classPath !== undefined) environment.set("CLASSPATH", classPath);
  // Launchers extend search paths such as PATH, and do so again at the next start.
  const actual = environmentOfProcess(process, files);
  for (const [name, value] of configured) {
    const isSearchPath = name === "PATH" || (name.endsWith("PATH") && running.environment.has(name));
    if (isSearchPath && `:${actual.get(name) ?? ""}:`.includes(`:${value}:`)) environment.set(name, value);
  }

  const reason = `${target.title} also inherited ${formatList(inherited)} from the process that started it`;
  return {
    ...running,
    environment,
    importIssues: [...running.importIssues, { names: inherited, file: process, reason }],
  };
}

/**
 * The entries of `CLASSPATH` outside the installation, if a start script has extended the variable. The script passes it to Java
 * as an argument, or only exports it (ZooKeeper 3.10).
 */
function ownClassPath(
  { process = "", environment, prefix, options }: DaemonArguments,
  files: NodeFiles,
): string | undefined {
  const value = environment.get("CLASSPATH");
  const words = wordsIn(process, files);
  const exported = value?.includes("/bin/../") === true ? value : undefined;
  const passed = words.find((_, index) => isClassPathOption(words[index - 1])) ?? exported;
  if (value === undefined || passed === undefined) return undefined;
  // Java ignores the variable if it has the argument.
  if (passed !== value) return value.split(":").every((entry) => passed.includes(entry)) ? value : "";
  const directories = new Set(options.values().map(({ file }) => normalize(`${file}/..`)));
  const isComputed = (entry: string): boolean =>
    entry === "" ||
    entry.includes("/bin/../") ||
    /^\/usr\/(?:share|lib)\//.test(entry) ||
    directories.has(normalize(entry)) ||
    (prefix !== undefined && entry.startsWith(`${prefix}/`));
  return value
    .split(":")
    .filter((entry) => !isComputed(entry))
    .join(":");
}
