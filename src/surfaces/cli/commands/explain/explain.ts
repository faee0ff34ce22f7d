// `mesosc explain`: prints documentation for a diagnostic code, a daemon's option or a log message.
//
// `answerFor` decides what the words name, and each kind of answer has its own file:
//
//     quorum-wrong             a diagnostic code   code-page.ts, and occurrences.ts if a file is given too
//     maxClientCnxns           a daemon's option   option-page.ts
//     resync                   mesosc's own word   word-page.ts
//     "myid file is missing"   a log line          log-messages.ts finds the known message, and message-page.ts prints its cause
//
// An `Answer` can be printed as text or as JSON. A target is mesosc's data on one daemon.
import { possibleCauses } from "../../../../operations/logs/known-messages.ts";
import { describeOption } from "../../../explain/describe-option.ts";
import { Option } from "commander";
import { codes } from "../../../explain/codes.generated.ts";
import { escapeControls } from "../../../../compiler/diagnostics/escape-controls.ts";
import { errnoOf } from "../../../../compiler/emit/system.ts";
import { analyzeFile } from "../../analyze-files.ts";
import { onlyClusterFile } from "../../input-files.ts";
import { codeJson, codePage, listOfCodes, outputProblems, type PageCode } from "./code-page.ts";
import { withExamples, type CliCommand } from "../../command.ts";
import {
  findMentions,
  findOptions,
  findOwners,
  findTargets,
  findVariables,
  requestedVersion,
  unknownOption,
  type FoundOption,
} from "../../daemon-lookup.ts";
import { describeValues } from "./line-values.ts";
import type { Cluster } from "../../../../compiler/model/cluster.ts";
import { messageJson, messagePage } from "./message-page.ts";
import { printOccurrences } from "./occurrences.ts";
import { optionList, optionPage } from "./option-page.ts";
import { loadTargets } from "../../load-targets.ts";
import { messagesLike, messagesOf, preferring } from "./log-messages.ts";
import { UsageError, unknownName, type ExitCode, type CliContext } from "../../../../compiler/cli-context.ts";
import { alignColumns } from "../../../../compiler/text/columns.ts";
import { wordDocs, wordPage, type WordDocs } from "./word-page.ts";
import { formatFlag, single, withClusterFlags, type Flags } from "../../flags.ts";
import type { ClientFacts, DaemonTarget, Targets } from "../../../../compiler/targets/target.ts";
import type { Version } from "../../../../compiler/catalog/version.ts";
import { readOptionOrVariable } from "../../../../readers/records/setting-name.ts";
import { isFeature, levelNames } from "../../../../compiler/link/values/language-settings.ts";
import { describeDefault } from "../../../explain/defaults.ts";

export const explain: CliCommand = {
  name: "explain",
  summary: "Explain a diagnostic code, a daemon's option or a log message.",
  configure(command) {
    command
      .argument("[name]", "diagnostic code (quorum-wrong), daemon (mesos-master), option or log message")
      .argument("[option]", "option of the daemon, or the file that a code or a message concerns")
      // Accepts an unquoted log line.
      .allowExcessArguments()
      .addOption(new Option("--version <version>", "show only this version of the daemon"))
      .addOption(new Option("--full", "print complete cluster files in the examples of a code"))
      .addOption(formatFlag("text", "json"));
    withClusterFlags(command);
    withExamples(command, {
      "mesosc explain quorum-wrong": "explain a diagnostic code",
      "mesosc explain logs-unpruned cluster.mesos": "also show where a file has it, and what to do there",
      "mesosc explain": "list all codes",
      "mesosc explain mesos-master quorum": "describe an option of a daemon",
      "mesosc explain marathon --version 1.5.0": "list the options of one version",
      "mesosc explain resync": "recover one server's data; see also backup and restore",
      'mesosc explain "Failed to perform fetch within 1mins"': "find the cause of an error message",
    });
  },
  async run(cli, { operands, flags }): Promise<ExitCode> {
    const format = single(flags, "format") === "json" ? "json" : "text";
    const answer = await answerFor(operands, flags, cli);
    cli.stdout.write(format === "json" ? `${JSON.stringify(answer.json(), null, 2)}\n` : answer.text());
    return 0;
  },
};

interface Answer {
  text(): string;
  json(): unknown;
}

async function answerFor(words: readonly string[], flags: Flags, cli: CliContext): Promise<Answer> {
  const [first, second] = words;
  if (first === undefined) return allCodes(cli);
  const version = single(flags, "version");
  const code = version === undefined ? codeNamed(first) : undefined;
  if (code !== undefined) return codeAnswer(code, words.slice(1), flags, cli);
  const context = { targets: await loadTargets(flags, cli), version, flags, cli };
  // A log line can be followed by the cluster file that it concerns.
  if (words.length === 2 && /\s/.test(first) && second?.endsWith(".mesos") === true)
    return answerForName(first, { ...context, file: second });
  if (second === undefined || words.length > 2) return answerForName(words.join(" "), context);
  return answerForPair(first, second, context);
}

