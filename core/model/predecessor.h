#pragma once
// What a deleted tenant is called once its name has passed to a new one (decision 0048). Pure.

#include <charconv>
#include <cstdint>
#include <limits>
#include <string>
#include <string_view>

namespace esaas::model {

/// No tenant can choose a name with a dot.
inline constexpr std::string_view kOwnedUntil = ".until-";

/// `seq` is that of the new tenant's creation.
inline std::string predecessor_name(std::string_view name, std::uint64_t seq) {
  return std::string(name) + std::string(kOwnedUntil) + std::to_string(seq);
}

struct Ownership {
  std::string_view name;
  std::uint64_t until = std::numeric_limits<std::uint64_t>::max();
};

/// Of a predecessor, the name that it had. Of any other tenant, its own.
inline Ownership ownership_of(std::string_view tenant) {
  const std::size_t mark = tenant.find(kOwnedUntil);
  std::uint64_t until = 0;
  if (mark != std::string_view::npos)
    std::from_chars(tenant.data() + mark + kOwnedUntil.size(), tenant.data() + tenant.size(), until);
  return until == 0 ? Ownership{tenant} : Ownership{tenant.substr(0, mark), until};
}

}  // namespace esaas::model
