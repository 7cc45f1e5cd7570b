#include "reconcilers/fleet/preview/agent_work.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/gate/node_steps.h"
#include "core/model/health.h"
#include "core/state/transfers.h"
#include "reconcilers/fleet/preview/outage.h"
#include "reconcilers/fleet/preview/proxy_addresses.h"
#include "reconcilers/fleet/preview/restart_time.h"
#include "reconcilers/nodes/rules/way_off_agent.h"
#include "reconcilers/plan/facts/shard_facts.h"
#include "reconcilers/plan/requests/index_replicas.h"

namespace esaas::reconcile {
namespace {

using Kind = AgentWork::Kind;

/// The work waits for a silent cluster, and what the rules say of its masters holds once it answers.
Observation answer_without_shards() {
  Observation seen;
  seen.health.set_status(model::HEALTH_STATUS_GREEN);
  return seen;
}

class AgentPreviewer {
 public:
  AgentPreviewer(const AgentWork& work, const Circumstances& given) : work_(work), given_(given) {}

  Preview run() && {
    for (const std::string& name : work_.nodes) {
      const state::Node* node = state::find_node(cluster_, name);
      const model::NodeGroup* group = node == nullptr ? nullptr : state::find_group(cluster_.spec(), node->group());
      // The volumes of a cluster that does not run stay where they are.
      if (group == nullptr || (work_.kind != Kind::kLoss && cluster_.phase() != state::CLUSTER_PHASE_RUNNING)) continue;
      const bool stays = keeps_its_volume(*node);
      (stays ? course_.restarted : course_.replaced).push_back({node, group});
      if (work_.kind != Kind::kReboot) continue;
      tell(stays ? fmt::format("{}/{} stops and waits for the agent.", cluster_.name(), name)
                 : fmt::format("{}/{} moves first, since its cluster cannot do without it.", cluster_.name(), name));
    }
    if (work_.kind == Kind::kLoss) {
      judge_loss();
    } else {
      judge_stops();
      judge_moves();
    }
    impact_.address_changed = changes_address(cluster_, cluster_, course_);
    impact_.takes += kNodeStarts * std::ssize(course_.replaced);
    if (impact_.bytes_max > 0)
      impact_.takes += std::max<Duration>(state::time_to_move(cluster_, impact_.bytes_max), std::chrono::minutes{1});
    if (!course_.replaced.empty()) result_.fit = unknown_fit("the dry run of each agent's evacuation tells");
    result_.nodes = {course_.restarted.size(), course_.replaced.size(), course_.replaced.size()};
    result_.after = cluster_;
    return std::move(result_);
  }

 private:
  void tell(std::string sentence) { result_.sentences.push_back(std::move(sentence)); }

  [[nodiscard]] bool keeps_its_volume(const state::Node& node) const {
    if (work_.kind == Kind::kReboot) return !cannot_be_missed(view_, node);
    return work_.kind == Kind::kEvacuation && roams_away(view_, node, state::Evacuation());
  }

  /// No last copy and no needed vote stops, so the engine goes on answering.
  void judge_stops() {
    impact_.restarts = course_.engine_restarts();
    for (const Course::Member& one : course_.restarted) {
      Course alone;
      alone.restarted.push_back(one);
      const Interruption stop = interruption_of(cluster_, cluster_, model::Request(), alone, seen_);
      const bool is_proxy = state::is_proxy(*one.group);
      if (stop.outage == Outage::kWrites || is_proxy) impact_.outage = std::max(impact_.outage, stop.outage);
      if (is_proxy) tell(requests_during_restart(cluster_, *one.group));
      if (is_proxy && !stop.is_known) impact_.unknown.emplace("outage");
      impact_.takes = std::max(impact_.takes, work_.away + kNodeStarts + recovery_of_one(cluster_, *one.group));
      if (state::holds_data(*one.group) && (seen_ == nullptr || !view_.is_known_and_not_red()))
        impact_.unknown.insert({"outage", "data_moved", "address_changed", "seconds"});
    }
  }

  void judge_moves() {
    for (const Course::Member& one : course_.replaced) {
      if (state::holds_data(*one.group)) impact_.bytes_min += bytes_on(*one.node);
    }
    impact_.bytes_max = impact_.bytes_min;
    const auto ending = ending_proxies(course_);
    for (std::string& sentence : ending_addresses(cluster_, ending, given_.proxy_move_max)) tell(std::move(sentence));
    if (!ending.empty()) impact_.takes += given_.proxy_move_max;
  }

