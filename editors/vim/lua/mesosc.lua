-- Neovim before 0.11: `require("mesosc").setup()` starts the language server for cluster files and for a daemon's own files.
local M = {}

local uv = vim.uv or vim.loop -- renamed in Neovim 0.10

local markers = { "mesosc.json", ".git" }

-- A `.env` has the file type `sh` or `env`, depending on the version of Neovim.
M.filetypes = { "mesos", "cfg", "jproperties", "yaml", "yaml.docker-compose", "sh", "env" }

local zookeeper_setting = [[\v\C^\s*(dataDir|clientPort|tickTime|server\.\d+)\s*\=]]
-- The same words as in src/surfaces/lsp/daemon-files/container-files.ts.
local daemon_name = [[\v\czookeeper|mesos|marathon|chronos|<(zoo|zk|2888>)]]

local function contains(buffer, pattern)
  return vim.fn.match(vim.api.nvim_buf_get_lines(buffer, 0, -1, false), pattern) >= 0
end

-- Whether a buffer has a cluster file, or may configure a daemon. Other properties and YAML files start no server.
function M.supports(buffer)
  local name = vim.fn.fnamemodify(vim.api.nvim_buf_get_name(buffer), ":t")
  local filetype = vim.bo[buffer].filetype
  if filetype == "cfg" or filetype == "jproperties" then
    return vim.startswith(name, "zoo") or contains(buffer, zookeeper_setting)
  end
  if vim.startswith(filetype, "yaml") or vim.endswith(name, ".env") then
    return contains(buffer, daemon_name)
  end
  return filetype == "mesos"
end

-- The nearest ancestor directory that contains a marker, or else the file's own directory.
local function root_of(path)
  local own = vim.fn.fnamemodify(path, ":p:h")
  local folder = own
  while true do
    for _, marker in ipairs(markers) do
      if uv.fs_stat(folder .. "/" .. marker) then
        return folder
      end
    end
    local above = vim.fn.fnamemodify(folder, ":h")
    if above == folder then
      return own
    end
    folder = above
  end
end

-- Calls a method of a client. Before Neovim 0.11, these are plain functions.
local function call(client, method, ...)
  if vim.fn.has("nvim-0.11") == 1 then
    return client[method](client, ...)
  end
  return client[method](...)
end

local function request(client, method, params, on_result)
  call(client, "request", method, params, function(err, result)
    if err or not result then
      vim.notify("mesosc: " .. (err and err.message or "no result"), vim.log.levels.WARN)
    else
      on_result(result)
    end
  end)
end

local function encode(text)
  return (text:gsub("[^%w/._-]", function(byte) return ("%%%02X"):format(byte:byte()) end))
end

local function decode(text)
  return (text:gsub("%%(%x%x)", function(digits) return string.char(tonumber(digits, 16)) end))
end

-- The URI of the document that a command shows, as in src/surfaces/lsp/virtual-documents.ts.
local function uri_of(command)
  local operand = command.arguments[1]
  if command.command == "mesosc.explain" then
    return "mesosc:/explain/" .. operand .. ".md"
  elseif command.command == "mesosc.showPlan" then
    return "mesosc:/plan?" .. encode(operand)
  end
  local list = (operand.role or "") == "" and "node/" .. operand.node or "role/" .. operand.role
  return "mesosc:/" .. encode(list .. operand.path) .. "?" .. encode(operand.program)
end

-- The scratch buffers of the open documents, by URI.
local buffers = {}

local function fill(buffer, text)
  vim.bo[buffer].modifiable = true
  vim.api.nvim_buf_set_lines(buffer, 0, -1, true, vim.split((text:gsub("\n$", "")), "\n"))
  vim.bo[buffer].modifiable = false
end

local open

-- Opens the file on this line of a list, or goes from a generated line to its origin in the cluster file.
local function follow(client, params)
  request(client, "textDocument/definition", params, function(locations)
    local location = locations[1]
    if location == nil then
      vim.notify("mesosc: this line has no origin in the cluster file")
    elseif vim.startswith(location.uri, "mesosc:") then
      open(client, location.uri, "belowright split")
    else
      local buffer = vim.uri_to_bufnr(location.uri)
      if vim.fn.win_gotoid(vim.fn.bufwinid(buffer)) == 0 then
        vim.cmd("aboveleft vsplit")
        vim.api.nvim_win_set_buf(0, buffer)
      end
      vim.fn.setcursorcharpos(location.range.start.line + 1, location.range.start.character + 1)
    end
  end)
end

local function describe(client, params)
  request(client, "textDocument/hover", params, function(hover)
    vim.lsp.util.open_floating_preview(vim.split(hover.contents.value, "\n"), "markdown", {})
  end)
end