/** The context of a lookup. */
interface LookupContext {
  readonly targets: Targets;
  readonly version: string | undefined;
  readonly flags: Flags;
  readonly cli: CliContext;
  readonly file?: string;
}

/** Two words are either a daemon and its option, or an unquoted name or log message. */
async function answerForPair(owner: string, option: string, context: LookupContext): Promise<Answer> {
  const { targets, version, cli } = context;
  const owners = findOwners(owner, targets.daemons);
  const found = owners.flatMap((target) => findOptions(option, target));
  if (found.length > 0) return pages(found, version, cli);
  if (owners.length > 0) {
    const word = wordDocs(option, targets);
    if (word === undefined) throw unknownOption(option, owners, targets.daemons);
    return wordAnswer(word, cli);
  }
  const joined = `${owner} ${option}`;
  const isName = readOptionOrVariable(joined).kind === "variable" || wordDocs(joined, targets) !== undefined;
  const answer = await (isName ? answerForName(joined, context) : messageAnswer(joined, context));
  if (answer !== undefined) return answer;
  throw unknown("daemon", owner, targets.daemons.keys());
}

async function answerForName(name: string, context: LookupContext): Promise<Answer> {
  const { targets, version, cli } = context;
  const { daemons, clients } = targets;
  const named = findTargets(name, daemons);
  if (named.length > 0) return lists(named, version, cli);
  const setting = readOptionOrVariable(name);
  const word = wordDocs(setting.kind === "variable" ? "environment" : name, targets);
  const find = setting.kind === "variable" ? findVariables : findOptions;
  const found = [...daemons.values()].flatMap((target) => find(setting.name, target));
  // A version selects the daemon's option rather than the feature with the same name.
  const isOfVersion =
    version !== undefined && found.some(({ target }) => target.releases.some((each) => each.startsWith(version)));
  // Language keywords take precedence over options with the same name: `cluster`, `masters`, and the setting `user`.
  const isKeyword = word?.kind === "declaration" || levelNames.includes(name) || (isFeature(name) && !isOfVersion);
  if (isKeyword && word !== undefined) {
    // If a daemon has an option with this name, the JSON always includes `options`.
    const options = found.map((each) => ({ program: each.target.name, ...described(each, undefined) }));
    return { ...wordAnswer(word, cli), json: () => (options.length === 0 ? word : { ...word, options }) };
  }
  const [first] = found;
  // Daemons that use the same library share its environment variables.
  if (first !== undefined && found.every(({ facts }) => facts === first.facts)) return pages([first], version, cli);
  if (found.length > 1) return choice(`${found.length} daemons have ${escapeControls(setting.name)}`, found);
  if (word !== undefined) return wordAnswer(word, cli);
  const client = clients.get(name);
  if (client !== undefined) return { text: () => clientPage(client), json: () => ({ client: client.name }) };
  const message = await messageAnswer(name, context);
  if (message !== undefined) return message;
  if (/\s/.test(name)) {
    const titles = [...daemons.values()].filter(({ messages }) => messages.length > 0).map(({ title }) => title);
    const help = `mesosc can explain log messages from ${titles.join(", ")}, and ZooKeeper's clients`;
    throw new UsageError(`unknown message "${escapeControls(name)}"`, help);
  }
  // A qualified name, as in a cluster file or a plan: `ensemble.tickTime`, `chronos.user`.
  const [, owner = "", own = ""] = /^([\w-]+)\.(.+)$/.exec(name) ?? [];
  const qualified = findOwners(owner, daemons).flatMap((target) => findOptions(own, target));
  if (qualified.length > 0) return pages(qualified, version, cli);
  // A part of an option: `resources.cpus`, `attributes.rack`.
  const parents = [...daemons.values()].flatMap((target) => findOptions(owner, target));
  const withParts = parents.filter(({ facts }) => facts.type === "resources" || facts.type === "attributes");
  if (withParts.length > 0) return pages(withParts, version, cli);
  const mentions = [...daemons.values()].flatMap((target) => findMentions(name, target));
  if (mentions.length === 1) return pages(mentions, version, cli);
  if (mentions.length > 1) return choice(`${mentions.length} options mention ${escapeControls(name)}`, mentions);
  const codeNames = [...codes.keys(), ...outputProblems.map(({ code }) => code)];
  const options = [...daemons.values()].flatMap(({ optionNames }) => optionNames);
  throw unknown("code, daemon or option", name, [...codeNames, ...daemons.keys(), ...clients.keys(), ...options]);
}

function unknown(what: string, name: string, known: Iterable<string>): UsageError {
  return unknownName(`unknown ${what} ${escapeControls(name)}`, name, known, "`mesosc explain` lists all codes");
}

