// Runs mesosc in the test process, and captures its output.
import { plain } from "../../src/compiler/diagnostics/palette.ts";
import { main } from "../../src/surfaces/cli/main.ts";
import type { ExitCode, Shell, Stream } from "../../src/surfaces/cli/shell.ts";

export interface RunOptions {
  readonly folder?: string;
  readonly environment?: Shell["environment"];
  readonly input?: string;
  readonly ask?: Shell["ask"];
}

export interface Outcome {
  readonly exitCode: ExitCode;
  readonly results: string;
  readonly messages: string;
}

export async function mesosc(
  words: readonly string[],
  { folder = "/", environment = {}, input = "", ask }: RunOptions = {},
): Promise<Outcome> {
  const [results, messages] = [capturedStream(), capturedStream()];
  const exitCode = await main(words, { results, messages, folder, environment, readStandardInput: () => input, ask });
  return { exitCode, results: results.text(), messages: messages.text() };
}

function capturedStream(): Stream & { text(): string } {
  let text = "";
  return { palette: plain, terminal: "no terminal", write: (more) => (text += more), text: () => text };
}
