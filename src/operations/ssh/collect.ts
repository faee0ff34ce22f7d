// Runs the collector and the probes on hosts through `ssh`, for `import --ssh` and `status --ssh`.
//
// The collector is a shell script that prints an archive of a host's configuration files and processes.
import pLimit from "p-limit";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { pluralize } from "../../compiler/diagnostics/wording.ts";
import { joinNames } from "../../compiler/link/names/collapse-ranges.ts";
import { nameFault } from "../../compiler/link/names/legal-name.ts";
import { expandPattern } from "../../compiler/link/names/patterns.ts";
import { isJump, isSshUser } from "../../compiler/link/nodes/ssh.ts";
import type { CheckedCluster, Node, SshSection } from "../../compiler/model/cluster.ts";
import type { Targets } from "../../compiler/targets/target.ts";
import { hostScript } from "../runtime-files.ts";
import { createNodeFiles, type FileStore } from "../../readers/hosts/files/node-files.ts";
import { isAddress, isReachable, shortName } from "../../readers/import/nodes/host-names.ts";
import type { NodeSource } from "../../readers/import/nodes/imported-node.ts";
import { addressesIn } from "../../readers/import/nodes/node-facts.ts";
import type { Relay } from "../status/probe/host-connection.ts";
import { collectorRequest } from "../status/probe/presented-certificates.ts";
import { readHosts, type CollectedHosts } from "../status/hosts/read-hosts.ts";
import { readArchiveBytes } from "../../readers/hosts/stores/read-archive.ts";
import { groupBy } from "../../support/group-by.ts";
import { UsageError, type CliContext } from "../../compiler/cli-context.ts";
import type { SshSettings } from "./settings.ts";
import type { Sessions } from "./sessions.ts";
import {
  destinationOf,
  onEachHost,
  rootHelp,
  runOverSsh,
  runScript,
  type RemoteFailure,
  type RemoteOutput,
} from "./run-scripts.ts";
import { lastLine } from "./failure.ts";

interface Collection {
  readonly sources: readonly NodeSource[];
  readonly failures: readonly RemoteFailure[];
}

type CollectorResult = Omit<RemoteOutput, "sentAt" | "receivedAt"> | RemoteFailure;

async function collectionOf(results: readonly CollectorResult[], settings: SshSettings): Promise<Collection> {
  const sources: NodeSource[] = [];
  const failures: RemoteFailure[] = [];
  for (const result of results) {
    const outcome = await sourceOf(result, settings);
    if ("files" in outcome) sources.push(outcome);
    else failures.push(outcome);
  }
  return { sources, failures };
}

async function sourceOf(result: CollectorResult, { sudo }: SshSettings): Promise<NodeSource | RemoteFailure> {
  if (result.kind === "failure") return result;
  const { name, stdout, stderr, exitCode } = result;
  const files = exitCode === 0 ? await readArchiveBytes(stdout) : undefined;
  if (files?.entries("/mesosc") !== undefined) return { name, files };
  const reason = lastLine(stderr)?.replace(/^collect\.sh: /, "") ?? "the collector returned an incomplete archive";
  const help = !sudo && /\broot\b/.test(reason) ? rootHelp : undefined;
  return { kind: "failure", name, reason, help };
}

/** Collects the hosts of these nodes. A host that fails is reported as unknown. */
export async function collectNodes(
  nodes: readonly Node[],
  { cluster, targets }: { readonly cluster: CheckedCluster; readonly targets: Targets },
  sessions: Sessions,
  settings: SshSettings,
  cli: CliContext,
): Promise<CollectedHosts> {
  const collector = hostScript("collector");
  const hosts = nodes.map((node) => ({ name: node.name, destination: destinationOf(node), node }));
  const collect = async ({ node, ...host }: (typeof hosts)[number]): Promise<CollectorResult> => {
    const script = collectorRequest(cluster, node) + collector;
    // A session runs bash, but the collector is a script for `sh`.
    const input = [Buffer.from(`exec sh -s\n{\n${script}\n} </dev/null\n`)];
    const result = await sessions.run({ ...host, input, seconds: settings.deadline });
    if (result.kind !== "failure") return { ...result, name: host.name, exitCode: result.status };
    // The session fails if bash is missing, or forbidden in sudoers. Only the health checks need bash, so the collector then gets
    // its own login with `sh`.
    return /\b(?:bash|sudo):|\/bash\b/.test(result.reason)
      ? runScript({ ...host, interpreter: "sh", script }, settings, cli)
      : result;
  };
  const results = await onEachHost(hosts, collect, settings, cli, "Collecting");
  const { sources, failures } = await collectionOf(results, settings);
  cli.stderr.write(printHelp(failures));
  const byName = new Map(nodes.map((node) => [node.name, node]));
  const identified = sources.map((source) => ({ ...source, node: byName.get(source.name) }));
  const collected = await readHosts(identified, cluster, targets);
  // `unclear` lists the sources that don't match exactly one node. Here, each source comes with its node, so that would be a bug.
  if ("unclear" in collected) throw new Error(collected.unclear.join("; "));
  // `failures` has every host without an archive, and `unreached` only those on which the collector didn't run at all.
  const unreached = new Set(results.filter(({ kind }) => kind === "failure").map(({ name }) => name));
  return { ...collected, unreached, failures: new Map(failures.map(({ name, reason }) => [name, reason])) };
}

/**
 * A relay sends the health checks of `status --ssh` from the node's own host. `code` is shell code that calls the functions of
 * relay.sh, and may take `seconds`. The result has its output and exit status, or the reason why it didn't run.
 *
 * It sends one request at a time, because a second one would need another login.
 */
