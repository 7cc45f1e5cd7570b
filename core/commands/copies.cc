#include "core/commands/copies.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/commands/checks.h"
#include "core/commands/set_aside.h"
#include "core/commands/validate.h"
#include "core/events/event.pb.h"
#include "core/model/remote_cluster.h"
#include "core/state/companions.h"
#include "core/state/following.h"
#include "core/state/kept.h"
#include "core/state/outside.h"

namespace esaas::command {
namespace {

constexpr int kQueriesMax = 100;
constexpr std::uint32_t kLagSecondsMax = 604'800;
constexpr std::uint32_t kRateMibMax = 100'000;
constexpr std::size_t kQueryBytesMax = 8192;
constexpr std::uint32_t kBlockSecondsMax = 604'800;

std::unexpected<Error> unfit(std::string why) {
  return fail(ErrorCode::kConflict, std::move(why), "", "fits_following");
}

Result<void> validate_queries(const google::protobuf::RepeatedPtrField<model::SearchQuery>& queries) {
  if (queries.size() > kQueriesMax) {
    return refuse("queries", fmt::format("has too many entries; the maximum is {}", kQueriesMax), "queries_max");
  }
  for (int i = 0; i < queries.size(); ++i) {
    const std::string field = fmt::format("queries[{}]", i);
    const std::string_view target = queries[i].path();
    const std::string_view path = target.substr(0, target.find('?'));
    const bool is_encoded = std::ranges::all_of(target, [](char c) { return c > ' ' && c <= '~' && c != '#'; });
    if (!is_encoded || !path.starts_with('/') || (!path.ends_with("/_search") && !path.ends_with("/_count"))) {
      return refuse(field + ".path", "must be a percent-encoded path such as /INDEX/_search or /INDEX/_count",
                    "search_path");
    }
    if (target.size() + queries[i].body().size() > kQueryBytesMax) {
      return refuse(field, fmt::format("has more than {} bytes", kQueryBytesMax), "length");
    }
  }
  return {};
}

std::unexpected<Error> refuse_block_limit() {
  return refuse("max_block_s", "applies only to a planned switch from a source that ESaaS manages", "fits_following");
}

Result<void> validate_block_limit(const auto& request, bool blocks_writes) {
  if (!request.has_max_block_s()) return {};
  if (!blocks_writes) return refuse_block_limit();
  return in_range(request.max_block_s(), 1, kBlockSecondsMax, "max_block_s");
}

Result<void> check_copy(const state::FleetState& state, const state::Cluster& target, const std::string& name) {
  if (model::is_url(name)) return {};
  const state::Cluster* source = state.find_cluster(name);
  if (source == nullptr || source->tenant() != target.tenant()) {
    return refuse("source", "tenant " + target.tenant() + " has no cluster " + name, "known_cluster");
  }
  if (name == target.name()) return refuse("source", "must be another cluster", "known_cluster");
  if (source->phase() != state::CLUSTER_PHASE_RUNNING) return unfit("cluster " + name + " is not running");
  // After a switch the source follows, and the copier overwrites its indices.
  if (source->spec().outside() || state::has_outside_nodes(*source))
    return unfit(fmt::format("{} runs on nodes that ESaaS has not started: move it first, or copy its URL", name));
  if (source->has_following())
    return unfit(fmt::format("{0} follows {1}: copy {1} instead", name, source->following().source()));
  for (const state::Cluster* other : state::followers_of(state, *source)) {
    if (!state::is_released(*other)) return unfit(other->name() + " already follows " + name + ": release it first");
  }
  if (source->spec().security() == target.spec().security()) return {};
  return unfit(
      fmt::format("security is {} in {} but not in {}, so the same clients could not use both. Make them equal, and "
                  "change it after the release",
                  source->spec().security() ? "on" : "off", name, target.name()));
}

/// Clients may still use its address, so it never comes back with its own old data unless a person says so.
Result<void> check_undelete(const state::FleetState& state, const state::Cluster& cluster) {
  const model::Following* followed = state::following_to_resume(cluster);
  if (followed == nullptr || model::is_url(followed->source())) return {};
  const state::Cluster* source = state.find_cluster(followed->source());
  std::string why;
  if (source == nullptr || source->created_seq() > followed->seq()) {
    why = "that cluster is gone";
  } else if (source->has_following()) {
    why = "that cluster follows " + source->following().source() + " now";
  } else if (const auto fits = check_copy(state, cluster, source->name()); !fits) {
    why = fits.error().detail;
  } else {
    return {};
  }
  return unfit(
      fmt::format("{0} cannot follow {1} again: {2}. With `esaas cluster undelete {0} --detach` it stands on "
                  "its own, and its address leads to its old data",
                  cluster.name(), followed->source(), why));
}

Result<void> check_forced_switch(const state::Cluster& cluster, const model::Request& request) {
  if (!request.switch_over().force()) return {};
  if (state::is_first_copy(cluster.following())) {
    return unfit(cluster.name() + " has no complete copy of " + cluster.following().source() +
                 " yet; `esaas cluster follower delete --detach` lets it serve what it has");
  }
  return validate_confirm(request.switch_over().confirm(), cluster.name(), "writes since the last pass are lost");
}

/// A source outside ESaaS is only read, and has no address that could move.
Result<void> check_follower_of_url(const state::Cluster& cluster, const model::Request& request) {
  const bool is_release = request.has_release() && !request.release().detach();
  if (is_release || request.has_copy() || request.has_restore_snapshot() || request.has_content() ||
      request.has_restore_kept()) {
    return unfit(
        fmt::format("{0} is a copy of {1}: end that first, with `esaas cluster follower switch {0}` or `esaas cluster "
                    "follower delete {0} --detach`",
                    cluster.name(), cluster.following().source()));
  }
  if (request.has_release()) {
    ESAAS_CHECK(must_run(cluster));
    return validate_confirm(request.release().confirm(), cluster.name(), "later writes to the source are not copied");
  }
  if (request.switch_over().has_max_block_s()) return refuse_block_limit();
  return check_forced_switch(cluster, request);
}

Result<void> check_follower(const state::FleetState& state, const state::Cluster& cluster,
                            const model::Request& request) {
  const model::CopyStage stage = cluster.following().stage();
  const std::string& source = cluster.following().source();
  const std::string follows = cluster.name() + " follows " + source;
  if (state::is_released(cluster)) {
    if (request.has_proxies() || request.has_label() || request.has_delete_() || request.has_protect()) return {};
    if (state::companion_of(cluster, request) != nullptr) return {};
    return unfit(fmt::format("{0} is released and only an address of {1}: change {1} instead", cluster.name(), source));
  }
  // Its operation waits for the direct clients too, and can be told not to.
  if (state::is_guarded(cluster.following()) && request.copy().standby() && request.copy().source() == source) {
    if (!request.copy().failover() && !request.copy().has_lag_max_s() && request.copy().rate_max_mib() == 0) return {};
    return unfit(follows + " and keeps its settings: leave out the failover and the limits");
  }
  if (request.has_copy() || request.has_security()) return unfit(follows + ": switch to it or release it first");
  if (request.has_set_user() || request.has_remove_user() || request.has_restore_snapshot() || request.has_content()) {
    return unfit(follows + " and takes its users and indices from there");
  }
  if (request.has_lifecycle())
    return unfit(fmt::format("{}, whose lifecycle rules decide: change {} instead", follows, source));
  // Nothing is copied to a former source before its rescue, which may need the volume.
  if (request.has_restore_kept() && !request.restore_kept().index() && stage != model::COPY_STAGE_RESCUING) {
    // Without a master, it can be neither rescued nor detached.
    const model::Kept* kept = state::find_kept(cluster, request.restore_kept().name());
    if (kept != nullptr && state::master_that_lost(cluster, *kept) != nullptr) return {};
    return unfit(
        fmt::format("{}, and the copy would overwrite the volume: first `esaas cluster follower delete {} --detach`",
                    follows, cluster.name()));
  }
  if (request.has_install_kibana()) return unfit(follows + ", and its address shows the Kibana from there");
  const bool blocks_source = stage == model::COPY_STAGE_LAST_PASS || stage == model::COPY_STAGE_UNBLOCKING;
  if (blocks_source && request.has_delete_()) {
    return unfit(fmt::format("writes to {} are blocked for a switch: wait for its end, or release {} first", source,
                             cluster.name()));
  }
  ESAAS_CHECK(check_forced_switch(cluster, request));
  if (!request.has_release()) return {};
  ESAAS_CHECK(must_run(cluster));
  // A release that has waited meets the removals of its own handover.
  const state::Operation* active = state.find_operation(cluster.active_operation());
  if (!request.release().detach() && active != nullptr && !active->request().has_remove_companion())
    return unfit(cluster.active_operation() + " is in progress: wait for it or cancel it");
  return validate_confirm(request.release().confirm(), cluster.name(),
                          request.release().detach() ? "clients of its address no longer reach " + source
                                                     : "its nodes and their data are deleted");
}

}  // namespace

Result<void> validate(const model::CopyCluster& request) {
  // No cluster's name has a dot or a colon.
  if (request.source().find_first_of(".:") == std::string::npos) {
    ESAAS_CHECK(validate_name(request.source(), "source"));
  } else if (!model::parse_remote_url(request.source())) {
    // It is not quoted, since it may have a password.
    return refuse("source", "must be a URL such as https://HOST:PORT, without a user, a password or a query", "url");
  } else if (request.failover()) {
    return refuse("failover", "needs a source that ESaaS manages", "fits_following");
  }
  ESAAS_CHECK(in_range(request.rate_max_mib(), 0, kRateMibMax, "rate_max_mib"));
  if (request.has_lag_max_s()) ESAAS_CHECK(in_range(request.lag_max_s(), 1, kLagSecondsMax, "lag_max_s"));
  ESAAS_CHECK(validate_block_limit(request, !request.standby() && !model::is_url(request.source())));
  return validate_queries(request.queries());
}

Result<void> validate(const model::SwitchCluster& request) {
  ESAAS_CHECK(validate_block_limit(request, !request.force()));
  return validate_queries(request.queries());
}

Result<void> validate(const model::LimitCopy& request) {
  if (!request.has_rate_max_mib()) return refuse("rate_max_mib", "is required", "required");
  return in_range(request.rate_max_mib(), 0, kRateMibMax, "rate_max_mib");
}

Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::LimitCopy& request) {
  model::Following after = cluster.following();
  // The event begins the stage anew, and the seq of a rescue names its switch.
  const bool is_switching = after.stage() == model::COPY_STAGE_RESCUING || !after.blocked().empty();
  if (is_switching) return unfit("a switch is under way, and no limit holds during it: repeat this when it has ended");
  after.clear_seq();
  after.clear_since_at_us();
  after.set_rate_max_mib(request.rate_max_mib());
  if (request.rate_max_mib() == 0) after.clear_rate_max_mib();
  event::Event event;
  *event.mutable_following_changed()->mutable_after() = std::move(after);
  event.mutable_following_changed()->set_why(
      request.rate_max_mib() == 0 ? "The copy has no rate limit."
                                  : fmt::format("The copy reads at most {} MiB a second.", request.rate_max_mib()));
  return Events{started(id), std::move(event)};
}

