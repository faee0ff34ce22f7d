// `require_tools` judges a program by its work, whichever flags it accepts.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../helpers/folder.ts";
import { run } from "../../helpers/installed.ts";

const library = join(import.meta.dirname, "../../../src/runtime/host/lib/tools.sh");
const tools = "awk basename cat cut find grep head readlink sed sort stat tail tar tr wc".split(" ");

/** Replaces each program with the script in turn, and returns the problems. The script's `PATH` has the real programs. */
function problemsWith(script: string, names: readonly string[]): string {
  const folder = temporaryFolder();
  writeFileSync(join(folder, "script"), `#!/bin/sh\nPATH=\${PATH#*:}\n${script}\n`, { mode: 0o755 });
  const commands = `. "$0"; cd "$1"; shift
    for name; do mkdir $name; ln -s ../script $name/$name; (PATH=$PWD/$name:$PATH; require_tools $name); done`;
  return run("sh", ["-c", commands, library, folder, ...names]).stdout;
}

test("accepts programs without long options", () => {
  expect(problemsWith('case $1 in --*) exit 1 ;; esac; exec "${0##*/}" "$@"', tools)).toBe("");
});

test("accepts OpenSSL 1.1, which only has subcommands", () => {
  expect(problemsWith('[ "$1" = version ] && echo OpenSSL 1.1.1w', ["openssl"])).toBe("");
});

test.each(["exit 127", "exit 0", "echo output; exit 2"])("rejects programs that only run `%s`", (script) => {
  const names = [...tools, "openssl", "sha256sum", "timeout"];
  expect(problemsWith(script, names)).toBe(names.map((name) => `${name} fails; repair it\n`).join(""));
});
