// Reads what the collector (src/runtime/host/collect.sh) records about each process in /mesosc.
import { memoizeByText } from "../../../support/memoize.ts";
import { nameOf, type NodeFiles } from "../files/node-files.ts";

/** A process is identified by the file with its command line: `/mesosc/processes/812`. */
export function processesIn(files: NodeFiles): readonly string[] {
  return files.list("/mesosc/processes").map((id) => `/mesosc/processes/${id}`);
}

/** Splits a copy of a file from /proc into its NUL-terminated words. */
export function wordsIn(path: string, files: NodeFiles): readonly string[] {
  const text = files.read(path) ?? "";
  return text === "" ? [] : text.replace(/\0$/, "").split("\0");
}

/** Empty if the collector couldn't read the environment. */
export function environmentOfProcess(process: string, files: NodeFiles): ReadonlyMap<string, string> {
  const environment = new Map<string, string>();
  for (const variable of wordsIn(`/mesosc/environments/${nameOf(process)}`, files)) {
    const at = variable.indexOf("=");
    if (at > 0) environment.set(variable.slice(0, at), variable.slice(at + 1));
  }
  return environment;
}

export function openFilesOf(process: string, files: NodeFiles): { soft: string; hard: string } | undefined {
  const limits = files.read(`/mesosc/limits/${nameOf(process)}`) ?? "";
  const [, soft, hard] = /^Max open files +(\w+) +(\w+)/m.exec(limits) ?? [];
  return soft === undefined || hard === undefined ? undefined : { soft, hard };
}

/**
 * Files with lines such as `812 zookeeper`. They hold a process's working directory, its user, its systemd service, the ID of
 * its container, and its configuration file if that changed after the process started.
 */
type FactFile = "folders" | "users" | "services" | "contained" | "changed";

export function processFact(process: string, factFile: FactFile, files: NodeFiles): string | undefined {
  return factsById(files, factFile).get(nameOf(process));
}

/** Why the collector couldn't list all processes, containers or units. Undefined if it could, or if it never ran. */
export function readCollectionProblem(
  files: NodeFiles,
  subject: "processes" | "containers" | "units",
): string | undefined {
  return factsById(files, "gaps").get(subject);
}

const factsById = memoizeByText((files: NodeFiles, factFile): ReadonlyMap<string, string> => {
  const lines = (files.read(`/mesosc/${factFile}`) ?? "").matchAll(/^(\S+) (.+)$/gm);
  // The first line of a subject wins.
  return new Map([...lines].reverse().map(([, id = "", text = ""]) => [id, text]));
});

/** Services that start processes on behalf of users and containers. */
export const launcherService =
  /^(?:user@.*|sshd?|crond?|atd|docker|containerd|podman|supervisor|supervisord|runit|runsvdir.*|rc-local|getty.*|session.*|cloud-(?:init|config|final).*)$/;

/** The systemd service that exists to run this process. */
export function ownUnitOf(process: string, files: NodeFiles): string | undefined {
  const unit = processFact(process, "services", files);
  return unit === undefined || launcherService.test(unit) ? undefined : unit;
}

/** Upstart jobs that run SysV scripts and logins. */
const launcherJob = /^(?:rc|rcS|rc-sysinit|tty\w*|serial|console)$/;

/** The upstart job that exists to run this process. Any descendant inherits the variable, so the job must have been collected too. */
export function ownJobOf(process: string, files: NodeFiles): string | undefined {
  const job = environmentOfProcess(process, files).get("UPSTART_JOB");
  if (job === undefined || launcherService.test(job) || launcherJob.test(job)) return undefined;
  const isOnHost = processFact(process, "contained", files) === undefined;
  return isOnHost && files.resolve(`/etc/init/${job}.conf`) !== undefined ? job : undefined;
}

/** The output of `systemctl show` for a service. Undefined if it wasn't collected. */
export function loadedUnit(name: string, files: NodeFiles): ReadonlyMap<string, string> | undefined {
  const lines = [...(files.read(`/mesosc/units/${name}`) ?? "").matchAll(/^(\w+)=(.+)$/gm)];
  return lines.length === 0 ? undefined : new Map(lines.map(([, key = "", value = ""]) => [key, value]));
}
