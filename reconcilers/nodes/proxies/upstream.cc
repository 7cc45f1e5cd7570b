#include "reconcilers/nodes/proxies/upstream.h"

#include <algorithm>
#include <chrono>

#include "core/model/address.h"
#include "core/model/companion_kind.h"
#include "core/model/engine.h"
#include "core/state/companions.h"
#include "core/state/following.h"
#include "core/state/launch_inputs.h"
#include "core/state/security.h"
#include "reconcilers/nodes/proxies/grants.h"

namespace esaas::reconcile {
namespace {

constexpr std::size_t kUpstreamNodesMax = 8;
/// A node that is away for longer is not just being restarted.
constexpr Duration kAwayPatience = std::chrono::minutes{3};

const state::Cluster* upstream_cluster(const View& view) {
  return state::leads_to_source(view.cluster()) ? view.source() : &view.cluster();
}

std::string host_and_port(const state::Node& node) {
  return model::address_of(node.place()) + ":" + std::to_string(node.place().http_port());
}

bool is_still_there(const View& view, const state::Cluster& cluster, const std::string& address) {
  return std::ranges::any_of(cluster.nodes(), [&](const state::Node& node) {
    if (node.removing() || !is_reserved(node) || host_and_port(node) != address) return false;
    // A proxy or a companion may have got the ports of a node that has left.
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (group == nullptr || !state::holds_data(*group)) return false;
    return node.task().state() == model::TASK_STATE_RUNNING ||
           view.now() < from_us(node.task().state_since_at_us()) + kAwayPatience;
  });
}

/// Of Kibana, which has a certificate of its own cluster.
std::string why_keys_are_stale(const View& view, const state::Node& node) {
  if (node.task().inputs().upstream().keys() != state::keys_of(view.cluster()))
    return "The security of cluster " + view.cluster().name() + " has changed.";
  const Time due = from_us(node.task().launched_at_us()) + view.settings().certificate_lifetime / 3 * 2;
  return view.now() < due ? "" : "Its certificate is due for renewal.";
}

bool consumes_kafka(const state::Cluster& cluster, const state::Node& node) {
  const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
  return group != nullptr && group->companion().has_kafka();
}

/// One that is about to stop counts: during an update it still runs the job, and its successor waits for that to end.
Result<void> add_siblings(const View& view, const model::NodeGroup& group, model::Upstream& upstream) {
  const auto* kind = model::find_companion_kind(view.settings().companions.get(), group.companion().kind());
  if (kind == nullptr || kind->sibling_kind.empty()) return {};
  const std::string name(state::parameter_of(group.companion(), model::kSiblingParameter));
  for (const state::Node& other : view.cluster().nodes()) {
    if (other.group() == name && other.task().state() == model::TASK_STATE_RUNNING &&
        other.task().inputs().definition().companion().kind() == kind->sibling_kind)
      upstream.add_siblings(host_and_port(other));
  }
  if (!upstream.siblings().empty()) return {};
  return fail(ErrorCode::kUnavailable, "It is waiting for an instance of companion " + name + ".");
}

}  // namespace

Result<model::Upstream> wanted_upstream(const View& view, const state::Node& node) {
  const state::Cluster* cluster = upstream_cluster(view);
  if (cluster == nullptr) return fail(ErrorCode::kUnavailable, "The cluster that this one follows is not known.");
  if (pauses_for_switch(view, node)) {
    return fail(ErrorCode::kUnavailable, state::follows_url(*cluster) ? "It pauses until the copy has ended."
                                                                      : "It pauses while the address is switched.");
  }
  // Its first write would create an index in the place of a data stream or an alias that is about to be declared.
  const auto declares = [](const state::Operation* operation) { return operation->request().has_content(); };
  if (consumes_kafka(view.cluster(), node) && std::ranges::any_of(view.input().side_operations, declares))
    return fail(ErrorCode::kUnavailable, "It is waiting for the declared content.");
  model::Upstream upstream;
  upstream.set_cluster(cluster->name());
  upstream.set_version(cluster->spec().version());
  std::vector<const state::Node*> serving;
  for (const state::Node& other : cluster->nodes()) {
    const model::NodeGroup* group = state::find_group(cluster->spec(), other.group());
    if (group == nullptr || state::is_companion(*group)) continue;
    const std::string& version = state::running_version(*cluster, other);
    if (model::is_older(version, upstream.version())) upstream.set_version(version);
    if (state::holds_data(*group) && is_joined(other) && is_reserved(other) && !other.removing() &&
        !is_out_of_sight(other) && state::runs_secured(*cluster, other) == cluster->spec().security()) {
      serving.push_back(&other);
    }
  }
  if (serving.empty())
    return fail(ErrorCode::kUnavailable, "It is waiting for a data node of cluster " + cluster->name() + ".");
  // Instances begin at different nodes, which spreads their load.
  for (std::size_t i = 0; i < std::min(serving.size(), kUpstreamNodesMax); ++i) {
    upstream.add_addresses(host_and_port(*serving[(node.added_seq() + i) % serving.size()]));
  }
  const model::NodeGroup& group = *state::find_group(view.cluster().spec(), node.group());
  ESAAS_CHECK(add_siblings(view, group, upstream));
  if (!cluster->spec().security()) return upstream;
  upstream.set_keys(state::keys_of(*cluster));
  ESAAS_TRY(*upstream.mutable_user(), granted_user(view, group, *cluster));
  return upstream;
}

std::string why_upstream_is_stale(const View& view, const state::Node& node) {
  const model::LaunchInputs& inputs = node.task().inputs();
  if (!inputs.has_upstream()) return {};
  if (!view.has_kind(node)) return why_keys_are_stale(view, node);
  // Without its kind it could not start again.
  if (model::find_companion_kind(view.settings().companions.get(), inputs.definition().companion().kind()) == nullptr)
    return {};
  const auto wanted = wanted_upstream(view, node);
  if (!wanted) return {};
  const model::Upstream& told = inputs.upstream();
  if (told.cluster() != wanted->cluster()) return "The cluster's address leads to " + wanted->cluster() + " now.";
  if (told.keys() != wanted->keys()) return "The security of cluster " + told.cluster() + " has changed.";
  if (!model::is_same_major(told.version(), wanted->version())) {
    return "The cluster runs " + model::engine_title(wanted->version()) + " now.";
  }
  for (const std::string& address : told.siblings()) {
    // A later task may have the same ports, but knows nothing of this one.
    const auto is_later = [&](const state::Node& other) {
      return may_run(other) && other.task().launch_seq() > node.task().launch_seq() && host_and_port(other) == address;
    };
    if (std::ranges::count(wanted->siblings(), address) == 0 || std::ranges::any_of(view.cluster().nodes(), is_later))
      return "Its sibling at " + address + " is gone.";
  }
  for (const std::string& address : told.addresses()) {
    if (!is_still_there(view, *upstream_cluster(view), address))
      return "The node at " + address + " is leaving or gone.";
  }
  return {};
}

bool pauses_for_switch(const View& view, const state::Node& node) {
  if (const model::NodeGroup* group = state::find_group(view.cluster().spec(), node.group());
      group != nullptr && state::is_kibana(*group))
    return state::is_guarded(view.cluster().following());
  const state::Cluster* cluster = upstream_cluster(view);
  if (cluster == nullptr || view.input().fleet == nullptr || !consumes_kafka(view.cluster(), node)) return false;
  // The copy would take its documents out again.
  if (state::follows_url(*cluster)) return true;
  return std::ranges::any_of(state::followers_of(*view.input().fleet, *cluster), [](const state::Cluster* follower) {
    const model::CopyStage stage = follower->following().stage();
    return stage == model::COPY_STAGE_COMPARING || stage == model::COPY_STAGE_LAST_PASS ||
           stage == model::COPY_STAGE_UNBLOCKING;
  });
}

bool source_has_consumers(const View& view) {
  std::vector<const state::Cluster*> owners = state::followers_of(*view.input().fleet, *view.source());
  owners.push_back(view.source());
  return std::ranges::any_of(owners, [](const state::Cluster* owner) {
    return std::ranges::any_of(owner->nodes(), [&](const state::Node& node) {
      return may_run(node) && !is_out_of_sight(node) && consumes_kafka(*owner, node);
    });
  });
}

}  // namespace esaas::reconcile