local function create_buffer(client, uri)
  local name = "mesosc://" .. decode(uri:match("^mesosc:/%a+/([^?]*)") or "plan")
  -- Two clusters can have a node with the same name.
  while vim.fn.bufexists(name) == 1 do
    name = name:gsub("^mesosc://", "%0+")
  end
  local buffer = vim.api.nvim_create_buf(false, true)
  vim.api.nvim_buf_set_name(buffer, name)
  vim.bo[buffer].bufhidden = "wipe"
  for keys, action in pairs({ ["<CR>"] = follow, gd = follow, gf = follow, K = describe }) do
    local function callback()
      action(client, { textDocument = { uri = uri }, position = { line = vim.fn.line(".") - 1, character = 0 } })
    end
    vim.api.nvim_buf_set_keymap(buffer, "n", keys, "", { callback = callback })
  end
  vim.api.nvim_create_autocmd("BufWipeout", {
    -- The key that takes a buffer's number has a different name since Neovim 0.12.
    pattern = ("<buffer=%d>"):format(buffer),
    callback = function()
      buffers[uri] = nil
      call(client, "notify", "textDocument/didClose", { textDocument = { uri = uri } })
    end,
  })
  return buffer
end

-- Shows a document of the server. `split` is the command that creates its window.
function open(client, uri, split)
  request(client, "workspace/textDocumentContent", { uri = uri }, function(content)
    buffers[uri] = buffers[uri] or create_buffer(client, uri)
    fill(buffers[uri], content.text)
    if vim.fn.win_gotoid(vim.fn.bufwinid(buffers[uri])) == 0 then
      vim.cmd(split)
      vim.api.nvim_win_set_buf(0, buffers[uri])
      vim.cmd("filetype detect")
    end
  end)
end

local function run(command, context)
  open(vim.lsp.get_client_by_id(context.client_id), uri_of(command), "belowright vsplit")
end

-- Neovim 0.12 refreshes the lenses of a buffer once they are enabled. A user who then disables them isn't overruled.
local function enable_lenses(err, params, context)
  for buffer in pairs(vim.lsp.get_client_by_id(context.client_id).attached_buffers) do
    if not vim.b[buffer].mesosc_enabled_lenses then
      vim.b[buffer].mesosc_enabled_lenses = true
      vim.lsp.codelens.enable(true, { bufnr = buffer })
    end
  end
  return vim.lsp.handlers[context.method](err, params, context)
end

-- Before Neovim 0.12, lenses are only requested explicitly.
local function request_lenses(_, _, context)
  for _, buffer in ipairs(vim.lsp.get_buffers_by_client_id(context.client_id)) do
    vim.api.nvim_buf_call(buffer, function() vim.lsp.codelens.refresh({ bufnr = buffer }) end)
  end
  return vim.NIL
end

-- The server requests these refreshes after each edit.
local handlers = {
  ["workspace/codeLens/refresh"] = vim.lsp.codelens.enable and enable_lenses or request_lenses,
  ["workspace/textDocumentContent/refresh"] = function(_, params, context)
    request(vim.lsp.get_client_by_id(context.client_id), "workspace/textDocumentContent", params, function(content)
      if buffers[params.uri] then
        fill(buffers[params.uri], content.text)
      end
    end)
    return vim.NIL
  end,
}

-- Client options that show the code lenses, and open explanations, plans and generated files next to the source.
function M.client_options()
  return {
    capabilities = vim.tbl_deep_extend("force", vim.lsp.protocol.make_client_capabilities(), {
      workspace = { codeLens = { refreshSupport = true } },
      experimental = { mesosc = { opensCommandResults = true } },
    }),
    commands = { ["mesosc.explain"] = run, ["mesosc.showFile"] = run, ["mesosc.showPlan"] = run },
    handlers = handlers,
    -- Neovim delegates `gq` to a server that can format, but mesosc formats only cluster files.
    on_attach = function(_, buffer)
      if vim.bo[buffer].filetype ~= "mesos" and vim.bo[buffer].formatexpr == "v:lua.vim.lsp.formatexpr()" then
        vim.bo[buffer].formatexpr = ""
      end
    end,
  }
end

local function start(buffer, options)
  local root = root_of(vim.api.nvim_buf_get_name(buffer))
  local config = vim.tbl_deep_extend("force", M.client_options(), {
    name = "mesosc",
    cmd = { "mesosc", "lsp", "--stdio" },
    root_dir = root,
    workspace_folders = { { uri = vim.uri_from_fname(root), name = root } },
  }, options)
  if vim.lsp.start then
    vim.lsp.start(config, { bufnr = buffer })
    return
  end
  -- Neovim 0.7 has no vim.lsp.start, which reuses the running server of a folder.
  for _, client in pairs(vim.lsp.get_active_clients()) do
    if client.name == config.name and client.config.root_dir == config.root_dir then
      vim.lsp.buf_attach_client(buffer, client.id)
      return
    end
  end
  local id = vim.lsp.start_client(config)
  if id then
    vim.lsp.buf_attach_client(buffer, id)
  end
end

-- `options` are passed to |vim.lsp.start()|: `cmd`, `on_attach`, `settings` and others.
function M.setup(options)
  local group = vim.api.nvim_create_augroup("mesosc", { clear = true })
  vim.api.nvim_create_autocmd("FileType", {
    group = group,
    pattern = M.filetypes,
    callback = function(event)
      if M.supports(event.buf) then
        start(event.buf, options or {})
      end
    end,
  })
end

return M
