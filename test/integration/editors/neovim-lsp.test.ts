// Neovim with the language server: diagnostics, hovers, formatting and documents.
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { DiagnosticsJson } from "../../../src/compiler/diagnostics/formats/json.ts";
import { mesosc } from "../../helpers/cli.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { waitTimeout } from "../../helpers/timeouts.ts";
import { composeFile, zooCfg } from "../../helpers/daemon-files.ts";
import { neovims, runVim } from "./vim-run.ts";

const walkthrough = join(import.meta.dirname, "../../../fixtures/walkthrough/cluster.mesos");

interface Shown {
  readonly code: string;
  readonly message: string;
  readonly line: number;
  readonly column: number;
  readonly severity: number;
}

interface Session {
  readonly clients: number;
  readonly atFirst: readonly Shown[];
  readonly withTheMistake: readonly Shown[];
  readonly afterFix: readonly Shown[];
  readonly hover: string;
  readonly formatted: readonly string[];
}

/** Starts the plugin as docs/editors.md says, and defines functions that work in every version of Neovim. */
const prelude = `if vim.lsp.enable then vim.lsp.enable("mesosc") else require("mesosc").setup() end
local get_clients = vim.lsp.get_clients or vim.lsp.get_active_clients
local function get_lenses()
  if not vim.lsp.codelens.enable then return vim.lsp.codelens.get(0) end
  -- Neovim 0.12 resolves a lens only when it draws its line.
  vim.cmd("redraw")
  local lenses = vim.tbl_map(function(each) return each.lens end, vim.lsp.codelens.get({ bufnr = 0 }))
  return vim.tbl_filter(function(each) return each.command ~= nil end, lenses)
end`;

/** Types the walkthrough's mistake, requests a hover, undoes the mistake, and breaks the formatting. */
const session = `lua << EOF
${prelude}
vim.cmd("edit cluster.mesos")
local function shown()
  return vim.tbl_map(function(each)
    local code = each.code or each.user_data.lsp.code
    return { code = code, message = each.message, line = each.lnum + 1, column = each.col + 1, severity = each.severity }
  end, vim.diagnostic.get(0))
end
local function when(condition)
  if not vim.wait(${waitTimeout}, function() return condition(shown()) end, 20) then
    error("it did not come: " .. vim.inspect(shown()))
  end
  return shown()
end
local function has(code)
  return function(diagnostics)
    for _, each in ipairs(diagnostics) do
      if each.code == code then return true end
    end
    return false
  end
end
local found = { atFirst = when(has("framework-single")) }
found.clients = #get_clients()
vim.fn.cursor(12, 1)
vim.cmd("normal! oquorum = 1")
found.withTheMistake = when(has("quorum-wrong"))
vim.fn.cursor(13, 4)
local answers = vim.lsp.buf_request_sync(0, "textDocument/hover", vim.lsp.util.make_position_params(0, "utf-16"), 10000)
for _, answer in pairs(answers) do found.hover = answer.result.contents.value end
vim.cmd("normal! dd")
found.afterFix = when(function(diagnostics) return not has("quorum-wrong")(diagnostics) end)
vim.cmd([[silent %substitute/^  \\|  $//e | silent %substitute/ = /=/e]])
if vim.lsp.buf.format then vim.lsp.buf.format({ timeout_ms = 10000 }) else vim.lsp.buf.formatting_sync(nil, 10000) end
found.formatted = vim.api.nvim_buf_get_lines(0, 0, -1, true)
vim.g.found = found
EOF`;

