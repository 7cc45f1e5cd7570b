#include "api/cli/preview_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "api/cli/output.h"
#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "core/base/time.h"
#include "core/base/units.h"
#include "core/events/event.pb.h"
#include "store/views/sentence.h"
#include "store/views/timeline_entry.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;
using Lines = std::vector<std::string>;

constexpr std::size_t kDeletionsNamed = 5;
/// A change may add a thousand nodes.
constexpr std::size_t kEventsShown = 10;

struct ImpactRow {
  std::string_view member;
  std::string_view label;
  std::string harm;  ///< empty: there is none
  std::string_view harmless;
};

std::string deletions_in_words(const json::object& impact) {
  const json::array& all = array_at(impact, {"data_deleted"});
  Lines names;
  for (std::size_t at = 0; at < std::min(all.size(), kDeletionsNamed); ++at) {
    const std::string cluster = text_at(all[at], {"cluster"});
    const std::string name = text_at(all[at], {"name"});
    const std::string kind = text_at(all[at], {"kind"});
    names.push_back(kind + (kind == "shards" ? " of " : " ") + name +
                    (cluster.empty() || cluster == name ? "" : " in " + cluster));
  }
  const auto more = std::ssize(all) - std::ssize(names) + number_at(impact, {"data_deleted_more"});
  return fmt::format("{}{}", fmt::join(names, ", "), more > 0 ? fmt::format(" and {} more", more) : "");
}

std::vector<ImpactRow> harm_rows(const json::object& impact) {
  const std::string outage = text_at(impact, {"outage"});
  return {{"outage", "outage", outage == "none" ? "" : outage, "none"},
          {"data_deleted", "deleted", deletions_in_words(impact), "nothing"},
          {"access_widened", "access", is_true(impact, {"access_widened"}) ? "widened" : "", "not widened"},
          {"address_changed", "address", is_true(impact, {"address_changed"}) ? "changes" : "", "stays"},
          {"reversible", "reversible", is_true(impact, {"reversible"}) ? "" : "no", "yes"}};
}

std::string harm_or_doubt(const json::object& impact, const ImpactRow& row) {
  if (std::ranges::count(array_at(impact, {"unknown"}), json::value(row.member)) == 0) return row.harm;
  return row.harm.empty() ? "not known" : row.harm + " (as far as is known)";
}

std::string moved_in_words(const json::object& moved) {
  const auto size = [&](const char* end) { return bytes_text(static_cast<std::uint64_t>(number_at(moved, {end}))); };
  if (moved.empty()) return {};
  return size("bytes_min") == size("bytes_max") ? size("bytes_max") : size("bytes_min") + " to " + size("bytes_max");
}

/// Empty for the bookkeeping of an operation. A newer server may have events that this program cannot read.
std::string sentence_of(json::object shown) {
  std::string kind = cell(shown, "kind");
  if (kind == "operation_started" || kind == "operation_step_changed") return {};
  shown.erase("kind");
  event::Event event;
  std::ranges::replace(kind, '_', ' ');
  if (!from_json(shown, event)) return kind;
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

Lines impact_lines(const json::object& preview) {
  const json::object& impact = object_at(preview, {"impact"});
  if (impact.empty()) return {};
  std::vector<ImpactRow> rows = harm_rows(impact);
  rows.push_back({"restarts", "restarts", text_at(impact, {"restarts"}), ""});
  rows.push_back({"data_moved", "data moved", moved_in_words(object_at(impact, {"data_moved"})), "none"});
  const std::chrono::seconds takes{number_at(impact, {"seconds"})};
  rows.push_back({"seconds", "time", takes.count() == 0 ? "" : "about " + to_text(takes), "at once"});
  if (const json::object& cost = object_at(impact, {"cost"}); !cost.empty()) {
    const std::string before = text_at(cost, {"before"});
    const std::string after = text_at(cost, {"after"});
    const std::string change = fmt::format("{} -> {} {} a month", before, after, text_at(cost, {"currency"}));
    rows.push_back({"cost", "cost", before == after ? "" : change, "as before"});
  }
  Lines lines(1, "impact:");
  for (const ImpactRow& row : rows) {
    const std::string text = harm_or_doubt(impact, row);
    lines.push_back(fmt::format("  {:<12}{}", row.label, text.empty() ? row.harmless : text));
  }
  return lines;
}

std::string harm_in_words(const json::object& preview) {
  const json::object& impact = object_at(preview, {"impact"});
  if (impact.empty()) return {};
  Lines parts;
  for (const ImpactRow& row : harm_rows(impact)) {
    if (const std::string text = harm_or_doubt(impact, row); !text.empty())
      parts.push_back(fmt::format("{}: {}", row.label, text));
  }
  return fmt::format("{}", fmt::join(parts, "; "));
}

Lines dry_run_lines(const json::object& preview) {
  Lines lines;
  add_section(preview, "changes", "would be undone:", lines);
  add_section(preview, "consequences", "consequences:", lines);
  if (preview.contains("fit")) lines.insert(lines.end(), {"room:", "  " + cell(preview, "fit.text")});
  add_section(preview, "events", "would be logged:", lines);
  add_section(preview, "next", "first actions:", lines);
  add_section(preview, "holds", "held back:", lines);
  std::ranges::move(impact_lines(preview), std::back_inserter(lines));
  return lines;
}

}  // namespace esaas::api::cli