Result<void> check_remote(const state::Cluster& cluster, const model::Request& request, const Context& context) {
  const std::string& url = request.copy().source();
  if (!model::is_url(url)) return {};
  const std::vector<model::RemoteCluster> none;
  const auto& remotes = context.remotes == nullptr ? none : *context.remotes;
  if (model::find_remote(remotes, url, cluster.tenant()) != nullptr) return {};
  std::vector<std::string> allowed;
  for (const model::RemoteCluster& one : remotes) {
    if (one.admits(cluster.tenant())) allowed.push_back(one.url);
  }
  return refuse(
      "source",
      fmt::format("tenant {} may not copy this URL: an administrator allows it with a [[remote]] table in the "
                  "configuration. Allowed now: {}",
                  cluster.tenant(), allowed.empty() ? "none" : joined(allowed)),
      "allowed_remote");
}

bool waits_for_rescue(const state::Cluster& cluster, const model::Request& request) {
  if (!request.has_delete_() && (!request.has_release() || request.release().detach())) return false;
  const model::HealthStatus health = cluster.health().status();
  return cluster.following().stage() == model::COPY_STAGE_RESCUING && cluster.phase() == state::CLUSTER_PHASE_RUNNING &&
         (health == model::HEALTH_STATUS_GREEN || health == model::HEALTH_STATUS_YELLOW) && hang_of(cluster) == nullptr;
}