export function relayTo(node: Node, sessions: Sessions, { deadline }: SshSettings): Relay {
  const limit = pLimit(1);
  const host = { name: node.name, destination: destinationOf(node) };
  return (code, seconds) => {
    const input = [Buffer.from(`{\n${hostScript("relay")}\n${code}} </dev/null\n`)];
    return limit(() => sessions.run({ ...host, input, seconds: deadline + seconds }));
  };
}

function printHelp(failures: readonly RemoteFailure[]): string {
  const lines: string[] = [];
  // `groupBy` omits the failures without help.
  for (const [help, hosts] of groupBy(failures, (failure) => failure.help))
    lines.push(`cannot collect from ${joinNames(hosts.map(({ name }) => name))}: ${help}\n`);
  return lines.join("");
}

/** Collects the hosts on the command line of `import`. All must succeed, because a partial import describes another cluster. */
export async function collectHosts(
  operands: readonly string[],
  settings: SshSettings,
  cli: CliContext,
): Promise<readonly NodeSource[]> {
  const destinations = [...new Set(operands.flatMap(destinationsIn))];
  const collector = { interpreter: "sh", script: hostScript("collector") } as const;
  const hosts = destinations.map((destination) => ({ ...collector, name: destination, destination }));
  const { sources, failures } = await collectionOf(await runOverSsh(hosts, settings, cli, "Collecting"), settings);
  if (failures.length > 0) throw notCollected(failures, hosts.length);
  rejectAliases(sources);
  return withNodeNames(sources);
}

const legalDestination = /^(?:[\w.][\w.@-]*@)?[\w:][\w.:%-]*$/;

/** Expands a pattern such as `zk[1..3]`. */
function destinationsIn(operand: string): readonly string[] {
  const invalid = (help: string): UsageError => new UsageError(`--ssh ${escapeControls(operand)}: invalid host`, help);
  if (/^[^:]*:\d+$/.test(operand)) throw invalid("set the port with --ssh-option Port=…, or in ~/.ssh/config");
  if (operand.includes("/")) throw invalid("to import files, remove --ssh");
  const expansion = expandPattern(operand);
  if ("names" in expansion && expansion.names.every((name) => legalDestination.test(name))) return expansion.names;
  throw invalid("use host names, addresses or patterns, separated by spaces: zk1 admin@10.0.0.12 'agent[1..40]'");
}

function notCollected(failures: readonly RemoteFailure[], total: number): UsageError {
  const lines: string[] = [];
  for (const sameReason of groupBy(failures, ({ reason }) => reason).values())
    lines.push(`${joinNames(sameReason.map(({ name }) => name))}: ${sameReason[0].reason}`);
  const helps = new Set(failures.flatMap(({ help }) => help ?? []));
  return new UsageError(
    `cannot collect from ${failures.length} of ${pluralize(total, "host")}, so nothing was imported`,
    [...lines, ...[...helps].map((help) => `help: ${help}`)].join("\n"),
  );
}

/** A host that is named twice would become two nodes. */
function rejectAliases(sources: readonly NodeSource[]): void {
  const byIdentity = groupBy(sources, ({ name, files }) => {
    const addresses = addressesIn(createNodeFiles(files));
    return addresses.length === 0 ? name : [hostNameIn(files), ...addresses].join(" ");
  });
  for (const [first, second] of byIdentity.values()) {
    if (second !== undefined)
      throw new UsageError(`${first.name} and ${second.name} are the same host`, "remove one of them");
  }
}

/** Gives each source its preferred name. If that is invalid or not unique, the destination 192.0.2.1 becomes `host-192-0-2-1`. */
function withNodeNames(sources: readonly NodeSource[]): readonly NodeSource[] {
  const byPreferredName = groupBy(sources, preferredName);
  return sources.map((source) => {
    const name = preferredName(source);
    const isUsable = nameFault(name) === undefined && isReachable(name) && byPreferredName.get(name)?.length === 1;
    return { ...source, name: isUsable ? name : `host-${source.name.replaceAll(/\W+/g, "-")}` };
  });
}

/** `zk1` for `admin@zk1.example.com`. For an address, the name that the host has given itself. */
function preferredName({ name: destination, files }: NodeSource): string {
  const host = destination.slice(destination.lastIndexOf("@") + 1);
  return shortName(isAddress(host) ? hostNameIn(files) : host);
}

function hostNameIn(files: FileStore): string {
  return createNodeFiles(files).read("/etc/hostname")?.trim() ?? "";
}

/** `admin@` if all operands start with that; otherwise empty. */
function commonUserPrefix(operands: readonly string[]): string {
  const prefixes = new Set(operands.map((operand) => operand.slice(0, operand.lastIndexOf("@") + 1)));
  const [prefix = ""] = prefixes.size === 1 ? prefixes : [];
  return prefix;
}

/** The `ssh` section that connects as this import did. Omits values that only a flag accepts. */
export function usedSsh(operands: readonly string[], settings: SshSettings): SshSection {
  const { user = commonUserPrefix(operands).slice(0, -1), sudo, jump = "", port } = settings;
  return {
    user: isSshUser(user) ? user : undefined,
    sudo: sudo || undefined,
    jump: isJump(jump) ? jump : undefined,
    port: Number(port) || undefined,
  };
}

/** Shows how to include the members that `import` found in the configuration. It never connects to them by itself. */
export function printOtherMembers(operands: readonly string[], members: readonly string[]): string {
  const user = commonUserPrefix(operands);
  const others = members.map((host) => user + host).filter((destination) => legalDestination.test(destination));
  if (others.length === 0) return "";
  const given = operands.map((operand) => (operand.includes("[") ? `'${operand}'` : operand));
  return `\nmesosc connects only to the hosts that you name. To include the other members, import again with:\n  --ssh ${[...given, ...others].join(" ")}\n`;
}
