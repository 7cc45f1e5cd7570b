#include "api/cli/campaigns/campaign_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "api/cli/preview_text.h"
#include "core/base/json_reading.h"
#include "core/base/text.h"
#include "core/base/time.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

std::string counted(std::int64_t number, std::string_view thing) {
  return fmt::format("{} {}{}", number, thing, number == 1 ? "" : "s");
}

std::string nodes_in_words(const json::object& nodes) {
  std::vector<std::string> parts;
  for (const char* what : {"restarted", "added", "removed"}) {
    if (const std::int64_t count = number_at(nodes, {what}); count > 0)
      parts.push_back(counted(count, "node") + " " + what);
  }
  if (parts.empty()) return "No node restarts.";
  return fmt::format("{}{}.", fmt::join(parts, ", "), is_true(nodes, {"all_at_once"}) ? ", all at once" : "");
}

std::string name_of(const json::object& target) {
  return text_at(target, {target.contains("hostname") ? "hostname" : "name"});
}

std::string compared(const json::value& before, const json::value& after) {
  std::string text = text_at(after, {"health"});
  for (const auto& [field, name] : {std::pair{"search_latency_us", "search"}, std::pair{"index_latency_us", "write"}}) {
    const std::int64_t was = number_at(before, {"load", field}, -1);
    const std::int64_t is = number_at(after, {"load", field}, -1);
    if (was >= 0 && is >= 0)
      text +=
          fmt::format(", {} {:.1f} -> {:.1f} ms", name, static_cast<double>(was) / 1e3, static_cast<double>(is) / 1e3);
  }
  return json_at(before, {"load"}).is_null() || json_at(after, {"load"}).is_null() ? text + ", load not measured"
                                                                                   : text;
}

}  // namespace

std::string to_the_second(const std::string& time) { return time.size() > 20 ? time.substr(0, 19) + "Z" : time; }

void describe_outlook(json::array& items) {
  for (json::value& value : items) {
    json::object& item = value.as_object();
    std::string what = item.contains("nodes") ? nodes_in_words(object_at(item, {"nodes"})) : "";
    if (std::string harm = harm_in_words(item); !harm.empty()) {
      harm.front() = static_cast<char>(std::toupper(harm.front()));
      what = fmt::format("{}. {}", harm, what);
    }
    if (json_at(item, {"fit", "fits"}) == json::value(false)) what += " " + text_at(item, {"fit", "text"});
    if (item.contains("why")) what += (what.empty() ? "" : " ") + text_at(item, {"why"});
    if (is_true(item, {"waits_for_calendar"})) what += " It waits for a window or the end of a freeze.";
    const std::string name = text_at(item, {item.contains("hostname") ? "hostname" : "target"});
    item["name"] = name;
    item["what"] = what;
  }
}

std::string outlook_summary(const json::object& preview) {
  std::string text =
      fmt::format("Dry run: {}. {} would be changed, {} skipped, {} refused", text_at(preview, {"work"}),
                  number_at(preview, {"changed"}), number_at(preview, {"skipped"}), number_at(preview, {"refused"}));
  if (const std::int64_t failing = number_at(preview, {"would_fail"}); failing > 0)
    text += fmt::format(", and {} would fail and pause the campaign", failing);
  text += fmt::format(".\nIt takes {} and about {}, until {}.\n", counted(number_at(preview, {"waves"}), "wave"),
                      to_text(std::chrono::seconds{std::max<std::int64_t>(number_at(preview, {"takes_s"}), 1)}),
                      to_the_second(text_at(preview, {"ends_at"})));
  for (const json::value& cost : array_at(preview, {"monthly_cost"})) {
    const std::string before = text_at(cost, {"before"});
    const std::string after = text_at(cost, {"after"});
    text += before == after
                ? fmt::format("A month of these clusters costs {} {}, as before.\n", after, text_at(cost, {"currency"}))
                : fmt::format("A month of these clusters costs {} {} instead of {}.\n", after,
                              text_at(cost, {"currency"}), before);
  }
  for (const json::value& sentence : array_at(preview, {"consequences"})) text += text_at(sentence) + "\n";
  for (const std::string& line : impact_lines(preview)) text += line + "\n";
  if (is_true(preview, {"needs_confirmation"}))
    text += fmt::format("This needs a confirmation: add --confirm-count {}.\n", number_at(preview, {"total"}));
  return text;
}

void describe_steps(json::array& steps) {
  for (json::value& value : steps) {
    json::object& step = value.as_object();
    const std::string name = name_of(object_at(step, {"target"}));
    const bool is_of_one = array_at(step, {"after"}).size() == 1 && array_at(step, {"before"}).size() == 1;
    const std::string measured = is_of_one ? compared(step.at("before").at(0), step.at("after").at(0)) : "";
    const std::string why = text_at(step, {"why"});
    step["name"] = name;
    step["detail"] = why.empty() ? measured : why;
    if (number_at(step, {"wave"}) == 0) step.erase("wave");
  }
}

std::string progress_of(const json::object& campaign) {
  std::int64_t ended = 0;
  for (const char* count : {"succeeded", "regressed", "skipped", "refused"})
    ended += number_at(campaign, {"campaign", "counts", count});
  return fmt::format("{} of {}", ended, number_at(campaign, {"campaign", "counts", "total"}));
}

std::vector<std::string> standing_lines(const json::object& shown) {
  const json::object& campaign = object_at(shown, {"campaign"});
  const std::int64_t wave = number_at(campaign, {"wave"});
  std::vector<std::string> lines;
  for (const json::value& step : array_at(campaign, {"steps"})) {
    const std::string status = text_at(step, {"status"});
    const std::string operation = text_at(item_at(json_at(step, {"operations"}), 0));
    lines.push_back(fmt::format("wave {}: {} {}{}", wave, name_of(object_at(step, {"target"})),
                                status == "watched" ? "changed" : status,
                                operation.empty() ? "" : " (" + operation + ")"));
  }
  for (const json::value& agent : array_at(shown, {"agents"})) {
    const std::string stage = text_at(agent, {"downtime", "stage"});
    const std::string why = text_at(agent, {"downtime", "why"});
    lines.push_back(fmt::format("agent {}: {}{}", text_at(agent, {"hostname"}),
                                stage == "ready" ? "safe to stop" : stage, why.empty() ? "" : ": " + why));
  }
  if (campaign.contains("watched_until_at"))
    lines.push_back(
        fmt::format("wave {} is watched until {}", wave, to_the_second(text_at(campaign, {"watched_until_at"}))));
  const std::string waits = text_at(campaign, {"waits"});
  for (const std::string_view line : split(waits, '\n')) {
    if (!line.empty()) lines.emplace_back(line);
  }
  return lines;
}

}  // namespace esaas::api::cli
