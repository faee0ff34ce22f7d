// Runs the built mesosc on a pseudo-terminal.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import type { Session } from "../../helpers/console.ts";

const program = `"${process.execPath}" "${join(import.meta.dirname, "../../../dist/mesosc.js")}"`;

/** `command` is a shell command. If it starts with `mesosc`, that is the build in dist/. */
export function onTerminal(command: string, { folder, environment, enter = [] }: Session) {
  const line = `cd "${folder}" && exec ${command.replace(/^mesosc/, program)}`;
  const [first = "", ...words] = [...enter, "script", "--quiet", "--return", "--command", line, "/dev/null"];
  const child = spawn(first, words, { env: { ...process.env, SHELL: "/bin/sh", TERM: "xterm", ...environment } });
  const closed = once(child, "close");
  let output = "";
  child.stdout.setEncoding("utf8").on("data", (text: string) => (output += text));
  return {
    type: (keys: string): void => void child.stdin.write(keys),
    async until(text: string): Promise<void> {
      while (!output.includes(text)) {
        if (child.stdout.closed) throw new Error(`expected "${text}" in:\n${output}`);
        await Promise.race([once(child.stdout, "data"), closed]);
      }
    },
    /** What remains on the screen, followed by the exit code. */
    async end(): Promise<string> {
      await closed;
      const screen = stripVTControlCharacters(output).replaceAll("\r\n", "\n").replace(/.*\r/g, "");
      return `${screen}exit ${child.exitCode}\n`;
    },
  };
}
