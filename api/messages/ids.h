#pragma once
// The ids of this folder's files. collect.py writes the definition.

#include <span>
#include <string_view>

namespace esaas::api {

extern const std::span<const std::string_view> kMessageIds;

}  // namespace esaas::api
