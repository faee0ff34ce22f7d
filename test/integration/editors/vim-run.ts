// Runs a script in Vim or Neovim without a terminal, with the project's plugin.
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { run } from "../../helpers/installed.ts";
import { lacks } from "../../helpers/needs.ts";
import { fromConda } from "../compiler/clients/products.ts";

const project = join(import.meta.dirname, "../../..");

export interface Editor {
  readonly name: string;
  readonly program: string;
  readonly isInstalled: boolean;
}

const currentVersion = "0.12.2";
const currentHome = fromConda("nvim", currentVersion);

/** Debian 12 has Neovim 0.7, the oldest version that the plugin supports. */
export const neovims: readonly Editor[] = [
  { name: "the system's Neovim", program: "nvim", isInstalled: !lacks("nvim") },
  { name: `Neovim ${currentVersion}`, program: `${currentHome}/bin/nvim`, isInstalled: currentHome !== undefined },
];

/** The arguments that run a script, by editor. */
const vims: Readonly<Record<string, readonly string[]>> = {
  vim: ["-Nu", "NONE", "-i", "NONE", "-es", "--not-a-term", "-S"],
  nvim: ["-u", "NONE", "-i", "NONE", "--headless", "-S"],
};

/** Records any deprecated call, even one for which Neovim will only warn in its next version. */
const recordDeprecations = `lua << EOF
vim.deprecate = function(name) vim.g.deprecated = name end
-- Neovim doesn't report the use of this deprecated name.
if vim.uv then vim.loop = nil end
EOF`;

/** Runs a Vim script in `folder`, and returns what it assigned to `g:found`. Fails if Neovim has run a deprecated function. */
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
    basename(editor) === "nvim" ? recordDeprecations : "",
    "try",
    script,
    "catch",
    "  let g:found = { 'fault': v:exception . ' at ' . v:throwpoint }",
    "endtry",
    "if exists('g:deprecated') | let g:found = { 'fault': g:deprecated . ' is deprecated' } | endif",
    "call writefile([json_encode(g:found)], 'found.json')",
    "qall!",
  ];
  const path = join(folder, "script.vim");
  writeFileSync(path, `${lines.join("\n")}\n`);
  const { status, stdout, stderr } = run(editor, [...(vims[basename(editor)] ?? []), path]);
  if (status !== 0) throw new Error(`${editor} ended with ${status}: ${stdout}${stderr}`);
  const found: unknown = JSON.parse(readFileSync(join(folder, "found.json"), "utf8"));
  if (typeof found === "object" && found !== null && "fault" in found)
    throw new Error(`${editor}: ${String(found.fault)}`);
  return found;
}
