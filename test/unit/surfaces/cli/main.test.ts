import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { version } from "../../../../src/support/version.ts";

test("mesosc without arguments prints help that lists every command", async () => {
  const { exitCode, results } = await mesosc([]);
  expect(exitCode).toBe(0);
  for (const command of ["compile", "check", "explain", "why", "init", "completion"])
    expect(results).toMatch(new RegExp(`^  ${command} `, "m"));
});

test("--version prints the version", async () => {
  expect(await mesosc(["--version"])).toEqual({ exitCode: 0, results: `${version}\n`, messages: "" });
});

test("a misspelled command gets a suggestion", async () => {
  expect(await mesosc(["complie", "x.mesos"])).toEqual({
    exitCode: 2,
    results: "",
    messages: "mesosc: unknown command complie\n  did you mean `compile`?\n",
  });
});

test.each([
  ["validate", "check"],
  ["diff", "plan"],
  ["deploy", "apply"],
  ["reboot", "restart --reboot"],
])("%s, which other tools have, suggests %s", async (name, command) => {
  expect((await mesosc([name])).messages).toBe(`mesosc: unknown command ${name}\n  did you mean \`${command}\`?\n`);
});

test("a misspelled flag gets a suggestion", async () => {
  expect(await mesosc(["check", "--strct", "x.mesos"])).toEqual({
    exitCode: 2,
    results: "",
    messages: "mesosc: unknown option '--strct'\n  did you mean --strict?\n",
  });
});

test("the error names the misspelled flag, not the intended one", async () => {
  const { messages } = await mesosc(["compile", "x.mesos", "--outptu", "out"]);
  expect(messages).toBe("mesosc: unknown option '--outptu'\n  did you mean --output?\n");
});

test.each([["check"], ["compile"], ["explain"], ["why"], ["init"], ["completion"]])(
  "%s --help has examples",
  async (command) => {
    const { exitCode, results } = await mesosc([command, "--help"]);
    expect(exitCode).toBe(0);
    expect(results).toMatch(new RegExp(`Examples:\n.*mesosc ${command}`));
  },
);

test.each([["check"], ["fmt"]])("%s --help describes mesosc.json", async (command) => {
  expect((await mesosc([command, "--help"])).results).toMatch(/^Settings:\n.* mesosc\.json [^]*"exclude"/m);
});

test("lsp --help sets up each editor as docs/editors.md does", async () => {
  const { results } = await mesosc(["lsp", "--help"]);
  const page = readFileSync(new URL("../../../../docs/editors.md", import.meta.url), "utf8");
  for (const editor of ["VS Code", "Neovim", "Vim", "Emacs", "Helix"]) {
    expect(results).toMatch(new RegExp(`^  ${editor} `, "m"));
    expect(page).toContain(`## ${editor}\n`);
  }
  for (const line of [
    "code --install-extension editors/vscode/dist/mesosc.vsix",
    'vim.fn.expand("~/.local/lib/node_modules/mesosc/editors/vim")',
    "set runtimepath^=~/.local/lib/node_modules/mesosc/editors/vim",
    '"~/.local/lib/node_modules/mesosc/editors/emacs")',
    "(add-hook 'mesos-mode-hook #'eglot-ensure)",
  ]) {
    expect(results).toContain(line);
    expect(page).toContain(line);
  }
});

test("both ways to request a command's help give the same output", async () => {
  expect((await mesosc(["help", "check"])).results).toBe((await mesosc(["check", "--help"])).results);
});

test.each([["check"], ["compile"], ["compile", "x.mesos"], ["why"], ["completion"], ["completion", "tcsh"]])(
  "%s %s reports a missing or invalid argument",
  async (...words) => {
    const { exitCode, results, messages } = await mesosc(words, { folder: temporaryFolder() });
    expect({ exitCode, results }).toEqual({ exitCode: 2, results: "" });
    expect(messages).toMatch(/^mesosc: /);
  },
);
