// Reports the side effects of a start script that the generated service lacks, such as mounting a disk or removing old state.
import { groupBy } from "../../../support/group-by.ts";
import { maskPasswords } from "../../../support/plain-passwords.ts";
import { fillNames, isGeneratedFile, type DaemonLayout } from "../layouts/layouts.ts";
import { nameOf } from "../files/node-files.ts";
import type { ImportIssue } from "../daemon-arguments.ts";
import { unknownMarker } from "../syntax/shell-words.ts";
import type { StartCommand } from "./start-commands.ts";

/** Commands that only print, query, wait or stop something, or that do what any service does. */
const harmless = new Set(
  [
    ": true false exit return shift break continue trap wait sleep set unset shopt eval let command builtin hash type which",
    "echo printf cat head tail cut tr sort uniq wc grep egrep awk gawk ps pgrep pidof ls id whoami uname date basename",
    "dirname readlink realpath stat expr seq [[ test tput stty read mktemp getopts getopt",
    "mkdir chown chmod install touch cd pushd popd kill pkill killall killproc pidofproc checkproc status status_of_proc success",
    "failure passed warning action start-stop-daemon daemon start stop restart systemctl service initctl invoke-rc.d su sudo runuser",
    "lsb_release rpm dpkg java nohup setsid env sh bash docker podman supervisord function select emit start_daemon",
  ].flatMap((line) => line.split(" ")),
);

/** Matches PID, lock and other runtime files, and names that expanded to nothing, but not `/data/blocks` or `*`. */
const isRuntimeFile = (word: string): boolean =>
  /pid|(?<!b)lock|^[^\w*]*$|^\/(?:var\/)?run\/|^\/proc\/\d*\/comm$/i.test(word);
const isRemoval = (word: string): boolean => nameOf(word) === "rm";
const isFlag = (word: string): boolean => word.startsWith("-");

/** Commands that are harmless with certain arguments. */
const harmlessWith = new Map<string, (words: readonly string[]) => boolean>([
  ["rm", (words) => words.every((word) => isFlag(word) || isRuntimeFile(word) || word.startsWith("/tmp/"))],
  ["find", (words) => !words.includes("-delete") && !words.some(isRemoval)],
  ["xargs", (words) => !words.some(isRemoval)],
  [">", (words) => words.every(isRuntimeFile)],
  ["tee", (words) => words.every((word) => isFlag(word) || isRuntimeFile(word))],
  ["sed", (words) => !words.some((word) => /^(?:-[a-zA-Z]*i|--in-place)/.test(word))],
  ["hostname", (words) => words.every(isFlag)],
  // The limit of open files is imported.
  ["ulimit", (words) => words.filter(isFlag).every((word) => /^-[SHan]+\d*$/.test(word))],
  ["umask", ([mask = "22"]) => /^0*22$/.test(mask)],
  // Functions for init scripts.
  ["source", ([path = ""]) => path.endsWith("functions")],
]);

function isHarmless([path = "", ...words]: readonly string[]): boolean {
  const name = nameOf(path);
  const rule = harmlessWith.get(name);
  if (rule !== undefined) return rule(words);
  // Init script helpers, and fragments of conditions.
  return harmless.has(name) || /^(?:rc_|log_|\W|\d)/.test(name);
}

/** `commands` are the service's commands that don't start any recognized daemon. */
export function otherCommands(daemon: DaemonLayout, commands: readonly StartCommand[]): readonly ImportIssue[] {
  const { title } = daemon.target;
  const others = commands.filter(
    (command) => !command.startsScript && !isHarmless(command.words) && !isGeneratedOutput(command, daemon),
  );
  return [...groupBy(others, ({ file }) => file)].map(([file, commandsInFile]) => {
    const names = [...new Set(commandsInFile.map(({ words }) => showCommand(words)))];
    return { names, file, reason: `mesosc starts ${title} without ${names.map((name) => `\`${name}\``).join(", ")}` };
  });
}

/** Whether the generated service writes the same file: its log on hosts without a journal, or a file in its own directory. */
function isGeneratedOutput({ words: [operator, path = ""], file }: StartCommand, daemon: DaemonLayout): boolean {
  if (operator !== ">") return false;
  return (
    path === fillNames("/var/log/{service}.log", daemon) || (isGeneratedFile(file, daemon) && !path.startsWith("/"))
  );
}

/** Formats a command, redacting words that could be passwords. */
export function showCommand(words: readonly string[]): string {
  const shown = words.map((word, index) => (index === 0 || words[0] === ">" ? word : showArgument(word)));
  return maskPasswords(shown.join(" "), "", () => "…")
    .replaceAll(unknownMarker, "…")
    .replaceAll(/\u2026(?: \u2026)+/g, "…");
}

/** Only flags and paths are shown. A short flag can have its value attached, as in `-pHunter2`. */
function showArgument(word: string): string {
  if (/^-[a-zA-Z](?=.*[\dA-Z])[\w-]{5,}$/.test(word)) return `${word.slice(0, 2)}…`;
  return /^-[\w-]+$|^\/[\w./-]+$/.test(word) ? word : "…";
}
