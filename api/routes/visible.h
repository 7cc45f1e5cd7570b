#pragma once
// What a caller of one tenant may see of the others: nothing, not even that they are there.

#include <memory>
#include <string>

#include "api/routes/call.h"

namespace esaas::api {

/// Whether a tenant has or had this name. May block on the disk.
Result<bool> is_or_was_tenant(const store::EventLog& log, const std::string& name);

/// kNotFound when a read's parameter `tenant` names one that never existed, or another than the caller's.
boost::asio::awaitable<Result<void>> check_tenant_parameter(const Call& call);

/// Holds a caller of one tenant to it.
void bind_tenant(const Call& call, std::string& tenant);

/// kNotFound when there is none of that name that the caller may see.
Result<std::shared_ptr<const state::Tenant>> find_visible_tenant(const Call& call, const std::string& name);

/// The states of the past have the names of their time, so a tenant gets none from before its name was its own.
std::uint64_t first_visible_seq(const Call& call);
Result<void> check_is_visible(std::uint64_t first_visible, std::uint64_t seq, const std::string& field);

}  // namespace esaas::api
