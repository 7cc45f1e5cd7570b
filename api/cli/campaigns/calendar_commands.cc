// esaas window ..., esaas freeze ..., esaas calendar

#include <boost/json/array.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <iostream>
#include <memory>

#include "api/cli/clusters/patch.h"
#include "api/cli/commands.h"
#include "api/cli/unit_text.h"
#include "core/base/json_reading.h"
#include "core/base/text.h"
#include "core/base/url.h"
#include "core/definition/changes.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;
using definition::windows_in_words;

constexpr std::array<std::string_view, 7> kDays{"mon", "tue", "wed", "thu", "fri", "sat", "sun"};

struct CalendarOptions {
  std::string tenant, cluster, time_zone, from, until, freeze;
  std::optional<std::uint64_t> lasts_s;
  std::vector<std::string> windows;
  bool is_fleet = false;
  bool only_planned = false;
  std::size_t limit = 0;
  ChangeOptions change;
};
using Options = std::shared_ptr<CalendarOptions>;

/// "mon-fri" and "fri-mon" are spelt out; the server judges the names.
void add_days(std::string_view text, json::array& days) {
  const auto ends = split(text, '-');
  const auto number_of = [](std::string_view name) {
    return static_cast<std::size_t>(std::ranges::find(kDays, lower_case(trimmed(name).substr(0, 3))) - kDays.begin());
  };
  if (ends.size() != 2 || number_of(ends[0]) == kDays.size() || number_of(ends[1]) == kDays.size())
    return days.push_back(json::value(text));
  for (std::size_t day = number_of(ends[0]);; day = (day + 1) % kDays.size()) {
    days.emplace_back(kDays.at(day));
    if (day == number_of(ends[1])) return;
  }
}

/// "sat,sun 02:00-06:00"; without days, or with "daily", on every day.
Result<json::object> window_of(std::string_view text) {
  text = trimmed(text);
  const std::size_t blank = text.rfind(' ');
  const auto hours = split(text.substr(blank + 1), '-');
  if (hours.size() != 2)
    return fail(ErrorCode::kInvalidArgument,
                std::string(text) + ": write a window as 'sat,sun 02:00-06:00' or 'mon-fri 22:00-04:00'");
  json::array days;
  if (blank != std::string_view::npos && lower_case(trimmed(text.substr(0, blank))) != "daily") {
    for (const std::string_view part : split(text.substr(0, blank), ',')) add_days(part, days);
  }
  return json::object{{"days", std::move(days)}, {"from", hours[0]}, {"until", hours[1]}};
}

std::string windows_path(const CalendarOptions& options) {
  return "/v1/tenants/" + percent_encode(options.tenant) + "/windows";
}

/// Those that apply: a cluster without its own has its tenant's.
Result<json::object> read_windows(const Session& session, const CalendarOptions& options) {
  if (options.cluster.empty()) return session.get(windows_path(options));
  ESAAS_TRY(const auto calendars, session.get(with_query("/v1/calendars", {{"cluster", options.cluster}})));
  return object_at(item_at(json_at(calendars, {"items"}), 0), {"windows"});
}

int set_windows(const Session& session, const CalendarOptions& options) {
  json::array items;
  for (const std::string& text : options.windows) {
    auto window = window_of(text);
    if (!window) return print_error(window.error());
    items.push_back(std::move(*window));
  }
  Patch patch;
  patch.change = options.change;
  patch.change.done =
      items.empty() ? "the windows are removed" : "the windows are set; `esaas calendar` shows when they open";
  json::object windows{{"items", items}};
  if (!options.time_zone.empty()) windows["time_zone"] = options.time_zone;
  patch.cluster = options.cluster;
  if (!patch.cluster.empty()) return run_patch(session, patch, {"windows"}, windows, "");
  const auto before = read_for_change(session, windows_path(options), patch.change);
  if (!before) return print_error(before.error());
  if (!items.empty()) windows.emplace("time_zone", text_at(*before, {"time_zone"}));
  patch.change.told = "windows from " + windows_in_words(*before) + " to " + windows_in_words(windows);
  return run_change(session, patch.change, "PUT", windows_path(options), windows);
}

