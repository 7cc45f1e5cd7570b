#include "reconcilers/kubernetes/objects/topology.h"

#include <algorithm>

#include "core/base/json_reading.h"
#include "reconcilers/kubernetes/objects/names.h"

namespace esaas::kubernetes {
namespace {

namespace json = boost::json;

bool lists_value(const json::value& requirement, std::string_view value) {
  return std::ranges::any_of(array_at(requirement, {"values"}),
                             [&](const json::value& one) { return string_at(one) == value; });
}

bool has_requirement(const Volume& volume, const auto& is_meant) {
  return std::ranges::any_of(volume.terms, [&](const json::value& term) {
    return std::ranges::any_of(array_at(term, {"matchExpressions"}), is_meant);
  });
}

}  // namespace

bool meets_all(const json::array& requirements, const Labels& labels) {
  return std::ranges::all_of(requirements, [&](const json::value& one) {
    const auto label = labels.find(string_at(one, {"key"}));
    const std::string_view how = string_at(one, {"operator"});
    if (label == labels.end()) return how == "NotIn" || how == "DoesNotExist";
    return how == "Exists" || how == (lists_value(one, label->second) ? "In" : "NotIn");
  });
}

bool is_part_of(const Volume& volume, std::string_view machine) {
  const auto names_fields = [](const json::value& term) { return !array_at(term, {"matchFields"}).empty(); };
  const auto names_it = [&](const json::value& one) {
    return string_at(one, {"key"}) == kHostnameLabel || lists_value(one, machine);
  };
  return volume.is_host_path || std::ranges::any_of(volume.terms, names_fields) || has_requirement(volume, names_it);
}

bool can_attach(const Volume& volume, const Machine& machine) {
  return volume.terms.empty() || std::ranges::any_of(volume.terms, [&](const json::value& term) {
           return meets_all(array_at(term, {"matchExpressions"}), machine.labels);
         });
}

bool can_follow(const Volume& volume, std::string_view machine, const Store<Machine>& machines) {
  if (is_part_of(volume, machine)) return false;
  const auto is_unknown = [](const json::value& one) {
    const std::string_view key = string_at(one, {"key"});
    return !key.ends_with("zone") && !key.ends_with("region");
  };
  return !has_requirement(volume, is_unknown) || std::ranges::any_of(machines.all(), [&](const auto& other) {
    return other.second.meta.name != machine && can_attach(volume, other.second);
  });
}

}  // namespace esaas::kubernetes
