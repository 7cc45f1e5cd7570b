#include "reconcilers/clusters/policies/policy_node_files.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/url.h"
#include "core/commands/repositories.h"
#include "core/events/event.pb.h"
#include "core/model/content.h"
#include "core/state/node_files.h"
#include "core/state/outside.h"
#include "reconcilers/clusters/policies/policy_runs.h"
#include "reconcilers/engines/rest/parcels.h"
#include "reconcilers/plan/requests/index_replicas.h"
#include "reconcilers/plan/requests/policy_requests.h"

namespace esaas::reconcile {
namespace {

WantedRequest wanted_of(std::string_view purpose, std::string subject, es::SettingRequest request) {
  return {.purpose = std::string(purpose),
          .subject = std::move(subject),
          .method = std::move(request.method),
          .path = std::move(request.path),
          .body = std::move(request.body)};
}

/// Indices that name a file cannot be copied without it.
bool carry_files(const View& view, Draft& draft) {
  if (view.source() == nullptr || view.cluster().following().stage() == model::COPY_STAGE_RELEASED) return false;
  if (!state::has_node_files(view.source()->spec())) return false;
  const model::Content& own = view.cluster().spec().content();
  event::Event event;
  model::ContentItems& after = *event.mutable_content_changed()->mutable_after()->mutable_items();
  after = model::with_files_of(own.items(), view.source()->spec().content().items());
  if (model::are_equal(after, own.items())) return false;
  *event.mutable_content_changed()->mutable_before() = own;
  draft.act(action::kCarryFiles, std::move(event));
  return true;
}

/// True: one is unanswered.
bool repeat_open(const View& view, Draft& draft) {
  bool is_open = false;
  for (const state::ElasticsearchRequest& request : view.cluster().requests()) {
    if (request.answered() || !request.purpose().starts_with(state::kPolicyNodeFiles)) continue;
    repeat_request(view, draft, request);
    is_open = true;
  }
  return is_open;
}

/// Nothing: some node has to be restarted first, which the rollout does.
std::optional<std::vector<std::string>> nodes_behind(const View& view, const es::Parcels& parcels) {
  const state::Cluster& cluster = view.cluster();
  std::vector<std::string> behind;
  for (const state::Node& node : cluster.nodes()) {
    if (view.is_companion(node) || !may_run(node) || state::is_outside(node)) continue;
    const model::LaunchInputs& inputs = node.task().inputs();
    if (!state::can_fetch_files(cluster.spec(), inputs)) return std::nullopt;
    if (state::has_node_files(cluster.spec()) && inputs.files_seq() < cluster.files_seq() &&
        !parcels.receipts.contains(node.name()))
      behind.push_back(node.name());
  }
  return behind;
}

void offer(const View& view, Draft& draft, const es::Parcels& parcels, const std::vector<std::string>& behind) {
  std::string why;
  if (!parcels.is_offered)
    put_right(view, draft,
              wanted_of(state::kOfferNodeFiles, es::parcel_subject(view.cluster()), es::parcel_request(view.cluster())),
              why);
  draft.hold(state::kPolicyNodeFiles, "",
             {"These nodes have not fetched the changed files or keystore yet: " + listed(behind) + "." + why, {}});
}

/// People revoke the former keys when the operation has succeeded, so the buckets have to take the new ones.
std::vector<es::SettingRequest> verifications(const View& view) {
  const state::Operation* operation = view.input().operation;
  std::vector<es::SettingRequest> requests;
  if (operation == nullptr || !operation->request().has_keystore() || !view.cluster().spec().has_keystore()) return {};
  for (const model::Repository& repository : view.cluster().repositories()) {
    if (command::is_bucket_type(repository.type()))
      requests.push_back({"POST", "/_snapshot/" + percent_encode(repository.name()) + "/_verify", {}});
  }
  return requests;
}

/// The requests of a run are sent together, so a run that only reloads comes before the one that verifies.
std::string first_subject(const state::Cluster& cluster) { return std::to_string(cluster.files_seq()) + "-keys"; }

void begin_reload(const View& view, Draft& draft, const state::PolicyRun* last) {
  const state::Cluster& cluster = view.cluster();
  std::vector<es::SettingRequest> requests = es::reload_requests(cluster.spec());
  const std::vector<es::SettingRequest> checks = verifications(view);
  const bool is_first = !checks.empty() && (last == nullptr || last->subject() != first_subject(cluster));
  if (!is_first) requests.insert(requests.end(), checks.begin(), checks.end());
  std::vector<event::Event> events(1);
  events.front().mutable_policy_run_began()->set_policy(std::string(state::kPolicyNodeFiles));
  events.front().mutable_policy_run_began()->set_subject(is_first ? first_subject(cluster)
                                                                  : std::to_string(cluster.files_seq()));
  for (es::SettingRequest& request : requests)
    events.push_back(intent_of(wanted_of(state::kReloadNodeFiles, request.path, request)));
  draft.act(action::kBeginPolicyRun, std::move(events));
}

void end_reload(const View& view, Draft& draft, const state::PolicyRun& run, const es::Parcels& parcels) {
  const auto& requests = view.cluster().requests();
  const auto refused = std::ranges::find_if(requests, [&](const state::ElasticsearchRequest& request) {
    return request.purpose() == state::kReloadNodeFiles && request.intended_at_us() >= run.began_at_us();
  });
  finish_run(draft, run, refused == requests.end() ? "" : refused->why());
  std::vector<es::SettingRequest> requests_after = es::tidying_requests(view.cluster(), parcels);
  // The engine may have given up on shards that lacked a file.
  if (view.fresh()->health.unassigned_shards() > 0)
    requests_after.push_back({"POST", "/_cluster/reroute?retry_failed=true&filter_path=acknowledged", {}});
  for (es::SettingRequest& request : requests_after)
    draft.act(action::kAskElasticsearch, intent_of(wanted_of(state::kTidyNodeFiles, request.path, request)));
}

}  // namespace

void keep_node_files(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  if (carry_files(view, draft) || !cluster.has_files_seq()) return;
  const bool is_asking = repeat_open(view, draft);
  if (state::outcome_of_reload(cluster)) return;
  draft.check_soon();
  const auto parcels = is_asking || !sees_all_answers(view) ? std::nullopt : es::parcels_in(cluster, *view.fresh());
  if (!parcels) return draft.hold_as_before(state::kPolicyNodeFiles);
  const state::PolicyRun* run = last_run(cluster, state::kPolicyNodeFiles);
  if (run != nullptr && run->subject() == std::to_string(cluster.files_seq()))
    return end_reload(view, draft, *run, *parcels);
  if (run != nullptr && !run->finished() && run->subject() == first_subject(cluster))
    return finish_run(draft, *run, "");
  const auto behind = nodes_behind(view, *parcels);
  if (!behind) return;
  behind->empty() ? begin_reload(view, draft, run) : offer(view, draft, *parcels, *behind);
}

}  // namespace esaas::reconcile
