#include "reconcilers/mesos/scheduler/reservation_audit.h"

#include <algorithm>
#include <utility>

#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "core/model/platforms.h"
#include "core/state/kept.h"
#include "core/state/node_facts.h"

namespace esaas::mesos {
namespace {

/// Who may wait for one answer of the master.
constexpr std::size_t kAnswersMax = 1'000;
constexpr Duration kWhileHealingWaits = std::chrono::minutes{1};

reconcile::AgentRoom room_of(const reconcile::Offer& agent) {
  reconcile::AgentRoom room{.agent_id = agent.agent_id, .free = agent.unreserved, .whole = agent.unreserved};
  for (const reconcile::ReservedPart& part : agent.reserved) add(room.whole, part.quantities);
  return room;
}

/// All that the state knows of, also what is being reserved or given back.
std::set<std::string> known_places(const state::FleetState& state) {
  std::set<std::string> places;
  for (const auto& [name, cluster] : state.clusters) {
    for (const state::Node& node : cluster.nodes()) {
      if (node.has_place()) places.insert(node.place().volume_id());
    }
    for (const model::Kept& kept : cluster.kept().items()) {
      if (kept.purge_seq() != 0) places.insert(kept.name());
    }
  }
  for (const state::OrphanRelease& release : state.head.orphan_releases()) places.insert(release.volume_id());
  return places;
}

/// Of a node or a kept volume. What has no owner in the state is no more ours to use than what others have.
bool has_owner(const state::FleetState& state, const reconcile::ReservedPart& part) {
  const state::Cluster* cluster = state.find_cluster(part.cluster);
  if (cluster == nullptr) return false;
  const auto is_there = [&](const state::Node& node) { return node.place().volume_id() == part.place; };
  return std::ranges::any_of(cluster->nodes(), is_there) || state::find_kept(*cluster, part.place) != nullptr;
}

/// Only the books show that a machine is back with a volume that was given up, or as a new agent without its volumes:
/// no status tells of it, and Mesos offers nothing to a role that wants nothing.
bool awaits_a_machine(const state::Cluster& cluster) {
  const bool misses_data = cluster.health().status() == model::HEALTH_STATUS_RED && !cluster.has_kept();
  return std::ranges::any_of(cluster.nodes(), [&](const state::Node& node) {
    if (misses_data && !node.lost_volume_id().empty()) return true;
    return state::is_out_of_sight(node) && model::platform_kind(node.place()).makes_offers;
  });
}

std::shared_ptr<const reconcile::Stock> take_stock(AgentBooks& books, const state::FleetState& state,
                                                   const std::set<std::string>& known, Time asked_at,
                                                   Duration masters_clock_ahead) {
  reconcile::Stock stock{asked_at, std::move(books.stock)};
  for (std::size_t i = 0; i < stock.agents.size(); ++i) {
    if (Time& registered_at = stock.agents[i].registered_at; registered_at != Time{})
      registered_at -= masters_clock_ahead;
    for (const reconcile::ReservedPart& part : books.agents[i].reserved) {
      if (!known.contains(part.place) && !has_owner(state, part)) continue;
      const auto source = books.sources.find(part.place);
      add_free(stock.agents[i].room, part.quantities, source == books.sources.end() ? nullptr : &source->second);
    }
  }
  return std::make_shared<const reconcile::Stock>(std::move(stock));
}

}  // namespace

void ReservationAudit::ask_agents(Time now) {
  // Not when the answer comes: what makes the books due meanwhile, as a drain does, is not in that answer.
  subscription_.books_due = now + options_.ledger_period;
  check_.emplace(Check{.asked_at = now,
                       .asked_about = reconcile::reserved_places(journal_.state()),
                       .known = known_places(journal_.state()),
                       .answers = {}});
  link_.ask_agents();
}

void ReservationAudit::ask(Answer answer, Time now) {
  if (!subscription_.connected) {
    answer(fail(ErrorCode::kUnavailable, "not subscribed to a Mesos master, so reservations cannot be compared", "",
                "mesos_connected"));
    return;
  }
  if (check_ && check_->answers.size() >= kAnswersMax) {
    answer(fail(ErrorCode::kResourceExhausted, "too many pending ledger requests", "", "ledger_answers_max"));
    return;
  }
  if (!check_) ask_agents(now);
  check_->answers.push_back(std::move(answer));
}

void ReservationAudit::settle(Time now) {
  if (!subscription_.connected || check_ || !subscription_.books_due || now < *subscription_.books_due) return;
  ask_agents(now);
}

void ReservationAudit::note_holds(const std::string& name, Time now) {
  const state::Cluster* cluster = journal_.state().find_cluster(name);
  if (cluster == nullptr || !subscription_.books_due || *subscription_.books_due <= now + kWhileHealingWaits) return;
  if (awaits_a_machine(*cluster)) subscription_.books_due = now + kWhileHealingWaits;
}

std::optional<Time> ReservationAudit::next() const {
  return subscription_.connected && !check_ ? subscription_.books_due : std::nullopt;
}

/// The books show also what is in use, and so no offer: the place of a node whose task runs there, and which the log
/// has forgotten. What the state knew when it asked may have gone since, and is not adopted: it is being given back.
reconcile::MasterBooks ReservationAudit::take_in(AgentBooks listed, Check& check, Time now) {
  reconcile::MasterBooks books{.asked_at = check.asked_at,
                               .agents = std::move(listed.agents),
                               .known = std::move(check.known),
                               .hidden_roles = hidden_roles()};
  for (const std::string& role : listed.static_roles) offers_.note_static_role(role, now);
  for (const reconcile::Offer& agent : books.agents) {
    const bool is_drained = listed.is_drained.at(agent.agent_id);  // a node that has left it would be taken back
    for (const auto& part : agent.reserved) {
      if (books.known.contains(part.place)) continue;
      const auto source = listed.sources.find(part.place);
      const model::DiskSource* disk = source == listed.sources.end() ? nullptr : &source->second;
      if (!is_drained && places_.adopt(agent, part, disk, now)) {
        subscription_.asks_for_tasks = subscription_.connected;  // whose task runs there may be the node's
      } else {
        places_.keep(agent, part, disk, now);
      }
    }
  }
  evacuations_.compare(listed.is_drained, now);
  registered_agents_.clear();
  for (const auto& [id, drained] : listed.is_drained) registered_agents_.insert(id);
  std::vector<reconcile::AgentRoom> rooms;
  for (const reconcile::Offer& agent : books.agents) rooms.push_back(room_of(agent));
  offers_.set_rooms(std::move(rooms));
  return books;
}

void ReservationAudit::answered(Result<AgentBooks> agents, Time now) {
  auto check = std::exchange(check_, std::nullopt);
  if (!check) return;
  if (!agents) {
    context_.ports.note("ledger_not_checked", {{"why", agents.error().detail}});
    for (const Answer& answer : check->answers) answer(std::unexpected(agents.error()));
    return;
  }
  const std::size_t imbalances_before = ledger_.imbalances;
  auto stock = take_stock(*agents, journal_.state(), check->known, check->asked_at, subscription_.clock_ahead);
  const auto books = take_in(std::move(*agents), *check, now);
  ledger_ = reconcile::balance(journal_.state(), books, check->asked_about, options_.orphans);
  ledger_.stock = std::move(stock);
  for (reconcile::LedgerLine& line : ledger_.lines) {
    if (line.wants_offer) offers_.seek(model::role_of_tenant(line.tenant));
    const bool is_without_owner = line.status == reconcile::LedgerStatus::kWithoutOwner;
    if (!is_without_owner && !line.wants_offer) continue;
    if (const std::string_view refusal = places_.refusal_of(line.place); !refusal.empty()) {
      line.why.append(" Mesos did not release it: ").append(refusal);
    }
    if (!is_without_owner) continue;
    if (!journal_.made(line.place)) {
      line.why = "It has no owner and was not created by this log, so it is kept.";
    } else if (options_.orphans != reconcile::OrphanPolicy::kKeep) {
      offers_.seek(model::role_of_tenant(line.tenant));
    }
  }
  if (ledger_.imbalances != imbalances_before) {
    context_.ports.note("ledger", {{"imbalances", std::to_string(ledger_.imbalances)}});
  }
  for (const reconcile::LedgerLine& line : ledger_.lines) {
    if (is_imbalance(line.status)) context_.schedule.mark_dirty(line.cluster);
  }
  if (check->answers.empty()) return;
  // It tells of places that may not be on disk yet.
  journal_.when_durable([answers = std::move(check->answers), ledger = ledger_] {
    for (const Answer& answer : answers) answer(ledger);
  });
}

void ReservationAudit::roles_shown(const std::set<std::string, std::less<>>& roles) {
  const auto before = hidden_roles();
  shown_roles_ = roles;
  const auto hidden = hidden_roles();
  if (hidden == before) return;
  std::string names;
  for (const std::string& role : hidden) names += (names.empty() ? "" : ", ") + role;
  context_.ports.note("mesos_hides_roles", {{"roles", names}});
}

/// What the framework has subscribed with, the master knows: if it does not list it, it does not show it to us.
std::set<std::string, std::less<>> ReservationAudit::hidden_roles() const {
  std::set<std::string, std::less<>> hidden;
  if (!shown_roles_) return hidden;
  for (const std::string& role : offers_.roles_in_force()) {
    if (!shown_roles_->contains(role)) hidden.insert(role);
  }
  return hidden;
}

Result<void> ReservationAudit::check_lost(const command::Command& command,
                                          const std::vector<event::Event>& events) const {
  const auto* asked = std::get_if<command::DeclareLost>(&command);
  if (asked == nullptr || !asked->node.empty()) return {};
  const std::string& agent = events.front().node_declared_lost().agent_id();
  if (registered_agents_.empty()) {
    return fail(ErrorCode::kUnavailable, "the Mesos master has not reported its agents yet", "agent", "agent_is_away");
  }
  if (!registered_agents_.contains(agent)) return {};
  return fail(ErrorCode::kConflict,
              "agent " + agent +
                  " is registered with the Mesos master, so it is not lost. To move its nodes, evacuate it; if one "
                  "node lost its disk, use esaas cluster node-lost",
              "agent", "agent_is_away");
}

std::span<const reconcile::LedgerLine> ReservationAudit::lines_of(std::string_view cluster) const {
  const auto lines = std::ranges::equal_range(ledger_.lines, cluster, {}, &reconcile::LedgerLine::cluster);
  return {lines.begin(), lines.end()};
}

void ReservationAudit::disconnected() {
  ledger_ = {};  // what a master said is held for so only while it can be asked again
  shown_roles_.reset();
  registered_agents_.clear();
}

}  // namespace esaas::mesos
