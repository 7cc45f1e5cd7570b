#include "api/cli/log/what_if_autoscaling.h"

#include <fmt/format.h>
#include <boost/json/array.hpp>

#include <cmath>
#include <iostream>

#include "api/cli/data_file.h"
#include "api/cli/output.h"
#include "core/base/proto_json.h"
#include "core/base/units.h"
#include "core/commands/autoscaling.h"
#include "core/commands/checks.h"
#include "reconcilers/clusters/policies/policies.h"
#include "reconcilers/fleet/scaling/replay.h"
#include "reconcilers/runtime/monitor/history/history.h"
#include "store/billing/quote.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

/// What every group's replay stands on. The fleet and its prices are as they were at `until`.
struct Recording {
  Time from;
  Time until;
  store::PastStates::State fleet;
  std::unique_ptr<store::History> history;
};

Result<Recording> open_recording(const OfflineLog& offline, const AutoscalingQuestion& question) {
  const Time now = std::chrono::time_point_cast<Duration>(std::chrono::system_clock::now());
  store::Moment end{offline.log->last_seq(), now};
  if (!question.until.empty()) {
    ESAAS_TRY(end, store::find_moment(*offline.log, question.until, "until", now));
  }
  Time from = end.at - std::chrono::days{30};
  const bool is_seq = std::ranges::all_of(question.from, command::is_digit);
  if (const auto time = parse_moment(question.from, now); time && !is_seq) {
    from = std::max(*time, Time{});  // may be before the first event
  } else if (!question.from.empty()) {
    ESAAS_TRY(const store::Moment begin, store::find_moment(*offline.log, question.from, "from", now));
    from = begin.at;
  }
  if (from > end.at) return command::refuse("from", "must not be after until", "from_before_until");
  ESAAS_TRY(auto fleet, offline.states->at(end.seq));
  ESAAS_TRY(auto history, store::History::open_to_read(store::history_directory(question.data_dir)));
  return Recording{from, end.at, std::move(fleet), std::move(history)};
}

Result<model::Autoscaling> read_policy(json::value written, const model::NodeGroup& group) {
  // YAML makes a number of `budget: 1200.50`.
  json::value* budget = written.is_object() ? written.get_object().if_contains("budget") : nullptr;
  if (budget != nullptr && budget->is_number()) *budget = fmt::format("{}", budget->to_number<double>());
  model::Autoscaling policy;
  ESAAS_CHECK(from_json(written, policy));
  policy.set_mode(model::SCALING_MODE_ACT);  // as if all advice had been accepted
  return command::settle_policy(std::move(policy), group);
}

json::object totals_json(const scaling::Totals& totals, const model::PriceList* prices) {
  json::object object{{"changes", totals.changes},
                      {"node_hours", fmt::format("{:.1f}", totals.node_hours)},
                      {"over_target_s", totals.over_target / std::chrono::seconds{1}}};
  if (totals.cost && prices != nullptr) {
    object["cost"] = fmt::format("{:.{}f}", *totals.cost, prices->minor_digits());
    object["currency"] = prices->currency();
  }
  return object;
}

