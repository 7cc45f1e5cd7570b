#include "api/cli/clusters/settings_text.h"

#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>

#include <array>
#include <charconv>

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

std::string text_of(const json::value& value) {
  if (value.is_string()) return std::string(value.get_string());
  if (value.is_double()) {
    std::array<char, 64> digits;
    return {digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), value.get_double()).ptr};
  }
  if (!value.is_array()) return json::serialize(value);
  std::string list;  // Elasticsearch takes a list as text with commas
  for (const json::value& member : value.get_array()) list += (list.empty() ? "" : ",") + text_of(member);
  return list;
}

void add_settings(const std::string& prefix, const json::value& value, json::array& settings) {
  if (const auto* object = value.if_object(); object != nullptr) {
    for (const auto& [name, member] : *object) {
      add_settings(prefix.empty() ? std::string(name) : prefix + "." + std::string(name), member, settings);
    }
  } else if (value.is_null()) {
    settings.push_back(json::object{{"key", prefix}, {"unset", true}});
  } else {
    settings.push_back(json::object{{"key", prefix}, {"value", text_of(value)}});
  }
}

}  // namespace

Result<json::array> settings_of(const json::value& file) {
  if (file.is_array()) return file.get_array();
  if (!file.is_object())
    return fail(ErrorCode::kInvalidArgument, "settings must be a mapping of names to values", "settings");
  json::array settings;
  add_settings("", file, settings);
  return settings;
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