function wordAnswer(word: WordDocs, { stdout }: CliContext): Answer {
  return { text: () => wordPage(word, stdout.palette), json: () => word };
}

async function messageAnswer(line: string, context: LookupContext): Promise<Answer | undefined> {
  const found = messagesLike(line, context.targets.daemons.values(), context.targets.clients.values());
  if (found.length === 0) return undefined;
  const cluster = await findLocalCluster(context);
  const inUse = new Set(cluster?.roles.map(({ target }) => target.name));
  const messages = preferring(inUse, found)
    .slice(0, maxMessages)
    .flatMap(({ daemon, facts }) => possibleCauses(facts).map((each) => ({ daemon, facts: each })));
  return {
    text: () => messagePage(messages, context.cli.stdout.palette) + describeValues(line, cluster),
    json: () => ({ messages: messages.map(messageJson) }),
  };
}

/** The cluster in the given file, or else in the only cluster file of the current directory. */
async function findLocalCluster({ cli, flags, file }: LookupContext): Promise<Cluster | undefined> {
  if (file !== undefined) return (await analyzeFile(cli, file, flags)).cluster;
  try {
    return (await analyzeFile(cli, onlyClusterFile(cli.folder), flags)).cluster;
  } catch (error) {
    if (error instanceof UsageError || errnoOf(error) !== undefined) return undefined;
    throw error;
  }
}

/** The only data that mesosc has about a client is how it connects to ZooKeeper. */
function clientPage({ name }: ClientFacts): string {
  return `${name}: ZooKeeper client

client ${name} at 10.30.0.0/24
    declares it in a cluster file; see \`mesosc explain client\`
mesosc init --for ${name}
    writes a cluster file with an ensemble for it
mesosc client-config cluster.mesos --for ${name}
    prints its connection settings
`;
}

const maxMessages = 8;

async function codeAnswer(code: PageCode, paths: readonly string[], flags: Flags, cli: CliContext): Promise<Answer> {
  const { daemons, clients } = await loadTargets(flags, cli);
  const messages = messagesOf(code.code, daemons.values(), clients.values());
  const full = flags["full"] === true;
  const occurrences = paths.length === 0 ? "" : `\n${await printOccurrences(code.code, paths, flags, cli)}`;
  return {
    text: () => codePage(code, messages, cli.stdout.palette, { full }) + occurrences,
    json: () => codeJson(code, messages),
  };
}

function codeNamed(name: string): PageCode | undefined {
  // Accepts a code as `check` prints it: `error[quorum-wrong]:`.
  const wanted = name.replace(/^(?:error|warning|notice|information)?\[(.*)\]:?$/, "$1");
  return codes.get(wanted) ?? outputProblems.find(({ code }) => code === wanted);
}

function allCodes(cli: CliContext): Answer {
  const all = [...codes.values(), ...outputProblems];
  return {
    text: () => listOfCodes(all, cli.stdout.palette),
    json: () => ({
      codes: all.map(({ code, severity, title }) => ({ code, severity, title })),
    }),
  };
}

function lists(targets: readonly DaemonTarget[], version: string | undefined, cli: CliContext): Answer {
  const all = targets.map((target) => ({ target, release: requestedVersion(version, target, cli) }));
  return {
    text: () => all.map(({ target, release }) => optionList(target, release, cli.stdout.palette)).join("\n"),
    json: () => ({
      programs: all.map(({ target, release }) => ({
        program: target.name,
        release: release ?? null,
        options: [...target.options.values()]
          .map((facts) => described({ target, facts }, release))
          .filter(({ releases }) => releases.length > 0),
      })),
    }),
  };
}

function pages(found: readonly FoundOption[], version: string | undefined, cli: CliContext): Answer {
  const all = found.map((each) => ({ ...each, release: requestedVersion(version, each.target, cli) }));
  return {
    text: () =>
      all.map(({ target, facts, release }) => optionPage(target, facts, release, cli.stdout.palette)).join("\n"),
    json: () => ({ options: all.map((each) => ({ program: each.target.name, ...described(each, each.release) })) }),
  };
}

function described({ target, facts }: FoundOption, version: Version | undefined) {
  const versions = version === undefined ? target.releases : [version];
  return {
    ...describeOption(facts, target.options, versions),
    filledIn: describeDefault(target, facts.name, version) ?? null,
  };
}

/** Lists the commands that explain each of the options. */
function choice(heading: string, found: readonly FoundOption[]): Answer {
  const rows = found.map(({ target, facts }) => [`  mesosc explain ${target.name} ${facts.name}`, facts.summary ?? ""]);
  return {
    text: () => `${heading}:\n\n${alignColumns(rows).join("\n")}\n`,
    json: () => ({ options: found.map((each) => ({ program: each.target.name, ...described(each, undefined) })) }),
  };
}
