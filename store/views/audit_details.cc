#include "store/views/audit_details.h"

#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <string_view>

#include "core/base/proto_json.h"
#include "store/views/index_walk.h"
#include "store/views/sentence.h"

namespace esaas::store {
namespace {

namespace json = boost::json;

/// An operation writes what it changes within its first events.
constexpr int kFirstEvents = 30;

/// By which an operation says what is wanted from now on.
bool changes_what_is_wanted(const event::Event& event) {
  switch (event.payload_case()) {
    case event::Event::kNodeGroupScaled:
    case event::Event::kNodeGroupResized:
    case event::Event::kNodeGroupConfigured:
    case event::Event::kCompanionChanged:
    case event::Event::kClusterVersionChanged:
    case event::Event::kPluginsChanged:
    case event::Event::kPoliciesChanged:
    case event::Event::kLifecycleChanged:
    case event::Event::kKeystoreChanged:
    case event::Event::kSecurityChanged:
    case event::Event::kClusterPlatformChanged:
    case event::Event::kProxyAccessChanged:
    case event::Event::kElasticsearchRequestIntended: return true;
    default: return false;
  }
}

bool is_empty(const json::value& value) {
  if (value.is_null()) return true;
  if (const auto* text = value.if_string()) return text->empty();
  if (const auto* array = value.if_array()) return array->empty();
  if (const auto* object = value.if_object()) return object->empty();
  return false;
}

/// Or a label.
bool is_setting(const json::value& value) {
  return value.is_object() && value.get_object().contains("key") && value.get_object().contains("value");
}

/// "group data, count 5": names and what they are, without what is not set.
std::string in_words(const json::value& value) {
  std::string text;
  const auto add = [&text](std::string part) {
    if (!part.empty()) text += (text.empty() ? "" : ", ") + std::move(part);
  };
  if (is_setting(value)) {
    const json::value* unset = value.get_object().if_contains("unset");
    text =
        in_words(value.at("key")) + (unset != nullptr && *unset == true ? " unset" : "=" + in_words(value.at("value")));
  } else if (const auto* object = value.if_object()) {
    for (const auto& [name, member] : *object) {
      if (is_empty(member)) continue;
      const std::string inner = in_words(member);
      const bool has_parts = member.is_object() || member.is_array();
      add(std::string(name) + (has_parts && inner.contains(',') ? " (" + inner + ")" : " " + inner));
    }
  } else if (const auto* array = value.if_array()) {
    for (const json::value& member : *array) {
      const std::string inner = in_words(member);
      add(member.is_object() && !is_setting(member) ? "(" + inner + ")" : inner);
    }
  } else if (const auto* string = value.if_string()) {
    text = std::string_view(*string);
  } else {
    text = json::serialize(value);
  }
  return text;
}

void add(std::string& text, std::string_view name, const json::value& value) {
  if (is_empty(value)) return;
  if (!text.empty()) text += "; ";
  text.append(name).append(name.empty() ? "" : " ").append(in_words(value));
}

/// Members that are named for before and after, such as `count_before`; and a list of changes, each with its key.
void add_changes(const json::object& payload, std::string_view key, AuditDetails& details) {
  constexpr std::string_view kBefore = "before";
  constexpr std::string_view kAfter = "after";
  for (const auto& [member, value] : payload) {
    const std::string_view name = member;
    const bool is_flag = value.is_bool();
    const auto stem = [&](std::string_view end) {
      std::string_view rest = name.substr(0, name.size() - end.size());
      if (rest.ends_with('_')) rest.remove_suffix(1);
      return rest.empty() ? key : rest;
    };
    if (!is_flag && name.ends_with(kBefore)) add(details.before, stem(kBefore), value);
    if (!is_flag && name.ends_with(kAfter)) add(details.after, stem(kAfter), value);
    if (name != "changes" || !value.is_array()) continue;
    for (const json::value& change : value.get_array()) {
      const auto* object = change.if_object();
      if (object == nullptr || !object->contains("key")) continue;
      add_changes(*object, std::string_view(object->at("key").as_string()), details);
    }
  }
}

json::object payload_of(const event::Event& event) {
  json::object all = to_json(event);
  for (auto& [name, value] : all) {
    const bool is_payload = value.is_object() && name != "actor";
    if (is_payload) return std::move(value.get_object());
  }
  return {};
}

Result<void> add_changes_of_operation(const EventLog& log, const AuditEntry& entry, AuditDetails& details) {
  IndexWalk walk(log, {.kind = IndexKind::kOperation, .value = entry.operation_id, .from_seq = entry.seq + 1});
  bool has_later_request = false;
  for (int looked_at = 0; looked_at < kFirstEvents; ++looked_at) {
    ESAAS_TRY(const event::Event* event, walk.next());
    if (event == nullptr) break;
    // What a later request adds to the operation, as a cancel that takes the change back, is not what this one changed.
    has_later_request = has_later_request || !event->actor().url().empty();
    if (has_later_request && event->actor().kind() == event::ACTOR_KIND_USER) continue;
    if (changes_what_is_wanted(*event)) add_changes(payload_of(*event), {}, details);
  }
  return {};
}

}  // namespace

Result<AuditDetails> details_of(const EventLog& log, const AuditEntry& entry) {
  AuditDetails details;
  ESAAS_TRY(const event::Event event, log.read_one(entry.seq));
  if (!event.has_operation_requested()) {
    details.what = sentence(event);
    add_changes(payload_of(event), {}, details);
    return details;
  }
  const std::string asked =
      in_words(entry.request.contains(entry.action) ? entry.request.at(entry.action) : json::value{});
  details.what = entry.action + (asked.empty() || asked == "null" ? "" : ": " + asked);
  if (event.operation_requested().has_fulfilment()) {
    const json::object fulfilment = to_json(event.operation_requested().fulfilment());
    if (fulfilment.contains("labels_before")) add(details.before, "labels", fulfilment.at("labels_before"));
    details.after = asked;
    return details;
  }
  ESAAS_CHECK(add_changes_of_operation(log, entry, details));
  return details;
}

}  // namespace esaas::store
