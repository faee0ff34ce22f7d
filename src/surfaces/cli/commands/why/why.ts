// `mesosc why`: shows where each value in a generated file comes from.
import { escapeControls } from "../../../../compiler/diagnostics/escape-controls.ts";
import { describeOrigin } from "../../../../compiler/generate/describe-origin.ts";
import { originsOf, pathsOf, type FileOrigins, type Variables } from "../../../explain/why.ts";
import type { CheckedCluster } from "../../../../compiler/model/cluster.ts";
import { analyzeFile, checkedOrReported } from "../../analyze-files.ts";
import { withExamples, type CliCommand } from "../../command.ts";
import { onlyClusterFile } from "../../input-files.ts";
import { UsageError, type ExitCode, type CliContext } from "../../../../compiler/cli-context.ts";
import { withClusterFlags } from "../../flags.ts";
import { findLocation, type FileLocation } from "./why-location.ts";

export const why: CliCommand = {
  name: "why",
  summary: "Show where each value in a generated file comes from.",
  configure(command) {
    command
      .argument("[node:path]", "file on a node, such as master1:/etc/mesos/zk; add :LINE for a single line")
      .argument("[file]", "cluster file (default: the *.mesos file in the current directory)");
    withClusterFlags(command);
    withExamples(command, {
      "mesosc why master1:/etc/mesos-master/quorum": "explain a file",
      "mesosc why master1:/etc/zookeeper/conf/zoo.cfg:7 prod.mesos": "explain one line, using prod.mesos",
      "mesosc why master1:zoo.cfg": "select a file by the end of its path",
      "mesosc why master1": "list the files of a node",
      "mesosc why": "list the nodes",
    });
  },
  async run(cli, { operands: [operand, file], flags }): Promise<ExitCode> {
    const analysis = await analyzeFile(cli, file ?? onlyClusterFile(cli.folder), flags, { acceptsAssumptions: true });
    const cluster = checkedOrReported(cli, analysis);
    if (cluster === undefined) return 1;
    if (operand === undefined) cli.stdout.write(cluster.nodes.map(({ name }) => `${name}\n`).join(""));
    else answer(cli, cluster, findLocation(operand, cluster), analysis);
    return 0;
  },
};

function answer(
  { stdout, stderr }: CliContext,
  cluster: CheckedCluster,
  { node, path, line }: FileLocation,
  variables: Variables,
): void {
  const origins = originsOf(cluster, node, path, variables);
  if (origins === undefined) {
    const inside = pathsOf(cluster, node).filter((each) => each.startsWith(`${path}/`));
    stdout.write(inside.map((each) => `${node.name}:${each}\n`).join(""));
    if (path !== "") stderr.write(`${escapeControls(path)} is a directory; run \`mesosc why\` on one of these files\n`);
    return;
  }
  if (line !== undefined && origins.lines[line - 1] === undefined) {
    throw new UsageError(
      `${escapeControls(path)} on ${node.name} has no line ${line}`,
      `its last line is ${origins.lines.length}`,
    );
  }
  stdout.write(printOrigins(origins, line));
}

/** Prints all lines, or only the given one. Lines without an origin come from the template. */
function printOrigins(file: FileOrigins, only: number | undefined): string {
  const gutter = " ".repeat(String(file.lines.length).length);
  const notesFor = (origins: FileOrigins["whole"]): string[] =>
    [...new Set(origins.map(describeOrigin))].map((origin) => `${gutter}= ${escapeControls(origin)}`);
  const lines = file.lines
    .filter((each, index) => (only === undefined ? !continuesSecret(each, file.lines[index - 1]) : each.line === only))
    .flatMap(({ line, text, origins }) => {
      const shown = escapeControls(text);
      const head =
        file.kind === "link" ? `${gutter}│ links to ${shown}` : `${String(line).padStart(gutter.length)}│ ${shown}`;
      return [head.trimEnd(), ...notesFor(origins)];
    });
  const whole = only === undefined ? notesFor(file.whole) : [];
  if (whole.length > 0) lines.push("", "Applies to the whole file:", ...whole);
  return `${lines.join("\n")}\n`;
}

type Line = FileOrigins["lines"][number];

/** A key has dozens of lines, which would all be printed the same. */
function continuesSecret(line: Line, previous: Line | undefined): boolean {
  const describe = ({ origins }: Line): string => origins.map(describeOrigin).join("\n");
  return line.text === "(secret)" && previous?.text === line.text && describe(previous) === describe(line);
}
