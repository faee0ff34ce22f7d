// `mesosc lsp`: starts the language server.
import { basename } from "node:path";
import { Option } from "commander";
import { commandText } from "../../../compiler/workspace/builtin-targets.ts";
import { withExamples, withSection, type CliCommand } from "../command.ts";
import { readState, requireCluster } from "../../../compiler/emit/state-file.ts";
import { OutputError } from "../../../compiler/emit/problem.ts";
import type { ReadBaseline } from "../../lsp/session.ts";
import { openOutput } from "../../../compiler/output/read-output.ts";
import { readDeployedCluster } from "../../../readers/hosts/stores/deployed-state.ts";
import { linkedBuiltinTargets } from "../../../compiler/workspace/workspace.ts";
import { UsageError } from "../../../compiler/shell.ts";
import { fileDigestsOf } from "../../../operations/output/node-trees.ts";

export const lsp: CliCommand = {
  name: "lsp",
  summary: "Start the language server for editors.",
  configure(command) {
    command
      .option("--stdio", "communicate over standard input and output (required)")
      // Some editors pass their process id, which the protocol also transmits.
      .addOption(new Option("--clientProcessId <id>").hideHelp());
    withExamples(command, { "mesosc lsp --stdio": "command to configure in an editor" });
    // Read lazily, because the VS Code extension doesn't bundle this file.
    command.addHelpText("after", () => {
      const setups = commandText("editors.txt").trimEnd().replaceAll(/^/gm, "  ");
      return `\nEditor setup (assuming a checkout of mesosc in ~/mesosc):\n${setups}`;
    });
    withSection(command, "Editor settings", [
      "mesosc.json applies in editors too. The equivalents of -D and --targets are:",
      '  { "mesosc": { "definitions": { "release": "1.11.0" }, "targets": ["targets"] } }',
    ]);
  },
  async run(shell, { flags }) {
    if (flags["stdio"] !== true) throw new UsageError("lsp: missing --stdio", "use `mesosc lsp --stdio`");
    const { serveStandardStreams } = await import("../../lsp/stdio.ts");
    const { folder, environment } = shell;
    return serveStandardStreams({ folder, environment, lastCompile: readBaseline });
  },
};

const readBaseline: ReadBaseline = async (directory, cluster) => {
  try {
    const output = openOutput(directory, basename(directory));
    const state = readState(output, output.digestOf);
    const previous = await readDeployedCluster(directory, linkedBuiltinTargets(), output, state);
    // Several cluster files in one directory have the same default output directory.
    if ((output.manifest?.cluster ?? cluster) !== cluster) return undefined;
    requireCluster(state, output.shown, cluster);
    return previous === undefined || "gone" in previous ? undefined : { record: previous, digestFiles: fileDigestsOf };
  } catch (error) {
    if (error instanceof OutputError) return error.problem;
    throw error;
  }
};
