#pragma once
// Input: all that a plan follows from: what is wanted, what is so, and what is on offer. Borrows everything; lives
// within one call of `reconcile`.

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "core/base/time.h"
#include "core/state/fleet_state.h"
#include "core/state/state.pb.h"
#include "reconcilers/plan/copying.h"
#include "reconcilers/plan/ledger_line.h"
#include "reconcilers/plan/observation.h"
#include "reconcilers/plan/offers/claims.h"
#include "reconcilers/plan/offers/offer_set.h"
#include "reconcilers/plan/proxy_observation.h"
#include "reconcilers/plan/readiness.h"
#include "reconcilers/plan/setting_answer.h"
#include "reconcilers/plan/settings.h"

namespace esaas::reconcile {

struct Input {
  const state::Cluster& cluster;
  const state::Operation* operation = nullptr;  ///< the active one, or null
  /// Those that run beside it, in the order of their start.
  std::vector<const state::Operation*> side_operations = {};
  const state::Tenant* tenant = nullptr;       ///< of the cluster; null: it has no policies
  const state::FleetState* fleet = nullptr;    ///< for what clusters share; null: this one is taken to be alone
  const Observation* observation = nullptr;    ///< the newest, or null before the first answer
  const ProxyObservations* proxies = nullptr;  ///< the newest of each proxy; null: none has answered
  const OfferSet& offers;                      ///< on hand, of the tenant's role
  std::span<const LedgerLine> ledger = {};     ///< of the cluster, as the master's books were last compared
  /// What Elasticsearch said last to each of the settings that follow from the nodes.
  std::span<const SettingAnswer> setting_answers = {};
  const Settings& settings;
  Time now;
  std::uint64_t next_seq = 1;
  std::string_view incarnation = {};  ///< of the controller: part of each id that Mesos is given
  Time started_at = {};               ///< of the controller
  /// Why the master offers nothing to the tenant's role, in its words; empty: it does.
  std::string_view role_refusal = {};
  const Claims* claims = nullptr;  ///< agents that are kept for clusters which have waited for long; null: none
  const FleetProxies* fleet_proxies = nullptr;  ///< for the proxies of its followers
  const CopyReport* copy = nullptr;             ///< the newest of a follower
  bool lacks_keys = false;                      ///< it has security on, and the secret store has no authority for it
  /// Why a scheduled platform of the cluster can do nothing for it now, as a sentence; empty: it can.
  std::string_view platform_problem = {};
  Readiness ready = {};
};

}  // namespace esaas::reconcile