/** Opens the documentation of a diagnostic from the menu, then the code lens of the first declaration. */
const openDocuments = `lua << EOF
${prelude}
vim.cmd("edit cluster.mesos")
local source = vim.api.nvim_get_current_win()
local function wait(what, condition)
  if not vim.wait(${waitTimeout}, condition, 20) then error("it did not come: " .. what) end
end
wait("findings", function() return #vim.diagnostic.get(0) > 0 end)
local found = { titles = {} }
vim.ui.select = function(items, options, choose)
  for _, item in ipairs(items) do
    local title = options.format_item(item)
    table.insert(found.titles, title)
    if title == "Explain framework-single" then choose(item) end
  end
end
local function shown()
  local lines = vim.api.nvim_buf_get_lines(0, 0, -1, true)
  return {
    name = vim.fn.bufname(), first = lines[1], count = #lines, windows = #vim.api.nvim_list_wins(),
    filetype = vim.bo.filetype, buftype = vim.bo.buftype, modifiable = vim.bo.modifiable,
  }
end
vim.fn.cursor(21, 24)
vim.lsp.buf.code_action()
wait("page", function() return vim.api.nvim_get_current_win() ~= source end)
found.page = shown()
vim.cmd("close")
wait("lenses", function() return #get_lenses() > 0 end)
local lens = get_lenses()[1]
vim.fn.cursor(lens.range.start.line + 1, 1)
wait("lens", function()
  local resolved = vim.tbl_filter(function(each)
    return each.command and each.range.start.line == lens.range.start.line
  end, get_lenses())
  return #resolved > 0
end)
vim.ui.select = function(items, options, choose) choose(items[1]) end
vim.lsp.codelens.run()
wait("files", function() return vim.api.nvim_get_current_win() ~= source end)
found.files = shown()
local function press_enter_on(pattern)
  local window = vim.api.nvim_get_current_win()
  vim.fn.search(pattern)
  vim.cmd("normal \\r")
  wait(pattern, function() return vim.api.nvim_get_current_win() ~= window end)
end
press_enter_on("mesos-master/work_dir")
found.listed = shown()
local preview = vim.api.nvim_get_current_buf()
press_enter_on("mesos")
found.origin = vim.fn.getline(".")
local function previewed(pattern)
  return function() return table.concat(vim.api.nvim_buf_get_lines(preview, 0, -1, true)):find(pattern) ~= nil end
end
vim.cmd("substitute,/var/lib,/srv,")
wait("the new value", previewed("^/srv/mesos$"))
local function titles()
  return vim.tbl_map(function(each) return each.command and each.command.title or "" end, get_lenses())
end
vim.cmd("normal! A =")
wait("the note", previewed("^/srv/mesos.*last valid version"))
-- Neovim 0.12 lists each lens as soon as it is resolved.
wait("lenses with errors", function()
  local has_first = vim.tbl_contains(titles(), "3 nodes, 11 files each (last valid version)")
  return has_first and #vim.tbl_filter(function(title) return not title:find("last valid") end, titles()) == 0
end)
found.lenses = titles()
vim.cmd("normal! $xx")
wait("the valid file", previewed("^/srv/mesos$"))
vim.cmd("only")
local command = { command = "mesosc.showFile", arguments = { {
  program = vim.uri_from_bufnr(0), node = "master1", path = "/etc/mesos-master/quorum", role = "",
} } }
for _ = 1, 2 do
  vim.api.nvim_set_current_win(source)
  local client = get_clients()[1]
  client.config.commands[command.command](command, { client_id = client.id, bufnr = vim.api.nvim_get_current_buf() })
  wait("file", function() return vim.api.nvim_get_current_win() ~= source end)
end
found.file = shown()
vim.g.found = found
EOF`;