Result<json::object> replay_group(const Recording& recording, const std::string& cluster_name,
                                  const json::key_value_pair& written) {
  const state::FleetState& fleet = *recording.fleet;
  const state::Cluster* cluster = fleet.find_cluster(cluster_name);
  if (cluster == nullptr) return fail(ErrorCode::kNotFound, "there is no such cluster at the end of the range");
  const model::NodeGroup* group = state::find_group(cluster->spec(), written.key());
  if (group == nullptr) return fail(ErrorCode::kNotFound, "the cluster has no such group");
  state::Scaler scaler;
  scaler.set_group(group->name());
  ESAAS_TRY(*scaler.mutable_policy(), read_policy(written.value(), *group));
  ESAAS_TRY(const auto samples, recording.history->samples(cluster->created_seq(), recording.from, recording.until));

  const billing::PriceBook book({fleet.head.price_lists().begin(), fleet.head.price_lists().end()});
  const model::PriceList* prices = book.in_force(cluster->tenant(), to_us(recording.until));
  const auto monthly_cost = [prices](const state::Cluster& sized) -> std::optional<double> {
    if (prices == nullptr) return std::nullopt;
    const auto minor = store::Quote(sized, prices).cost(store::kHoursPerMonth, prices->minor_digits());
    if (!minor) return std::nullopt;
    return static_cast<double>(*minor) / std::pow(10, prices->minor_digits());
  };
  state::Cluster idle = *cluster;
  idle.set_phase(state::CLUSTER_PHASE_RUNNING);
  idle.clear_active_operation();
  idle.clear_queued_operations();
  const model::Policies* policies = reconcile::effective_policies(idle, fleet.find_tenant(idle.tenant()));
  const scaling::Replayed run = scaling::replay({{idle, scaler, samples, recording.until, monthly_cost, policies}});
  if (run.sampled == Duration{}) {
    return fail(ErrorCode::kNotFound,
                "there are no samples from " + to_rfc3339(recording.from) + " to " + to_rfc3339(recording.until));
  }
  json::array decisions;
  for (const auto& [at, decision] : run.decisions)
    decisions.emplace_back(to_json(decision)).get_object()["at"] = to_rfc3339(at);
  return json::object{{"cluster", cluster_name},
                      {"group", group->name()},
                      {"sampled_s", run.sampled / std::chrono::seconds{1}},
                      {"decisions", std::move(decisions)},
                      {"recorded", totals_json(run.recorded, prices)},
                      {"replayed", totals_json(run.replayed, prices)}};
}

void print_replay(const json::object& group) {
  const auto lasting = [](const json::value& value) { return to_text(std::chrono::seconds{value.as_int64()}); };
  std::cout << cell(group, "cluster") << ", group " << cell(group, "group") << ": " << lasting(group.at("sampled_s"))
            << " of samples\n";
  if (const json::array& decisions = group.at("decisions").as_array(); !decisions.empty()) {
    std::cout << table(decisions, {{"TIME", "at"},
                                   {"OUTCOME", "outcome"},
                                   {"FROM", "count_before"},
                                   {"TO", "count_after"},
                                   {"RULE", "rule"},
                                   {"WHY", "why"}})
              << "\n";
  }
  json::array rows;
  for (const char* run : {"recorded", "replayed"}) {
    json::object& row = rows.emplace_back(group.at(run)).as_object();
    row["run"] = run;
    row["over_target"] = lasting(row.at("over_target_s"));
  }
  std::cout << table(rows, {{"RUN", "run"},
                            {"CHANGES", "changes"},
                            {"NODE HOURS", "node_hours"},
                            {"OVER TARGET", "over_target"},
                            {"CLUSTER COST", "cost"},
                            {"CURRENCY", "currency"}})
            << "\n";
}

}  // namespace

Result<void> ask_autoscaling(const OfflineLog& offline, const AutoscalingQuestion& question, json::object* object) {
  ESAAS_TRY(const json::object clusters, read_data_object(question.file, "autoscaling"));
  const auto has_groups = [](const auto& one) { return one.value().is_object() && !one.value().get_object().empty(); };
  if (clusters.empty() || !std::ranges::all_of(clusters, has_groups))
    return command::refuse("autoscaling", question.file + " must have the form {CLUSTER: {GROUP: POLICY}}", "object");
  ESAAS_TRY(const Recording recording, open_recording(offline, question));
  json::array groups;
  for (const auto& cluster : clusters) {
    const std::string name(cluster.key());
    for (const auto& group : cluster.value().get_object()) {
      auto replayed = replay_group(recording, name, group);
      if (!replayed) {
        replayed.error().detail.insert(0, question.file + ": " + name + "." + std::string(group.key()) + ": ");
        return std::unexpected(replayed.error());
      }
      groups.push_back(std::move(*replayed));
    }
  }
  if (object == nullptr) {
    for (const json::value& group : groups) print_replay(group.get_object());
    return {};
  }
  (*object)["autoscaling"] = json::object{
      {"from", to_rfc3339(recording.from)}, {"until", to_rfc3339(recording.until)}, {"groups", std::move(groups)}};
  return {};
}

}  // namespace esaas::api::cli