int show_windows(const Session& session, const CalendarOptions& options) {
  const auto windows = read_windows(session, options);
  if (!windows) return print_error(windows.error());
  if (session.json) session.print_data(*windows);
  if (!session.json) std::cout << windows_in_words(*windows) << "\n";
  return kSuccess;
}

int print_calendars(const Session& session, const CalendarOptions& options) {
  auto items = session.list(with_query("/v1/calendars", {{"tenant", options.tenant},
                                                         {"cluster", options.cluster},
                                                         {"planned", options.only_planned ? "true" : ""}}),
                            options.limit);
  if (!items || session.json) return session.print_items(items, {});
  for (json::value& value : *items) {
    json::object& item = value.as_object();
    std::vector<std::string> notes;
    for (const json::value& freeze : array_at(item, {"freezes"}))
      notes.push_back(fmt::format("freeze {}: {}", number_at(freeze, {"id"}), text_at(freeze, {"reason"})));
    for (const json::value& planned : array_at(item, {"planned"})) {
      const std::string node = text_at(planned, {"node"});
      notes.push_back(fmt::format("{} ({}): {}{}", text_at(planned, {"campaign"}), text_at(planned, {"status"}),
                                  text_at(planned, {"work"}), node.empty() ? "" : ", node " + node));
    }
    const std::string hours = windows_in_words(object_at(item, {"windows"}));
    const std::string opens = is_true(item, {"is_open"}) ? "now" : text_at(item, {"opens_at"});
    item["hours"] = hours;
    item["opens"] = opens;
    item["notes"] = fmt::format("{}", fmt::join(notes, "; "));
  }
  return session.print_items(
      items,
      {{"CLUSTER", "cluster"}, {"TENANT", "tenant"}, {"WINDOWS", "hours"}, {"OPEN", "opens"}, {"PLANNED", "notes"}});
}

int add_freeze(const Session& session, const CalendarOptions& options) {
  json::object body;
  for (const auto& [name, value] : {std::pair{"tenant", options.tenant},
                                    {"cluster", options.cluster},
                                    {"begins_at", from_local_time(options.from)},
                                    {"expires_at", from_local_time(options.until)}}) {
    if (!value.empty()) body[name] = value;
  }
  if (options.is_fleet) body["fleet"] = true;
  if (options.lasts_s) body["lasts_s"] = *options.lasts_s;
  if (options.change.dry_run || session.json)
    return run_logged_change(session, options.change, "POST", "/v1/freezes", body, "");
  const auto answer = send_change(session, options.change, "POST", "/v1/freezes", body);
  if (!answer) return print_error(answer.error());
  std::cout << fmt::format("freeze {0} is declared; to end it early: esaas freeze delete {0}\n",
                           number_at(*answer, {"seq"}));
  return kSuccess;
}

int list_freezes(const Session& session, const CalendarOptions& options) {
  auto items = session.list(with_query("/v1/freezes", {{"tenant", options.tenant}}), 0);
  if (items && !session.json) {
    for (json::value& item : *items) {
      const std::string cluster = text_at(item, {"cluster"});
      const std::string tenant = text_at(item, {"tenant"});
      item.as_object()["of"] = !cluster.empty() ? "cluster " + cluster : !tenant.empty() ? "tenant " + tenant : "fleet";
    }
  }
  return session.print_items(items, {{"ID", "freeze.id"},
                                     {"OF", "of"},
                                     {"FROM", "freeze.begins_at"},
                                     {"UNTIL", "freeze.expires_at"},
                                     {"BY", "freeze.by", Shown::kInPipe},
                                     {"REASON", "freeze.reason"}});
}

