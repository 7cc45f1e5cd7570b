#include "reconcilers/loop/parts/copies.h"

#include <algorithm>
#include <utility>

#include "core/events/event.pb.h"
#include "core/model/remote_cluster.h"
#include "core/state/following.h"
#include "core/state/kept.h"
#include "core/state/node_facts.h"
#include "reconcilers/loop/parts/cluster_polls.h"
#include "reconcilers/loop/parts/companions.h"

namespace esaas::loop {
namespace {

using reconcile::CopyTask;

/// Each sample changes a hold, which is logged, so samples get rarer as a copy goes on.
constexpr Duration kSampleAfterMin = std::chrono::seconds{10};
constexpr Duration kSampleAfterMax = std::chrono::minutes{5};

/// An idle pass says little about the next one that has work, so it replaces no measurement.
void measure_pass(copy::Meter& meter, const reconcile::CopyResult& result, Duration duration) {
  if (result.changes > 0 || meter.pass_us < 0) meter.pass_us = duration.count();
}

}  // namespace

void Copies::order(const std::string& follower, reconcile::CopyOrder order, Time now) {
  const model::Following& following = journal_.state().find_cluster(follower)->following();
  if (const auto job = under_way_.find(follower); job != under_way_.end()) return sample(follower, job->second, now);
  // After a forced switch, the last job of the other direction may still be ending.
  if (under_way_.contains(following.source())) return;
  if (order.task == CopyTask::kMark && marked_[follower] == following.seq()) return;
  // What a controller before this one knew, the follower has written down.
  if (following.stage() == model::COPY_STAGE_FOLLOWING && !reports_.contains(follower)) order.task = CopyTask::kRecall;
  std::shared_ptr<copy::Meter>& meter = meters_[follower];
  if (meter == nullptr) meter = std::make_shared<copy::Meter>();
  order.meter = meter;
  under_way_.emplace(follower, UnderWay{following, std::move(order), now, now, meter->bytes_read});
  journal_.when_durable([this, follower] { start(follower); });
}

void Copies::sample(const std::string& follower, UnderWay& job, Time now) {
  const Duration elapsed = now - job.sampled_at;
  const copy::Meter& meter = *job.order.meter;
  const std::uint64_t total = meter.bytes_total;
  if (job.following.stage() != model::COPY_STAGE_COPYING || job.order.task == CopyTask::kGuard || total == 0) return;
  if (elapsed < std::clamp((now - job.began_at) / 4, kSampleAfterMin, kSampleAfterMax)) return;
  const std::uint64_t before = std::exchange(job.bytes_read, meter.bytes_read.load());
  const auto seconds = static_cast<std::uint64_t>(std::chrono::round<std::chrono::seconds>(elapsed).count());
  reports_[follower].progress = {std::min(meter.bytes.load(), total), total, (job.bytes_read - before) / seconds};
  job.sampled_at = now;
}

void Copies::start(const std::string& follower) {
  const UnderWay& ordered = under_way_.at(follower);
  const state::Cluster* cluster = journal_.state().find_cluster(follower);
  const state::Cluster* source = cluster == nullptr ? nullptr : state::source_of(journal_.state(), *cluster);
  if (cluster == nullptr || cluster->following().seq() != ordered.following.seq() ||
      (source == nullptr && !state::follows_url(*cluster))) {
    under_way_.erase(follower);
    return;
  }
  CopyJob job{ordered.following, ordered.order, {}, address_of(*cluster), {}, ordered.began_at, cluster->tenant()};
  const model::CopyStage stage = job.following.stage();
  if (source != nullptr) job.source = address_of(*source);
  if (source != nullptr && (stage == model::COPY_STAGE_COMPARING || stage == model::COPY_STAGE_LAST_PASS))
    job.proxies = proxies_before(journal_.state(), *source);
  ports_.copy_start(std::move(job));
}

void Copies::answered(const std::string& follower, Result<reconcile::CopyResult> result, Time now) {
  const UnderWay ordered = std::move(under_way_.extract(follower).mapped());
  const state::Cluster* cluster = journal_.state().find_cluster(follower);
  if (cluster == nullptr || !cluster->has_following()) return;
  // A mark that fails is reported like any other work of its stage.
  if (ordered.order.task == CopyTask::kMark && result) {
    marked_[follower] = ordered.following.seq();
    if (const auto failed = reports_.find(follower); failed != reports_.end()) failed->second.stage_seq = 0;
    return schedule_.mark_dirty(follower);
  }
  complete_times_ = nullptr;
  if (ordered.order.task == CopyTask::kRecall) {
    // Without an answer it is asked again, when the plan next looks.
    if (result) reports_[follower].complete_at = result->recalled;
    if (result) schedule_.mark_dirty(follower);
    return;
  }
  schedule_.mark_dirty(follower);
  if (result) result->restored_for = ordered.order.restore_for;
  reconcile::CopyReport& report = reports_[follower];
  report = {ordered.following.seq(), now, std::move(result), report.complete_at};
  const model::CopyStage stage = ordered.following.stage();
  if (!report.result || stage == model::COPY_STAGE_UNBLOCKING || stage == model::COPY_STAGE_RESCUING) return;
  if (ordered.order.task == CopyTask::kGuard) return;
  if (stage == model::COPY_STAGE_FOLLOWING) measure_pass(*ordered.order.meter, *report.result, now - ordered.began_at);
  if (report.result->is_complete) report.complete_at = ordered.began_at;
  std::vector<event::Event> events;
  for (const event::ClusterUserChanged& change : ordered.order.users)
    *events.emplace_back().mutable_cluster_user_changed() = change;
  journal_.append(follower, std::move(events), event::ACTOR_KIND_CONTROLLER, ordered.following.seq(), now);
}

void Copies::permit_drop(const std::string& follower, const IndexDrop& drop,
                         std::function<void(Result<gate::Permit>)> answer, Time now) {
  const state::Cluster* cluster = journal_.state().find_cluster(follower);
  const auto job = under_way_.find(follower);
  if (cluster == nullptr || job == under_way_.end() || cluster->following().seq() != job->second.following.seq())
    return answer(fail(ErrorCode::kUnavailable, "the copy has gone on to another stage"));
  const model::Kept* kept = state::find_kept(*cluster, drop.index);
  if (kept != nullptr && kept->index_uuid() != drop.uuid) kept = nullptr;
  event::Event event;
  event.mutable_index_drop_intended()->set_index(drop.index);
  event.mutable_index_drop_intended()->set_uuid(drop.uuid);
  *event.mutable_warrant() =
      kept != nullptr ? gate::as_decided(kept->purge_seq())
                      : gate::by_evidence(from_us(cluster->following().since_at_us()), job->second.began_at, drop.why);
  auto permit = gate::pass(gate::Act::kDeleteIndex, event.warrant());
  if (permit)
    journal_.append(follower, {std::move(event)}, event::ACTOR_KIND_CONTROLLER, cluster->following().seq(), now);
  journal_.when_durable([answer = std::move(answer), permit = std::move(permit)] { answer(permit); });
}

std::shared_ptr<const std::map<std::string, Time>> Copies::complete_times() const {
  if (complete_times_ != nullptr) return complete_times_;
  std::map<std::string, Time> times;
  for (const auto& [follower, report] : reports_) {
    if (report.complete_at) times.emplace_hint(times.end(), follower, *report.complete_at);
  }
  return complete_times_ = std::make_shared<const std::map<std::string, Time>>(std::move(times));
}

void Copies::change_limit(const std::string& follower, UnderWay& job, std::uint32_t rate_max_mib) {
  const std::uint32_t before = job.following.rate_max_mib();
  if (before == rate_max_mib) return;
  job.following.set_rate_max_mib(rate_max_mib);
  // A job without a limit has a thread that all tenants share. The next one goes on from its checkpoint.
  if (before == 0 && !model::is_url(job.following.source())) return ports_.copy_stop(follower);
  journal_.when_durable([this, follower, rate_max_mib] { ports_.copy_limit(follower, rate_max_mib); });
}

void Copies::changed(const std::string& name) {
  const state::Cluster* cluster = journal_.state().find_cluster(name);
  const bool copies = cluster != nullptr && cluster->has_following() && !state::is_released(*cluster);
  const auto job = under_way_.find(name);
  // A write block must not outlast its switch by a whole pass.
  const bool is_given_up =
      job != under_way_.end() && (!copies || (job->second.following.stage() == model::COPY_STAGE_LAST_PASS &&
                                              job->second.following.seq() != cluster->following().seq()));
  if (!copies) marked_.erase(name);
  if (!copies) meters_.erase(name);
  const bool has_ended = !copies && reports_.erase(name) != 0;
  if (has_ended) complete_times_ = nullptr;
  if (has_ended || is_given_up) ports_.copy_stop(name);
  if (copies && job != under_way_.end()) change_limit(name, job->second, cluster->following().rate_max_mib());
  if (cluster == nullptr) return;
  // Only a person gives up data that the cluster has nowhere else. It may then form anew, empty and green.
  const auto report = reports_.find(name);
  if (report != reports_.end() && std::ranges::any_of(cluster->nodes(), &state::Node::declared_lost)) {
    report->second.complete_at.reset();
    complete_times_ = nullptr;
  }
  if (state::leads_to_source(*cluster)) schedule_.mark_dirty(cluster->following().source());
  for (const state::Cluster* follower : state::followers_of(journal_.state(), *cluster))
    schedule_.mark_dirty(follower->name());
}

const reconcile::CopyReport* Copies::report_of(const std::string& follower) const {
  const auto found = reports_.find(follower);
  return found == reports_.end() ? nullptr : &found->second;
}

}  // namespace esaas::loop
