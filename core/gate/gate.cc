#include "core/gate/gate.h"

#include <boost/json/parse.hpp>

#include <algorithm>
#include <string>

#include "core/base/json_reading.h"
#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "core/model/platforms.h"
#include "core/state/contents.h"
#include "core/state/following.h"
#include "core/state/kept.h"
#include "core/state/node_facts.h"

namespace esaas::gate {
namespace {

using event::Event;

std::string_view words_for(Act act) {
  switch (act) {
    case Act::kDestroyVolume: return "destroying a volume";
    case Act::kGiveUpVolume: return "giving up a volume";
    case Act::kDeleteIndex: return "deleting an index";
    case Act::kEmptyShard: return "starting a shard empty";
    case Act::kDeleteSnapshot: return "deleting a snapshot";
    case Act::kDropLogCopy: return "dropping a copy of the log";
    case Act::kReplaceKey: return "replacing a key";
    case Act::kMoveAddress: return "moving an address";
  }
  return {};
}

std::unexpected<Error> refuse_act(Act act, std::string_view why) {
  return fail(ErrorCode::kInternal, std::string(words_for(act)) + " is refused: " + std::string(why), "", "warrant");
}

std::optional<Act> if_so(bool condition, Act act) { return condition ? std::optional(act) : std::nullopt; }

/// Of the commands of a reroute, only `move` never discards a copy's data.
bool keeps_shards(std::string_view reroute) {
  if (reroute.empty()) return true;
  boost::system::error_code malformed;
  const boost::json::value body = boost::json::parse(reroute, malformed);
  const boost::json::array& commands = array_at(body, {"commands"});
  return !commands.empty() && std::ranges::all_of(commands, [](const boost::json::value& command) {
    return object_at(command).size() == 1 && object_at(command).contains("move");
  });
}

std::optional<Act> act_of_request(const event::ElasticsearchRequestIntended& request) {
  if (request.path().starts_with("/_cluster/reroute")) return if_so(!keeps_shards(request.body()), Act::kEmptyShard);
  if (request.method() != "DELETE") return std::nullopt;
  if (request.path().starts_with("/_snapshot")) return Act::kDeleteSnapshot;
  // Users, roles, templates and pipelines can be made again. Whatever else is deleted counts as an index.
  for (const std::string_view harmless : {"/_security/", "/_plugins/_security/", "/_template/", "/_index_template/",
                                          "/_component_template/", "/_ingest/pipeline/"}) {
    if (request.path().starts_with(harmless)) return std::nullopt;
  }
  return Act::kDeleteIndex;
}

/// The node and the volume that an event gives up or destroys.
struct Volume {
  std::string_view node;
  std::string_view id;
};

Volume volume_of(const Event& event) {
  const auto of = [](const auto& payload) { return Volume{payload.node(), payload.volume_id()}; };
  if (event.has_place_failed()) return of(event.place_failed());
  if (event.has_place_release_intended()) return of(event.place_release_intended());
  return of(event.orphan_release_intended());
}

bool shows_request(const state::FleetState& state, const state::Cluster* cluster, const Event& event) {
  if (event.actor().kind() == event::ACTOR_KIND_USER) return true;
  // Whoever asks for drills asks for the end of their twins.
  if (event.has_cluster_deletion_began() && cluster != nullptr && state::is_drill_twin(*cluster) &&
      cluster->drill().finished_at_us() != 0)
    return true;
  // A delete that was queued is begun by the controller. An undelete never waits.
  if (event.has_cluster_deletion_began() || event.has_following_changed()) {
    const state::Operation* operation = state.find_operation(event.operation_id());
    return operation != nullptr && operation->request().has_delete_() && operation->cluster() == event.cluster();
  }
  if (event.has_restart_requested()) {
    const state::Operation* operation = state.find_operation(event.operation_id());
    return operation != nullptr && operation->cluster() == event.cluster() &&
           operation->request().restart().authority() == event.restart_requested().authority();
  }
  const Volume volume = volume_of(event);
  if (volume.id.empty()) return false;
  if (state::is_of_a_deleted_cluster(cluster, volume.id)) return true;
  const state::Node* node = state::find_node(*cluster, volume.node);
  return event.has_place_failed() && node != nullptr && node->declared_lost();
}

/// The warrant's number is that of a request about this cluster that is still being carried out.
bool knows_request(const state::FleetState& state, const state::Cluster* cluster, const Event& event) {
  const std::uint64_t seq = event.warrant().seq();
  if (seq > state.seq()) return false;
  // The state has nothing of a restore of the log.
  if (event.has_signing_key_created()) return true;
  if (cluster == nullptr) return false;
  // A switch changes both clusters.
  if (const state::Operation* operation = state.find_operation(model::operation_id(seq)))
    return operation->cluster() == cluster->name() || event.has_following_changed();
  if (cluster->phase() == state::CLUSTER_PHASE_DELETING || state::is_released(*cluster)) return true;
  if (cluster->has_deleted()) return cluster->deleted().seq() == seq;
  // A copy that was cancelled has no operation any more.
  if (event.has_following_changed()) return !event.following_changed().has_after() && cluster->revision() == seq;
  const state::Operation* active = state.find_operation(cluster->active_operation());
  return active != nullptr &&
         std::ranges::any_of(active->overrides(), [&](const auto& override) { return override.seq() == seq; });
}

bool shows_no_data(const state::Cluster* cluster, Act act, const Event& event) {
  const Volume volume = volume_of(event);
  if (cluster == nullptr || volume.id.empty()) return false;
  if (event.has_orphan_release_intended()) return !state::may_hold_data(*cluster, volume.id);
  const state::Node* node = state::find_node(*cluster, volume.node);
  if (node == nullptr) return false;
  // Nothing is launched on a scheduled place before it is confirmed.
  if (!model::platform_kind(node->place()).makes_offers && node->place_status() == state::PLACE_STATUS_INTENDED &&
      !node->create_operation().empty())
    return true;
  // A volume that is only given up is kept if it ever comes back.
  return !state::may_hold_data(*cluster, *node) || (act == Act::kGiveUpVolume && !state::has_formed(*cluster));
}

bool shows_decision(const state::Cluster* cluster, const Event& event) {
  if (cluster == nullptr) return false;
  const Volume volume = volume_of(event);
  const model::Kept* kept =
      state::find_kept(*cluster, event.has_index_drop_intended() ? event.index_drop_intended().index() : volume.id);
  const state::Node* node = state::find_node(*cluster, volume.node);
  const std::uint64_t seq = event.warrant().seq();
  return (kept != nullptr && kept->purge_seq() == seq) || (node != nullptr && node->release_seq() == seq);
}

/// The request names one index that is not kept, of a cluster that leads and has a rule that deletes.
bool shows_rule(const state::Cluster* cluster, const Event& event) {
  const event::ElasticsearchRequestIntended& request = event.elasticsearch_request_intended();
  if (cluster == nullptr || cluster->has_following() || state::find_kept(*cluster, request.subject()) != nullptr)
    return false;
  if (request.path().find_first_of("*,") != std::string::npos || request.path().starts_with("/_")) return false;
  return std::ranges::any_of(cluster->spec().lifecycle().rules(), state::deletes);
}

}  // namespace

Result<Permit> pass(Act act, const model::Warrant& warrant) {
  if (warrant.ground() == model::GROUND_UNSPECIFIED || warrant.why().empty())
    return refuse_act(act, "nothing justifies it");
  if (warrant.ground() == model::GROUND_DECIDED && warrant.seq() == 0) return refuse_act(act, "it names no decision");
  if (warrant.ground() != model::GROUND_EVIDENCE) return Permit();
  if (warrant.observed_at_us() == 0) return refuse_act(act, "there is no evidence");
  if (warrant.observed_at_us() < warrant.event_at_us())
    return refuse_act(act, "the evidence is older than the event in question");
  return Permit();
}

std::optional<Act> act_of(const state::Fleet& head, const state::Cluster* cluster, const Event& event) {
  switch (event.payload_case()) {
    case Event::kPlaceFailed: return if_so(event.place_failed().data_lost(), Act::kGiveUpVolume);
    case Event::kPlaceReleaseIntended:
      return if_so(!event.place_release_intended().destroy_operation().empty(), Act::kDestroyVolume);
    case Event::kOrphanReleaseIntended:
      return if_so(!event.orphan_release_intended().destroy_operation().empty(), Act::kDestroyVolume);
    case Event::kKeptPurged:
      return model::parse_id(event.kept_purged().name()) ? Act::kDestroyVolume : Act::kDeleteIndex;
    case Event::kClusterDeletionBegan: return Act::kDestroyVolume;
    case Event::kIndexDropIntended: return Act::kDeleteIndex;
    case Event::kElasticsearchRequestIntended: return act_of_request(event.elasticsearch_request_intended());
    case Event::kRestartRequested:
      return if_so(event.restart_requested().authority() > model::AUTHORITY_STEP_ADD, Act::kReplaceKey);
    case Event::kClusterKeysReplaced: return Act::kReplaceKey;
    case Event::kSigningKeyCreated: return if_so(!head.signing_key_id().empty(), Act::kReplaceKey);
    case Event::kFollowingChanged: {
      const model::Following& before = (cluster == nullptr ? state::Cluster::default_instance() : *cluster).following();
      const model::Following& after = event.following_changed().after();
      if (after.source() != before.source()) return Act::kMoveAddress;
      return if_so(after.stage() == model::COPY_STAGE_RELEASED, Act::kDestroyVolume);
    }
    default: return std::nullopt;
  }
}

Result<void> check(const state::FleetState& state, std::string_view name, const Event& event) {
  const state::Cluster* cluster = state.find_cluster(name);
  const std::optional<Act> act = act_of(state.head, cluster, event);
  if (!act) return {};
  const model::Warrant& warrant = event.warrant();
  ESAAS_CHECK(pass(*act, warrant));
  switch (warrant.ground()) {
    case model::GROUND_REQUEST:
      if (warrant.seq() == 0 ? shows_request(state, cluster, event) : knows_request(state, cluster, event)) return {};
      return refuse_act(*act, "the log has no such request");
    case model::GROUND_NO_DATA:
      if (shows_no_data(cluster, *act, event)) return {};
      return refuse_act(*act, "it may hold data");
    case model::GROUND_DECIDED:
      if (shows_decision(cluster, event)) return {};
      return refuse_act(*act, "the log has no such decision");
    case model::GROUND_POLICY:
      if (event.elasticsearch_request_intended().purpose() != state::kLifecycleDelete || shows_rule(cluster, event))
        return {};
      return refuse_act(*act, "no lifecycle rule deletes it");
    default: return {};
  }
}

}  // namespace esaas::gate
