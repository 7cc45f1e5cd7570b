#include "core/definition/forms.h"

#include <boost/json/serialize.hpp>

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "core/base/json_reading.h"
#include "core/commands/checks.h"

namespace esaas::definition {
namespace {

namespace json = boost::json;

struct List {
  std::string_view path;
  std::string_view key;
  std::string_view value = {};  ///< the member that stands for an item; empty: all but the key do
  bool is_keyed_in_file = false;
};

constexpr auto kLists = std::to_array<List>({
    {"labels", "key", "value", true},
    {"spec.node_groups", "name"},
    {"spec.node_groups.settings", "key", "value", true},
    {"spec.plugins", "name"},
    {"proxies.access.users", "name"},
    {"proxies.access.limits.users", "user"},
    {"content", "name", "body"},  // the key is KIND/NAME
    {"lifecycle", "indices"},     // in the order of kOrder
    {"users", "name"},
    {"companions", "name"},
    {"companions.parameters", "key", "value", true},
    {"autoscaling", "group", "policy", true},
});

/// The first rule that selects an index decides. The members of an object have no order, and clients sort them.
constexpr std::string_view kOrder = "lifecycle_order";

const List* find_list(std::string_view path) {
  const auto* found = std::ranges::find(kLists, path, &List::path);
  return found == kLists.end() ? nullptr : found;
}

bool leads_to_list(const std::string& path) {
  return std::ranges::any_of(kLists, [&](const List& list) { return list.path.starts_with(path); });
}

std::string below(const std::string& path, std::string_view name) {
  return (path.empty() ? "" : path + ".").append(name);
}

std::string key_of(const List& list, const json::value& item) {
  return (list.path == "content" ? text_at(item, {"kind"}) + "/" : "") + text_at(item, {list.key});
}

// ---- From lists to keys ----

json::object keyed_items(const List& list, json::array items) {
  json::object members;
  for (json::value& item : items) {
    const std::string key = key_of(list, item);
    item.as_object().stable_erase(list.key);
    members[key] = list.value.empty() ? std::move(item) : std::move(item.at(list.value));
  }
  return members;
}

void make_keyed(json::value& value, const std::string& path, bool is_file) {
  if (auto* object = value.if_object(); object != nullptr && leads_to_list(path)) {
    for (auto& [name, member] : *object) make_keyed(member, below(path, name), is_file);
  }
  const List* list = find_list(path);
  if (list == nullptr || !value.is_array()) return;
  for (json::value& item : value.get_array()) make_keyed(item, path, is_file);
  if (!is_file || list->is_keyed_in_file) value = keyed_items(*list, std::move(value.get_array()));
}

// ---- From keys to lists ----

std::string text_of(const json::value& value) {
  if (value.is_string()) return std::string(value.get_string());
  if (value.is_double()) {
    std::array<char, 64> digits{};
    return {digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), value.get_double()).ptr};
  }
  if (!value.is_array()) return json::serialize(value);
  std::string list;  // Elasticsearch takes a list as text with commas
  for (const json::value& member : value.get_array()) list += (list.empty() ? "" : ",") + text_of(member);
  return list;
}

void add_flat(const std::string& prefix, const json::object& members, json::object& flat) {
  for (const auto& [name, value] : members) {
    if (value.is_object()) {
      add_flat(below(prefix, name), value.get_object(), flat);
    } else {
      flat[below(prefix, name)] = value;
    }
  }
}

Result<json::object> item_of(const List& list, std::string_view key, json::value value, const std::string& field) {
  if (list.path == "content") {
    const std::size_t slash = key.find('/');
    if (slash == std::string_view::npos) return command::refuse(field, "must be named KIND/NAME", "content_key");
    return json::object{{"kind", key.substr(0, slash)}, {"name", key.substr(slash + 1)}, {"body", std::move(value)}};
  }
  if (!list.value.empty()) return json::object{{list.key, key}, {list.value, std::move(value)}};
  if (!value.is_object()) return command::refuse(field, "must be an object", "type");
  if (value.get_object().emplace(list.key, key).first->value() != json::value(key))
    return command::refuse(below(field, list.key), "differs from its key", "same_name");
  return std::move(value.get_object());
}

Result<json::array> listed_items(const List& list, json::object members) {
  json::array items;
  if (list.value == "value") {
    for (json::value& item : key_values_of(members)) {
      if (!item.as_object().contains("unset")) items.push_back(std::move(item));
    }
    return items;
  }
  for (auto& [key, value] : members) {
    if (value.is_null()) continue;
    ESAAS_TRY(json::object item, item_of(list, key, std::move(value), below(std::string(list.path), key)));
    items.push_back(std::move(item));
  }
  return items;
}

