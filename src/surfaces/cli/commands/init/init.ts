// `mesosc init`: writes a commented starter cluster file.
import { basename } from "node:path";
import { attempt } from "../../../../compiler/emit/system.ts";
import { createFile } from "../../../../compiler/emit/whole-file.ts";
import { escapeControls } from "../../../../compiler/diagnostics/escape-controls.ts";
import { outputFile } from "../../project-bounds.ts";
import { withExamples, type CliCommand } from "../../command.ts";
import { UsageError, type ExitCode, type CliContext } from "../../../../compiler/cli-context.ts";
import { clientNamed, loadTargets, withClients } from "../../load-targets.ts";
import { scraperClient, starterEnsemble, starterFile, type StarterClient } from "./starter-file.ts";
import { repeatable, repeated, sharedFlag, single, type Flags } from "../../flags.ts";

export const init: CliCommand = {
  name: "init",
  summary: "Create a commented starter cluster file.",
  configure(command) {
    command
      .option("--nodes <nodes...>", "host names, addresses or patterns, such as 10.0.0.[1..6]")
      .addOption(repeatable("--for <client>", "the ZooKeeper client to configure"))
      .option("--production", "create an ensemble with installation, TLS, metrics and backups")
      .option("--clients <addresses...>", "the addresses or networks that the firewall admits (default: the nodes)")
      .option("--os <name>", "the hosts' operating system (default: debian12)")
      .addOption(sharedFlag("-o, --output <file>"))
      .addOption(sharedFlag("--targets <dir>"));
    withExamples(command, {
      "mesosc init": "print an example for six hosts",
      "mesosc init --nodes 10.0.0.[11..15] -o cluster.mesos": "create a file for five hosts",
      "mesosc init --nodes alpha beta gamma": "use host names",
      "mesosc init --clients 10.9.0.0/24": "let your network through the firewall",
      "mesosc init --production --clients 10.30.0.0/24": "print an ensemble for blank hosts",
      "mesosc init --for kafka": "print a ZooKeeper ensemble for Kafka",
      "mesosc init --for solr --for clickhouse": "print one ensemble for several clients",
      "mesosc init --for zookeeper": "print a ZooKeeper ensemble for any client",
    });
    withClients(command);
  },
  async run(cli, { flags }): Promise<ExitCode> {
    const nodes = flags["nodes"] === undefined ? undefined : repeated(flags, "nodes");
    const output = single(flags, "output");
    const file = output === "-" ? undefined : output;
    const name = file === undefined ? undefined : basename(file);
    const clients = await requestedClients(flags, cli);
    const os = await requestedOs(flags, cli);
    const admitted = flags["clients"] === undefined ? undefined : repeated(flags, "clients");
    const isProduction = flags["production"] === true;
    const options = { nodes, file: name, os, admitted };
    const { text, warnings } =
      clients.length === 0 ? starterFile(options) : starterEnsemble(clients, options, isProduction);
    const warningLines = warnings.map((warning) => `warning: ${warning}\n`).join("");
    if (file === undefined) {
      cli.stdout.write(text);
      cli.stderr.write(warningLines);
      return 0;
    }
    if (attempt(() => createFile(outputFile(file, cli.folder), text), "EEXIST") !== undefined) {
      throw new UsageError(`${escapeControls(file)} already exists`, "choose another name, or delete the file first");
    }
    const shown = escapeControls(file);
    const next = isProduction ? `mesosc certs ${shown} && mesosc apply ${shown}` : `mesosc compile ${shown} -o out/`;
    cli.stderr.write(`${warningLines}created ${shown}; review its name, hosts and clients, then run: ${next}\n`);
    return 0;
  },
};

async function requestedOs(flags: Flags, cli: CliContext): Promise<string | undefined> {
  const os = single(flags, "os");
  if (os === undefined) return undefined;
  const { platforms } = await loadTargets(flags, cli);
  if (platforms.has(os)) return os;
  throw new UsageError(
    `unknown operating system ${escapeControls(os)}`,
    `supported: ${[...platforms.keys()].join(", ")}`,
  );
}

/** Each `--for` can also be a comma-separated list. */
async function requestedClients(flags: Flags, cli: CliContext): Promise<readonly StarterClient[]> {
  const clients = new Map<string, StarterClient>();
  const names = repeated(flags, "for").flatMap((list) => list.split(/\s*,\s*/));
  if (flags["production"] === true) names.push(...(names.length === 0 ? ["zookeeper"] : []), scraperClient.name);
  for (const name of names) {
    const client = name === scraperClient.name ? scraperClient : await productNamed(name, flags, cli);
    clients.set(client.name, client);
  }
  return [...clients.values()];
}

function productNamed(name: string, flags: Flags, cli: CliContext): Promise<StarterClient> {
  const example = /^[a-z][\w-]*$/i.test(name) ? name : "NAME";
  const advice = `for any other client, use --for zookeeper, and add to the file: client ${example} at ADDRESSES { zk = main/${example} }`;
  return clientNamed(name, flags, cli, [scraperClient.name], advice);
}
