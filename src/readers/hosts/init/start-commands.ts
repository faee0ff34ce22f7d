// Lists the commands that a service runs, directly or through scripts, with their users and environments.
import { memoize } from "../../../support/memoize.ts";
import { isSourced } from "../../../compiler/generate/library.ts";
import { runsGuard } from "../../../compiler/model/state-directories.ts";
import type { Targets } from "../../../compiler/targets/target.ts";
import type { ServiceDefinition } from "./service-definition.ts";
import { openFilesIn } from "./start-script.ts";
import { traceArgumentFiles, withArgumentFiles } from "../syntax/java-command.ts";
import type { NodeFiles } from "../files/node-files.ts";
import { unknownMarker } from "../syntax/shell-words.ts";
import { environmentOf, readShell, type ShellScript } from "../syntax/shell.ts";
import type { TracedSetting, Traced } from "../syntax/traced.ts";
import { traceVariables, traceWords } from "../syntax/traced-commands.ts";

export interface StartCommand {
  readonly words: readonly string[];
  /** The user that this command or one of its callers switches to. */
  readonly user: string | undefined;
  /** The variables that the calling scripts export. */
  readonly environment: ReadonlyMap<string, string>;
  /** The variables that the command's own script exports, if that script is among the host's files. */
  readonly scriptEnvironment: ReadonlyMap<string, string>;
  readonly openFiles: string | undefined;
  /** The working directory, if known. */
  readonly directory: string | undefined;
  /** The file that contains the command. */
  readonly file: string;
  /** Whether the commands of its script follow it in the list. */
  readonly startsScript: boolean;
  readonly traced: TracedCommand;
}

export interface TracedCommand {
  /** Empty if no file has the command. */
  readonly words: readonly Traced[];
  /** The assignments of the service and of the scripts that lead to the command. */
  readonly variables: readonly TracedSetting[];
}

/** The context that a command inherits from its callers. */
type InheritedContext = Pick<StartCommand, "user" | "environment" | "openFiles" | "directory" | "file">;

/** Enough for an init script that runs `su -c`, which runs a script, which runs another one. */
const maxDepth = 3;

/** If `targets` is given, omits the commands in the daemons' own scripts, which the layouts already describe. */
export function commandsOf(service: ServiceDefinition, files: NodeFiles, targets?: Targets): readonly StartCommand[] {
  const commands: StartCommand[] = [];
  /** Scripts can call themselves and each other, as in `$0 stop`. */
  const visited = new Set([service.file]);

  function add(command: readonly string[], traced: TracedCommand, inherited: InheritedContext, depth: number): void {
    const words = withArgumentFiles(command, inherited.directory ?? "/", files);
    // The start guard and the library for logs aren't part of the daemon's configuration.
    if (runsGuard(words) || isSourced({ path: words[1] ?? "" })) return;
    const user = userIn(words) ?? inherited.user;
    const given = new Map([...service.environment, ...inherited.environment]);
    const all = depth < maxDepth ? scriptsIn(words, traced, given, files, visited) : [];
    const isKnown = ({ file = "" }: FoundScript): boolean =>
      targets !== undefined && daemonScripts(targets).has(endOfPath(file));
    const scripts = all.filter((each) => !isKnown(each) && each.script.commands.length > 0);
    const scriptEnvironment = all[0] === undefined ? nothing : environmentOf(all[0].script);
    const ofScript = all[0]?.script.traced.variables;
    const startCommand = {
      words:
        words === command
          ? traced.words
          : [...traced.words, ...traceArgumentFiles(command, inherited.directory ?? "/", files)],
      variables: ofScript === undefined ? traced.variables : [...ofScript, ...traced.variables],
    };
    commands.push({
      ...inherited,
      words,
      user,
      scriptEnvironment,
      startsScript: scripts.length > 0,
      traced: startCommand,
    });
    for (const { file = inherited.file, script } of scripts) {
      const environment = new Map([...inherited.environment, ...environmentOf(script)]);
      const openFiles = openFilesIn(script.commands, inherited.openFiles, user ?? service.user);
      const directory = script.folder ?? inherited.directory;
      const variables = [...traced.variables, ...script.traced.variables];
      for (const [index, each] of script.commands.entries()) {
        const inScript = { words: script.traced.commands[index] ?? [], variables };
        add(each, inScript, { user, environment, openFiles, directory, file }, depth + 1);
      }
    }
  }

  const file = service.file ?? `service ${service.name}`;
  const [openFiles, directory] = [service.serviceSettings.get("open_files"), service.workingDirectory];
  for (const [index, words] of service.commands.entries()) {
    const traced = { words: service.traced?.commands[index] ?? [], variables: service.traced?.variables ?? [] };
    add(words, traced, { user: undefined, environment: nothing, openFiles, directory, file }, 0);
  }
  return commands;
}

