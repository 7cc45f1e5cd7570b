#include "reconcilers/loop/parts/elasticsearch_requests.h"

#include <algorithm>
#include <utility>

#include "core/base/text.h"
#include "core/events/event.pb.h"
#include "core/state/contents.h"
#include "reconcilers/before7/write_stop.h"
#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/plan/facts/allocation_setting.h"

namespace esaas::loop {
namespace {

/// 2.x takes no setting away, so a value is left in the place of ours. If another one is to be left by now, the answer
/// does not confirm that: it tells which value is in force until then.
std::string allocation_in_force(const state::Cluster& cluster, const event::AllocationIntended& answered) {
  const bool is_given_back = answered.enable().empty() && cluster.allocation_intended().empty();
  if (!is_given_back || answered.transient() || !cluster.has_allocation_left()) return answered.enable();
  const std::string left = answered.owners().empty() ? std::string(reconcile::kAllocationOfAll) : answered.owners();
  return left == cluster.allocation_left() ? std::string{} : left;
}

/// What is in force when the intent came through.
event::Event applied(const state::Cluster& cluster, const event::Event& intent) {
  event::Event event;
  switch (intent.payload_case()) {
    case event::Event::kExclusionsIntended:
      *event.mutable_exclusions_applied()->mutable_nodes() = intent.exclusions_intended().nodes();
      break;
    case event::Event::kAllocationIntended:
      event.mutable_allocation_applied()->set_enable(allocation_in_force(cluster, intent.allocation_intended()));
      break;
    case event::Event::kVotingExclusionsIntended:
      *event.mutable_voting_exclusions_applied()->mutable_nodes() = intent.voting_exclusions_intended().nodes();
      break;
    default:
      event.mutable_minimum_master_nodes_applied()->set_value(intent.minimum_master_nodes_intended().value());
      break;
  }
  return event;
}

/// The state says already that this setting is applied: a repeated PUT is no news.
bool is_known(const state::Cluster& cluster, const event::Event& applied) {
  switch (applied.payload_case()) {
    case event::Event::kExclusionsApplied:
      // Without nodes it is news as long as the owner's are not given back.
      return std::ranges::equal(cluster.exclusions_applied(), applied.exclusions_applied().nodes()) &&
             (!applied.exclusions_applied().nodes().empty() || !cluster.has_owners_exclusions());
    case event::Event::kAllocationApplied: {
      // A stale answer may have shown our hold already. The log must still learn that it replaced what we left there.
      const std::string& enable = applied.allocation_applied().enable();
      const bool replaces_left =
          cluster.has_allocation_left() && !enable.empty() && enable == cluster.allocation_intended();
      return cluster.allocation_applied() == enable && !replaces_left;
    }
    case event::Event::kVotingExclusionsApplied:
      return std::ranges::equal(cluster.voting_exclusions_applied(), applied.voting_exclusions_applied().nodes());
    default: return cluster.minimum_master_nodes_applied() == applied.minimum_master_nodes_applied().value();
  }
}

}  // namespace

/// One after the other: of two on their way the earlier could come later, and its value would stay.
void ElasticsearchRequests::put(const state::Cluster& cluster, const event::Event& intent) {
  const auto [next, is_first] = settings_under_way_.try_emplace(cluster.name() + "/" + effect_key(intent));
  if (is_first) return ports_.elasticsearch_put(address_of(cluster), intent);
  next->second = std::make_shared<event::Event>(intent);
}

/// What is in force is not put a second time: the cluster's owner may have changed it at once.
void ElasticsearchRequests::put_next(const std::string& cluster_name, const event::Event& answered, bool is_in_force) {
  const auto under_way = settings_under_way_.extract(cluster_name + "/" + effect_key(answered));
  const state::Cluster* cluster = journal_.state().find_cluster(cluster_name);
  if (under_way.empty() || !under_way.mapped() || cluster == nullptr) return;
  const auto request = [cluster](const event::Event& intent) {
    return es::setting_request(intent, cluster->spec().version());
  };
  if (is_in_force && request(*under_way.mapped()) == request(answered)) return;
  put(*cluster, *under_way.mapped());
}

void ElasticsearchRequests::setting_answered(const std::string& cluster_name, const event::Event& intent,
                                             const Result<void>& outcome, Time now) {
  if (of_deleted_clusters_.erase(cluster_name + "/" + effect_key(intent)) != 0)
    return put_next(cluster_name, intent, false);
  put_next(cluster_name, intent, outcome.has_value());
  if (!outcome) {
    ports_.note("elasticsearch_setting_failed", {{"cluster", cluster_name}, {"why", outcome.error().detail}});
    const bool is_refused = outcome.error().code == ErrorCode::kInvalidArgument;
    if (is_refused) note(cluster_name, intent, to_valid_utf8(outcome.error().detail));
    return;  // the plan repeats it
  }
  note(cluster_name, intent, {});
  polls_.forget_settings_of(cluster_name, now);
  const state::Cluster* cluster = journal_.state().find_cluster(cluster_name);
  if (cluster == nullptr) return;
  event::Event event = applied(*cluster, intent);
  if (is_known(*cluster, event)) return;
  journal_.append(cluster_name, {std::move(event)}, event::ACTOR_KIND_ELASTICSEARCH, journal_.cause_of(cluster_name),
                  now);
}

reconcile::SettingAnswer& ElasticsearchRequests::answer_to(const std::string& cluster_name,
                                                           const event::Event& intent) {
  auto& answers = answers_[cluster_name];
  const auto known = std::ranges::find(answers, intent.payload_case(), &reconcile::SettingAnswer::intent);
  if (known != answers.end()) return *known;
  answers.emplace_back().intent = intent.payload_case();
  return answers.back();
}

void ElasticsearchRequests::note_unconfirmed(const std::string& cluster_name, const event::Event& intent, Time now) {
  if (reconcile::setting_of(intent).empty()) return;
  if (auto& since = answer_to(cluster_name, intent).unconfirmed_since; !since) since = now;
}

void ElasticsearchRequests::note(const std::string& cluster_name, const event::Event& intent, std::string refusal) {
  if (journal_.state().find_cluster(cluster_name) == nullptr) return;
  reconcile::SettingAnswer& known = answer_to(cluster_name, intent);
  const bool is_news = known.refusal != refusal;
  known = {.intent = intent.payload_case(), .setting = reconcile::setting_of(intent), .refusal = std::move(refusal)};
  if (is_news) schedule_.mark_dirty(cluster_name);
}

void ElasticsearchRequests::send(const state::Cluster& cluster, const event::Event& intent) {
  // One that is on its way already may take as long as a cluster needs to delete a snapshot.
  if (requests_under_way_.insert(intent.seq()).second) ports_.elasticsearch_request(address_of(cluster), intent);
}

void ElasticsearchRequests::answered(const std::string& cluster_name, std::uint64_t seq,
                                     const Result<es::RequestAnswer>& answer, Time now) {
  requests_under_way_.erase(seq);
  const state::Cluster* cluster = journal_.state().find_cluster(cluster_name);
  if (cluster == nullptr) return;
  const auto request = std::ranges::find(cluster->requests(), seq, &state::ElasticsearchRequest::seq);
  if (request == cluster->requests().end() || request->answered()) return;
  auto verdict = answer ? es::judge(*answer, *request) : std::nullopt;
  // A force merge answers at its end, which may be hours away, and goes on without its client.
  const bool is_overdue =
      !answer && answer.error().code == ErrorCode::kDeadlineExceeded && answer.error().rule != es::kNotSent;
  if (is_overdue && request->purpose() == state::kLifecycleMerge) verdict = es::Verdict{true, "The merge goes on."};
  if (!verdict || reconcile::is_refused_by_write_stop(*cluster, verdict->why)) {
    ports_.note("elasticsearch_request_unanswered",
                {{"cluster", cluster_name},
                 {"request", request->method() + " " + request->path()},
                 {"why", answer ? "status " + std::to_string(answer->status) : answer.error().detail}});
    return;  // the plan repeats it
  }
  polls_.forget_settings_of(cluster_name, now);
  repeats_.forget(cluster_name + "/" + request_key(seq));
  event::Event event;
  event.set_operation_id(request->operation());
  event.set_cause_seq(seq);
  auto& payload = *event.mutable_elasticsearch_request_answered();
  payload.set_request_seq(seq);
  payload.set_purpose(request->purpose());
  payload.set_status(answer ? answer->status : 0);
  payload.set_accepted(verdict->accepted);
  payload.set_why(to_valid_utf8(verdict->why));
  journal_.append(cluster_name, {std::move(event)}, event::ACTOR_KIND_ELASTICSEARCH, seq, now);
}

void ElasticsearchRequests::forget(const std::string& cluster) {
  answers_.erase(cluster);
  const std::string prefix = cluster + "/";
  for (auto each = settings_under_way_.lower_bound(prefix);
       each != settings_under_way_.end() && each->first.starts_with(prefix); ++each) {
    each->second = nullptr;
    of_deleted_clusters_.insert(each->first);
  }
}

std::span<const reconcile::SettingAnswer> ElasticsearchRequests::answers_of(const std::string& cluster) const {
  const auto found = answers_.find(cluster);
  return found == answers_.end() ? std::span<const reconcile::SettingAnswer>{} : std::span(found->second);
}

}  // namespace esaas::loop
