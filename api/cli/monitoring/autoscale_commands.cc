// esaas autoscale show|set|off|accept

#include "api/cli/clusters/patch.h"
#include "core/base/url.h"
#include "core/definition/merging.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

int show_scalers(const Session& session, const Patch& given) {
  const auto answer = session.get(cluster_path(given.cluster, "/autoscaling"));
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

int set_scaler(const Session& session, Patch& patch) {
  json::object& policy = patch.values;
  if (const json::value acts = patch.take("acts"); acts.is_bool()) policy["mode"] = acts.get_bool() ? "act" : "advise";
  json::array quiet;
  for (const std::string& hours : patch.take_texts("quiet_hours")) {
    const std::size_t dash = hours.find('-');
    quiet.push_back(json::object{{"from", hours.substr(0, dash)}, {"until", hours.substr(dash + 1)}});
  }
  if (!quiet.empty()) policy["quiet_hours"] = std::move(quiet);
  if (!patch.merges) {
    if (!policy.contains("count_min") || !policy.contains("count_max"))
      return required_without_merge("--min and --max");
    policy = definition::replacing(*model::Autoscaling::descriptor(), policy);
  }
  patch.change.done = "the policy of group " + patch.name + " is set; follow it: esaas autoscale show " + patch.cluster;
  return run_patch(session, patch, {"autoscaling", patch.name}, policy, "");
}

int remove_scaler(const Session& session, Patch& patch) {
  patch.change.done = "autoscaling of group " + patch.name + " is off";
  return run_patch(session, patch, {"autoscaling", patch.name}, nullptr, "has no autoscaling of group " + patch.name);
}

int accept_advice(const Session& session, const Patch& given) {
  return run_change(session, given.change, "POST",
                    cluster_path(given.cluster, "/autoscaling/" + percent_encode(given.name) + "/accept"), {});
}

void add_scaler_options(const PatchCommand& set) {
  set.number("--min", "count_min", "Smallest count");
  set.number("--max", "count_max", "Largest count");
  set.number("--cpu-percent", "cpu_percent", "Target: use of the reserved CPU");
  set.number("--disk-percent", "disk_percent", "Target: use of the volumes");
  set.number("--rejections-per-minute", "rejections_per_minute", "Target: rejected tasks");
  set.app->add_option_function<std::int64_t>(
      "--lag", [to = set.patch](std::int64_t lag) { to->values["lag"] = lag; },
      "Target for indexers: Kafka messages that are not consumed");
  set.amount("--out-after", "out_after_s", "How long a target is exceeded before the group grows; default 5m");
  set.amount("--in-after", "in_after_s", "How long fewer would have sufficed before it shrinks; default 6h");
  set.texts("--quiet-hours", "quiet_hours", "No change during these, such as 22:00-06:00; may be repeated");
  set.text("--time-zone", "time_zone", "Of the quiet hours; default UTC");
  set.text("--budget", "budget", "The most that the cluster may cost in a month");
  set.flag("--act", "acts", "Scale without asking; otherwise, or with --act=false, each change is advice");
  set.merge_flag();
}

}  // namespace

void add_autoscale_commands(CLI::App& app, Session& session, Action& action) {
  CLI::App& autoscale =
      *app.add_subcommand("autoscale", "Let the count of a group follow its load")->require_subcommand(1);
  add_cluster_read(autoscale, session, action, "show", "List a cluster's policies and newest decisions", show_scalers);
  const PatchCommand set(autoscale, session, action, "set", "Replace a group's policy", set_scaler);
  const PatchCommand off(autoscale, session, action, "off", "Remove a group's policy", remove_scaler);
  const PatchCommand accept(autoscale, session, action, "accept", "Scale a group as advised", accept_advice);
  for (const PatchCommand* command : {&set, &off, &accept}) command->item("group", "A node group or a companion");
  add_scaler_options(set);
}

}  // namespace esaas::api::cli
