// Runs a script in Vim or Neovim without a terminal, with the project's plugin.
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { run } from "../../helpers/installed.ts";

const project = join(import.meta.dirname, "../../..");

/** The arguments that run a script, by editor. */
export const vims: Readonly<Record<string, readonly string[]>> = {
  vim: ["-Nu", "NONE", "-i", "NONE", "-es", "--not-a-term", "-S"],
  nvim: ["-u", "NONE", "-i", "NONE", "--headless", "-S"],
};

/** Runs a Vim script in `folder`, and returns what it assigned to `g:found`. */
export function runVim(editor: string, folder: string, script: string): unknown {
  const bin = join(folder, "bin");
  mkdirSync(bin);
  symlinkSync(join(project, "dist/mesosc.js"), join(bin, "mesosc"));
  const lines = [
    `cd ${folder}`,
    `let $PATH = '${bin}:' . $PATH`,
    `set runtimepath^=${project}/editors/vim noswapfile`,
    "filetype plugin indent on",
    "syntax on",
    "try",
    script,
    "catch",
    "  let g:found = { 'fault': v:exception . ' at ' . v:throwpoint }",
    "endtry",
    "call writefile([json_encode(g:found)], 'found.json')",
    "qall!",
  ];
  const path = join(folder, "script.vim");
  writeFileSync(path, `${lines.join("\n")}\n`);
  const { status, stdout, stderr } = run(editor, [...(vims[editor] ?? []), path]);
  if (status !== 0) throw new Error(`${editor} ended with ${status}: ${stdout}${stderr}`);
  const found: unknown = JSON.parse(readFileSync(join(folder, "found.json"), "utf8"));
  if (typeof found === "object" && found !== null && "fault" in found)
    throw new Error(`${editor}: ${String(found.fault)}`);
  return found;
}
