#include "core/commands/placement.h"

#include <algorithm>
#include <map>
#include <vector>

#include "core/events/event.pb.h"
#include "core/model/constraint_pattern.h"
#include "core/model/constraint_rules.h"
#include "core/model/platforms.h"
#include "core/state/kept.h"
#include "core/state/node_facts.h"

namespace esaas::command {
namespace {

struct Judged {
  const model::Place* place;
  const model::Placement* chosen_for;
  bool counts;  ///< false: a kept volume, or of a node that leaves. It takes no other node's share of a rack
  bool fits;
};

std::vector<Judged> places_of(const state::Cluster& cluster, const std::string& group,
                              const event::PlacementChange& change) {
  std::vector<Judged> places;
  const auto add = [&](const model::Place& place, bool counts, bool is_settled) {
    const model::Placement& chosen_for = place.has_outdated() ? place.outdated() : change.before();
    places.push_back({&place, &chosen_for, counts, is_settled && chosen_for.disk_type() == change.after().disk_type()});
  };
  for (const state::Node& node : cluster.nodes()) {
    if (node.group() != group || !state::has_place(node)) continue;
    // Kubernetes is still looking for a machine by the old constraints.
    const bool is_sought =
        !model::platform_kind(node.place()).makes_offers && node.place_status() == state::PLACE_STATUS_INTENDED;
    add(node.place(), !node.removing(), !is_sought || node.has_kept_volume());
  }
  for (const model::Kept& kept : cluster.kept().items()) {
    const model::NodeGroup* owner = kept.has_volume() ? state::group_of_volume(cluster, kept.name()) : nullptr;
    const auto is_it = [&](const Judged& one) { return one.place->volume_id() == kept.name(); };
    if (owner != nullptr && owner->name() == group && std::ranges::none_of(places, is_it))
      add(kept.volume(), false, true);
  }
  return places;
}

/// Those that were placed under this very constraint stay. The others are admitted one by one, as if placed now.
void judge(const model::Constraint& constraint, std::uint32_t count, std::vector<Judged>& places) {
  const auto was_applied = [&, bytes = constraint.SerializeAsString()](const Judged& one) {
    return std::ranges::count(one.chosen_for->constraints(), bytes, &model::Constraint::SerializeAsString) > 0;
  };
  std::ranges::stable_partition(places, was_applied);
  std::map<std::string_view, std::uint32_t> residents;
  for (const Judged& one : places) {
    const auto value = model::value_at(*one.place, constraint.attribute());
    if (one.fits && one.counts && value) residents.try_emplace(*value);
  }
  const re2::RE2 pattern(model::is_pattern(constraint.operator_()) ? constraint.value() : "",
                         model::constraint_pattern_options());
  model::ConstraintSubject subject{constraint, &pattern, model::number_of(constraint), {}, 0, 0, {}};
  // In an even spread each value has `share` nodes, and `spare` of the values have one more.
  const auto values = std::max({1U, subject.number.value_or(0), static_cast<std::uint32_t>(residents.size())});
  const std::uint32_t share = count / values;
  std::uint32_t spare = count % values;
  for (Judged& one : places) {
    if (!one.fits) continue;
    subject.value = model::value_at(*one.place, constraint.attribute());
    subject.here = subject.value ? residents[*subject.value] : 0;
    subject.least = spare > 0 || share == 0 ? share : share - 1;
    // The log does not have the labels of a Kubernetes machine.
    const bool is_known = subject.value || model::platform_kind(*one.place).makes_offers;
    one.fits = was_applied(one) || (is_known && model::rule_of(constraint.operator_())->allows(subject));
    if (!one.fits || !one.counts || !subject.value) continue;
    if (residents[*subject.value]++ == share && spare > 0) --spare;
    if (!subject.of_the_first) subject.of_the_first = subject.value;
  }
}

}  // namespace

model::Placement placement_of(const model::NodeGroup& group) {
  model::Placement placement;
  placement.set_disk_type(group.disk_type());
  *placement.mutable_constraints() = group.constraints();
  return placement;
}

bool same(const model::Placement& left, const model::Placement& right) {
  return left.SerializeAsString() == right.SerializeAsString();
}

void change_placement(const state::Cluster& cluster, const model::NodeGroup& group, const model::Placement& after,
                      Events& events) {
  if (same(placement_of(group), after)) return;
  events.push_back(resized(group.name(), group.resources(), group.resources()));
  event::PlacementChange& change = *events.back().mutable_node_group_resized()->mutable_placement();
  *change.mutable_before() = placement_of(group);
  *change.mutable_after() = after;
  std::vector<Judged> places = places_of(cluster, group.name(), change);
  const auto count =
      std::max(group.count(), static_cast<std::uint32_t>(std::ranges::count_if(places, &Judged::counts)));
  // Patterns come first: a node that has to leave anyway must not displace another.
  for (const bool is_pattern : {true, false}) {
    for (const model::Constraint& constraint : after.constraints()) {
      if (model::is_pattern(constraint.operator_()) == is_pattern) judge(constraint, count, places);
    }
  }
  for (const Judged& one : places) {
    if (!one.fits) change.add_outdated(one.place->volume_id());
  }
}

}  // namespace esaas::command
