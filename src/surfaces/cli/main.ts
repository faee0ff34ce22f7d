// Runs the command named on the command line and turns its outcome into an exit code.
//
// For `mesosc check zoo.cfg`:
//
//     mesosc.ts               builds the `CliContext` from Node's streams and environment
//     this file               loads only commands/check.ts, which commands.generated.ts lists
//     parser.ts               parses the words into a `Call`, with the operand "zoo.cfg"
//     check-operands.ts       finds that it isn't a cluster file, which analyze-files.ts would read
//     check-daemon-files.ts   checks it, and daemon-files-summary.ts words the result: "checked 1 ZooKeeper server"
//
// A command does its input and output through the `CliContext`. It returns its exit code, or throws `UsageError`, which is
// printed here and exits with 2.
import { CommanderError } from "commander";
import { nearest } from "../../compiler/diagnostics/nearest.ts";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { didYouMean } from "../../compiler/diagnostics/wording.ts";
import { OutputError, printProblems } from "../../compiler/emit/problem.ts";
import { errnoOf, pathOf } from "../../compiler/emit/system.ts";
import { version } from "../../support/version.ts";
import type { CliCommand } from "./command.ts";
import { commands } from "./commands.generated.ts";
import { buildParser } from "./parser.ts";
import { UsageError, type ExitCode, type CliContext } from "../../compiler/cli-context.ts";

/** Runs mesosc with these arguments. Never throws. */
export async function main(words: readonly string[], cli: CliContext): Promise<ExitCode> {
  try {
    return await dispatch(words, cli);
  } catch (error) {
    return report(error, cli);
  }
}

async function dispatch(words: readonly string[], cli: CliContext): Promise<ExitCode> {
  const [first] = words;
  if (first === "--version" || first === "-V") return parse(words, cli, []);
  if (first !== undefined && !first.startsWith("-") && first !== "help") {
    const load = commands.get(first);
    if (load === undefined) {
      const suggestion = Object.hasOwn(commandAliases, first) ? commandAliases[first] : nearest(first, commands.keys());
      const help = didYouMean(suggestion, "`mesosc --help` lists all commands");
      throw new UsageError(`unknown command ${escapeControls(first)}`, help);
    }
    return parse(words, cli, [await load()]);
  }
  return parse(
    words.length === 0 ? ["--help"] : words,
    cli,
    await Promise.all([...commands.values()].map((load) => load())),
  );
}

async function parse(words: readonly string[], cli: CliContext, loaded: readonly CliCommand[]): Promise<ExitCode> {
  let exitCode: ExitCode = 0;
  const parser = buildParser(loaded, cli, (code) => (exitCode = code));
  // A log line can start like a flag: `explain "--work_dir needed for …"`.
  const isExplain = words[0] === "explain" && !words.includes("--");
  const lines = words.filter((word) => isExplain && /^--?\w[^=]* /.test(word));
  const others = words.filter((word) => !lines.includes(word));
  await parser.parseAsync(lines.length === 0 ? words : [...others, "--", ...lines], { from: "user" });
  return exitCode;
}

/** Equivalent commands of other tools, used for suggestions. */
const commandAliases: Readonly<Record<string, string>> = {
  validate: "check",
  lint: "check",
  test: "check",
  diff: "plan",
  deploy: "apply",
  rollout: "apply",
  build: "compile",
  generate: "compile",
  new: "init",
  adopt: "import",
  format: "fmt",
  install: "explain install",
  upgrade: "explain install",
  reboot: "restart --reboot",
  patch: "restart --run COMMAND",
  drain: "stop NODE",
};

function report(error: unknown, { stderr, environment }: CliContext): ExitCode {
  // Commander has already printed its message.
  if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : 2;
  if (error instanceof UsageError) {
    stderr.write(
      `mesosc: ${error.message}\n${error.help === undefined ? "" : `  ${error.help.replaceAll("\n", "\n  ")}\n`}`,
    );
    return 2;
  }
  if (error instanceof OutputError) {
    stderr.write(printProblems([error.problem], stderr.palette));
    return 2;
  }
  if (errnoOf(error) !== undefined) {
    const path = pathOf(error);
    const { message } = error as Error;
    // `no such file or directory` from Node's `ENOENT: no such file or directory, open 'x'`.
    const reason = /^E\w+: (.+?), /.exec(message)?.[1] ?? message;
    stderr.write(`mesosc: ${path === undefined ? "" : `${escapeControls(path)}: `}${reason}\n`);
    return 2;
  }
  const debug = environment["MESOSC_DEBUG"] !== undefined && error instanceof Error;
  stderr.write(
    `mesosc: internal error: ${escapeControls(error instanceof Error ? error.message : String(error))}\n` +
      `  This is a bug in mesosc ${version}. Please report it with the command you ran,\n` +
      `  the cluster file if you can share it, and the output with MESOSC_DEBUG=1.\n${debug ? `${error.stack ?? ""}\n` : ""}`,
  );
  return 2;
}
