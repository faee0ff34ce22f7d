// `mesosc complete-words`: prints the candidates for the last word of a command line. The completion scripts call it.
import type { Command, Option } from "commander";
import { knownCodes } from "../../../compiler/codes.generated.ts";
import { requiredCertificates } from "../../../compiler/model/tls/certificates.ts";
import type { Cluster } from "../../../compiler/model/cluster.ts";
import { linkedBuiltinTargets } from "../../../compiler/workspace/workspace.ts";
import { analyzeFiles } from "../analyze-files.ts";
import { outputProblems } from "./explain/code-page.ts";
import type { CliCommand } from "../command.ts";
import { onlyClusterFile } from "../input-files.ts";
import { buildParser } from "../parser.ts";
import type { ExitCode, CliContext } from "../../../compiler/cli-context.ts";

/** Words and their descriptions. Shells complete `:files` and `:folders` themselves. */
type Candidates = readonly (readonly [word: string, description: string])[];

export const completeWords: CliCommand = {
  name: "complete-words",
  summary: "Print completions for the last word of a command line.",
  hidden: true,
  configure: (command) => command.argument("[words...]", "the command line after `-- mesosc`"),
  async run(cli, { operands }): Promise<ExitCode> {
    const current = operands.at(-1) ?? "";
    for (const [word, description] of await candidatesFor(operands.slice(0, -1), current, cli)) {
      if (!word.startsWith(current) && !word.startsWith(":")) continue;
      cli.stdout.write(description === "" ? `${word}\n` : `${word}\t${description}\n`);
    }
    return 0;
  },
};

async function candidatesFor(
  [name, ...words]: readonly string[],
  current: string,
  cli: CliContext,
): Promise<Candidates> {
  // The command list includes this module, so a static import would be circular.
  const { commands } = await import("../commands.generated.ts");
  const parser = buildParser(await Promise.all([...commands.values()].map((load) => load())), cli, () => undefined);
  const command = name === undefined ? parser : parser.commands.find((each) => each.name() === name);
  const help = parser.createHelp();
  const valueOf = (word = "") =>
    command?.options.find((option) => option.required && [option.short, option.long].includes(word));
  const option = valueOf(words.at(-1));
  if (option !== undefined) return optionValues(option, words, cli);
  if (command !== undefined && current.startsWith("-")) {
    return help
      .visibleOptions(command)
      .flatMap(({ short, long, description }) =>
        [short, long].flatMap((flag) => (flag === undefined ? [] : [[flag, description] as const])),
      );
  }
  const lastFlag = words.findLast((word) => word.startsWith("-"));
  const list = command?.options.find(({ variadic, long }) => variadic && long === lastFlag);
  if (list !== undefined) return optionValues(list, words, cli);
  const taken = words.filter((word, index) => !word.startsWith("-") && valueOf(words[index - 1]) === undefined);
  if (name === undefined || (name === "help" && taken.length === 0)) {
    return help.visibleCommands(parser).map((each) => [each.name(), each.description()]);
  }
  return operandValues(command, taken, cli);
}

async function optionValues(
  { argChoices, long, flags }: Option,
  words: readonly string[],
  cli: CliContext,
): Promise<Candidates> {
  if (argChoices !== undefined) return named(argChoices);
  if (long === "--for") return named(linkedBuiltinTargets().clients.keys());
  // Not for `--confirm`, whose name the operator has to type.
  if (long === "--ensemble") return named((await clusterIn(words, cli))?.ensembles.map(({ name }) => name) ?? []);
  if (long === "--renew" || long === "--pkcs12") {
    const cluster = await clusterIn(words, cli);
    const all = cluster === undefined ? [] : requiredCertificates(cluster);
    return named(all.filter(({ kind }) => long === "--renew" || kind === "client").map(({ name }) => name));
  }
  if (long === "--node" || flags.includes("<node>")) return named(await nodeNames(words, cli));
  // `compile -o` takes a directory, or the file of a snapshot.
  if (flags.includes("<path>"))
    return named([words.some((word) => /^(?:--format=)?snapshot$/.test(word)) ? ":files" : ":folders"]);
  return named(flags.includes("<dir>") ? [":folders"] : flags.includes("<file") ? [":files"] : []);
}

async function operandValues(
  command: Command | undefined,
  taken: readonly string[],
  cli: CliContext,
): Promise<Candidates> {
  const operands = command?.registeredArguments ?? [];
  const operand = operands[taken.length] ?? operands.findLast(({ variadic }) => variadic);
  const { daemons } = linkedBuiltinTargets();
  if (operand?.argChoices !== undefined) return named(operand.argChoices);
  switch (operand?.name()) {
    case undefined:
      return [];
    case "name":
      return named([...knownCodes.keys(), ...outputProblems.map(({ code }) => code), ...daemons.keys()]);
    case "option":
      return named(daemons.get(taken[0] ?? "")?.optionNames ?? []);
    case "names":
    case "node:path":
      return named(await nodeNames(taken, cli));
    default:
      return named([":files"]);
  }
}

async function nodeNames(words: readonly string[], cli: CliContext): Promise<readonly string[]> {
  return (await clusterIn(words, cli))?.nodes.map(({ name }) => name) ?? [];
}

/** The cluster of the named cluster file, or of the only one in the directory. */
async function clusterIn(words: readonly string[], cli: CliContext): Promise<Cluster | undefined> {
  const file = words.find((word) => word.endsWith(".mesos")) ?? onlyClusterFile(cli.folder);
  const [analysis] = await analyzeFiles(cli, [file], {});
  return analysis?.cluster;
}

function named(words: Iterable<string>): Candidates {
  return [...new Set(words)].map((word) => [word, ""]);
}
