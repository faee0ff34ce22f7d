// Vim and Neovim detect, highlight, indent and check cluster files.
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { strictFolder, temporaryFolder } from "../../helpers/folder.ts";
import { drawMarked } from "../../helpers/marked.ts";
import { lacks } from "../../helpers/needs.ts";
import { formattedClusterFiles, unindent } from "./formatted-files.ts";
import { coloredText, coloredWords, nameIn } from "../../helpers/colors.ts";
import { neovims, runVim, type Editor } from "./vim-run.ts";

/** Groups that differ only in what may follow them. */
const equivalentGroups: Readonly<Record<string, string>> = {
  mesosAs: "mesosJoint",
  mesosNarrow: "mesosJoint",
  mesosLetName: "mesosLet",
};

const vim: Editor = { name: "Vim", program: "vim", isInstalled: !lacks("vim") };

describe.each([vim, ...neovims])("$name", ({ program: editor, isInstalled }) => {
  test.skipIf(!isInstalled)("detects cluster files and sets their options", () => {
    const folder = temporaryFolder({ "cluster.mesos": "" });
    const script =
      "edit cluster.mesos\nlet g:found = [&filetype, &commentstring, &shiftwidth, &expandtab, b:current_syntax]";
    expect(runVim(editor, folder, script)).toEqual(["mesos", "# %s", 2, 1, "mesos"]);
  });

  test.skipIf(!isInstalled)("highlights every word of the language", () => {
    const folder = temporaryFolder({ "cluster.mesos": coloredText, "marks.json": JSON.stringify(coloredWords) });
    const script = `edit cluster.mesos
let g:found = []
for mark in json_decode(join(readfile('marks.json')))
  let names = map(range(mark.column, mark.column + mark.length - 1), 'synIDattr(synID(mark.line, v:val, 1), "name")')
  call add(g:found, join(uniq(names)))
endfor`;
    const found = runVim(editor, folder, script) as readonly string[];
    expect(found).toHaveLength(coloredWords.length);
    const actual = coloredWords.map((mark, index) => ({
      ...mark,
      label: equivalentGroups[found[index] ?? ""] ?? found[index] ?? "",
    }));
    const wanted = coloredWords.map((mark) => ({ ...mark, label: nameIn("vim", mark.label) }));
    expect(drawMarked(coloredText, actual)).toBe(drawMarked(coloredText, wanted));
  });

  test.skipIf(!isInstalled)("indents like `mesosc fmt`", () => {
    const names = formattedClusterFiles.map((_, index) => `${index}.mesos`);
    const files = Object.fromEntries(
      formattedClusterFiles.flatMap(([, text], index) => [
        [`kept/${index}.mesos`, text],
        [`flush/${index}.mesos`, unindent(text)],
      ]),
    );
    const folder = strictFolder(files);
    const script = `for path in glob('*/*.mesos', 0, 1)
  execute 'edit!' path
  silent normal! gg=G
  silent write
endfor
let g:found = 'done'`;
    expect(runVim(editor, folder, script)).toBe("done");
    for (const [index, name] of names.entries()) {
      const [place, text] = formattedClusterFiles[index] ?? ["", ""];
      expect(readFileSync(join(folder, "kept", name), "utf8"), place).toBe(text);
      expect(readFileSync(join(folder, "flush", name), "utf8"), place).toBe(text);
    }
  });

  test.skipIf(!isInstalled)(":make lists the diagnostics of `check`", () => {
    const folder = temporaryFolder();
    cpSync(join(import.meta.dirname, "../../../fixtures/walkthrough/cluster.mesos"), join(folder, "cluster.mesos"));
    const script = `edit cluster.mesos
call append(12, '  quorum = 1')
silent write
compiler mesosc
silent make!
let g:found = map(filter(getqflist(), 'v:val.valid'), '[bufname(v:val.bufnr), v:val.lnum, v:val.col, v:val.type, v:val.text]')`;
    expect(runVim(editor, folder, script)).toEqual([
      ["cluster.mesos", 13, 12, "e", "a quorum of 1 is not a majority of 3 masters"],
    ]);
  });

  test(":make lists a notice at its location", () => {
    const folder = temporaryFolder({
      "cluster.mesos":
        "cluster c { os = debian12 }\nnode z[1..3] at 10.0.0.[1..3]\nensemble main on z* { packaging = tarball  version = 3.9.7  autopurge.purgeInterval = 0 }\n",
    });
    const script = `edit cluster.mesos
compiler mesosc
silent make!
let g:found = map(filter(getqflist(), 'v:val.valid'), '[bufname(v:val.bufnr), v:val.lnum, v:val.type]')`;
    expect(runVim(editor, folder, script)).toEqual([["cluster.mesos", 3, "n"]]);
  });
});