  std::uint64_t bytes_on(const state::Node& node) {
    const Observation& seen = *input_.observation;
    const auto store = std::ranges::find(seen.stores, node.name(), &NodeStore::node);
    if (store == seen.stores.end()) {
      impact_.unknown.insert({"data_moved", "seconds"});
      return 0;
    }
    std::uint64_t bytes = 0;
    for (const auto& [index, kept] : store->indices) bytes += kept;
    return bytes;
  }

  void judge_loss() {
    std::uint64_t lost = 0;
    std::vector<const state::Node*> others;
    for (const state::Node& node : cluster_.nodes()) {
      const bool is_lost = std::ranges::contains(work_.nodes, node.name());
      if (is_lost && gate::loses_metadata(cluster_, node)) {
        tell("Without this master, the cluster forgets its indices and which shard copies are current.");
        impact_.doubt_deletions();
        impact_.reversible = false;
        impact_.unknown.emplace("outage");
      }
      if (!view_.holds_data(node) || node.attempt() == 0) continue;
      if (is_lost) ++lost;
      if (!is_lost && !node.declared_lost()) others.push_back(&node);
    }
    if (lost == 0) return;
    if (others.empty()) {
      impact_.delete_for_good("cluster", cluster_.name());
      impact_.outage = Outage::kFull;
      return tell(
          fmt::format("Cluster {} has no other data node: the only copy of its data is lost.", cluster_.name()));
    }
    judge_lost_shards();
    // The new nodes get an equal share, of what is there now or with the missing replicas.
    std::uint64_t kept = 0;
    for (const state::Node* node : others) kept += bytes_on(*node);
    impact_.bytes_min = kept / (others.size() + lost) * lost;
    impact_.bytes_max = kept / others.size() * lost;
  }

  /// The engine does not say where a missing shard was, so each one counts.
  void judge_lost_shards() {
    if (seen_ == nullptr || !seen_->closed_indices.empty()) {
      impact_.doubt_deletions();
      impact_.unknown.emplace("outage");
      tell(fmt::format("It is not known whether cluster {} has another copy of every shard.", cluster_.name()));
    }
    if (seen_ == nullptr) return;
    std::map<ShardKey, bool> survives;
    for (const ShardCopy& copy : seen_->shards) {
      const bool has_the_data = is_in_sync(copy) || (copy.primary && !copy.node.empty());
      survives[key_of(copy)] |= has_the_data && !std::ranges::contains(work_.nodes, copy.node);
    }
    std::vector<std::string> indices;
    for (const auto& [key, is_left] : survives) {
      if (!is_left && (indices.empty() || indices.back() != key.first)) indices.emplace_back(key.first);
    }
    if (indices.empty()) return;
    for (const std::string& index : indices) impact_.delete_for_good("shards", index);
    impact_.outage = Outage::kPartial;
    tell(fmt::format("Cluster {} loses the only known copy of some shards of these indices: {}.", cluster_.name(),
                     listed(indices)));
  }

  const AgentWork& work_;
  const Circumstances& given_;
  const state::Cluster& cluster_ = *given_.cluster;
  const Observation* const seen_ =
      given_.seen != nullptr && model::is_known(given_.seen->health) ? given_.seen : nullptr;
  const Observation assumed_ = answer_without_shards();
  const OfferSet no_offers_;
  const Settings settings_{};
  const Input input_{.cluster = cluster_,
                     .observation = seen_ != nullptr ? seen_ : &assumed_,
                     .offers = no_offers_,
                     .settings = settings_,
                     .now = seen_ != nullptr ? seen_->observed_at : assumed_.observed_at};
  const View view_{input_};
  Preview result_;
  Impact& impact_ = result_.impact;
  Course course_;
};

}  // namespace

std::vector<std::string> nodes_on_agent(const state::Cluster& cluster, std::string_view agent_id) {
  std::vector<std::string> names;
  for (const state::Node& node : cluster.nodes()) {
    if (has_place(node) && node.place().agent_id() == agent_id && !node.removing()) names.push_back(node.name());
  }
  return names;
}

Preview preview_of_agents(std::span<const AgentWork> agents, const Circumstances& given) {
  std::vector<Preview> steps;
  for (const AgentWork& work : agents) steps.push_back(AgentPreviewer(work, given).run());
  const auto unfitted = std::ranges::find_if(steps, [](const Preview& step) { return !step.fit.is_known; });
  const Fit fit = unfitted == steps.end() ? Fit{.text = std::string(kNeedsNoRoom)} : unfitted->fit;
  Preview all = as_one(std::move(steps));
  all.fit = fit;
  // A new node may be placed on an agent whose turn is still to come.
  if (agents.size() > 1 && all.impact.bytes_max > 0) all.impact.unknown.emplace("data_moved");
  return all;
}

}  // namespace esaas::reconcile
