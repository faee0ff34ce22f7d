// The completion scripts work in their shells.
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { temporaryFolder } from "../../helpers/folder.ts";
import { lacks } from "../../helpers/needs.ts";

const bundle = join(import.meta.dirname, "../../../dist/mesosc.js");

const nodes = "cluster c\nnode master[1..2], slave1\nensemble main on master1\n";
const folder = temporaryFolder({ "cluster.mesos": nodes, "readme.txt": "", "racks/one.mesos": "" }, afterAll);

/** For each shell, commands that load the completion script and print the completions for a line. */
const completionScripts: Readonly<Record<"bash" | "fish" | "zsh", (line: string) => string>> = {
  bash: (line) => `mesosc() { '${process.execPath}' '${bundle}' "$@"; }
eval "$(mesosc completion bash)"
COMP_WORDS=(mesosc ${line.replace(/ $/, ' ""')}); COMP_CWORD=$((\${#COMP_WORDS[@]} - 1)); _mesosc; printf '%s\\n' "\${COMPREPLY[@]}"`,
  fish: (line) => `function mesosc; '${process.execPath}' '${bundle}' $argv; end
mesosc completion fish | source
complete -C 'mesosc ${line}' | string replace -r '\\t.*' ''`,
  // The real completion functions need a terminal, so these stubs print their arguments.
  zsh: (line) => `mesosc() { '${process.execPath}' '${bundle}' "$@"; }
compdef() {}; _files() { print -l *.mesos(N) *(/N); }; _describe() { print -l \${\${(P)@[-1]}%%:*}; }
source <(mesosc completion zsh)
words=(mesosc ${line.replace(/ $/, ' ""')}); CURRENT=$#words; _mesosc`,
};

describe.each(["bash", "fish", "zsh"] as const)("%s", (shell) => {
  test.skipIf(lacks(shell)).each([
    ["comp", ["compile", "completion"]],
    ["why mas", ["master1", "master2"]],
    ["explain quorum-w", ["quorum-wrong"]],
    ["check ", ["cluster.mesos", "racks"]],
  ])("completes `mesosc %s`", (line, offered) => {
    const { stdout, stderr } = spawnSync(shell, ["-c", completionScripts[shell](line)], {
      cwd: folder,
      encoding: "utf8",
    });
    expect(stderr).toBe("");
    const words = stdout.split("\n").map((word) => word.replace(/\/$/, ""));
    expect(words.filter(Boolean).sort()).toEqual(offered);
  });
});