Result<void> make_listed(json::object& object, const std::string& above) {
  for (auto& [name, value] : object) {
    const std::string path = below(above, name);
    if (!leads_to_list(path)) continue;
    if (const List* list = find_list(path); list != nullptr && value.is_object()) {
      ESAAS_TRY(value, listed_items(*list, std::move(value.get_object())));
    }
    if (value.is_object()) ESAAS_CHECK(make_listed(value.get_object(), path));
    if (!value.is_array()) continue;
    for (json::value& item : value.get_array()) {
      if (item.is_object()) ESAAS_CHECK(make_listed(item.get_object(), path));
    }
  }
  return {};
}

/// No order is guessed: under another one, a rule may delete the indices that an earlier one was to keep.
Result<void> order_rules(json::object& any) {
  const json::array order = array_at(any, {kOrder});
  any.erase(kOrder);
  json::value* rules = any.if_contains("lifecycle");
  if (rules == nullptr || !rules->is_object() || rules->get_object().size() < 2) return {};
  json::object ordered;
  for (const json::value& name : order) {
    if (const json::value* rule = rules->get_object().if_contains(string_at(name))) ordered[string_at(name)] = *rule;
  }
  for (const auto& [name, rule] : rules->get_object()) {
    if (!rule.is_null() && !ordered.contains(name))
      return command::refuse(kOrder, "must list every rule, and lacks " + std::string(name), "order_of_rules");
  }
  *rules = std::move(ordered);
  return {};
}

/// Takes ".name" or "[3]" from the front.
std::string_view take_segment(std::string_view& field) {
  const std::string_view segment = field.substr(0, field.find_first_of(".[", 1));
  field.remove_prefix(segment.size());
  return segment;
}

}  // namespace

json::object keyed(json::object listed) {
  json::array order;
  for (const json::value& rule : array_at(listed, {"lifecycle"})) order.push_back(rule.at("indices"));
  listed[kOrder] = std::move(order);
  json::value whole = std::move(listed);
  make_keyed(whole, "", false);
  return std::move(whole.get_object());
}

json::object as_file(json::object listed) {
  json::value whole = std::move(listed);
  make_keyed(whole, "", true);
  json::error_code absent;
  if (json::value* access = whole.find_pointer("/proxies/access", absent)) {
    access->as_object().erase("users");
    if (access->get_object().empty()) whole.at("proxies").as_object().stable_erase("access");
  }
  json::object& file = whole.get_object();
  file.stable_erase("users");
  if (number_at(file, {"proxies", "count"}) == 0) file.stable_erase("proxies");
  for (const char* part : {"is_protected", "is_suspended", "content", "lifecycle"}) {
    if (!is_true(file, {part}) && array_at(file, {part}).empty()) file.stable_erase(part);
  }
  return std::move(file);
}

Result<json::object> listed(json::object any) {
  ESAAS_CHECK(order_rules(any));
  ESAAS_CHECK(make_listed(any, ""));
  return any;
}

json::object flattened(const json::object& members) {
  json::object flat;
  add_flat("", members, flat);
  return flat;
}

json::array key_values_of(const json::object& members) {
  json::array items;
  for (const auto& [key, value] : flattened(members)) {
    items.push_back(value.is_null() ? json::object{{"key", key}, {"unset", true}}
                                    : json::object{{"key", key}, {"value", text_of(value)}});
  }
  return items;
}

std::string_view key_of_list(std::string_view path) {
  const List* list = find_list(path);
  return list == nullptr ? std::string_view() : list->key;
}

void name_as_sent(Error& error, const json::object& listed, const json::object& sent) {
  const json::value whole_listed = listed;
  const json::value whole_sent = sent;
  const json::value* in_listed = &whole_listed;
  const json::value* in_sent = &whole_sent;
  std::string path;
  std::string field;
  for (std::string_view rest = error.field; !rest.empty();) {
    std::string_view segment = take_segment(rest);
    if (!segment.starts_with('[')) {
      if (segment.starts_with('.')) segment.remove_prefix(1);
      path = below(path, segment);
      field = below(field, segment);
      in_listed = &json_at(*in_listed, {segment});
      in_sent = &json_at(*in_sent, {segment});
      continue;
    }
    std::size_t index = 0;
    std::from_chars(segment.data() + 1, segment.data() + segment.size(), index);
    in_listed = &item_at(*in_listed, index);
    const List* list = find_list(path);
    if (list == nullptr || in_sent->is_array()) {
      field += segment;
      in_sent = &item_at(*in_sent, index);
      continue;
    }
    const std::string key = key_of(*list, *in_listed);
    field = below(field, key);
    in_sent = &json_at(*in_sent, {key});
    if (!list->value.empty()) take_segment(rest);
  }
  rename_field(error, std::move(field));
}

void rename_field(Error& error, std::string field) {
  if (!error.field.empty() && error.detail.starts_with(error.field + ": "))
    error.detail.replace(0, error.field.size(), field);
  error.field = std::move(field);
}

}  // namespace esaas::definition
