// `mesosc client-config`: prints the settings that Kafka, Solr and other clients need to connect to an ensemble.
//
// With the client `kafka` with `zk = main/kafka` and `user = kafka`, `--for kafka` prints
// `zookeeper.connect=192.0.2.1:2181,…/kafka` and a JAAS file. client-notes.ts adds what else to do, on standard error, and
// client-acls.ts handles `--acls`. A product is a kind of client, from targets/clients. A declared client is one that the cluster
// file has, and `--for` accepts the name of either.
import { statSync } from "node:fs";
import { posix, resolve } from "node:path";
import { scraper } from "../../../../compiler/link/clients/clients.ts";
import { clusterFilesIn } from "../../../../compiler/workspace/cluster-files.ts";
import { realDisk } from "../../../../compiler/workspace/real-disk.ts";
import { escapeControls } from "../../../../compiler/diagnostics/escape-controls.ts";
import { formatList } from "../../../../compiler/diagnostics/wording.ts";
import { connectionSettings } from "../../../../operations/clients/connection-settings.ts";
import { ensembleAccess, toAccessRequest } from "../../../../compiler/model/clients/client-access.ts";
import type { Client } from "../../../../compiler/model/clients/client.ts";
import type { CheckedCluster, Ensemble } from "../../../../compiler/model/cluster.ts";
import type { ClientFacts } from "../../../../compiler/targets/target.ts";
import type { Source } from "../../../../compiler/text/source.ts";
import { alertRules } from "../../../../operations/status/monitoring/alert-rules.ts";
import { scrapeConfig } from "../../../../operations/status/monitoring/scrape-config.ts";
import { analyzeFile } from "../../analyze-files.ts";
import { printDiagnostics } from "../../../../compiler/output/print-diagnostics.ts";
import { clientNamed, withClients } from "../../load-targets.ts";
import { clusterFileHelp, onlyClusterFile } from "../../input-files.ts";
import { withExamples, type CliCommand } from "../../command.ts";
import { printAcls, rejectWithAcls } from "./client-acls.ts";
import { clientNotes } from "./client-notes.ts";
import { unknownName, UsageError, type ExitCode, type CliContext } from "../../../../compiler/cli-context.ts";
import { single, withClusterFlags, type Flags } from "../../flags.ts";

export const clientConfig: CliCommand = {
  name: "client-config",
  summary: "Print connection settings for ZooKeeper clients such as Kafka.",
  configure(command) {
    command
      .argument("[file]", clusterFileHelp)
      .argument("[ensemble]", "ensemble and optional chroot path, such as main/kafka; main/ selects the root")
      .option("--for <client>", "the ZooKeeper client to configure")
      .option("--part <file>", "print only the settings for this file, such as login.conf")
      .option("--tls", "use the ensemble's TLS port (the default with `tls = true`, or without a plaintext port)")
      .option("--acls", "print the zkCli.sh commands that confine each declared client to its path")
      .option("--alerts", "for Prometheus: print alert rules instead of scrape targets");
    withClusterFlags(command);
    withExamples(command, {
      "mesosc client-config cluster.mesos --for kafka": "print Kafka's settings",
      "mesosc client-config cluster.mesos main/search --for solr": "use the path /search in the ensemble main",
      "mesosc client-config main/ --for kafka": "use the root, for brokers that run without a chroot path",
      "mesosc client-config cluster.mesos --for plain": "print only the connection string",
      "mesosc client-config cluster.mesos --acls": "print the ACL commands for all declared clients",
      "mesosc client-config cluster.mesos --for prometheus": "print the Prometheus scrape configuration",
      "mesosc client-config cluster.mesos --for prometheus --alerts": "print the Prometheus alert rules",
    });
    withClients(command);
  },
  async run(cli, { operands, flags }): Promise<ExitCode> {
    const [file = onlyClusterFile(cli.folder), ensembleOperand] = omitsFile(operands, cli.folder)
      ? [undefined, ...operands]
      : operands;
    const clientName = single(flags, "for");
    if (flags["acls"] === true) rejectWithAcls(flags, ensembleOperand);
    else if (clientName === undefined) {
      const help = flags["alerts"] === true ? `use --for ${scraper}` : "use --for kafka, for example";
      throw new UsageError("client-config: missing --for", help);
    }
    const analysis = await analyzeFile(cli, file, flags, { acceptsAssumptions: true });
    const { checked: cluster } = analysis;
    if (cluster === undefined) {
      printDiagnostics(cli, analysis);
      // An unknown name is a usage error, which takes precedence.
      if (clientName !== undefined && clientName !== scraper && !mayDeclare(analysis.sources, clientName))
        await clientNamed(clientName, flags, cli);
      return 1;
    }
    if (clientName === undefined) return printAcls(cli, cluster, ensembleNamed(ensembleOperand, cluster));
    const declared = clientName === scraper ? undefined : declaredClient(clientName, cluster, ensembleOperand);
    if (clientName === scraper || (declared !== undefined && onlyScrapes(declared)))
      return printPrometheusConfig(cli, cluster, ensembleOperand, flags);
    if (flags["alerts"] === true) throw new UsageError("--alerts applies only to Prometheus", `use --for ${scraper}`);
    if (declared !== undefined && declared.zk === undefined && ensembleOperand === undefined)
      throw new UsageError(
        `client ${declared.name} has no ZooKeeper settings, because it doesn't set \`zk\``,
        "`mesosc ports` lists the ports that it uses",
      );
    const names = cluster.clients.map(({ name }) => name);
    const product =
      declared?.product ?? (await clientNamed(declared === undefined ? clientName : "plain", flags, cli, names));
    printSettings(cli, cluster, { product, declared, ensembleOperand }, flags);
    return 0;
  },
};

