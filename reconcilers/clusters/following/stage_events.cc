#include "reconcilers/clusters/following/stage_events.h"

#include "core/commands/begin.h"
#include "core/events/event.pb.h"
#include "core/model/remote_cluster.h"
#include "core/state/following.h"
#include "reconcilers/clusters/following/carrying.h"
#include "reconcilers/clusters/following/write_blocks.h"

namespace esaas::reconcile {
namespace {

event::Event follower_added(const std::string& source, const std::string& follower) {
  event::Event event;
  event.set_cluster(source);
  event.mutable_follower_added()->set_follower(follower);
  return event;
}

}  // namespace

event::Event stage_changed(const state::Cluster& cluster, model::Following after, model::CopyStage stage,
                           std::string why) {
  if (stage != model::COPY_STAGE_LAST_PASS || after.stage() != stage) after.clear_since_at_us();
  after.set_stage(stage);
  after.clear_seq();
  if (stage == model::COPY_STAGE_FOLLOWING) after.clear_blocked();
  event::Event event;
  event.set_cluster(cluster.name());
  *event.mutable_following_changed()->mutable_after() = std::move(after);
  event.mutable_following_changed()->set_why(std::move(why));
  return event;
}

event::Event following_ended(std::string why) {
  event::Event event;
  event.mutable_following_changed()->set_why(std::move(why));
  return event;
}

std::vector<event::Event> copy_began(const state::Cluster& cluster, const model::CopyCluster& request) {
  model::Following following;
  following.set_source(request.source());
  following.set_failover(request.failover());
  if (request.has_lag_max_s()) following.set_lag_max_s(request.lag_max_s());
  if (request.rate_max_mib() != 0) following.set_rate_max_mib(request.rate_max_mib());
  std::vector<event::Event> events;
  if (!model::is_url(request.source())) events.push_back(follower_added(request.source(), cluster.name()));
  events.push_back(
      stage_changed(cluster, following, model::COPY_STAGE_COPYING, "The copy of " + request.source() + " has begun."));
  return events;
}

std::vector<event::Event> switched(const View& view, bool forced, const std::string& why,
                                   const std::vector<std::string>& differences) {
  const state::Cluster& leader = view.cluster();
  const auto moves = [&](const state::Cluster& from) {
    return "The address of " + from.name() + " moves to " + leader.name() + ".";
  };
  std::vector<event::Event> events{following_ended(why)};
  const CopyReport* report = view.input().copy;
  if (report != nullptr && report->complete_at) {
    *events.back().mutable_following_changed()->add_basis() = figure("complete_at", to_rfc3339(*report->complete_at));
  }
  model::Following reversed;
  reversed.set_source(leader.name());
  for (const state::Cluster* other : state::followers_of(*view.input().fleet, *view.source())) {
    if (other->name() == leader.name()) continue;
    events.push_back(follower_added(leader.name(), other->name()));
    events.push_back(stage_changed(*other, reversed, model::COPY_STAGE_RELEASED, moves(*other)));
  }
  reversed.set_failover(leader.following().failover());
  reversed.set_forced(forced);
  if (leader.following().has_lag_max_s()) reversed.set_lag_max_s(leader.following().lag_max_s());
  if (leader.following().has_rate_max_mib()) reversed.set_rate_max_mib(leader.following().rate_max_mib());
  for (const std::string& difference : differences) reversed.mutable_left_behind()->add_items(difference);
  if (state::has_own_blocks(leader.following())) {
    leave_write_blocks(leader, events);
  } else {
    *reversed.mutable_blocked() = leader.following().blocked();
    reversed.set_source_uuid(leader.following().source_uuid());  // its own, until it is rescued
  }
  carry_policies(view, events);
  if (view.source()->is_protected() && !leader.is_protected())
    events.emplace_back().mutable_protection_changed()->set_enabled(true);
  events.push_back(follower_added(leader.name(), view.source()->name()));
  events.push_back(stage_changed(*view.source(), reversed, model::COPY_STAGE_RESCUING, moves(*view.source())));
  return events;
}

std::vector<event::Event> cluster_released(const View& view) {
  const state::Cluster& cluster = view.cluster();
  std::vector<event::Event> events{stage_changed(cluster, cluster.following(), model::COPY_STAGE_RELEASED,
                                                 "It is released: only its address stays.")};
  if (!state::has_own_blocks(cluster.following())) leave_write_blocks(cluster, events);
  if (cluster.spec().has_policies())
    *events.emplace_back().mutable_policies_changed()->mutable_before() = cluster.spec().policies();
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    if (state::is_proxy(group) || group.has_companion() || group.count() == 0) continue;
    events.push_back(command::scaled(group.name(), group.count(), 0));
  }
  for (const state::Node& node : cluster.nodes()) {
    if (view.is_proxy(node) || view.has_kind(node) || node.removing()) continue;
    event::NodeRemovalBegan& removal = *events.emplace_back().mutable_node_removal_began();
    removal.set_node(node.name());
    removal.set_why("The cluster is released.");
  }
  return events;
}

}  // namespace esaas::reconcile
