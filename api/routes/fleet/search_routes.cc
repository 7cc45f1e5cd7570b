// Finds things of any kind by name.

#include <algorithm>
#include <set>
#include <tuple>

#include "api/routes/handlers.h"
#include "api/routes/name_match.h"
#include "api/routes/query.h"
#include "store/views/operation_view.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

constexpr std::size_t kHitsPerKind = 8;

/// The best matches of one kind.
class Hits {
 public:
  void add(NameMatch::Rank rank, const std::string& name, const std::string& detail) {
    if (rank == NameMatch::Rank::kNone) return;
    if (best_.size() == kHitsPerKind && std::tie(rank, name, detail) > *best_.rbegin()) return;
    best_.emplace(rank, name, detail);
    if (best_.size() > kHitsPerKind) best_.erase(std::prev(best_.end()));
  }

  void move_to(json::array& items, std::string_view kind) {
    for (const auto& [rank, name, detail] : best_)
      items.push_back(json::object{{"kind", kind}, {"name", name}, {"detail", detail}});
    best_.clear();
  }

 private:
  std::set<std::tuple<NameMatch::Rank, std::string, std::string>> best_;
};

/// A tenant finds those who have a role in it; it reads their names in its audit log anyway.
bool is_colleague(const command::Caller& caller, const model::Account& account) {
  return caller.tenant.empty() || std::ranges::count(account.grants(), caller.tenant, &model::Grant::tenant) > 0;
}

json::array find_by_name(const loop::Picture& fleet, const store::EventLog& log, const command::Caller& caller,
                         const NameMatch& match) {
  json::array items;
  if (match.text().empty()) return items;
  Hits hits;
  for (const auto& cluster : fleet.clusters) {
    if (auth::may_see(caller, cluster->tenant()))
      hits.add(match.rank(cluster->name()), cluster->name(), cluster->tenant());
  }
  hits.move_to(items, "cluster");
  for (const state::Tenant& tenant : fleet.head->tenants()) {
    if (auth::may_see(caller, tenant.name())) hits.add(match.rank(tenant.name()), tenant.name(), {});
  }
  hits.move_to(items, "tenant");
  const auto add_operation = [&](const state::Operation& operation) {
    if (!auth::allows(auth::kReaders, caller) || !auth::may_see(caller, operation.tenant())) return;
    hits.add(std::min(match.rank(operation.id()), match.rank(operation.cluster())), operation.id(),
             operation.cluster());
  };
  for (const auto& operation : fleet.operations) add_operation(*operation);
  // A finished operation is found by its id or number.
  if (const auto found =
          store::OperationView(log).find(match.text().starts_with("op-") ? match.text() : "op-" + match.text()))
    add_operation(*found);
  hits.move_to(items, "operation");
  for (const state::Person& person : fleet.head->people()) {
    const model::Account& account = person.account();
    if (is_colleague(caller, account))
      hits.add(std::min(match.rank(account.name()), match.rank(account.display_name())), account.name(),
               account.display_name());
  }
  hits.move_to(items, "person");
  return items;
}

}  // namespace

Answer search(Call& call) {
  Query query(call.target);
  const NameMatch match(query.text("text"));
  ESAAS_CO_CHECK(query.done());
  std::function<Result<json::array>()> read = [&front = call.foundation.front, &log = call.foundation.log,
                                               caller = call.caller,
                                               match] { return find_by_name(front.picture(), log, caller, match); };
  ESAAS_CO_TRY(auto items, co_await call.foundation.reads.run<json::array>(call.exchange, std::move(read)));
  co_return http::json_response(json::object{{"items", std::move(items)}});
}

}  // namespace esaas::api
