// esaas autoscale show|set|off|accept

#include <iostream>
#include <memory>

#include "api/cli/commands.h"
#include "api/cli/unit_text.h"
#include "api/http/target.h"
#include "core/base/url.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

struct AutoscaleOptions {
  std::string cluster, group;
  json::object policy;
  std::vector<std::string> quiet;
  bool acts = false;
  ChangeOptions change;
};

std::string scaler_path(const AutoscaleOptions& options) {
  return cluster_path(options.cluster, "/autoscaling/" + percent_encode(options.group));
}

int show_scalers(const Session& session, const AutoscaleOptions& options) {
  const auto answer = session.get(cluster_path(options.cluster, "/autoscaling"));
  if (!answer) return print_error(answer.error());
  return session.print_items(answer->at("items").as_array(), {{"GROUP", "group"},
                                                              {"MODE", "policy.mode"},
                                                              {"COUNT", "count"},
                                                              {"MIN", "policy.count_min"},
                                                              {"MAX", "policy.count_max"},
                                                              {"CPU%", "policy.cpu_percent"},
                                                              {"DISK%", "policy.disk_percent"},
                                                              {"REJECTIONS", "policy.rejections_per_minute"},
                                                              {"LAG", "policy.lag"},
                                                              {"DECISION", "decision.outcome"},
                                                              {"RULE", "decision.rule"},
                                                              {"FROM", "decision.count_before"},
                                                              {"TO", "decision.count_after"},
                                                              {"WHY", "decision.why"}});
}

int set_scaler(const Session& session, const AutoscaleOptions& options) {
  json::object policy = options.policy;
  policy["mode"] = options.acts ? "act" : "advise";
  json::array& quiet = policy["quiet_hours"].emplace_array();
  for (const std::string& hours : options.quiet) {
    const std::size_t dash = hours.find('-');
    quiet.push_back(json::object{{"from", hours.substr(0, dash)}, {"until", hours.substr(dash + 1)}});
  }
  return run_logged_change(session, options.change, "PUT", scaler_path(options), {{"policy", policy}},
                           "group " + options.group + (options.acts ? " scales by itself" : " gets advice") +
                               "; follow it: esaas autoscale show " + options.cluster);
}

int remove_scaler(const Session& session, const AutoscaleOptions& options) {
  return run_logged_change(session, options.change, "DELETE", scaler_path(options), {},
                           "autoscaling of group " + options.group + " is off");
}

int accept_advice(const Session& session, const AutoscaleOptions& options) {
  return run_change(session, options.change, "POST", scaler_path(options) + "/accept", {});
}

void add_policy_options(CLI::App& set, AutoscaleOptions& options) {
  const auto number = [&](const char* name, const char* member, const char* help) {
    return set.add_option_function<std::int64_t>(
        name, [&options, member](std::int64_t value) { options.policy[member] = value; }, help);
  };
  const auto text = [&](const char* name, const char* member, const char* help) {
    set.add_option_function<std::string>(
        name, [&options, member](const std::string& value) { options.policy[member] = value; }, help);
  };
  number("--min", "count_min", "Smallest count")->required();
  number("--max", "count_max", "Largest count")->required();
  number("--cpu-percent", "cpu_percent", "Target: use of the reserved CPU");
  number("--disk-percent", "disk_percent", "Target: use of the volumes");
  number("--rejections-per-minute", "rejections_per_minute", "Target: rejected tasks");
  number("--lag", "lag", "Target for indexers: Kafka messages that are not consumed");
  number("--out-after", "out_after_s", "How long a target is exceeded before the group grows; default 5m")
      ->transform(in_unit(Unit::kSeconds))
      ->type_name("DURATION");
  number("--in-after", "in_after_s", "How long fewer would have sufficed before it shrinks; default 6h")
      ->transform(in_unit(Unit::kSeconds))
      ->type_name("DURATION");
  set.add_option("--quiet-hours", options.quiet, "No change during these, such as 22:00-06:00; may be repeated");
  text("--time-zone", "time_zone", "Of the quiet hours; default UTC");
  text("--budget", "budget", "The most that the cluster may cost in a month");
  set.add_flag("--act", options.acts, "Scale without asking; otherwise each change is advice");
}

}  // namespace

void add_autoscale_commands(CLI::App& app, Session& session, Action& action) {
  const auto options = std::make_shared<AutoscaleOptions>();
  auto* autoscale = app.add_subcommand("autoscale", "Let the count of a group follow its load")->require_subcommand(1);
  const auto offer = [&](const char* name, const char* help, int (*run)(const Session&, const AutoscaleOptions&)) {
    return autoscale->add_subcommand(name, help)->callback([options, run, &session, &action] {
      action = [options, run, &session] { return run(session, *options); };
    });
  };

  auto* show = offer("show", "List a cluster's policies and newest decisions", show_scalers);
  auto* set = offer("set", "Replace a group's policy", set_scaler);
  auto* off = offer("off", "Remove a group's policy", remove_scaler);
  auto* accept = offer("accept", "Scale a group as advised", accept_advice);
  for (auto* command : {show, set, off, accept})
    command->add_option("cluster", options->cluster, "The cluster's name")->required();
  for (auto* command : {set, off, accept})
    command->add_option("group", options->group, "A node group or a companion")->required();
  add_policy_options(*set, *options);
  for (auto* command : {set, off, accept}) add_change_options(*command, options->change);
}

}  // namespace esaas::api::cli