function printPrometheusConfig(
  cli: CliContext,
  cluster: CheckedCluster,
  ensembleOperand: string | undefined,
  flags: Flags,
): ExitCode {
  if (ensembleOperand !== undefined)
    throw new UsageError(`--for ${scraper} applies to the whole cluster`, "remove the ensemble argument");
  if (flags["part"] !== undefined) throw new UsageError("--part applies only to ZooKeeper clients", "remove --part");
  cli.stdout.write(flags["alerts"] === true ? alertRules(cluster) : scrapeConfig(cluster));
  return 0;
}

/** Searches the text, because a syntax error can hide a declaration. */
function mayDeclare(sources: readonly Source[], name: string): boolean {
  return sources.some(({ text }) => /\bclient\s/.test(text) && text.includes(name));
}

interface Selection {
  readonly product: ClientFacts;
  readonly declared: Client | undefined;
  readonly ensembleOperand: string | undefined;
}

/** The operand and `--tls` override the client's declaration. */
function printSettings(cli: CliContext, cluster: CheckedCluster, selection: Selection, flags: Flags): void {
  const { product, declared, ensembleOperand } = selection;
  const [name = "", ...segments] = ensembleOperand?.split("/") ?? [];
  const ensemble = ensembleNamed(name === "" ? declared?.zk?.ensemble : name, cluster);
  const chosenPath = segments.length === 0 ? declared?.zk?.path : pathOf(segments, ensemble, product);
  const path = chosenPath ?? product.path ?? "";
  const request = declared === undefined ? { product } : toAccessRequest(declared);
  const access = ensembleAccess(ensemble, cluster, flags["tls"] === true ? { ...request, tls: true } : request);
  if (access.withoutPort.length > 0) {
    const [kind, option] = access.tls ? ["TLS", "secureClientPort"] : ["plaintext", "clientPort"];
    throw new UsageError(`not every server of ensemble ${ensemble.name} has a ${kind} port`, `set ${option}`);
  }
  const settings = connectionSettings(product, access, path, declared);
  const part = single(flags, "part");
  const whole = declared === undefined ? commentOutOtherParts(settings, product) : settings;
  cli.stdout.write(part === undefined ? whole : selectPart(settings, part));
  const notes = chosenPath === undefined && path !== "" ? [defaultPathNote(product, ensemble)] : [];
  // A JAAS file can't contain `#` comments, so the notes must not appear to be part of it.
  if (access.login !== undefined && settings.includes("\n\n")) cli.stderr.write("\n");
  // Notes are formatted as comments, because users copy them from the terminal along with the settings.
  for (const note of [...notes, ...clientNotes(product, access, { settings, path }, declared, cluster, cli.folder)])
    cli.stderr.write(`# ${escapeControls(note)}\n`);
}

/** The client with this name or, unless the command names an ensemble, the only client of this product. */
function declaredClient(
  name: string,
  { clients }: CheckedCluster,
  ensembleOperand: string | undefined,
): Client | undefined {
  const named = clients.find((client) => client.name === name);
  if (named !== undefined || ensembleOperand !== undefined) return named;
  const found = clients.filter(({ product }) => product?.name === name);
  if (found.length <= 1) return found[0];
  const names = formatList(found.map((client) => client.name));
  throw new UsageError(`--for: the cluster has ${found.length} ${name} clients`, `specify one of them: ${names}`);
}

function onlyScrapes({ zk, uses }: Client): boolean {
  return zk === undefined && uses.some(({ access }) => access === "metrics");
}

