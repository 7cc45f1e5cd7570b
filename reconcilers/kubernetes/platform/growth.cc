#include "reconcilers/kubernetes/platform/growth.h"

#include <chrono>

#include "reconcilers/kubernetes/manifests/affinity.h"
#include "reconcilers/kubernetes/manifests/place.h"
#include "reconcilers/kubernetes/manifests/pod.h"

namespace esaas::kubernetes {
namespace {

namespace json = boost::json;

/// Clouds take minutes to expand a disk.
constexpr Duration kExpandsWithin = std::chrono::minutes{10};

struct Progress {
  bool is_done = false;
  std::string obstacle = {};
  bool has_failed = false;
};

Progress reserve_addition(Round& round, const Subject& subject, const Ground& ground) {
  const model::Resources& before = subject.node.place().resources();
  const model::Resources& after = subject.node.growth().after();
  model::Resources addition;
  addition.set_cpus_milli(after.cpus_milli() - std::min(before.cpus_milli(), after.cpus_milli()));
  addition.set_mem_mib(after.mem_mib() - std::min(before.mem_mib(), after.mem_mib()));
  const Pod* pod = subject.site.growth;
  if (addition.cpus_milli() + addition.mem_mib() == 0 || (pod != nullptr && !pod->machine.empty()))
    return {.is_done = true};
  std::string obstacle = pod == nullptr ? ground.obstacle : pod->obstacle;
  if (pod == nullptr && ground.is_ready) {
    const Owner owner = round.owner_of(subject.cluster);
    const json::object affinity = affinity_to(subject.node.place().hostname());
    obstacle = obstacle_in(round.writes.create(
        round.cluster, Kind::kPod, growth_manifest({owner, subject.node, ground.space->meta, affinity}, addition)));
  }
  const bool is_late = round.waited_for(subject.place() + " room") >= round.context.options.settings.growth_patience;
  if (is_late && obstacle.empty()) obstacle = "Its machine has no room for the additional resources.";
  return {.obstacle = std::move(obstacle), .has_failed = is_late};
}

Progress expand_claim(Round& round, const Subject& subject) {
  const Claim* claim = subject.site.claim;
  const std::uint32_t mib = subject.node.growth().after().disk_mib();
  if (!has_volume(subject.cluster, subject.node) || mib <= subject.node.place().resources().disk_mib())
    return {.is_done = true};
  if (claim == nullptr || claim->meta.is_deleted) return {.obstacle = "Its claim was deleted.", .has_failed = true};
  if (claim->requested_mib >= mib && claim->has_its_size) return {.is_done = true};
  if (claim->requested_mib < mib) {
    const json::object resources{{"requests", json::object{{"storage", mib_text(mib)}}}};
    const Reply& answer = round.writes.patch(round.cluster, Kind::kClaim, claim->meta,
                                             {{"spec", json::object{{"resources", resources}}}});
    if (answer.is_refusal()) return {.obstacle = obstacle_in(answer), .has_failed = true};
  }
  const bool is_late = round.waited_for(subject.place() + " disk") >= kExpandsWithin;
  return {.obstacle = is_late ? "Its volume was not expanded in time." : "", .has_failed = is_late};
}

void add_growth_failure(const Subject& subject, const std::string& why, Events& events) {
  event::PlaceGrowthFailed& failed = subject.name_in(events.emplace_back().mutable_place_growth_failed());
  *failed.mutable_after() = subject.node.growth().after();
  failed.set_why(why);
}

}  // namespace

std::string tend_growth(Round& round, const Subject& subject, const Ground& ground, Events& events) {
  const state::Growth& growth = subject.node.growth();
  const std::size_t first = events.size();
  Progress progress;
  if (growth.status() == state::GROWTH_STATUS_INTENDED) {
    // The disk last: it cannot shrink again.
    progress = reserve_addition(round, subject, ground);
    if (progress.is_done) progress = expand_claim(round, subject);
    if (progress.is_done) subject.name_in(events.emplace_back().mutable_place_growth_reserved());
    if (progress.has_failed) add_growth_failure(subject, progress.obstacle, events);
  } else if (growth.status() == state::GROWTH_STATUS_GROWING) {
    *subject.name_in(events.emplace_back().mutable_place_grown()).mutable_resources() = growth.after();
  } else if (growth.status() == state::GROWTH_STATUS_RELEASING) {
    add_growth_failure(subject, growth.why(), events);
  } else if (!subject.node.has_growth() && subject.site.growth != nullptr) {
    round.writes.remove(round.cluster, Kind::kPod, subject.site.growth->meta);
  }
  if (events.size() > first) events.back().set_cause_seq(growth.seq());
  return progress.obstacle;
}

}  // namespace esaas::kubernetes
