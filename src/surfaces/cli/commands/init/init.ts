// `mesosc init`: writes a commented starter cluster file.
import { basename, resolve } from "node:path";
import { attempt } from "../../../../compiler/emit/system.ts";
import { createFile } from "../../../../compiler/emit/whole-file.ts";
import { visible } from "../../../../compiler/diagnostics/visible.ts";
import { withExamples, type CliCommand } from "../../command.ts";
import { UsageError, type ExitCode, type Shell } from "../../shell.ts";
import { clientNamed, withClients } from "../../load-targets.ts";
import { scraperClient, starterEnsemble, starterFile, type StarterClient } from "./starter-file.ts";
import { repeatable, repeated, single, targetsFlag, type Flags } from "../../flags.ts";

export const init: CliCommand = {
  name: "init",
  summary: "Create a commented starter cluster file.",
  configure(command) {
    command
      .option("--nodes <nodes...>", "host names, addresses or patterns, such as 10.0.0.[1..6]")
      .addOption(repeatable("--for <client>", "create only a ZooKeeper ensemble, and declare this client"))
      .option("-o, --output <file>", "create this file instead of printing to standard output")
      .addOption(targetsFlag());
    withExamples(command, {
      "mesosc init": "print an example for six hosts",
      "mesosc init --nodes 10.0.0.[11..15] -o cluster.mesos": "create a file for five hosts",
      "mesosc init --nodes alpha beta gamma": "use host names",
      "mesosc init --for kafka": "print a ZooKeeper ensemble for Kafka",
      "mesosc init --for solr --for clickhouse": "print one ensemble for several clients",
      "mesosc init --for zookeeper": "print a ZooKeeper ensemble for any client",
    });
    withClients(command);
  },
  async run(shell, { flags }): Promise<ExitCode> {
    const nodes = Array.isArray(flags["nodes"]) ? flags["nodes"].map(String) : undefined;
    const output = single(flags, "output");
    const file = output === "-" ? undefined : output;
    const name = file === undefined ? undefined : basename(file);
    const clients = await requestedClients(flags, shell);
    const text = clients.length === 0 ? starterFile(nodes, name) : starterEnsemble(clients, nodes, name);
    if (file === undefined) {
      shell.results.write(text);
      return 0;
    }
    if (attempt(() => createFile(resolve(shell.folder, file), text), "EEXIST") !== undefined) {
      throw new UsageError(`${visible(file)} already exists`, "choose another name, or delete the file first");
    }
    shell.messages.write(`created ${visible(file)}; enter your hosts, then run: mesosc apply ${visible(file)}\n`);
    return 0;
  },
};

/** Each `--for` can also be a comma-separated list. */
async function requestedClients(flags: Flags, shell: Shell): Promise<readonly StarterClient[]> {
  const clients = new Map<string, StarterClient>();
  for (const name of repeated(flags, "for").flatMap((list) => list.split(/\s*,\s*/))) {
    const client = name === scraperClient.name ? scraperClient : await productNamed(name, flags, shell);
    clients.set(client.name, client);
  }
  return [...clients.values()];
}

function productNamed(name: string, flags: Flags, shell: Shell): Promise<StarterClient> {
  const example = /^[a-z][\w-]*$/i.test(name) ? name : "NAME";
  const advice = `for any other client, use --for zookeeper, and add to the file: client ${example} at ADDRESSES { zk = main/${example} }`;
  return clientNamed(name, flags, shell, [scraperClient.name], advice);
}
