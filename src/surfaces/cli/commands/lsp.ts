// `mesosc lsp`: starts the language server.
import { Option } from "commander";
import { commandText } from "../../../compiler/workspace/builtin-targets.ts";
import { withExamples, withSection, type CliCommand } from "../command.ts";
import { createHistoryReader } from "../history-reader.ts";
import { UsageError } from "../../../compiler/cli-context.ts";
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
      return `\nEditor setup (if mesosc was installed with --prefix ~/.local):\n${setups}`;
    });
    withSection(command, "Editor settings", [
      "mesosc.json applies in editors too. The equivalents of -D and --targets are:",
      '  { "mesosc": { "definitions": { "release": "1.11.0" }, "targets": ["targets"] } }',
    ]);
  },
  async run(cli, { flags }) {
    if (flags["stdio"] !== true) throw new UsageError("lsp: missing --stdio", "use `mesosc lsp --stdio`");
    const { serveStandardStreams } = await import("../../lsp/stdio.ts");
    const { folder, environment } = cli;
    const outputs = { readHistory: createHistoryReader(), digestFiles: fileDigestsOf };
    return serveStandardStreams({ folder, environment, outputs });
  },
};
