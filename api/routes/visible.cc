#include "api/routes/visible.h"

#include "api/routes/query.h"
#include "core/state/isolation.h"
#include "store/log/event_log.h"

namespace esaas::api {

Result<bool> is_or_was_tenant(const store::EventLog& log, const std::string& name) {
  ESAAS_TRY(const auto seqs, log.read_index({.kind = store::IndexKind::kTenant, .value = name, .limit = 1}));
  return !seqs.empty();
}

boost::asio::awaitable<Result<void>> check_tenant_parameter(const Call& call) {
  const std::string name = Query(call.target).text("tenant");
  if (name.empty() || find_visible_tenant(call, name)) co_return Result<void>();
  if (call.caller.tenant.empty()) {
    std::function<Result<bool>()> read = [&log = call.foundation.log, name] { return is_or_was_tenant(log, name); };
    ESAAS_CO_TRY(const bool was_tenant, co_await call.foundation.reads.run<bool>(call.exchange, std::move(read)));
    if (was_tenant) co_return Result<void>();
  }
  co_return fail(ErrorCode::kNotFound, "there is no tenant " + name, "tenant", "known_tenant");
}

void bind_tenant(const Call& call, std::string& tenant) {
  if (!call.caller.tenant.empty()) tenant = call.caller.tenant;
}

Result<std::shared_ptr<const state::Tenant>> find_visible_tenant(const Call& call, const std::string& name) {
  auto tenant = call.foundation.front.tenant(name);
  if (tenant == nullptr || !auth::may_see(call.caller, name)) {
    return fail(ErrorCode::kNotFound, "there is no tenant " + name);
  }
  return tenant;
}

std::uint64_t first_visible_seq(const Call& call) {
  return state::first_own_seq(call.foundation.front.tenant(call.caller.tenant).get());
}

Result<void> check_is_visible(std::uint64_t first_visible, std::uint64_t seq, const std::string& field) {
  if (seq >= first_visible) return {};
  return fail(ErrorCode::kInvalidArgument,
              field + ": is before the creation of your tenant, event " + std::to_string(first_visible), field,
              "since_creation");
}

}  // namespace esaas::api
