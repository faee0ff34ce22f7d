// `mesosc ports`: prints the connection table.
import { portsJson } from "../../../operations/ports/ports-json.ts";
import { portsCsv, printPortAdvice, printPorts } from "../../../operations/ports/print-ports.ts";
import { analyzeWithoutCertificates, checkedOrReported } from "../analyze-files.ts";
import { withExamples, type CliCommand } from "../command.ts";
import { formatFlag, repeated, single, withClusterFlags } from "../flags.ts";
import { clusterFileHelp, onlyClusterFile } from "../input-files.ts";
import { selectedNodes } from "../node-selection.ts";
import type { ExitCode } from "../../../compiler/cli-context.ts";

export const ports: CliCommand = {
  name: "ports",
  summary: "List the cluster's ports, and who connects to each.",
  configure(command) {
    command.argument("[file]", clusterFileHelp).addOption(formatFlag("text", "json", "csv"));
    withClusterFlags(command, "--node <selector>");
    withExamples(command, {
      "mesosc ports cluster.mesos": "list all connections",
      "mesosc ports cluster.mesos --node zk1": "list the connections to one node",
      "mesosc ports cluster.mesos --format csv": "print a table for a change request",
      "mesosc ports cluster.mesos --format json": "print the data for security groups",
    });
  },
  async run(cli, { operands: [file = onlyClusterFile(cli.folder)], flags }): Promise<ExitCode> {
    const { stdout, stderr } = cli;
    const analysis = await analyzeWithoutCertificates(cli, file, flags);
    const cluster = checkedOrReported(cli, analysis);
    if (cluster === undefined) return 1;
    const table = portsJson(cluster, selectedNodes(repeated(flags, "node"), analysis));
    const format = single(flags, "format");
    if (format === "json") stdout.write(`${JSON.stringify(table, undefined, 2)}\n`);
    else stdout.write(format === "csv" ? portsCsv(table) : printPorts(table, stdout.palette));
    stderr.write(printPortAdvice(table, cluster.clients.length > 0));
    return 0;
  },
};
