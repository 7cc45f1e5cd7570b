#pragma once
// The preview of a change, whoever asks for it: a person, a definition, an undo, a campaign or a tenant's policy.
// tests/simulation/previews compares it with what then happens. Pure.
//
//     questions_for --> one look at the engine --> preview --> preview_json.h

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "reconcilers/fleet/preview/data_moved.h"
#include "reconcilers/fleet/preview/fit.h"
#include "reconcilers/fleet/preview/impact.h"
#include "reconcilers/plan/copy_meter.h"

namespace esaas::reconcile {

/// All is borrowed, and may be null.
struct Circumstances {
  const state::Cluster* cluster = nullptr;  ///< null before a create
  bool is_queued = false;                   ///< `cluster` is as the operations before this one want it
  const state::Tenant* tenant = nullptr;
  const Observation* seen = nullptr;
  std::string why_unseen = {};  ///< a clause
  const OfferSet* room = nullptr;
  std::string why_no_room = {};  ///< a clause
  const copy::Meter* meter = nullptr;
  const state::Cluster* used = nullptr;  ///< as cluster_with_direct_clients names it
  std::string direct_clients = {};       ///< as direct_clients_outlook says; empty: nobody has looked
  Time now = {};
  Duration proxy_move_max = std::chrono::minutes{15};  ///< as in Settings
};

/// Companions included.
struct NodeChanges {
  std::uint64_t restarted = 0;  ///< or replaced on the same platform
  std::uint64_t added = 0;
  std::uint64_t removed = 0;
  bool all_at_once = false;
};

struct Preview {
  Impact impact;
  std::vector<std::string> sentences;
  std::vector<std::string> obstacles;  ///< why it would fail; the sentences say it too
  NodeChanges nodes;
  std::optional<DataMoved> data;
  Fit fit;
  state::Cluster after;  ///< what is wanted of it then, with the nodes from before
};

/// Nothing: no answer of the engine would change the preview. Empty questions: any recent answer will do.
std::optional<Questions> questions_for(const state::Cluster& cluster, std::span<const model::Request> requests,
                                       const state::Tenant* tenant);
/// False where Circumstances::room is never read.
bool may_need_room(const model::Request& request);

/// Of a request that `decide` has accepted, with its defaults filled in.
Preview preview(const model::Request& request, const Circumstances& given);
/// Each meets the cluster that those before it leave.
std::vector<Preview> preview_each(std::span<const model::Request> requests, Circumstances given);
/// The steps as one change. Precondition: there is one.
Preview as_one(std::vector<Preview> steps);

}  // namespace esaas::reconcile