int lift_freeze(const Session& session, const CalendarOptions& options) {
  return run_logged_change(session, options.change, "DELETE", "/v1/freezes/" + percent_encode(options.freeze), {},
                           "freeze " + options.freeze + " is lifted");
}

CLI::Option_group* add_owner(CLI::App& command, CalendarOptions& options) {
  auto* owner = command.add_option_group("Whose");
  owner->add_option("--cluster", options.cluster, "Of this cluster");
  owner->add_option("--tenant", options.tenant, "Of all clusters of this tenant");
  owner->require_option(1);
  return owner;
}

CLI::Option* add_reason(CLI::App& command, CalendarOptions& options) {
  command.add_flag("--dry-run,-n", options.change.dry_run, "Show the consequences without changing anything");
  return command.add_option("--reason", options.change.reason, "Reason for the change, kept in the audit log");
}

}  // namespace

void add_calendar_commands(CLI::App& app, Session& session, Action& action) {
  const auto options = std::make_shared<CalendarOptions>();
  const auto add = [&](CLI::App& parent, const char* name, const char* what,
                       int (*run)(const Session&, const CalendarOptions&)) {
    auto* command = parent.add_subcommand(name, what);
    command->callback(
        [options, run, &session, &action] { action = [options, run, &session] { return run(session, *options); }; });
    return command;
  };
  auto* calendar =
      add(app, "calendar", "Show each cluster's windows and freezes, and what is planned for it", print_calendars);
  calendar->add_option("--tenant", options->tenant, "Only this tenant's");
  calendar->add_option("--cluster", options->cluster, "Only this cluster");
  calendar->add_flag("--planned", options->only_planned, "Only clusters that a campaign has yet to finish");
  add_limit(*calendar, options->limit);

  auto* window = app.add_subcommand("window", "Say when campaigns and automatic restarts may change clusters");
  window->require_subcommand(1);
  auto* set = add(*window, "set", "Replace the weekly maintenance windows of a cluster or a tenant", set_windows);
  set->add_option("windows", options->windows,
                  "Each such as 'sat,sun 02:00-06:00', 'mon-fri 22:00-04:00' or 'daily 01:00-03:00'")
      ->required();
  set->add_option("--time-zone", options->time_zone, "Such as Europe/Berlin; default: as it is, or UTC");
  auto* clear = add(*window, "clear", "Remove them; a cluster then has its tenant's", set_windows);
  for (CLI::App* command : {set, clear}) add_reason(*command, *options);
  for (CLI::App* command : {set, clear, add(*window, "show", "Show them", show_windows)}) add_owner(*command, *options);

  auto* freeze = app.add_subcommand("freeze", "Forbid changes to a cluster, a tenant or the fleet for a while");
  freeze->require_subcommand(1);
  auto* declare = add(*freeze, "add", "Declare a freeze; healing goes on", add_freeze);
  add_owner(*declare, *options)->add_flag("--fleet", options->is_fleet, "Of all clusters");
  declare->add_option("--from", options->from, "Its begin, as a local time, RFC 3339 or a date in UTC; default: now");
  auto* end = declare->add_option_group("Its end");
  end->add_option("--to,--until", options->until, "A local time, RFC 3339, or a date in UTC");
  end->add_option("--for", options->lasts_s, "A duration such as 4h or 7d")->transform(in_unit(Unit::kSeconds));
  end->require_option(1);
  add_reason(*declare, *options)->required();
  add(*freeze, "list", "List the freezes that have not expired", list_freezes)
      ->add_option("--tenant", options->tenant, "Only those that hold this tenant");
  auto* lift = add(*freeze, "lift", "End a freeze before its time", lift_freeze);
  lift->add_option("freeze", options->freeze, "Its id, as `esaas freeze list` shows it")->required();
  add_reason(*lift, *options);
}

}  // namespace esaas::api::cli
