#include "api/cli/clusters/settings_text.h"

#include "core/definition/forms.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

void make_list(json::object& holder, std::string_view member) {
  auto* value = holder.if_contains(member);
  if (value != nullptr && value->is_null()) value->emplace_array();  // its last line was deleted
  if (value != nullptr && value->is_object()) *value = definition::key_values_of(value->get_object());
}

}  // namespace

void make_lists(json::object& cluster) {
  make_list(cluster, "labels");
  json::value* spec = cluster.if_contains("spec");
  json::value* groups = spec != nullptr && spec->is_object() ? spec->get_object().if_contains("node_groups") : nullptr;
  if (groups == nullptr || !groups->is_array()) return;
  for (json::value& group : groups->get_array()) {
    if (group.is_object()) make_list(group.get_object(), "settings");
  }
}

Result<json::array> settings_of(const json::value& file) {
  if (file.is_array()) return file.get_array();
  if (!file.is_object())
    return fail(ErrorCode::kInvalidArgument, "settings must be a mapping of names to values", "settings");
  return definition::key_values_of(file.get_object());
}

Result<boost::json::array> settings_of(const std::vector<std::string>& texts) {
  boost::json::array settings;
  for (const auto& text : texts) {
    const auto equals = text.find('=');
    if (equals == std::string::npos || equals == 0) {
      return fail(ErrorCode::kInvalidArgument, "\"" + text + "\" is not KEY=VALUE", "settings");
    }
    boost::json::object setting{{"key", text.substr(0, equals)}};
    if (equals + 1 == text.size()) {
      setting["unset"] = true;
    } else {
      setting["value"] = text.substr(equals + 1);
    }
    settings.push_back(std::move(setting));
  }
  return settings;
}

Result<json::array> constraints_of(const std::vector<std::string>& texts) {
  json::array constraints;
  for (const auto& text : texts) {
    const auto attribute_end = text.find(' ');
    if (attribute_end == std::string::npos || attribute_end == 0 || attribute_end + 1 == text.size()) {
      return fail(ErrorCode::kInvalidArgument, "\"" + text + "\" is not \"ATTRIBUTE OPERATOR [VALUE]\"", "constraint");
    }
    const auto operator_end = std::min(text.find(' ', attribute_end + 1), text.size());
    json::object constraint{{"attribute", text.substr(0, attribute_end)},
                            {"operator", text.substr(attribute_end + 1, operator_end - attribute_end - 1)}};
    if (operator_end < text.size()) constraint["value"] = text.substr(operator_end + 1);
    constraints.push_back(std::move(constraint));
  }
  return constraints;
}

}  // namespace esaas::api::cli