/** Whether the only operand names the ensemble, so that the cluster file defaults to the one in the directory. */
function omitsFile(operands: readonly string[], folder: string): boolean {
  const [only] = operands;
  if (only === undefined || operands.length > 1 || only === "-" || only.endsWith(".mesos")) return false;
  const isFile = statSync(resolve(folder, only), { throwIfNoEntry: false })?.isDirectory() === false;
  return !isFile && clusterFilesIn(realDisk, folder).length > 0;
}

/** A client can't find its data under a different path, and the cluster file doesn't record the path in use. */
function defaultPathNote({ title, needsPath }: ClientFacts, { name }: Ensemble): string {
  const root = needsPath === true ? "" : `, or ${name}/ for the root`;
  return `if ${title} is already running, keep its current path: add ${name}/PATH to this command${root}`;
}

/** Defaults to the only ensemble. An alias is selected only by name. */
function ensembleNamed(name: string | undefined, { ensembles, name: cluster }: CheckedCluster): Ensemble {
  const originals = ensembles.filter(({ aliasOf }) => aliasOf === undefined);
  const found = name === undefined ? originals : ensembles.filter((each) => each.name === name);
  const [only] = found;
  if (only !== undefined && found.length === 1) return only;
  const names = ensembles.map((each) => each.name);
  if (names.length === 0) throw new UsageError(`cluster ${cluster} has no ensemble`);
  if (name === undefined) {
    throw new UsageError(
      `cluster ${cluster} has ${names.length} ensembles`,
      `specify one of them: ${formatList(names)}`,
    );
  }
  const problem = `cluster ${cluster} has no ensemble ${escapeControls(name)}`;
  throw unknownName(problem, name, names, `its ensembles are ${formatList(names)}`);
}

/** Joins the segments after the ensemble name: `/kafka` for `main/kafka` and `main/kafka/`. Empty for the root. */
function pathOf(segments: readonly string[], { name }: Ensemble, client: ClientFacts): string {
  const path = `/${segments.join("/")}`.replace(/\/$/, "");
  if (path === "" && client.needsPath === true) {
    throw new UsageError(`${client.title} cannot use the root of ZooKeeper`, `use a path: ${name}${client.path ?? ""}`);
  }
  if (/\/\/|\/\.{1,2}(?:\/|$)|\s|\p{Cc}/u.test(path)) {
    throw new UsageError(`invalid ZooKeeper path ${escapeControls(path)}`, `use a path such as ${name}/${client.name}`);
  }
  return path;
}

interface Part {
  /** The base name of the file. */
  readonly file: string;
  /** Such as `server.properties on every broker`. */
  readonly heading: string;
  readonly body: string;
  /** The offset of the heading in the settings. */
  readonly start: number;
}

/** A comment that names a file, on the first line or after an empty one. */
const headingLine = /(?<=^|\n\n)(?:#|\/\/|<!--) ((\S+) on every .*?)(?: -->)?\n/g;

function partsOf(settings: string): readonly Part[] {
  const matches = [...settings.matchAll(headingLine)];
  return matches.map(({ index: start, 0: line, 1: heading = "", 2: path = "" }, position) => {
    const body = settings.slice(start + line.length, matches[position + 1]?.index).trimEnd();
    return { file: posix.basename(path), heading, body, start };
  });
}

/**
 * Splits a client's settings by the file that they belong in.
 * Omits the headings, because not every file can contain comments.
 */
function selectPart(settings: string, file: string): string {
  const parts = partsOf(settings);
  if (parts.length === 0) throw new UsageError("--part: this client's settings have no parts", "remove --part");
  const selected = parts.filter((part) => part.file === posix.basename(file));
  if (selected.length > 0) return selected.map(({ body }) => `${body}\n`).join("");
  const files = [...new Set(parts.map((part) => part.file))];
  throw unknownName(
    `--part: no settings for ${escapeControls(file)}`,
    file,
    files,
    `available parts: ${files.join(", ")}`,
  );
}

/** Turns all parts but the first into comments, so that the output can be appended to the product's main file. */
function commentOutOtherParts(settings: string, { multipleFiles, reader }: ClientFacts): string {
  const others = multipleFiles === true ? partsOf(settings).slice(1) : [];
  const comments = others.map(({ heading, body }) => {
    const text = `${heading}\n${body.replaceAll(/^/gm, "  ")}`;
    // An XML comment can't contain two hyphens in a row.
    return reader === "xml" ? `<!-- ${text.replaceAll("--", "-&#45;")}\n-->\n` : `${text.replaceAll(/^/gm, "# ")}\n`;
  });
  return settings.slice(0, others[0]?.start) + comments.join("\n");
}
