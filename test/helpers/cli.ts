// Runs mesosc in the test process, and captures its output.
import { mkdtempSync } from "node:fs";
import { join } from "node:path";
import { plain } from "../../src/compiler/diagnostics/palette.ts";
import { main } from "../../src/surfaces/cli/main.ts";
import type { ExitCode, CliContext, Stream } from "../../src/compiler/cli-context.ts";
import { currentRun } from "./test-run.ts";

export interface RunOptions {
  /** The working directory; by default, a new empty one. */
  readonly folder?: string;
  readonly environment?: CliContext["environment"];
  readonly input?: string;
  readonly ask?: CliContext["ask"];
  readonly terminal?: Stream["terminal"];
}

export interface Outcome {
  readonly exitCode: ExitCode;
  readonly results: string;
  readonly messages: string;
}

export async function mesosc(
  words: readonly string[],
  { folder = emptyFolder(), environment = {}, input = "", ask, terminal = "no terminal" }: RunOptions = {},
): Promise<Outcome> {
  const [results, messages] = [capturedStream(terminal), capturedStream(terminal)];
  const exitCode = await main(words, {
    stdout: results,
    stderr: messages,
    folder,
    environment,
    readStandardInput: () => input,
    ask,
  });
  return { exitCode, results: results.text(), messages: messages.text() };
}

/** It stays until the run ends, because commands also run outside of tests. */
function emptyFolder(): string {
  return mkdtempSync(join(currentRun().folders[1], "empty-"));
}

function capturedStream(terminal: Stream["terminal"]): Stream & { text(): string } {
  let text = "";
  return { palette: plain, terminal, write: (more) => (text += more), text: () => text };
}