describe.each(neovims)("$name", ({ program, isInstalled }) => {
  test.skipIf(!isInstalled)("a mistake has the same position and message as on the command line", async () => {
    const folder = temporaryFolder();
    cpSync(walkthrough, join(folder, "cluster.mesos"));
    const found = runVim(program, folder, session) as Session;
    const text = readFileSync(walkthrough, "utf8");

    expect(found.clients).toBe(1);
    expect(found.atFirst.map(({ code, line, column, severity }) => [code, line, column, severity])).toEqual([
      ["version-end-of-life", 4, 26, 3],
      ["version-vulnerable", 4, 26, 3],
      ["version-end-of-life", 4, 41, 3],
      ["tasks-unrestricted", 12, 1, 3],
      ["framework-single", 21, 23, 3],
    ]);

    const mistaken = text.replace("masters on master[1..3] {\n", "$&  quorum = 1\n");
    const { results } = await mesosc(["check", "--format", "json", "cluster.mesos"], {
      folder: temporaryFolder({ "cluster.mesos": mistaken }),
    });
    const { diagnostics } = JSON.parse(results) as DiagnosticsJson;
    expect(found.withTheMistake.map(({ code, line, column }) => ({ code, line, column }))).toEqual(
      diagnostics.map(({ code, range: { start } }) => ({ code, ...start })),
    );
    for (const [index, { message, help }] of diagnostics.entries()) {
      expect(found.withTheMistake[index]?.message.split("\n")).toEqual(
        expect.arrayContaining([message, `help: ${help ?? ""}`]),
      );
    }
    expect(found.withTheMistake[0]).toMatchObject({ code: "quorum-wrong", line: 13, column: 12, severity: 1 });
    expect(found.afterFix).toEqual(found.atFirst);
    expect(found.hover).toContain("**`quorum`** · option of Mesos master 0.23.0");
    expect(found.hover).toContain("type: a whole number");
    expect(`${found.formatted.join("\n")}\n`).toBe(text);
  });

  test.skipIf(!isInstalled)(
    "a zoo.cfg gets diagnostics, hover and completion, and other properties files don't",
    () => {
      const script = `lua << EOF
${prelude}
vim.cmd("edit log4j.properties")
local found = { otherClients = #get_clients() }
vim.cmd("edit zoo.cfg")
vim.wait(${waitTimeout}, function() return #vim.diagnostic.get(0) > 0 end, 20)
found.errors = vim.tbl_map(function(each)
  return { each.code or each.user_data.lsp.code, each.lnum + 1 }
end, vim.diagnostic.get(0, { severity = 1 }))
local function ask(method)
  local answers = vim.lsp.buf_request_sync(0, method, vim.lsp.util.make_position_params(0, "utf-16"), ${waitTimeout})
  return select(2, next(answers)).result
end
found.hover = ask("textDocument/hover").contents.value
vim.cmd("normal! Go")
found.completion = ask("textDocument/completion")[1].label
found.filetype = vim.bo.filetype
vim.g.found = found
EOF`;
      const folder = temporaryFolder({
        "zoo.cfg": zooCfg(["z1", "z2"]),
        "log4j.properties": "log4j.rootLogger=INFO\n",
      });
      expect(runVim(program, folder, script)).toEqual({
        otherClients: 0,
        errors: [["ensemble-even", 8]],
        hover: expect.stringContaining("**`tickTime`** · option of ZooKeeper") as string,
        completion: "dataLogDir",
        filetype: "cfg",
      });
    },
  );

  test.skipIf(!isInstalled)("a Compose file gets diagnostics and quick fixes, and other YAML files don't", () => {
    const script = `lua << EOF
${prelude}
vim.cmd("edit web.yml | edit zookeeper.sh")
local found = { otherClients = #get_clients() }
vim.cmd("edit compose.yaml")
local function warnings() return vim.diagnostic.get(0, { severity = 2 }) end
vim.wait(${waitTimeout}, function() return #warnings() > 0 end, 20)
vim.fn.cursor(warnings()[1].lnum + 1, warnings()[1].col + 1)
vim.ui.select = function(actions, _, choose) choose(actions[1]) end
vim.lsp.buf.code_action()
found.isFixed = vim.wait(${waitTimeout}, function() return #warnings() == 0 end, 20)
found.line = vim.fn.getline(5)
vim.g.found = found
EOF`;
    const folder = temporaryFolder({
      "compose.yaml": composeFile("zookeeper:3.9.2", { main: { ZOO_TICK_TIM: "2000" } }),
      "web.yml": composeFile("nginx", { web: { A: "1" } }),
      "zookeeper.sh": "echo zookeeper\n",
    });
    expect(runVim(program, folder, script)).toEqual({
      otherClients: 0,
      isFixed: true,
      line: "      ZOO_TICK_TIME: 2000",
    });
  });

  test.skipIf(!isInstalled)("a starter and a quick fix lead from an empty file to a valid cluster", () => {
    const script = `lua << EOF
${prelude}
vim.cmd("edit cluster.mesos")
vim.bo.omnifunc = "v:lua.vim.lsp.omnifunc"
local function wait_for(code)
  local function is_first()
    local error = vim.diagnostic.get(0, { severity = 1 })[1]
    return (error and (error.code or error.user_data.lsp.code)) == code
  end
  if not vim.wait(${waitTimeout}, is_first, 20) then error(vim.inspect({ code, vim.fn.getline(1, "$") })) end
end
local function press(keys, mode) vim.api.nvim_feedkeys(vim.api.nvim_replace_termcodes(keys, true, true, true), mode, false) end
wait_for("missing-cluster")
-- The menu opens when the server has responded.
vim.o.completeopt = "menuone,noinsert"
local timer
timer = vim.fn.timer_start(50, function()
  if vim.fn.pumvisible() == 0 then return end
  vim.fn.timer_stop(timer)
  press("<C-y><Esc><Esc>", "t")
end, { ["repeat"] = -1 })
press("icluster<C-x><C-o>", "tx!")
-- Neovim can expand the snippet later, and until then the first word is a syntax error too.
if not vim.wait(${waitTimeout}, function() return vim.fn.line("$") > 1 end, 20) then error(vim.fn.getline(1)) end
wait_for("syntax-error")
if vim.snippet then vim.snippet.stop() end
vim.cmd("2normal! A10.0.0.[1..3]")
vim.cmd("4s# at \\\\+# at 10.30.0.0/24 #")
vim.cmd("5s# at \\\\+# at 10.9.0.0/24 #")
wait_for(nil)
vim.cmd("normal! Gomasters on m*")
wait_for("empty-selector")
vim.ui.select = function(actions, options, choose)
  choose(vim.tbl_filter(function(each) return options.format_item(each):find("^Declare") end, actions)[1])
end
vim.lsp.buf.code_action()
wait_for("syntax-error")
vim.cmd("3normal! A10.0.1.[1..3]")
wait_for("firewall-no-clients")
vim.cmd("6s/main/main, masters/")
wait_for("version-unpinned")
vim.cmd("1s/ }/  versions { mesos = 1.11.0-0.9.0 } }/")
wait_for(nil)
vim.g.found = vim.fn.getline(1, "$")
EOF`;
    expect(runVim(program, temporaryFolder(), script)).toEqual([
      "cluster zk { os = debian13  firewall = nftables  versions { mesos = 1.11.0-0.9.0 } }",
      "node zk[1..3] at 10.0.0.[1..3]",
      "node m[1..3] at 10.0.1.[1..3]",
      "ensemble main on zk* { packaging = tarball  version = 3.9.7 }",
      "client app at 10.30.0.0/24 { zk = main/app }",
      "client operators at 10.9.0.0/24 { uses = [main, masters] }",
      "masters on m*",
    ]);
  });

  test.skipIf(!isInstalled)("the configuration for Neovim 0.11 starts the same server", () => {
    const script = `lua << EOF
local config = dofile(vim.api.nvim_get_runtime_file("lsp/mesosc.lua", false)[1])
config.commands = vim.tbl_map(type, config.commands)
config.root_dir = type(config.root_dir)
config.on_attach = nil
config.handlers = vim.tbl_count(config.handlers)
config.capabilities = config.capabilities.experimental
vim.g.found = config
EOF`;
    expect(runVim(program, temporaryFolder(), script)).toEqual({
      cmd: ["mesosc", "lsp", "--stdio"],
      filetypes: ["mesos", "cfg", "jproperties", "yaml", "yaml.docker-compose", "sh", "env"],
      root_dir: "function",
      root_markers: ["mesosc.json", ".git"],
      capabilities: { mesosc: { opensCommandResults: true } },
      commands: { "mesosc.explain": "function", "mesosc.showFile": "function", "mesosc.showPlan": "function" },
      handlers: 2,
    });
  });

  test.skipIf(!isInstalled)("documentation and generated files open next to the source", () => {
    const folder = temporaryFolder();
    cpSync(walkthrough, join(folder, "cluster.mesos"));
    const found = runVim(program, folder, openDocuments) as Readonly<
      Record<"page" | "files" | "listed" | "origin" | "lenses" | "file" | "titles", unknown>
    >;
    const scratch = { windows: 2, buftype: "nofile", modifiable: false };
    expect(found.titles).toContain("Explain framework-single");
    expect(found.page).toMatchObject({
      ...scratch,
      name: "mesosc://framework-single.md",
      first: "# framework-single",
      filetype: "markdown",
    });
    expect(found.files).toMatchObject({
      ...scratch,
      name: "mesosc://master[1..3]",
      first: "master1:",
    });
    expect(found.listed).toMatchObject({ name: "mesosc://master1/etc/mesos-master/work_dir", first: "/var/lib/mesos" });
    expect(found.origin).toContain("work_dir");
    expect(found.lenses).toContain("3 nodes, 11 files each (last valid version)");
    expect(found.file).toMatchObject({
      ...scratch,
      name: "mesosc://master1/etc/mesos-master/quorum",
      first: "2",
      count: 1,
    });
  });

  test.skipIf(!isInstalled)("the key bindings in docs/editors.md work in cluster files", () => {
    const page = readFileSync(join(import.meta.dirname, "../../../docs/editors.md"), "utf8");
    const [keys = ""] = /(?<=```lua\n)vim\.api[^`]*/.exec(page) ?? [];
    const script = `lua << EOF
${keys}
vim.cmd("edit cluster.mesos")
vim.g.found = vim.tbl_map(function(each) return each.lhs end, vim.api.nvim_buf_get_keymap(0, "n"))
EOF`;
    const found = runVim(program, temporaryFolder(), script) as readonly string[];
    expect(found.toSorted()).toEqual(["K", "gd", "gl", "gra", "grn", "grr", "grx"]);
  });
});
