#pragma once
// View: an Input and what follows from it, so that every reconciler and rule reads the same facts.
// Borrowed: it must not outlive its Input. Cheap to make: nothing is allocated, and what costs is
// worked out when it is asked for.

#include <cstdint>
#include <memory>
#include <vector>

#include "core/gate/node_steps.h"
#include "core/model/resources.h"
#include "core/model/rule_ids.h"
#include "core/state/node_facts.h"
#include "core/state/node_phase.h"
#include "core/state/platforms.h"
#include "reconcilers/plan/input.h"

namespace esaas::reconcile {

// The words for a node's record, without their namespace: also where they are handed on.
using model::equal;
using state::has_place;
using state::is_given_up;
using state::is_joined;
using state::is_on_a_removed_agent;
using state::is_out_of_sight;
using state::is_reserved;
using state::is_stopped;
using state::is_transient;
using state::is_unscheduled;
using state::lost_its_agent;
using state::may_run;
using state::NodePhase;

struct ShardFindings;

class View {
 public:
  explicit View(const Input& input);

  [[nodiscard]] const Input& input() const { return input_; }
  [[nodiscard]] const state::Cluster& cluster() const { return input_.cluster; }
  [[nodiscard]] Time now() const { return input_.now; }
  [[nodiscard]] const Settings& settings() const { return input_.settings; }

  /// The newest observation if the cluster answered and the answer is not too old; null: its health
  /// is unknown.
  [[nodiscard]] const Observation* fresh() const { return fresh_; }
  /// How long the cluster usually takes to answer.
  [[nodiscard]] Duration answer_time() const;
  /// A wait that is enough for a quick cluster, with time for a few answers of this one.
  [[nodiscard]] Duration with_slowness(Duration wait) const { return wait + 3 * answer_time(); }
  /// Its nodes say so themselves, and have for as long as an election may take. One that only the controller cannot
  /// reach may have a master.
  [[nodiscard]] bool has_no_master() const;
  /// The same for a master that waits for nodes before it recovers the cluster state.
  [[nodiscard]] bool is_not_recovered() const;
  [[nodiscard]] bool has_joined_unrecovered_master(const state::Node& node) const;
  /// It answers, and every primary is active.
  [[nodiscard]] bool is_known_and_not_red() const;

  /// Of the node's group; false when the group is not in the specification.
  [[nodiscard]] bool is_master_eligible(const state::Node& node) const;
  [[nodiscard]] bool holds_data(const state::Node& node) const;
  /// A proxy, Kibana or another kind: no node of Elasticsearch, whose members say nothing about it.
  [[nodiscard]] bool is_companion(const state::Node& node) const;
  [[nodiscard]] bool is_proxy(const state::Node& node) const;
  /// A companion whose kind is in the catalogue, unlike proxies and Kibana.
  [[nodiscard]] bool has_kind(const state::Node& node) const;
  /// Its group is neither: it may stop at any moment and start elsewhere. So its place is a transient one, but for that
  /// of a proxy, whose address is to last.
  [[nodiscard]] bool keeps_nothing(const state::Node& node) const;

  /// The cluster that this one follows, or null; and those that follow this one.
  [[nodiscard]] const state::Cluster* source() const;
  [[nodiscard]] std::vector<const state::Cluster*> followers() const;

  /// The cluster has existed as one: from then on masters come and go one at a time.
  [[nodiscard]] bool has_formed() const;
  /// The user paused the operation that is under way.
  [[nodiscard]] bool is_paused() const { return input_.operation != nullptr && input_.operation->paused(); }

  /// Copies (not unassigned) that the fresh observation shows on the node; moves to it count too. 0
  /// without one.
  [[nodiscard]] std::uint32_t copies_on(const state::Node& node) const;
  /// The fresh observation lists the node as a member.
  [[nodiscard]] bool is_listed(const state::Node& node) const;
  /// The cluster was asked after the node's task came to its present state, answered, and does not
  /// list the node. Of a stopped node: what the fresh observation says is so without it.
  [[nodiscard]] bool answers_without(const state::Node& node) const;
  [[nodiscard]] const gate::Evidence& evidence() const;
  /// What the gate would say to the end of the stopped node's volume.
  [[nodiscard]] gate::Doubt doubt_about(const state::Node& node) const {
    return gate::prove_spare(cluster(), evidence(), node.place().volume_id());
  }
  /// The fresh observation was asked for after the last change of every task: what it says of the copies and votes
  /// elsewhere is not from before a node crashed.
  [[nodiscard]] bool knows_of_last_change() const;

  /// Where facts/shard_limits.cc keeps what it has worked out in this pass; null at first.
  [[nodiscard]] std::shared_ptr<ShardFindings>& shard_findings() const { return shard_findings_; }

 private:
  [[nodiscard]] bool is_long_unavailable() const;

  const Input& input_;
  const Observation* fresh_ = nullptr;
  bool is_red_ = false;
  mutable std::optional<gate::Evidence> evidence_;
  mutable std::shared_ptr<ShardFindings> shard_findings_;
};

/// A user who may do so put the rule out of force for the active operation: for this node, or for every one.
bool is_overridden(const View& view, std::string_view rule, std::string_view node);

}  // namespace esaas::reconcile
