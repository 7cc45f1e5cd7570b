#include "reconcilers/runtime/copy/guard.h"

#include <algorithm>

#include "reconcilers/engines/rest/http_clients.h"
#include "reconcilers/runtime/copy/definitions.h"
#include "reconcilers/runtime/copy/inventory.h"

namespace esaas::copy {
namespace {

constexpr Duration kWatchLasts = std::chrono::seconds{3};
/// Clients back off after a refusal.
constexpr Duration kQuietAfterWrites = std::chrono::seconds{30};
/// A node's own routines connect at most this often.
constexpr Duration kRoutineEvery = std::chrono::seconds{3};

std::int64_t count_in(const std::set<std::uint64_t>& some, const std::set<std::uint64_t>& others) {
  return std::ranges::count_if(some, [&](std::uint64_t one) { return others.contains(one); });
}

}  // namespace

Result<bool> ClientWatch::look(const Side& side, const OwnSockets& own_sockets, const reconcile::GuardOrder& order,
                               Time now) {
  // First, so that the connection which asks for the numbers is open before they are read.
  ESAAS_TRY(const std::string usage, ask_text(side, "GET", es::kUsagePath, {}));
  ESAAS_TRY(const std::int64_t writes, es::parse_write_requests(usage));
  const std::set<std::uint64_t> before = own_sockets();
  ESAAS_TRY(const std::string stats, ask_text(side, "GET", es::kHttpClientsPath, {}));
  Look look{.at = now, .writes = writes, .sockets = own_sockets()};
  const Duration elapsed = last_ ? now - last_->at : Duration{};
  ESAAS_TRY(const es::HttpClients http, es::parse_http_clients(stats, elapsed, order.own_hosts));
  look.opened = http.opened;
  const std::int64_t connections = std::max<std::int64_t>(0, http.open - count_in(before, look.sockets));
  look.sockets.insert(before.begin(), before.end());
  bool is_active = order.was_written_to;
  if (!last_) {
    quiet_at_ = now + kWatchLasts;
  } else if (writes >= 0) {
    is_active = writes > last_->writes;
  } else {
    const std::int64_t own = last_->own_uncounted + std::ssize(look.sockets) - count_in(look.sockets, last_->sockets);
    const std::int64_t others = http.opened - last_->opened - own;
    look.own_uncounted = std::clamp<std::int64_t>(-others, 0, std::ssize(look.sockets) - std::ssize(before));
    is_active = others > http.nodes * order.routines * (1 + elapsed / kRoutineEvery);
  }
  last_ = std::move(look);
  if (is_active) quiet_at_ = now + kQuietAfterWrites;
  clients_.are_seen |= is_active || connections > 0;
  // What is reported only grows, since each change of a hold is logged.
  clients_.connections = std::max(clients_.connections, connections);
  for (const std::string& name : http.names) es::add_client_name(clients_.names, name);
  return connections == 0 && now >= quiet_at_;
}

Result<reconcile::CopyResult> Guard::run(const Side& former, const std::vector<std::string>& blocked,
                                         const OwnSockets& own_sockets, const reconcile::GuardOrder& order, Time now) {
  bool is_alone = order.is_overridden || !own_sockets;
  if (!is_alone) {
    ESAAS_TRY(is_alone, watch_.look(former, own_sockets, order, now));
  }
  if (is_alone) {
    ESAAS_CHECK(unblock_writes(former, blocked));
    watch_ = {};
    return {};
  }
  reconcile::CopyResult result{.direct_clients = watch_.clients()};
  if (!watch_.clients().are_seen) return result;
  ESAAS_TRY(const auto writable, writable_indices(former));
  // The log has to list an index before it is blocked.
  std::vector<std::string> listed;
  for (const std::string& name : writable)
    (std::ranges::contains(blocked, name) ? listed : result.writable).push_back(name);
  if (!listed.empty()) ESAAS_CHECK(block_writes(former, listed));
  return result;
}

Result<std::vector<std::string>> writable_indices(const Side& side) {
  Inventory inventory;
  ESAAS_CHECK(update_inventory(side, inventory));
  std::vector<std::string> names;
  for (const auto& [name, index] : inventory.indices) {
    if (!index.is_system() && Blocks::of(index) == Blocks()) names.push_back(name);
  }
  return names;
}

}  // namespace esaas::copy
