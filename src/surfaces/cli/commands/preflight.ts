// `mesosc preflight`: checks over SSH that each host meets the requirements of its node.
import { existsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import type { Analysis } from "../../../compiler/analysis.ts";
import { printText } from "../../../compiler/diagnostics/formats/text.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { STATE_SUFFIX } from "../../../compiler/emit/output.ts";
import { membersOn, type CheckedCluster, type Node } from "../../../compiler/model/cluster.ts";
import { hostScript } from "../../../operations/runtime-files.ts";
import { defaultOutputDirectory } from "../../../compiler/workspace/workspace.ts";
import { unusedAllows } from "../../../operations/preflight/allows.ts";
import { preflightJson } from "../../../operations/preflight/preflight-json.ts";
import { printResults } from "../../../operations/preflight/print-results.ts";
import { requirementsOf } from "../../../operations/preflight/requirements.ts";
import { resultsOf, type HostRun } from "../../../operations/preflight/results.ts";
import { preflightScript, standaloneScript } from "../../../operations/preflight/script.ts";
import { checkedOrReported } from "../analyze-files.ts";
import { analyzeWithAdvice } from "../analyze-with-advice.ts";
import { withExamples, type CliCommand } from "../command.ts";
import { formatFlag, repeated, single, withClusterFlags, type Flags } from "../flags.ts";
import { clusterFileHelp, onlyClusterFile } from "../input-files.ts";
import { selectedNodes } from "../node-selection.ts";
import { unknownName, UsageError, type ExitCode, type CliContext } from "../../../compiler/cli-context.ts";
import { sshSettings, withSshFlags } from "../ssh-flags.ts";
import type { SshSettings } from "../../../operations/ssh/settings.ts";
import { runOverSsh, scriptOn, type RemoteResult } from "../../../operations/ssh/run-scripts.ts";
import { lastLine } from "../../../operations/ssh/failure.ts";
import { deployedState } from "../../../operations/state/deployed-state.ts";

export const preflight: CliCommand = {
  name: "preflight",
  summary: "Check over SSH that the hosts are ready for a rollout.",
  configure(command) {
    command
      .argument("[file]", clusterFileHelp)
      .option("--script <node>", "print the script for one node instead of connecting")
      .addOption(formatFlag("text", "json"));
    withSshFlags(command);
    withClusterFlags(command, "--node <selector>", "-o, --output <dir>");
    withExamples(command, {
      "mesosc preflight cluster.mesos --sudo": "check all hosts; changes nothing",
      "mesosc preflight cluster.mesos --sudo --node 'zk*'": "check some hosts",
      "mesosc preflight cluster.mesos --script zk1 > zk1.sh": "write a script to run on the host yourself",
    });
  },
  async run(cli, { operands: [file = onlyClusterFile(cli.folder)], flags }): Promise<ExitCode> {
    const scriptNode = single(flags, "script");
    if (scriptNode !== undefined && ("node" in flags || single(flags, "format") === "json"))
      throw new UsageError("--script can't be used with --node or --format json", "remove one of them");
    const analysis = await analyzeWithAdvice(cli, file, flags);
    const cluster = checkedOrReported(cli, analysis);
    if (cluster === undefined) return 2;
    const settings = sshSettings(flags, cli, cluster);
    const output = outputIn(flags, cli) ?? join(dirname(file), defaultOutputDirectory);
    const context = { deployed: deployedState(cli, output, cluster.name), policy: analysis };
    if (scriptNode !== undefined) {
      const requirements = requirementsOf(cluster, nodeNamed(scriptNode, cluster), context);
      cli.stdout.write(standaloneScript(scriptNode, requirements, hostScript("standalonePreflight")));
      return 0;
    }
    const hosts = nodesToCheck(cluster, analysis, flags).map((node) => ({
      node,
      requirements: requirementsOf(cluster, node, context),
    }));
    const results = resultsOf(await runOnHosts(hosts, settings, cli));
    if (!("node" in flags)) cli.stderr.write(printText(unusedAllows(results, analysis), cli.stderr.palette));
    const json = preflightJson(cluster.name, results);
    const isJson = single(flags, "format") === "json";
    cli.stdout.write(isJson ? `${JSON.stringify(json, undefined, 2)}\n` : printResults(results, cli.stdout.palette));
    return json.ready ? 0 : 1;
  },
};

/** Without the intended state file, the processes that a rollout replaces would be errors. */
function outputIn(flags: Flags, { folder }: CliContext): string | undefined {
  const output = single(flags, "output");
  if (output === undefined) return undefined;
  const root = resolve(folder, output);
  if (existsSync(root) || existsSync(root + STATE_SUFFIX)) return output;
  throw new UsageError(
    `--output ${escapeControls(output)}: no such directory or state file`,
    "correct it, or omit the flag",
  );
}

function nodeNamed(name: string, { nodes }: CheckedCluster): Node {
  const node = nodes.find((each) => each.name === name);
  if (node !== undefined) return node;
  const names = nodes.map((each) => each.name);
  throw unknownName(`--script ${escapeControls(name)}: no such node`, name, names);
}

/** A node without services requires nothing. */
function nodesToCheck(cluster: CheckedCluster, analysis: Analysis, flags: Flags): readonly Node[] {
  const selected = selectedNodes(repeated(flags, "node"), analysis);
  const nodes = cluster.nodes.filter(
    (node) => selected?.has(node.name) !== false && membersOn(cluster, node).length > 0,
  );
  if (nodes.length === 0) throw new UsageError("no hosts to check", "select nodes that run a service");
  return nodes;
}

type Host = Omit<HostRun, "result">;

async function runOnHosts(hosts: readonly Host[], settings: SshSettings, cli: CliContext): Promise<readonly HostRun[]> {
  // A test that hangs must not cost the results of the others.
  const code = `preflight_seconds=${Math.ceil(settings.deadline / 2)}\n${hostScript("preflight")}`;
  const scripts = hosts.map(({ node, requirements }) => scriptOn(node, "bash", preflightScript(requirements, code)));
  const results = await runOverSsh(scripts, settings, cli, "Checking hosts");
  return hosts.flatMap((host, index) => (results[index] ? { ...host, result: resultOf(results[index]) } : []));
}

function resultOf(remote: RemoteResult): HostRun["result"] {
  if (remote.kind === "failure") return remote;
  const { stdout, stderr, exitCode, sentAt, receivedAt } = remote;
  if (exitCode === 0) return { output: stdout.toString(), sentAt, receivedAt };
  const help = "to see why, run the output of `--script` on the host";
  return { reason: `the script failed: ${lastLine(stderr) ?? `exit code ${exitCode}`}`, help };
}
