// Decides whether a packaging fits an installation exactly. If none does, import uses the generic packaging.
//
// A packaging fits if the script or executable that its service would run exists on the host, and would start the same
// class path and main class. Every packaging can select a Java, so that is never a reason for a misfit.
import { absolutePath } from "../../../compiler/model/launch.ts";
import { isLike } from "../syntax/command-words.ts";
import type { DaemonArguments } from "../daemon-arguments.ts";
import { parseJavaCommand, type JavaCommand } from "../syntax/java-command.ts";
import { fillPath, isGeneratedFile, startCommandsOf } from "./layouts.ts";
import { locateFile, type Candidate } from "./match-layout.ts";
import { normalize, type NodeFiles } from "../files/node-files.ts";
import { installationOf } from "../processes/process-installation.ts";

/** Keeps the candidates that fit, or else each daemon's generic one. Without a generic candidate, all are kept. */
export function withoutMisfits(candidates: readonly Candidate[], files: NodeFiles): readonly Candidate[] {
  const rejected = new Set<Candidate>();
  for (const generic of candidates.filter(({ launch }) => launch !== undefined)) {
    const others = candidates.filter(({ target, launch }) => target === generic.target && launch === undefined);
    const isOwn = isGeneratedFile(generic.command?.file ?? "", generic);
    const misfits = others.filter((each) => isOwn || !fitsExactly(each, files));
    for (const misfit of misfits) rejected.add(misfit);
    if (misfits.length < others.length) rejected.add(generic);
  }
  return candidates.filter((each) => !rejected.has(each));
}

/** `hasScript` is true if a service is known to run the packaging's start script. */
export function fitsExactly(candidate: Candidate, files: NodeFiles, hasScript = false): boolean {
  const { command, launch, layout, prefix, exact, environment } = candidate;
  if (launch !== undefined) return true;
  if (layout.prefix !== undefined && prefix === undefined) return false;
  // Only the package defines a service with its name and no file in /etc.
  if (command === undefined) return true;
  const java = parseJavaCommand(command.words, environment.get("CLASSPATH"));
  if (java === undefined || layout.classpath === undefined) return exact;
  return (
    passesOptions(candidate, java) &&
    startsSameCode(candidate, java, files) &&
    (hasScript || hasStartScript(candidate, java, files))
  );
}

/** Start scripts split JVM options at whitespace, except for the options that they add themselves. */
function passesOptions({ layout: { startWords = [] } }: Candidate, { options }: JavaCommand): boolean {
  return options.every((word) => !/\s/.test(word) || startWords.some((pattern) => isLike(word, pattern)));
}

function startsSameCode(candidate: Candidate, { classpath, mainClass }: JavaCommand, files: NodeFiles): boolean {
  const { layout, command } = candidate;
  if (mainClass !== undefined && !startCommandsOf(layout).some(([first]) => first === mainClass)) return false;
  const patterns = (layout.classpath ?? []).map((pattern) => normalize(fillPath(pattern, candidate)));
  const isPackaged = (entry: string): boolean => patterns.some((pattern) => isLike(entry, pattern));
  // mesosc generates the packaging's configuration directory.
  const configuration = layout.files
    .filter(({ reader }) => reader === "properties")
    .flatMap((facts) => [locateFile(facts, candidate, files), fillPath(facts.path, candidate)])
    .map((path) => normalize(`${path}/..`));
  const entries = classpath
    .filter((entry) => entry !== "")
    .map((entry) => normalize(absolutePath(entry, command?.directory ?? "/")))
    .filter((entry) => !configuration.includes(entry) && entry !== candidate.environment.get("ZOOCFGDIR"));
  return entries.length > 0 && entries.every(isPackaged);
}

function hasStartScript(candidate: Candidate, { classpath }: JavaCommand, files: NodeFiles): boolean {
  const { layout, command } = candidate;
  const needed = layout.service.command
    .map((word) => fillPath(word, candidate))
    .find((word) => word.startsWith("/") && !isGeneratedFile(word, candidate));
  if (needed === undefined) return true;
  // The collector lists the scripts of a running daemon. Backups and older archives rarely have any.
  const listed = installationOf(command?.file, files)?.scripts;
  const exists = listed?.includes(needed) === true || files.resolve(needed) !== undefined;
  if (listed !== undefined && !exists) return false;
  // A package's libraries and scripts are installed together.
  if (layout.prefix === undefined) return true;
  const isStartedByScript = classpath.some((entry) => /(?:^|\/)bin\/\.\.\//.test(entry));
  // If the script didn't start the daemon, the JVM options that it adds would be a change.
  return isStartedByScript || (exists && layout.startWords === undefined);
}

/** Whether the packaging of a service explains the process that was paired with it. `running` has the service's layout. */
export function explainsProcess(
  running: Candidate,
  service: Pick<DaemonArguments, "definedIn" | "home">,
  files: NodeFiles,
): boolean {
  const { layout, launch, command } = running;
  const isGenerated = /^# Generated by mesosc\./m.test(files.untracked().read(service.definedIn ?? "") ?? "");
  if (isGenerated || launch !== undefined || command === undefined) return true;
  // A service that runs Java itself doesn't prove that the installation has the packaging's script.
  const hasScript = service.home !== undefined || layout.prefix === undefined;
  if (layout.classpath !== undefined) return fitsExactly(running, files, hasScript);
  // A package's wrapper replaces itself with the package's executable.
  return layout.prefix === undefined ? /^(?:\/usr\/s?bin\/)?[^/]*$/.test(command.words[0] ?? "") : running.exact;
}
