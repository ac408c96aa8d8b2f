-- Edits the rule of `drover policy init` with the keys that a user presses, and prints what Neovim shows. NeovimTest runs it.

local TIMEOUT_MS = 120000
local POLL_MS = 20

local session

local function resume()
  local succeeded, failure = coroutine.resume(session)
  if not succeeded then
    io.stdout:write("failed: ", tostring(failure), "\n", vim.fn.execute("messages"), "\n")
    vim.cmd("cquit")
  end
end

-- Yields, because Neovim reads no keys during `vim.wait`.
local function wait_for(what, find)
  for _ = 1, TIMEOUT_MS / POLL_MS do
    local found = find()
    if found then
      return found
    end
    vim.defer_fn(resume, POLL_MS)
    coroutine.yield()
  end
  error("timeout: " .. what)
end

local function report(what, find)
  io.stdout:write(what, ": ", wait_for(what, find), "\n")
end

local function current_line_with(text)
  local line = vim.api.nvim_get_current_line()
  return line:find(text, 1, true) and vim.trim(line)
end

session = coroutine.create(function()
  vim.api.nvim_input("/parent<CR>cwpare<Esc>")
  report("diagnostic", function()
    local first = vim.diagnostic.get(0)[1]
    return first and string.format("%d:%d %s", first.lnum + 1, first.col + 1, first.message:match("[^,]*"))
  end)

  vim.api.nvim_input("a<C-x><C-o>")
  report("completed", function()
    return current_line_with("parent")
  end)
  vim.api.nvim_input("<Esc>")
  report("diagnostics", function()
    return #vim.diagnostic.get(0) == 0 and "none"
  end)

  vim.api.nvim_input(":write<CR>o  not Unmanaged(resource == $r)<Esc>:write<CR>^wgd")
  wait_for("the list of rules", function()
    return vim.bo.buftype == "quickfix"
  end)
  vim.api.nvim_input("<CR>")
  report("definition", function()
    return vim.bo.buftype == "" and current_line_with('rule "')
  end)
  vim.cmd("qall!")
end)
vim.schedule(resume)
