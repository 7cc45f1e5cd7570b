#include "api/routes/visible.h"

#include "core/state/isolation.h"

namespace esaas::api {

bool bind_tenant(const Call& call, std::string& tenant) {
  if (call.caller.tenant.empty()) return true;
  if (tenant.empty()) tenant = call.caller.tenant;
  return tenant == call.caller.tenant;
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
