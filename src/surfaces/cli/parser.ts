// Builds the commander parser: global help and the loaded commands.
import { Command, Help, type Option } from "commander";
import { version } from "../../support/version.ts";
import type { CliCommand } from "./command.ts";
import { sharedFlags } from "./flags.ts";
import type { ExitCode, CliContext } from "../../compiler/cli-context.ts";

const toolsHeading = "Set up your editor and shell, or get help:";

/** The headings of `mesosc --help`, each with its commands in the order in which they are listed. */
const commandGroups: Readonly<Record<string, readonly string[]>> = {
  "Write and compile a cluster file:": ["init", "check", "compile", "fmt", "import"],
  "Inspect the result:": ["why", "explain", "graph", "ports", "export", "client-config"],
  "Deploy:": ["certs", "plan", "preflight", "apply"],
  "Operate a running cluster:": ["status", "restart", "stop", "start", "backups", "restore"],
  [toolsHeading]: ["lsp", "completion"],
};

const position = ({ name }: CliCommand): number => Object.values(commandGroups).flat().indexOf(name);

const rank = ({ flags }: Option): number => Object.keys(sharedFlags).indexOf(flags);

/** `finish` receives the exit code of the command that ran. */
export function buildParser(loaded: readonly CliCommand[], cli: CliContext, finish: (code: ExitCode) => void): Command {
  const parser = new Command("mesosc")
    .description(
      "Compile a cluster file into configuration files and service definitions for every node of a ZooKeeper ensemble or Mesos cluster.",
    )
    .version(version, "-V, --version", "print the version")
    .helpOption("-h, --help", "print help")
    .commandsGroup(toolsHeading)
    .helpCommand("help [command]", "Print help for a command.")
    .configureHelp({
      subcommandTerm: (command) => command.name(),
      visibleOptions: (command) => new Help().visibleOptions(command).sort((a, b) => rank(a) - rank(b)),
    })
    .configureOutput({
      writeOut: (text) => cli.stdout.write(text),
      writeErr: (text) => cli.stderr.write(text),
      outputError: (text, write) => write(restyled(text)),
    })
    .addHelpText("after", "\nExit codes: 0 success, 1 errors or differences found, 2 usage or I/O error.")
    // In `mesosc explain marathon --version 1.5.0`, --version belongs to the command.
    .enablePositionalOptions()
    .exitOverride();
  for (const each of loaded.toSorted((a, b) => position(a) - position(b))) {
    const command = parser.command(each.name, { hidden: each.hidden === true }).description(each.summary);
    command.helpGroup(headingOf(each));
    each.configure(command);
    command.action(async () => {
      finish(await each.run(cli, { operands: command.args, flags: command.opts(), words: parser.args }));
    });
  }
  return parser;
}

function headingOf({ name }: CliCommand): string {
  return Object.entries(commandGroups).find(([, names]) => names.includes(name))?.[0] ?? "Other commands:";
}

/** Reformats commander's errors like ours: `mesosc: unknown option '--strct'`, with the suggestion on the next line. */
function restyled(text: string): string {
  return text
    .replace(/^error: /, "mesosc: ")
    .replace(/\n\((Did you mean .*\?)\)/s, (_, guess: string) => `\n  ${guess.replace("Did", "did")}`);
}
