#include "reconcilers/kubernetes/platform/pod_platform.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <chrono>
#include <type_traits>
#include <utility>

#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "core/state/kept.h"
#include "core/state/node_facts.h"
#include "core/state/platforms.h"
#include "reconcilers/kubernetes/platform/adoption.h"
#include "reconcilers/kubernetes/platform/budget.h"
#include "reconcilers/kubernetes/platform/cluster_services.h"
#include "reconcilers/kubernetes/platform/drains.h"
#include "reconcilers/kubernetes/platform/growth.h"
#include "reconcilers/kubernetes/platform/orphans.h"
#include "reconcilers/kubernetes/platform/places.h"
#include "reconcilers/kubernetes/platform/tasks.h"
#include "reconcilers/kubernetes/platform/volumes.h"

namespace esaas::kubernetes {
namespace {

/// Commands wait while a turn runs, so no turn takes all of a large fleet.
constexpr std::size_t kClustersPerTurn = 200;
constexpr int kRoundsInARow = 4;
constexpr Duration kLookAgain = std::chrono::seconds{2};
/// A Pod that starts sooner needs no explanation.
constexpr Duration kUsualStart = std::chrono::seconds{10};
/// A cluster at rest is not planned, although its answers and its conditions age.
constexpr Duration kSweepEvery = std::chrono::seconds{10};
constexpr Duration kLedgerLag = std::chrono::seconds{10};

bool is_news_to_plans(const std::vector<reconcile::LedgerLine>& before,
                      const std::vector<reconcile::LedgerLine>& after) {
  return !std::ranges::equal(before, after, [](const auto& one, const auto& other) {
    return one.place == other.place && one.status == other.status && one.obstacle == other.obstacle &&
           one.theirs.mem_mib == other.theirs.mem_mib;
  });
}

}  // namespace

PodPlatform::PodPlatform(loop::PlatformContext context, Options options, Link& link)
    : context_(std::move(context)),
      options_(std::move(options)),
      link_(link),
      away_("The API server of platform " + options_.name + " does not answer. Nothing is done there meanwhile."),
      rejected_("The API server of platform " + options_.name +
                " rejects the controller's credentials. Nothing is done there meanwhile.") {}

// ---- The cache ----

void PodPlatform::begin(Time away_since, Time now) {
  started_at_ = now;
  for (const auto& [name, cluster] : context_.journal.state().clusters) {
    for (const state::Node& node : cluster.nodes()) {
      if (state::may_run(node) && model::platform_of_agent(node.task().agent_id()) == options_.name)
        away_since_ = away_since;
    }
  }
}

void PodPlatform::connect() {
  const std::string& installation = context_.journal.state().head.installation();
  cache_.installation = installation.empty() ? model::kUnnamedInstallation : installation;
  cache_.platform = options_.name;
  follow_take_overs();
  follow(Kind::kNamespace, cache_.namespaces, false);
  follow(Kind::kMachine, cache_.machines, false);
  follow(Kind::kVolume, cache_.volumes, false);
  follow(Kind::kPod, cache_.pods, true);
  follow(Kind::kClaim, cache_.claims, true);
  follow(Kind::kService, cache_.services, true);
  follow(Kind::kBudget, cache_.budgets, true);
  follow(Kind::kQuota, cache_.quotas, true);
  follow(Kind::kPolicy, cache_.policies, true);
}

template <typename Object>
void PodPlatform::follow(Kind kind, Store<Object>& store, bool is_only_ours) {
  store.on_change([this, kind](const Object& object, bool differs) {
    writes_.seen(kind, object.meta);
    if (!differs) return;
    wake(object.meta);
    if constexpr (std::is_same_v<Object, Machine>) have_machines_changed_ = true;
    if constexpr (std::is_same_v<Object, Pod>) launches_.erase(object.task);
    if constexpr (std::is_same_v<Object, Volume>) {
      if (const Claim* claim = cache_.claims.find(object.claim_space, object.claim_name)) wake(claim->meta);
    }
  });
  followed_.emplace_back(kind, is_only_ours);
  reflectors_.emplace_back(link_, store, target_of(kind, is_only_ours), reflectors_.size() + 1);
}

std::string PodPlatform::target_of(Kind kind, bool is_only_ours) const {
  const std::string selector =
      cache_.taken_over.empty()
          ? fmt::format("{}={}", kInstallationLabel, cache_.installation)
          : fmt::format("{} in ({},{})", kInstallationLabel, cache_.installation, fmt::join(cache_.taken_over, ","));
  return path_of(kind) + "?" + (is_only_ours ? "labelSelector=" + percent_encode(selector) + "&" : "");
}

void PodPlatform::follow_take_overs() {
  const auto& names = context_.journal.state().head.taken_over();
  if (std::ranges::equal(names, cache_.taken_over)) return;
  cache_.taken_over.assign(names.begin(), names.end());
  auto followed = followed_.begin();
  for (Reflector& reflector : reflectors_) {
    reflector.retarget(target_of(followed->first, followed->second));
    ++followed;
  }
}

void PodPlatform::wake(const Meta& meta) {
  if (!cache_.has(meta)) return;
  if (const std::string_view cluster = cluster_of(meta.place); !cluster.empty())
    return static_cast<void>(woken_.emplace(cluster));
  for (const state::Cluster* cluster : context_.journal.state().clusters_of_tenant(meta.tenant)) {
    if (books_.contains(cluster->name())) woken_.insert(cluster->name());
  }
}

void PodPlatform::wake_for_write(const std::string& cluster) {
  if (cluster.empty()) {
    ledger_due_ = started_at_;
  } else {
    woken_.insert(cluster);
  }
}

std::string PodPlatform::problem() const {
  const auto broken = std::ranges::find_if(reflectors_, [](const Reflector& one) { return !one.problem().empty(); });
  return broken == reflectors_.end() ? "" : broken->problem();
}

const Pod* PodPlatform::pod_of(const std::string& task_id) const {
  for (const Pod* pod : cache_.pods.of(std::string(cluster_of(task_id)) + ".")) {
    if (pod->task == task_id && pod == site_of(cache_, pod->meta.place).pod) return pod;
  }
  return nullptr;
}

void PodPlatform::note_connection(Time now) {
  const bool is_connected = !reflectors_.empty() && std::ranges::all_of(reflectors_, &Reflector::is_current);
  if (is_connected == std::exchange(is_connected_, is_connected)) return;
  const state::FleetState& fleet = context_.journal.state();
  for (const auto& [name, cluster] : fleet.clusters) {
    if (!state::platforms_of(cluster).contains(options_.name)) continue;
    context_.schedule.mark_dirty(name);
    woken_.insert(name);
    books_[name].lines.clear();
  }
  for (const state::OrphanRelease& release : fleet.head.orphan_releases()) woken_.insert(release.cluster());
  have_machines_changed_ = true;
  if (!is_connected) {
    const std::string why = problem().empty() ? "The objects are being listed again." : problem();
    return context_.ports.note("kubernetes_disconnected", {{"platform", options_.name}, {"why", why}});
  }
  context_.ports.note("kubernetes_connected", {{"platform", options_.name}});
  context_.failures.explain_recent(now, options_.name);
}

// ---- Rounds ----

void PodPlatform::before_plans(Time now) {
  if (!context_.conditions.stopped_reason.empty()) return;
  follow_take_overs();
  for (Reflector& reflector : reflectors_) reflector.settle(now);
  note_connection(now);
  writes_.settle(now);
  for (std::string& name : alarms_.take_due(now)) woken_.insert(std::move(name));
  if (!is_connected_) return;
  if (std::exchange(have_machines_changed_, false)) {
    for (const auto& [name, books] : books_) woken_.insert(name);
    ledger_due_ = now;
  }
  run_rounds(now);
  if (woken_.empty()) away_since_.reset();
  if (now >= announce_at_) announce(now);
  if (!ledger_due_ || now < *ledger_due_) return;
  ledger_due_.reset();
  append_evacuations(evacuations_to_end(options_, cache_, context_.journal.state()), now);
  retain_controller_volumes(options_, cache_, writes_);
  remarks_.settle(now);
  secrets_.settle(now);
  ledger_ = ledger_at(now);
  ledger_.lines = {};
}

void PodPlatform::after_plans(Time now) {
  has_news_for_plans_ = false;
  if (is_connected_ && context_.conditions.stopped_reason.empty()) run_rounds(now);
}

std::optional<Time> PodPlatform::next() const {
  if (!context_.conditions.stopped_reason.empty()) return std::nullopt;
  std::optional<Time> first = earliest({writes_.next(), alarms_.next()});
  for (const Reflector& reflector : reflectors_) first = earliest({first, reflector.next()});
  if (!is_connected_) return first;
  if (!books_.empty())
    first = earliest({first, unannounced_.empty() ? std::max(sweep_at_, announce_at_) : announce_at_});
  return woken_.empty() && !has_news_for_plans_ ? earliest({first, ledger_due_}) : started_at_;
}

void PodPlatform::announce(Time now) {
  if (now >= sweep_at_) {
    for (const auto& [name, books] : books_) unannounced_.insert(name);
    sweep_at_ = now + kSweepEvery;
  }
  if (unannounced_.empty()) return;
  reports::Situation situation = events_.situation_at(now);
  for (std::size_t done = 0; done < kClustersPerTurn && !unannounced_.empty(); ++done) {
    const auto next = unannounced_.upper_bound(last_announced_);
    last_announced_ = std::move(unannounced_.extract(next == unannounced_.end() ? unannounced_.begin() : next).value());
    const state::Cluster* cluster = context_.journal.state().find_cluster(last_announced_);
    if (cluster == nullptr) continue;
    const auto books = books_.find(last_announced_);
    if (books != books_.end() && books->second.basis != basis_of(cluster, books->second, now))
      woken_.insert(last_announced_);
    secrets_.tend(*cluster, now);
    events_.tell(*cluster, situation);
  }
  announce_at_ = now + (unannounced_.empty() ? kLookAgain : std::chrono::milliseconds{100});
}

void PodPlatform::run_rounds(Time now) {
  for (std::size_t done = 0; done < kClustersPerTurn && !woken_.empty(); ++done) {
    // In a circle, or clusters early in the alphabet could keep the others waiting.
    const auto after = woken_.upper_bound(last_looked_at_);
    last_looked_at_ = std::move(woken_.extract(after == woken_.end() ? woken_.begin() : after).value());
    const std::string name = last_looked_at_;
    int rounds = 0;
    while (rounds < kRoundsInARow && run_round(name, now)) ++rounds;
    if (rounds == kRoundsInARow) alarms_.set(name, now + std::chrono::milliseconds{10});
  }
}

bool PodPlatform::run_round(const std::string& name, Time now) {
  Books& books = books_[name];
  Round round{options_, context_, cache_, writes_, launches_, name, books.waits, books.budget, now};
  const state::Cluster* cluster = round.fleet().find_cluster(name);
  Events adopted = cluster == nullptr ? Events() : adoptions(options_, cache_, context_.journal, *cluster);
  const bool has_news = !adopted.empty() || (cluster != nullptr && tend_nodes(round, *cluster));
  if (!adopted.empty()) context_.journal.append(name, std::move(adopted), event::ACTOR_KIND_CONTROLLER, 0, now);
  if (cluster == nullptr) drop_budget(round);
  if (!has_news) tend_cluster_services(round);
  Events orphans = has_news ? Events() : tend_orphans(round);
  if (has_news || !orphans.empty()) {
    for (event::Event& event : orphans) context_.journal.sequence(std::move(event), now);
    books.waits.merge(round.waits);
    context_.schedule.mark_dirty(name);
    has_news_for_plans_ = true;
    return true;
  }
  if (is_news_to_plans(books.lines, round.lines)) {
    context_.schedule.mark_dirty(name);
    has_news_for_plans_ = true;
    if (!ledger_due_) ledger_due_ = now + kLedgerLag;
  }
  if (!round.waits.empty()) alarms_.set(name, now + kLookAgain);
  books.lines = std::move(round.lines);
  books.waits = std::move(round.waits);
  books.basis = basis_of(cluster, books, now);
  unannounced_.insert(name);
  if (books.lines.empty() && (cluster == nullptr || !state::platforms_of(*cluster).contains(options_.name)))
    books_.erase(name);
  return false;
}

bool PodPlatform::tend_nodes(Round& round, const state::Cluster& cluster) {
  std::vector<Subject> subjects;
  const auto add = [&](const state::Node& node) {
    if (round.is_here(node.place().agent_id()))
      subjects.push_back({cluster, node, site_of(cache_, node.place().volume_id())});
  };
  std::ranges::for_each(cluster.nodes(), add);
  std::ranges::for_each(cluster.rehearsals(), add, &state::Rehearsal::node);
  if (subjects.empty()) {
    drop_budget(round);
    return false;
  }
  Events events;
  for (const Subject& subject : subjects) {
    // Where it runs comes first: use is billed by zone.
    add_place_news(round, subject, events);
    add_task_news(round, subject, events);
  }
  // A deletion needs no namespace, and must not bring a deleted one back.
  const bool is_wanted = events.empty() && cluster.phase() != state::CLUSTER_PHASE_DELETING;
  const Ground ground = is_wanted ? tend_ground(round, cluster) : Ground{};
  for (const Subject& subject : subjects) {
    if (!events.empty()) break;
    std::string obstacle = tend_place(round, subject, ground);
    const bool is_in_use = state::is_reserved(subject.node) || state::is_transient(subject.node);
    for (std::string other : {is_in_use ? tend_task(round, subject, ground) : "",
                              is_in_use ? tend_growth(round, subject, ground, events) : ""}) {
      if (obstacle.empty()) obstacle = std::move(other);
    }
    if (state::is_transient(subject.node)) continue;
    add_remark(round, subject, obstacle);
    round.lines.push_back(ledger_line_of(round, subject));
    if (!obstacle.empty()) round.lines.back().obstacle = std::move(obstacle);
  }
  if (events.empty()) append_evacuations(evacuations_to_begin(round, subjects), round.now);
  const bool has_news = !events.empty();
  append_news(round.cluster, std::move(events), round.now);
  return has_news;
}

void PodPlatform::add_remark(Round& round, const Subject& subject, std::string& obstacle) {
  const Pod* pod = subject.site.pod;
  const bool is_awaited = pod != nullptr && (!pod->task.empty() || state::is_unscheduled(subject.node));
  if (!is_awaited || pod->phase != "Pending" || (!obstacle.empty() && !pod->is_unschedulable)) return;
  if (round.waited_for(pod->meta.uid + " start") < kUsualStart) return;
  const Claim* claim = subject.site.claim;
  const std::string remark =
      remarks_.about(round.cluster, pod->meta, claim == nullptr || claim->is_bound ? nullptr : &claim->meta, round.now);
  note_remark(round, *pod, remark);
  if (!remark.empty()) obstacle += (obstacle.empty() ? "" : " ") + remark;
  if (obstacle.empty()) obstacle = "Pod " + pod->meta.space + "/" + pod->meta.name + " is pending.";
}

void PodPlatform::append_news(const std::string& name, Events events, Time now) {
  for (event::Event& event : events) {
    const std::string node = event.task_status_changed().node();
    if (event.has_task_status_changed()) {
      // The log tells another time than its own only for an end that no controller saw.
      event::TaskStatusChanged& change = *event.mutable_task_status_changed();
      const Time ended_at = from_us(change.ended_at_us());
      const bool was_unseen = away_since_ && change.ended_at_us() != 0 && ended_at < started_at_;
      change.set_ended_at_us(was_unseen ? to_us(std::max(ended_at, *away_since_)) : 0);
    }
    const bool is_decision = event.has_task_kill_intended() || event.has_task_adopted();
    const std::uint64_t seq = context_.journal.next_seq();
    context_.journal.append(name, {std::move(event)},
                            is_decision ? event::ACTOR_KIND_CONTROLLER : event::ACTOR_KIND_KUBERNETES, 0, now);
    const state::Cluster* cluster = context_.journal.state().find_cluster(name);
    const state::Node* changed = cluster == nullptr || node.empty() ? nullptr : state::find_node(*cluster, node);
    if (changed != nullptr) context_.failures.explain(name, *changed, seq);
  }
}

void PodPlatform::append_evacuations(Events events, Time now) {
  for (event::Event& event : events) context_.journal.append_fleet(std::move(event), event::ACTOR_KIND_KUBERNETES, now);
  if (events.empty()) return;
  context_.schedule.mark_all();
  has_news_for_plans_ = true;
}

// ---- Plans ----

loop::Capacity PodPlatform::capacity_for(const state::Cluster& cluster) const {
  // Not in the first moments of a term, or every start would log a hold for each cluster.
  if (!is_connected_) {
    const std::string why = problem();
    return {.problem = why.empty() ? std::string_view() : why.contains("Unauthorized") ? rejected_ : away_};
  }
  const auto books = books_.find(cluster.name());
  return books == books_.end() ? loop::Capacity{} : loop::Capacity{.ledger = books->second.lines};
}

void PodPlatform::add_readiness(const state::Cluster& cluster, reconcile::Readiness& ready) const {
  if (!is_connected_) return;
  // A new place would leave the data of an old one behind.
  if (adoptions(options_, cache_, context_.journal, cluster).empty()) ready.platforms.insert(options_.name);
  for (const state::Node& node : cluster.nodes()) {
    const std::string& place = node.place().volume_id();
    if (model::platform_of(node.place()) == options_.name &&
        is_usable(cache_, context_.failures, {cluster, node, site_of(cache_, place)}))
      ready.places.insert(place);
  }
  for (const model::Kept& kept : cluster.kept().items()) {
    const state::Node* node = state::node_assigned_to(cluster, kept.name());
    if (node == nullptr || model::platform_of(kept.volume()) != options_.name ||
        node->place().volume_id() == kept.name())
      continue;
    if (site_of(cache_, kept.name()).volume != nullptr || !state::may_hold_data(cluster, kept.name()))
      ready.places.insert(kept.name());
  }
}

loop::Platform::Effect PodPlatform::prepare(const std::string& cluster, const std::vector<event::Event>& intents) {
  const auto launch_in = [](const event::Event& intent) -> const event::TaskLaunchIntended& {
    return intent.has_rehearsal_intended() ? intent.rehearsal_intended().launch() : intent.task_launch_intended();
  };
  for (const event::Event& intent : intents) {
    if (!launch_in(intent).task_id().empty()) launches_.try_emplace(launch_in(intent).task_id());
    // Questions to proxies are repeated for ever, and change nothing here.
    if (!intent.has_servers_intended()) woken_.insert(cluster);
  }
  return [this, cluster, launch_in](const model::Place&, const std::vector<event::Event>& durable) {
    for (const event::Event& intent : durable) {
      if (const auto launch = launches_.find(launch_in(intent).task_id()); launch != launches_.end()) {
        launch->second = launch_in(intent).launch();
        woken_.insert(cluster);
      }
      // The plan repeats a kill that is not sent, if its rules still allow it then.
      if (!intent.has_task_kill_intended() || !is_connected_) continue;
      Books& books = books_[cluster];
      Round round{options_, context_, cache_, writes_, launches_, cluster, books.waits, books.budget, {}};
      kill_task(round, intent.task_kill_intended().task_id(), intent.seq() == 0);
      woken_.insert(cluster);
    }
  };
}

/// What a round depends on, and neither a watch nor an intent tells of.
std::string PodPlatform::basis_of(const state::Cluster* cluster, Books& books, Time now) const {
  if (cluster == nullptr) return {};
  const state::FleetState& fleet = context_.journal.state();
  const state::Tenant* tenant = fleet.find_tenant(cluster->tenant());
  const auto& evacuations = fleet.head.evacuations();
  std::uint64_t marks = cluster->revision() + static_cast<std::uint64_t>(cluster->kept().items_size());
  marks += static_cast<std::uint64_t>(cluster->rehearsals_size());
  for (const model::Address& address : cluster->addresses().items()) marks += address.since_seq();
  for (const model::Kept& kept : cluster->kept().items()) marks += kept.purge_seq();
  for (const state::Evacuation& one : evacuations) marks += one.seq();
  const auto spare = std::to_underlying(judge_spare(context_, *cluster, books.budget, now));
  return fmt::format("{} {} ", marks, spare) + (tenant == nullptr ? "" : tenant->quota().limit().SerializeAsString());
}

void PodPlatform::planned(const std::string& name, const reconcile::OfferSet&, Time now) {
  const auto books = books_.find(name);
  if (books == books_.end()) return;
  unannounced_.insert(name);
  const auto is_blocked = [](const reconcile::LedgerLine& line) {
    return !line.obstacle.empty() || reconcile::is_imbalance(line.status);
  };
  if (std::ranges::any_of(books->second.lines, is_blocked) ||
      books->second.basis != basis_of(context_.journal.state().find_cluster(name), books->second, now))
    woken_.insert(name);
}

void PodPlatform::forget(const std::string& cluster) {
  std::erase_if(launches_, [&](const auto& launch) { return cluster_of(launch.first) == cluster; });
  events_.forget(cluster);
  if (books_.contains(cluster)) woken_.insert(cluster);
}

// ---- What people ask ----

Result<void> PodPlatform::check(const command::Command& command, const std::vector<event::Event>& events) const {
  const auto* asked = std::get_if<command::DeclareLost>(&command);
  if (asked == nullptr || !asked->node.empty()) return {};
  if (!is_connected_) return fail(ErrorCode::kUnavailable, "Kubernetes does not answer", "agent", "agent_is_away");
  const std::string& agent = events.front().node_declared_lost().agent_id();
  const Machine* machine = cache_.machines.find({}, agent.substr(0, agent.find('@')));
  if (machine == nullptr || !machine->answers) return {};
  return fail(ErrorCode::kConflict,
              "the kubelet of agent " + agent +
                  " reports, so it is not lost. To move its nodes, evacuate it; if one node lost its disk, use esaas "
                  "cluster node-lost",
              "agent", "agent_is_away");
}

reconcile::Ledger PodPlatform::ledger_at(Time now) const {
  reconcile::Ledger ledger;
  ledger.asked_at = now;
  ledger.seq = context_.journal.state().seq();
  for (const auto& [name, books] : books_)
    ledger.lines.insert(ledger.lines.end(), books.lines.begin(), books.lines.end());
  for (const reconcile::LedgerLine& line : ledger.lines) {
    reconcile::add(ledger.ours, line.ours);
    reconcile::add(ledger.theirs, line.theirs);
    if (reconcile::is_imbalance(line.status)) ++ledger.imbalances;
  }
  std::ranges::move(foreign_lines(options_, cache_), std::back_inserter(ledger.lines));
  std::ranges::stable_sort(ledger.lines, {}, &reconcile::LedgerLine::cluster);
  for (const reconcile::LedgerStatus status : reconcile::kLedgerStatuses)
    ledger.by_status.emplace_back(status, std::ranges::count(ledger.lines, status, &reconcile::LedgerLine::status));
  ledger.stock = stock_of(options_, cache_, others_, others_asked_at_);
  return ledger;
}

void PodPlatform::compare(std::function<void(Result<reconcile::Ledger>)> answer, Time now) {
  if (!is_connected_) return answer(fail(ErrorCode::kUnavailable, "Kubernetes does not answer"));
  comparisons_.push_back(std::move(answer));
  if (comparisons_.size() > 1) return;
  list_others_use(link_, cache_.installation, [this, asked_at = now](Result<OthersUse> others, Time answered_at) {
    if (others) {
      others_ = std::move(*others);
      others_asked_at_ = asked_at;
      ledger_due_ = answered_at;
    }
    const auto ledger = others ? Result<reconcile::Ledger>(ledger_at(answered_at)) : std::unexpected(others.error());
    for (const auto& waiting : std::exchange(comparisons_, {})) waiting(ledger);
  });
}

void PodPlatform::vet(const state::Cluster& cluster, std::function<void(Refusals)> answer) {
  is_connected_ ? vetting_.vet(cluster, std::move(answer)) : answer({});
}

loop::PlatformStatus PodPlatform::status() const { return {is_connected_, away_since_, ledger_}; }

}  // namespace esaas::kubernetes
