#include "reconcilers/plan/view.h"

#include <algorithm>

#include "core/model/health.h"
#include "core/state/fleet_state.h"
#include "core/state/following.h"
#include "core/state/kept.h"

namespace esaas::reconcile {

View::View(const Input& input) : input_(input) {
  const Observation* newest = input.observation;
  if (newest == nullptr || !is_known(newest->health)) return;
  if (newest->observed_at + with_slowness(input.settings.observation_age_max) < input.now) return;
  fresh_ = newest;
  // Health and shards are two answers, and a node may have been lost between them.
  const auto is_missing = [](const ShardCopy& copy) { return copy.primary && copy.state == ShardState::kUnassigned; };
  is_red_ = newest->health.status() == model::HEALTH_STATUS_RED || std::ranges::any_of(newest->shards, is_missing);
}

Duration View::answer_time() const {
  return input_.observation == nullptr ? Duration{} : input_.observation->answer_time;
}

bool View::is_long_unavailable() const {
  const Observation* newest = input_.observation;
  if (newest == nullptr || cluster().health().status() != model::HEALTH_STATUS_UNKNOWN) return false;
  return newest->observed_at + with_slowness(settings().observation_age_max) >= now() &&
         now() >= from_us(cluster().health_since_at_us()) + settings().unanswered_max;
}

bool View::has_no_master() const { return is_long_unavailable() && input_.observation->has_no_master; }
bool View::is_not_recovered() const { return is_long_unavailable() && input_.observation->unrecovered_members; }

bool View::has_joined_unrecovered_master(const state::Node& node) const {
  return is_not_recovered() && node.task().state() == model::TASK_STATE_RUNNING &&
         std::ranges::contains(*input_.observation->unrecovered_members, node.name());
}

bool View::is_known_and_not_red() const { return fresh_ != nullptr && !is_red_; }

bool View::is_master_eligible(const state::Node& node) const {
  const model::NodeGroup* group = state::find_group(cluster().spec(), node.group());
  return group != nullptr && state::is_master_eligible(*group);
}

bool View::holds_data(const state::Node& node) const {
  const model::NodeGroup* group = state::find_group(cluster().spec(), node.group());
  return group != nullptr && state::holds_data(*group);
}

bool View::is_companion(const state::Node& node) const {
  const model::NodeGroup* group = state::find_group(cluster().spec(), node.group());
  return group != nullptr && state::is_companion(*group);
}

bool View::has_kind(const state::Node& node) const {
  const model::NodeGroup* group = state::find_group(cluster().spec(), node.group());
  return group != nullptr && group->has_companion();
}

bool View::is_proxy(const state::Node& node) const {
  const model::NodeGroup* group = state::find_group(cluster().spec(), node.group());
  return group != nullptr && state::is_proxy(*group);
}

bool View::keeps_nothing(const state::Node& node) const {
  const model::NodeGroup* group = state::find_group(cluster().spec(), node.group());
  return group != nullptr && !state::is_master_eligible(*group) && !state::holds_data(*group);
}

const state::Cluster* View::source() const {
  return input_.fleet == nullptr ? nullptr : state::source_of(*input_.fleet, cluster());
}

std::vector<const state::Cluster*> View::followers() const {
  if (input_.fleet == nullptr) return {};
  return state::followers_of(*input_.fleet, cluster());
}

bool View::has_formed() const { return state::has_formed(cluster()); }

std::uint32_t View::copies_on(const state::Node& node) const {
  if (fresh_ == nullptr) return 0;
  return static_cast<std::uint32_t>(std::ranges::count_if(fresh_->shards, [&](const ShardCopy& copy) {
    return copy.node == node.name() || copy.relocating_to == node.name();
  }));
}

bool View::is_listed(const state::Node& node) const {
  return fresh_ != nullptr && std::ranges::find(fresh_->nodes, node.name()) != fresh_->nodes.end();
}

bool View::answers_without(const state::Node& node) const {
  return fresh_ != nullptr && to_us(fresh_->observed_at) > node.task().state_since_at_us() && !is_listed(node);
}

const gate::Evidence& View::evidence() const {
  if (evidence_) return *evidence_;
  gate::Evidence& evidence = evidence_.emplace();
  evidence.has_no_master = has_no_master();
  evidence.is_not_recovered = is_not_recovered();
  if (fresh_ == nullptr) return evidence;
  for (const std::string& name : fresh_->nodes) {
    const auto start = fresh_->starts.find(name);
    evidence.members[name] = {start == fresh_->starts.end() ? std::string_view() : start->second,
                              std::ranges::binary_search(fresh_->node_infos, name, {}, &NodeInfo::name)};
  }
  evidence.shards = fresh_->shards;
  evidence.state_version = fresh_->state_version;
  evidence.asked_at = fresh_->observed_at;
  evidence.hides_closed_indices = !fresh_->closed_indices.empty();
  return evidence;
}

bool View::knows_of_last_change() const {
  if (fresh_ == nullptr) return false;
  const std::int64_t asked_at_us = to_us(fresh_->observed_at);
  return std::ranges::all_of(cluster().nodes(),
                             [&](const state::Node& node) { return asked_at_us > node.task().state_since_at_us(); });
}

bool is_overridden(const View& view, std::string_view rule, std::string_view node) {
  const state::Operation* operation = view.input().operation;
  if (operation == nullptr) return false;
  return std::ranges::any_of(operation->overrides(), [&](const state::RuleOverride& one) {
    return one.rule() == rule && (one.node().empty() || one.node() == node);
  });
}

}  // namespace esaas::reconcile
