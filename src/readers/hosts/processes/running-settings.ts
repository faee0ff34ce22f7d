// Combines a running process, which has the daemon's settings and limits, with the service that starts it.
//
// If the service's start files have `--port=5050`, and the process has 5051, the result has 5051, and an entry in `importIssues`
// about the difference.
import type { DaemonArguments, ImportIssue } from "../daemon-arguments.ts";
import { disagreementsBetween } from "./disagreements.ts";
import { serviceSettingsOf } from "../init/service-definition.ts";
import { withOwnVariables } from "./launcher-variables.ts";
import type { NodeFiles } from "../files/node-files.ts";
import { loadedUnit, openFilesOf, processFact } from "./process-facts.ts";

/** Takes the settings from the running process. The start files identify the service and the source of each setting. */
export function withRunningSettings(
  service: DaemonArguments,
  process: DaemonArguments,
  files: NodeFiles,
): DaemonArguments {
  const runningDaemon = markAsRunning(process, files, service.environment);
  const running = {
    ...runningDaemon,
    jvm: hasFallbackJvm(runningDaemon, service) ? [] : runningDaemon.jvm,
    serviceSettings: new Map([...loadedServiceSettings(service, files), ...runningDaemon.serviceSettings]),
  };
  // `unknown` marks a value that only the process can show, such as `$(hostname -i)`. The process has now supplied it.
  const fromFiles = service.importIssues.filter((each) => each.cause !== "unknown" && !isAnswered(each, running));
  const listed = new Set(fromFiles.flatMap(({ names }) => names));
  return {
    ...running,
    service: service.service,
    init: service.init,
    definedIn: service.definedIn,
    serviceSettings: new Map([...service.serviceSettings, ...running.serviceSettings]),
    isPackagingKnown: service.isPackagingKnown,
    options: withSourceFiles(running.options, service.options),
    secrets: service.secrets.union(running.secrets),
    id: running.id ?? service.id,
    importIssues: [
      ...fromFiles,
      // What the files already report isn't repeated, except that no question about the process may get lost.
      ...running.importIssues.filter(
        ({ names, question }) => question !== undefined || names.some((name) => !listed.has(name)),
      ),
      ...disagreementsBetween(service, running, files),
    ],
  };
}

/**
 * Whether the entry asks about a data directory, as the start files of a container do if a volume's location is unknown. The
 * process either shows the location, or has the same question among its own entries.
 */
function isAnswered({ names, question }: ImportIssue, { target }: DaemonArguments): boolean {
  return question !== undefined && names.some((name) => target.stateDirectories.includes(name));
}

/** Marks a daemon as running, and removes what its launchers added. `configured` has the variables from its start files. */
export function markAsRunning(
  process: DaemonArguments,
  files: NodeFiles,
  configured?: ReadonlyMap<string, string>,
): DaemonArguments {
  const running = withOwnVariables(process, files, configured);
  const importIssues = [...running.importIssues, ...outdatedFile(running, files), ...lowerSoftLimit(running, files)];
  return { ...running, state: "running", importIssues };
}

export function outdatedFile({ target, process = "" }: DaemonArguments, files: NodeFiles): readonly ImportIssue[] {
  const file = processFact(process, "changed", files);
  if (file === undefined) return [];
  const question = {
    ask: `Does ${file} still match ${target.title}`,
    help: "Undo any change that shouldn't take effect in the first rollout.",
  };
  const reason =
    "The file changed after the process started. Imported it, except for the settings that the process reported.";
  return [{ names: [file], file, reason, cause: "outdated", question }];
}

function lowerSoftLimit({ target, process = "" }: DaemonArguments, files: NodeFiles): readonly ImportIssue[] {
  const { soft, hard } = openFilesOf(process, files) ?? {};
  // The Go runtime raises its own soft limit to one below the hard limit, which counts as equal.
  if (!(Number(soft) < Number(hard) - 1)) return [];
  const reason = `${target.title} has a soft limit of ${String(soft)} open files; mesosc raises it to the hard limit`;
  return [{ names: ["open_files"], file: process, reason }];
}

/** The settings of `systemctl show`, each with the name in a cluster file and systemd's default. */
const unitSettings = [
  ["Restart", "restart", "no"],
  ["RestartUSec", "restart_delay", "100ms"],
  ["TimeoutStopUSec", "stop_timeout", "1min 30s"],
] as const;

/** How systemd supervises the service now, even if its files have changed. Omits the defaults that the files don't override. */
export function loadedServiceSettings(
  { service, init, serviceSettings, container }: DaemonArguments,
  files: NodeFiles,
): DaemonArguments["serviceSettings"] {
  // A container has its own restart policy. A unit that systemd has generated from a SysV script doesn't have the user's
  // settings.
  const unit = init === "systemd" && container === undefined ? loadedUnit(service, files) : undefined;
  if (unit === undefined || unit.get("SourcePath")?.includes("/init.d/") === true) return new Map();
  const loaded = unitSettings.filter(
    ([key, name, fallback]) => serviceSettings.has(name) || unit.get(key) !== fallback,
  );
  return serviceSettingsOf(Object.fromEntries(loaded.map(([key, name]) => [name, unit.get(key)])));
}

/** Whether the JVM's arguments are only the start script's fallback, which is not a setting. */
function hasFallbackJvm({ jvm }: DaemonArguments, service: DaemonArguments): boolean {
  return service.jvm.length === 0 && jvm.join(" ") === service.layout.fallbackJvmWords?.join(" ");
}

type Options = DaemonArguments["options"];

/** Attributes each option to the start file that has the same value. */
function withSourceFiles(running: Options, configured: Options): Options {
  const options = new Map(running);
  for (const [name, { text, file }] of configured) {
    const given = running.get(name);
    if (given !== undefined && given.text === text) options.set(name, { ...given, file });
  }
  return options;
}
