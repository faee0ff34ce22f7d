// `mesosc graph`: draws a cluster.
import { extname } from "node:path";
import { exactAssumptions, type Analysis } from "../../../compiler/analysis.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { replaceFile } from "../../../compiler/emit/whole-file.ts";
import { clusterPage } from "../../graph/cluster-page.ts";
import { drawCluster } from "../../graph/draw-cluster.ts";
import { allowProblems } from "../../../operations/status/problems/allow-problems.ts";
import { withCertificateProblems } from "../../../operations/status/problems/certificate-problems.ts";
import { probeCluster } from "../../../operations/status/probe-cluster.ts";
import { unsuppressedProblems } from "../../../operations/status/status.ts";
import { analyzeWithoutCertificates } from "../analyze-files.ts";
import { analyzeWithAdvice } from "../analyze-with-advice.ts";
import { printDiagnostics } from "../../../compiler/output/print-diagnostics.ts";
import { clusterFileHelp, onlyClusterFile } from "../input-files.ts";
import { outputFile } from "../project-bounds.ts";
import { withExamples, type CliCommand } from "../command.ts";
import { UsageError, type ExitCode } from "../../../compiler/cli-context.ts";
import { readTlsIdentity } from "../hosts/tls-identity.ts";
import { single, withClusterFlags } from "../flags.ts";

export const graph: CliCommand = {
  name: "graph",
  summary: "Draw a cluster's services, nodes, racks and fault tolerance.",
  configure(command) {
    command
      .argument("[file]", clusterFileHelp)
      .option("--live", "query the running services, and mark outages and drift");
    withClusterFlags(command, "-o, --output <file>");
    withExamples(command, {
      "mesosc graph cluster.mesos -o cluster.svg": "write a picture for documents and printing",
      "mesosc graph cluster.mesos -o cluster.html": "write an interactive page with web UI links and client settings",
      "mesosc graph cluster.mesos --live -o now.svg": "draw the current status of the cluster",
    });
  },
  async run(cli, { operands: [file = onlyClusterFile(cli.folder)], flags }): Promise<ExitCode> {
    const given = single(flags, "output");
    const output = given === "-" ? undefined : given;
    const draw = drawingFor(output);
    if (given === undefined && cli.stdout.terminal === "terminal") {
      throw new UsageError(
        "the diagram is an SVG image, which a terminal can't show",
        "add `-o cluster.svg`, or `-o cluster.html` for an interactive page, and open that file in a browser",
      );
    }
    const isLive = flags["live"] === true;
    const analysis = isLive
      ? await analyzeWithoutCertificates(cli, file, flags)
      : await analyzeWithAdvice(cli, file, flags, { acceptsAssumptions: exactAssumptions });
    printDiagnostics(cli, analysis, { withVersions: true });
    const text = draw(isLive ? await withLiveStatus(analysis) : analysis);
    if (text === undefined) cli.stderr.write("nothing was drawn\n");
    else if (output === undefined) cli.stdout.write(text);
    else replaceFile(outputFile(output, cli.folder, isDiagram), text);
    return analysis.checked === undefined ? 1 : 0;
  },
};

function isDiagram(text: string): boolean {
  return /^<(?:svg|!doctype html)/i.test(text);
}

/** Replaces the diagnostics with the problems of the running cluster. */
async function withLiveStatus(analysis: Analysis): Promise<Analysis> {
  const { checked, files } = analysis;
  if (checked === undefined) return analysis;
  const probed = await probeCluster(checked, undefined, undefined, readTlsIdentity(checked));
  const { status } = allowProblems(withCertificateProblems(probed, Date.now()), files);
  return { ...analysis, diagnostics: unsuppressedProblems(status).map(({ diagnostic }) => diagnostic) };
}

/** Selects the format by extension. Rejecting other extensions also protects unrelated files from being overwritten. */
function drawingFor(output: string | undefined): (analysis: Analysis) => string | undefined {
  switch (output === undefined ? ".svg" : extname(output).toLowerCase()) {
    case ".svg":
      return drawCluster;
    case ".html":
      return clusterPage;
    default:
      throw new UsageError(
        `-o ${escapeControls(output ?? "")}: unsupported file type`,
        "use a file name that ends in .svg or .html",
      );
  }
}
