// `mesosc export`: prints the resolved cluster as JSON.
import { exactAssumptions } from "../../../compiler/analysis.ts";
import { exportJson } from "../../../operations/export/export-json.ts";
import { checkedOrReported } from "../analyze-files.ts";
import { analyzeWithAdvice } from "../analyze-with-advice.ts";
import { withExamples, type CliCommand } from "../command.ts";
import { formatFlag, repeated, withClusterFlags } from "../flags.ts";
import { clusterFileHelp, onlyClusterFile } from "../input-files.ts";
import { selectedNodes } from "../node-selection.ts";
import type { ExitCode } from "../../../compiler/cli-context.ts";

const exportCommand: CliCommand = {
  name: "export",
  summary: "Print the resolved cluster as JSON, without secrets.",
  configure(command) {
    command.argument("[file]", clusterFileHelp).addOption(formatFlag("json"));
    withClusterFlags(command, "--node <selector>");
    withExamples(command, {
      "mesosc export cluster.mesos --node zk1": "print the settings of one node",
      "mesosc export | jq -e 'all(.services[]; .tls)'": "fail unless every service has `tls = true`",
    });
  },
  async run(cli, { operands: [file = onlyClusterFile(cli.folder)], flags }): Promise<ExitCode> {
    const request = { withholdsSecrets: true, acceptsAssumptions: exactAssumptions };
    const analysis = await analyzeWithAdvice(cli, file, flags, request);
    const cluster = checkedOrReported(cli, analysis);
    if (cluster === undefined) return 1;
    const json = exportJson(cluster, selectedNodes(repeated(flags, "node"), analysis));
    cli.stdout.write(`${JSON.stringify(json, undefined, 2)}\n`);
    return 0;
  },
};

export { exportCommand as export };