Result<void> check_following(const state::FleetState& state, const state::Cluster& cluster,
                             const model::Request& request) {
  if (state::follows_url(cluster)) return check_follower_of_url(cluster, request);
  if (cluster.has_following()) return check_follower(state, cluster, request);
  if (request.has_undelete() && !request.undelete().detach()) return check_undelete(state, cluster);
  if (request.has_switch_over() || request.has_release() || request.has_limit_copy())
    return unfit(cluster.name() + " follows no other cluster");
  for (const state::Cluster* follower : state::followers_of(state, cluster)) {
    // That follower cannot be deleted before this cluster answers, which it may never do.
    if (request.has_delete_() && follower->following().stage() == model::COPY_STAGE_UNBLOCKING) continue;
    if (request.move().platform() == model::kOutside && !state::is_released(*follower))
      return unfit(follower->name() + " already follows " + cluster.name() + ": release it first");
    // A released address changes its protocol with its source.
    if (request.has_delete_() || request.has_copy() || (request.has_security() && !state::is_released(*follower))) {
      return unfit(fmt::format("{0} follows {1}, and its address leads there: {2} {0} first", follower->name(),
                               cluster.name(), request.has_security() ? "release" : "delete"));
    }
  }
  return request.has_copy() ? check_copy(state, cluster, request.copy().source()) : Result<void>{};
}

}  // namespace esaas::command
