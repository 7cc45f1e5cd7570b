#include "api/cli/plain_words.h"

#include <algorithm>

#include "api/cli/output.h"
#include "core/base/proto_json.h"
#include "core/events/event.pb.h"
#include "store/views/sentence.h"
#include "store/views/timeline_entry.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;
using Lines = std::vector<std::string>;

/// A change may add a thousand nodes.
constexpr std::size_t kEventsShown = 10;

std::string spaced(std::string name) {
  std::ranges::replace(name, '_', ' ');
  return name;
}

std::string change_of(const json::object& item) {
  model::Request request;
  const json::value* asked = item.if_contains("request");
  const bool is_operation = asked != nullptr && from_json(*asked, request) && request.kind_case() != 0;
  if (is_operation) return store::request_in_words(request);
  if (cell(item, "action") == "request") return cell(item, "method") + " " + cell(item, "url");
  return spaced(cell(item, item.contains("action") ? "action" : "request"));
}

/// Empty for the bookkeeping of an operation. A newer server may have events that this program cannot read.
std::string sentence_of(json::object shown) {
  const std::string kind = cell(shown, "kind");
  if (kind == "operation_started" || kind == "operation_step_changed") return {};
  shown.erase("kind");
  event::Event event;
  if (!from_json(shown, event)) return spaced(kind);
  return event.has_operation_requested() ? store::timeline_entry(event)->text : store::sentence(event);
}

void add_section(const json::object& preview, std::string_view member, const std::string& head, Lines& lines) {
  const json::value* list = preview.if_contains(member);
  if (list == nullptr || !list->is_array()) return;
  Lines said;
  for (const json::value& item : list->get_array()) {
    const json::object* object = item.if_object();
    // The dry run has no offers; `fit` says whether there is room.
    if (object != nullptr && preview.contains("fit") && cell(*object, "rule") == "waits_for_offer") continue;
    std::string text = object == nullptr          ? std::string(item.as_string())
                       : object->contains("kind") ? sentence_of(*object)
                                                  : cell(*object, "why");
    if (!text.empty() && std::ranges::count(said, text) == 0) said.push_back(std::move(text));
  }
  if (said.empty()) return;
  if (member == "next" && said.size() > kEventsShown) {
    said[kEventsShown - 1] = "and " + std::to_string(said.size() - kEventsShown + 1) + " more";
    said.resize(kEventsShown);
  }
  lines.push_back(head);
  for (const std::string& text : said) lines.push_back("  " + text);
}

}  // namespace

void add_plain_words(json::array& items, const std::string& user) {
  for (json::value& value : items) {
    json::object& item = value.as_object();
    std::string change = change_of(item);
    if (cell(item, "reason") != "-") change += " (" + cell(item, "reason") + ")";
    const std::string outcome = cell(item, item.contains("outcome") ? "outcome" : "status");
    if (outcome != "succeeded" && cell(item, "detail") != "-") change += ": " + cell(item, "detail");
    item["by"] = cell(item, item.contains(user + "_name") ? user + "_name" : user);
    item["change"] = change;
  }
}

Lines preview_lines(const json::object& preview) {
  Lines lines;
  add_section(preview, "changes", "would be undone:", lines);
  add_section(preview, "consequences", "consequences:", lines);
  if (preview.contains("fit")) lines.insert(lines.end(), {"room:", "  " + cell(preview, "fit.text")});
  add_section(preview, "events", "would be logged:", lines);
  add_section(preview, "next", "first actions:", lines);
  add_section(preview, "holds", "held back:", lines);
  return lines;
}

}  // namespace esaas::api::cli