const nothing: ReadonlyMap<string, string> = new Map();

/** The scripts that generated services run, such as `bin/zkServer.sh`. */
const daemonScripts = memoize(({ daemons }: Targets): ReadonlySet<string> => {
  const layouts = [...daemons.values()].flatMap(({ packagings }) => Object.values(packagings).flat());
  return new Set(layouts.flatMap(({ service }) => service.command.filter((word) => word.includes("/")).map(endOfPath)));
});

interface FoundScript {
  /** Undefined for an inline script after `sh -c`. */
  readonly file: string | undefined;
  readonly script: ShellScript;
}

/** The scripts that a command runs: inline with `sh -c "…"`, or from the host's files. */
function scriptsIn(
  words: readonly string[],
  traced: TracedCommand,
  environment: ReadonlyMap<string, string>,
  files: NodeFiles,
  visited: Set<string | undefined>,
): readonly FoundScript[] {
  const scripts: FoundScript[] = [];
  if (words[0] === ">") return scripts;
  for (const [index, word] of words.entries()) {
    const rest = words.slice(index + 1);
    if (/^-\w*c$/.test(words[index - 1] ?? "") && /\s/.test(word)) {
      const given = traceVariables(environment, traced.variables);
      scripts.push({
        file: undefined,
        script: readShell(traceWords([word], traced.words)[0] ?? word, files, { given }),
      });
      continue;
    }
    const content = word.startsWith("/") ? files.trace(word) : undefined;
    const call = [word, ...rest].join(" ");
    if (content === undefined || !/^#!.*sh\b/.test(content.text) || visited.has(word) || visited.has(call)) continue;
    visited.add(call);
    const given = traceVariables(environment, traced.variables);
    const start = { given, path: word, arguments: traceWords(rest, traced.words) };
    scripts.push({ file: word, script: readShell(content, files, start) });
  }
  return scripts;
}

/** `chroot --userspec=NAME:`, `start-stop-daemon --chuid NAME`, `sudo -u NAME`, `su -s /bin/sh NAME -c …`, `setuidgid NAME`. */
function userIn(words: readonly string[]): string | undefined {
  const at = words.findIndex((word) => userSwitcher.test(word));
  if (at < 0) return undefined;
  const rest = words.slice(at + 1);
  const isFirstWord = /(?:su|runuser|setuidgid|gosu|su-exec)$/.test(words[at] ?? "");
  const user = isFirstWord ? firstPlainWord(rest) : userInOption(rest);
  return user?.includes(unknownMarker) === true ? undefined : user?.split(":")[0];
}

/** The first word that is neither an option nor the value of `-s` or `-c`. */
function firstPlainWord(words: readonly string[]): string | undefined {
  return words.find((word, index) => !word.startsWith("-") && !/^-[sc]$/.test(words[index - 1] ?? ""));
}

function userInOption(words: readonly string[]): string | undefined {
  for (const word of words) {
    const attached = /^(?:--(?:userspec|chuid|user)=|-u(?=[a-z_]))(.+)/.exec(word)?.[1];
    if (attached !== undefined) return attached;
  }
  return words.find((_, index) => /^(?:--chuid|--user|-u|-c)$/.test(words[index - 1] ?? ""));
}

export const userSwitcher =
  /^(?:\/\S*\/)?(?:su|sudo|runuser|chroot|daemon|start-stop-daemon|supervise-daemon|chpst|setuidgid|gosu|su-exec)$/;

/** The part of a path that doesn't depend on the installation directory, such as `bin/marathon`. */
export function endOfPath(path: string): string {
  return lastTwo(path).replace(/^sbin\//, "bin/");
}

export function lastTwo(path: string): string {
  return path.split("/").slice(-2).join("/");
}
