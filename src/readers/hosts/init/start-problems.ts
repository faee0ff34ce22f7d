// Finds the mistakes in a unit's `ExecStart`: syntax that only a shell interprets, and a `Type` that doesn't fit the command.
import type { ImportIssue } from "../daemon-arguments.ts";

const shellOperator = /^(?:\d?>|&>|&$)/;

/** systemd passes redirections and `&` to the program, as arguments that have no meaning for a daemon. */
export function withoutShellSyntax(words: readonly string[]): readonly string[] {
  const at = words.findIndex((word) => shellOperator.test(word));
  return at < 0 ? words : words.slice(0, at);
}

/** A start script that returns while the daemon runs, unless another command follows it. */
const daemonizing = /(?:zkServer\.sh(?: --config \S+)? start|-server-start(?:\.sh)? -daemon)(?: (?!.*(?:;|&&))|$)/;
const backgroundJob = /sh -\w*c .*[^&]&\s*$/;
const foreground = /zkServer\.sh(?: --config \S+)? start-foreground/;

/** `last` returns the effective value of a directive. */
export function startProblems(
  words: readonly string[],
  last: (key: string) => string | undefined,
  file: string,
): readonly ImportIssue[] {
  const problems: ImportIssue[] = [];
  const add = (reason: string, help: string, isFatal: boolean): void => {
    problems.push({ names: ["ExecStart"], file, reason, mistake: { help, isFatal } });
  };
  const plainArguments = withoutShellSyntax(words);
  const command = plainArguments.join(" ");
  const type = last("Type") ?? "simple";
  const forks = daemonizing.test(command) || backgroundJob.test(command);
  const survives =
    /^(?:yes|true|on|1)$/.test(last("RemainAfterExit") ?? "") || /^(?:process|none)$/.test(last("KillMode") ?? "");
  if (forks && type !== "forking" && !survives) {
    const reason = `the command forks and exits, so with Type=${type}, systemd stops the daemon at once`;
    add(reason, "set `Type=forking`, or run the daemon in the foreground", true);
  }
  if (!forks && type === "forking" && foreground.test(command)) {
    const reason = "the command never exits, so with Type=forking, systemd stops the daemon when the start times out";
    add(reason, "set `Type=simple`", true);
  }
  if (plainArguments.length < words.length) {
    const reason = "ExecStart isn't run by a shell, so redirections and `&` become arguments of the command";
    add(reason, "remove them; `StandardOutput=` redirects the output", false);
  }
  return problems;
}
