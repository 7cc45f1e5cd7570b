#pragma once
// Whose request it is when it came through proxies. Pure.

#include <string>
#include <string_view>
#include <vector>

#include "core/base/network.h"

namespace esaas::api::http {

/// Each proxy appends to X-Forwarded-For the address that it was asked from, and a client may write anything before
/// that. So the header is read from its end, for as long as the address that said it is trusted.
std::string client_address(std::string peer, std::string_view forwarded_for, const std::vector<Network>& trusted);

}  // namespace esaas::api::http
