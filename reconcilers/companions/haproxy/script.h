#pragma once
// What a proxy needs beyond HAProxy's configuration language, in Lua: it rewrites the answers that clients discover
// nodes by, keeps its port closed until it is configured, and ends a soft stop.

#include <string_view>

namespace esaas::haproxy {

inline constexpr std::string_view kScriptFile = "proxy.lua";

/// It is filled as a template (../template.h), so it has no double braces.
inline constexpr std::string_view kScript = R"lua(local function rewritten(body, addresses)
  local function in_turn()
    local turn = 0
    return function()
      turn = turn % #addresses + 1
      return '"' .. addresses[turn] .. '"'
    end
  end
  local next_old, next_new = in_turn(), in_turn()
  body = body:gsub('("http_address"%s*:%s*)"[^"]*"', function(key) return key .. next_old() end)
  return (body:gsub('"http"%s*:%s*%b{}', function(http)
    if not http:find('"publish_address"', 1, true) then return http end
    local address = next_new()
    http = http:gsub('("bound_address"%s*:%s*)%b[]', '%1[' .. address .. ']')
    return (http:gsub('("publish_address"%s*:%s*)"[^"]*"', '%1' .. address))
  end))
end

local of_one_hop = { connection = true, ["content-length"] = true, ["transfer-encoding"] = true, ["accept-encoding"] = true }

-- The engines give the length of this answer. HAProxy 2.6's client would stall on a long one in chunks.
core.register_service("discover", "http", function(applet)
  local headers, addresses = {}, {}
  for name, values in pairs(applet.headers) do
    if not of_one_hop[name] then headers[name] = { values[0] } end
  end
  for address in applet:get_var("txn.publish"):gmatch("[^,]+") do addresses[#addresses + 1] = address end
  local url = "http://nodes" .. applet.path .. (applet.qs ~= "" and "?" .. applet.qs or "")
  local answer = core.httpclient():get({ url = url, headers = headers, dst = "unix@./nodes.sock", timeout = 600000 })
  local body = rewritten(answer.body or "", addresses)
  applet:set_status(answer.status and answer.status > 0 and answer.status or 503)
  for name, values in pairs(answer.headers or {}) do
    for _, value in pairs(of_one_hop[name] and {} or values) do applet:add_header(name, value) end
  end
  applet:add_header("content-length", #body)
  applet:start_response()
  applet:send(body)
end)

core.register_task(function()
  core.frontends.clients:pause()
  -- After a soft stop HAProxy waits for idle connections too. A busy client has been told to reconnect within 3 s.
  local quiet, before = 0, nil
  while quiet < 3 do
    core.sleep(1)
    local requests = core.frontends.clients:get_stats().req_tot
    local is_busy = requests ~= before or core.get_info().Stopping == 0
    for _, backend in pairs(core.backends) do is_busy = is_busy or backend:get_stats().scur > 0 end
    quiet, before = is_busy and 0 or quiet + 1, requests
  end
  os.exit(0)
end)
)lua";

}  // namespace esaas::haproxy
