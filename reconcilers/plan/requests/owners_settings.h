#pragma once
// Allocation filters of the cluster's owner, beside those that we need while nodes leave (exclusions.h).
//
// Elasticsearch keeps one text for each setting and does not say who wrote it. So the transient exclude._name holds our
// names and the owner's while nodes leave, and what the owner had is in the intent (event::OwnersExclusions). What we
// write ends with two commas or three, which Elasticsearch ignores. Whoever changes the setting writes none, and that
// is the owner's newest wish. A text of ours that nobody wants any more came late, and is taken away.
//
// From 6.x on Elasticsearch heeds only those filters of a kind that the latest change touched: after a change of
// exclude._name alone, exclude._ip is still shown and has no effect. So the owner's other exclude filters are put in
// the same request, with two commas and with three in turn, and without any in the end.

#include <vector>

#include "reconcilers/plan/view.h"

namespace esaas::event {
class ExclusionsIntended;
}  // namespace esaas::event

namespace esaas::reconcile {

inline constexpr std::string_view kExcludedNames = "cluster.routing.allocation.exclude._name";

/// An idle cluster is looked at now and then only. What its owner has set by now is known from a look after the
/// operation began, and only then may a setting be borrowed.
bool knows_owners_settings(const View& view);

/// The persistent `exclude.name`, which keeps shards off the nodes of a cluster that was taken over, is the owner's.
bool owner_excludes_by_name(const Observation& seen);

/// Our names are in the setting, or may be: an intent to put them, or to take them away, is not confirmed.
bool borrows_exclusions(const state::Cluster& cluster);
/// They are there although nobody wants them: a request was long on its way.
bool shows_late_exclusions(const View& view);
/// 2.x takes no transient setting away. The value that we left there hides a newer persistent one.
bool hides_persistent_exclusions(const View& view);
/// One of the two may be, or the same of the setting that holds allocation: a converged cluster is to be reconciled.
bool shows_remains(const state::Cluster& cluster, const Observation& seen);

/// What the owner excludes besides us. While the settings are not known it is what the state has.
event::OwnersExclusions owners_exclusions(const View& view);

/// The same wish, whatever the turn is.
bool is_same_wish(const event::OwnersExclusions& one, const event::OwnersExclusions& other);

enum class Shown : std::uint8_t {
  kYes,
  kNo,
  kInPart,  ///< somebody has changed one of the settings since: all of them have to be written differently
};
/// Whether Elasticsearch shows what the intent asks for; yes while the settings are not known.
Shown shown(const View& view, const event::ExclusionsIntended& intent);

/// The transient settings as the owner has made them. Precondition: they are known.
std::vector<model::Setting> owners_transient_settings(const View& view);

}  // namespace esaas::reconcile
