// Commands from outside: decided in order, answered when durable.

#include <algorithm>
#include <set>
#include <utility>

#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "core/model/request.h"
#include "reconcilers/fleet/preview/preview.h"
#include "reconcilers/loop/admission.h"
#include "reconcilers/loop/controller.h"
#include "reconcilers/loop/working_on.h"
#include "reconcilers/reconcile.h"

namespace esaas::loop {
namespace {

/// Commands beyond this many sequenced events that are not on disk are refused: the client backs off.
constexpr std::size_t kCommandBacklogMax = 16'384;

}  // namespace

// NOLINTNEXTLINE(performance-unnecessary-value-param): callers move them in, and they end here
void Controller::submit(std::vector<Submission> submissions, Front::Answers answers, Time now) {
  std::vector<Result<Accepted>> results;
  results.reserve(submissions.size());
  for (const Submission& submission : submissions) results.push_back(accept(submission, now));
  // A refusal too: it may rest upon what is not on disk yet.
  journal_.when_durable(
      [answers = std::move(answers), results = std::move(results)]() mutable { answers(std::move(results)); });
}

command::Context Controller::context_of(const command::Caller& caller, Time now) const {
  return {.now = now,
          .caller = caller,
          .next_seq = journal_.next_seq(),
          .versions = &versions_,
          .plugins = &plugins_,
          .kibanas = &kibanas_,
          .repository_roots = &repository_roots_,
          .private_cluster_names = options_.private_cluster_names,
          .secured = &secured_,
          .companions = options_.settings.companions.get(),
          .isolation = &options_.settings.isolation,
          .remotes = &options_.settings.remotes,
          .platforms = &options_.settings.platforms,
          .gateways = &options_.settings.gateways};
}

Result<std::vector<event::Event>> Controller::decide(const Submission& submission, Time now,
                                                     std::size_t events_before) {
  command::Context context = context_of(submission.caller, now);
  context.next_seq += events_before;
  ESAAS_TRY(auto events, command::decide(state(), submission.command, context));
  ESAAS_CHECK(admit_events(state(), {}, events));
  ESAAS_CHECK(polls_.check(submission.command, now));
  ESAAS_CHECK(platform_->check(submission.command, events));
  return events;
}

Result<Accepted> Controller::accept(const Submission& submission, Time now) {
  if (auto before = keys_.find(submission)) return std::move(*before);
  if (!conditions_.writable) {
    return fail(ErrorCode::kUnavailable,
                "the log is below its reserve of free space: changes are refused until space is freed", "",
                "free_space_reserve");
  }
  if (journal_.backlog() >= kCommandBacklogMax) {
    return fail(ErrorCode::kResourceExhausted, "too many commands are waiting for the disk", "", "command_backlog_max");
  }
  const std::uint64_t seq = journal_.next_seq();
  ESAAS_TRY(auto events, decide(submission, now));
  Accepted accepted{.operation_id = events.front().operation_id(), .seq = seq, .revision = 0};
  const std::string cluster_name = events.front().cluster();
  bool tenants_changed = false;
  bool agents_changed = false;
  bool campaigns_changed = false;
  std::set<std::string> others;  // the loss of an agent, say, is about all its clusters
  for (event::Event& event : events) {
    tenants_changed = tenants_changed || event.has_tenant_created() || event.has_tenant_deleted();
    agents_changed = agents_changed || event.has_evacuation_began() || event.has_evacuation_ended();
    campaigns_changed = campaigns_changed || model::is_campaign_id(event.operation_id()) || event.has_windows_set() ||
                        event.has_freeze_lifted();
    if (!event.cluster().empty() && event.cluster() != cluster_name) others.insert(event.cluster());
    journal_.sequence(std::move(event), now);
  }
  if (agents_changed) schedule_.mark_all();
  if (agents_changed || campaigns_changed) campaigns_.look_at_all(now);
  for (const std::string& other : others) changed(other, now);
  if (!cluster_name.empty()) changed(cluster_name, now);  // which may change the revision
  if (const state::Cluster* cluster = state().find_cluster(cluster_name)) accepted.revision = cluster->revision();
  keys_.remember(submission, accepted, now);
  if (tenants_changed) {
    journal_.when_durable([this, now] { platform_->tenants_changed(now); });
  }
  return accepted;
}

void Controller::preview(const Submission& submission, std::function<void(Result<Preview>)> answer, Time now) {
  auto events = decide(submission, now);
  Result<Preview> preview =
      events ? Result<Preview>(imagine(std::move(*events), now)) : std::unexpected(events.error());
  // It shows, and rests upon, what may not be on disk yet.
  journal_.when_durable(
      [answer = std::move(answer), preview = std::move(preview)]() mutable { answer(std::move(preview)); });
}

Front::Trials Controller::try_each(const std::vector<Submission>& operations, Time now) {
  Front::Trials trials;
  trials.reserve(operations.size());
  for (const Submission& submission : operations) {
    auto events = decide(submission, now);
    Result<Trial>& trial =
        trials.emplace_back(events ? Result<Trial>(Trial{std::move(*events)}) : std::unexpected(events.error()));
    if (!trial) continue;
    const event::Event& requested = trial->events.front();
    const model::Request& request = requested.operation_requested().request();
    const reconcile::Observation* seen = polls_.newest(requested.cluster());
    if (seen == nullptr || seen->health.status() == model::HEALTH_STATUS_UNKNOWN) continue;
    if (!reconcile::questions_for(*state().find_cluster(requested.cluster()), {&request, 1}, nullptr)) continue;
    auto copy = std::make_shared<reconcile::Observation>(*seen);
    copy->asked = {};  // those were the planner's questions
    trial->seen = std::move(copy);
  }
  return trials;
}

/// What the events would do to a copy of what a decision on one cluster reads: the head, that cluster, its operations.
Preview Controller::imagine(std::vector<event::Event> events, Time now) const {
  Preview preview;
  const std::string name = events.front().cluster();
  state::FleetState imagined;
  imagined.head = journal_.state().head;
  if (const state::Cluster* cluster = journal_.state().find_cluster(name)) {
    imagined.clusters.emplace(name, *cluster);
    const auto keep = [&](const std::string& id) {
      if (const state::Operation* operation = journal_.state().find_operation(id))
        imagined.operations.emplace(id, *operation);
    };
    keep(cluster->active_operation());
    for (const std::string& id : cluster->queued_operations()) keep(id);
    for (const std::string& id : cluster->side_operations()) keep(id);
  }
  for (event::Event& event : events) {
    event.set_seq(imagined.seq() + 1);
    event.set_time_at_us(std::max(to_us(now), imagined.head.time_at_us()));
    state::evolve(imagined, event);
    preview.events.push_back(std::move(event));
  }
  if (const state::Cluster* cluster = imagined.find_cluster(name)) {
    preview.cluster = std::make_shared<const state::Cluster>(*cluster);
    const WorkingOn working(ports_, name);
    reconcile::Input input = input_of(imagined, *cluster, true, now);
    // A cluster at rest may be asked too rarely to act on its answer. The real request would have it asked first.
    reconcile::Observation renewed;
    if (options_.poll_at_rest && input.observation != nullptr &&
        input.observation->observed_at + options_.settings.observation_age_max < now) {
      renewed = *input.observation;
      renewed.observed_at = now;
      input.observation = &renewed;
    }
    const reconcile::Plan plan = reconcile::reconcile_guarded(input, options_.planner);
    for (const auto& action : plan.actions) {
      for (event::Event event : action.events) {
        journal_.attribute(event, *cluster, event::ACTOR_KIND_CONTROLLER, 0);
        preview.next.push_back(std::move(event));
      }
    }
    const bool is_beside = model::runs_alongside(preview.events.front().operation_requested().request());
    for (const auto& hold : plan.holds) {
      // What holds the active operation does not hold one that runs beside it.
      if (is_beside && !hold.rule.starts_with("side_operation_") &&
          std::ranges::count(cluster->holds(), hold.rule, &state::Hold::rule) > 0)
        continue;
      state::Hold shown;
      shown.set_rule(hold.rule);
      shown.set_node(hold.node);
      shown.set_why(hold.why);
      for (const auto& figure : hold.basis) *shown.add_basis() = figure;
      preview.holds.push_back(std::move(shown));
    }
  }
  return preview;
}

}  // namespace esaas::loop
