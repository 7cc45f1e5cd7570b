#include "reconcilers/plan/requests/owners_settings.h"

#include <algorithm>
#include <ranges>
#include <set>

#include "core/events/event.pb.h"
#include "core/model/capabilities.h"
#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/plan/cluster_settings.h"

namespace esaas::reconcile {
namespace {

using SettingList = std::vector<model::Setting>;

constexpr std::string_view kExclude = "cluster.routing.allocation.exclude.";
/// What we write ends with this at least (es::mark_of).
constexpr std::string_view kMark = ",,";

std::string_view trimmed(std::string_view name) {
  const auto begin = name.find_first_not_of(' ');
  if (begin == std::string_view::npos) return {};
  return name.substr(begin, name.find_last_not_of(' ') - begin + 1);
}

/// As they are written, so that they can be put back so.
std::vector<std::string> names_in(std::string_view text) {
  std::vector<std::string> names;
  for (const auto part : text | std::views::split(',')) {
    const std::string_view name(part.begin(), part.end());
    if (!trimmed(name).empty()) names.emplace_back(name);
  }
  return names;
}

template <typename Names>
void add_trimmed(std::set<std::string_view>& to, const Names& names) {
  for (const std::string& name : names) to.insert(trimmed(name));
}

/// The transient exclude._name; empty when it is not set.
std::string transient_names(const Observation& seen) {
  if (seen.transient_settings) {
    const std::string* value = value_in(seen.transient_settings, kExcludedNames);
    return value == nullptr ? std::string{} : *value;
  }
  std::string text;
  for (const std::string& name : *seen.excluded_nodes) text += (text.empty() ? "" : ",") + name;
  return text;
}

void set_names(event::OwnersExclusions& owners, const std::vector<std::string>& names) {
  for (const std::string& name : names) owners.add_nodes(name);
}

bool shows_mark(const Observation& seen) {
  const std::string* names = value_in(seen.transient_settings, kExcludedNames);
  return names != nullptr && names->ends_with(kMark);
}

/// The value is the one that we left there in place of ours: it is nobody's wish.
bool is_left(const state::Cluster& cluster, const Observation& seen) {
  const std::string* value = value_in(seen.transient_settings, kExcludedNames);
  return cluster.has_exclusions_left() && value != nullptr && *value == cluster.exclusions_left();
}

/// What the owner wants by the transient setting; empty: nothing, so that the persistent one counts.
std::vector<std::string> wanted_names(const state::Cluster& cluster, const Observation& seen) {
  if (is_left(cluster, seen)) return {};
  const event::OwnersExclusions& before = cluster.owners_exclusions();
  const std::string text = transient_names(seen);
  std::vector<std::string> names = names_in(text);
  if (text.ends_with(kMark)) {  // written by us
    if (!before.transient()) return {};
    return {before.nodes().begin(), before.nodes().end()};
  }
  if (!borrows_exclusions(cluster)) return names;
  std::set<std::string_view> ours;
  add_trimmed(ours, cluster.exclusions_intended());
  add_trimmed(ours, cluster.exclusions_applied());
  if (before.transient()) {
    for (const std::string& name : before.nodes()) ours.erase(trimmed(name));
  }
  std::erase_if(names, [&](const std::string& name) { return ours.contains(trimmed(name)); });
  return names;
}

bool forgets_filters(const state::Cluster& cluster) { return can::kForgetFilters.contains(cluster.spec().version()); }

const model::Setting* filter_before(const state::Cluster& cluster, std::string_view key) {
  if (!borrows_exclusions(cluster)) return nullptr;
  const auto& filters = cluster.owners_exclusions().filters();
  const auto found = std::ranges::find(filters, key, &model::Setting::key);
  return found == filters.end() ? nullptr : &*found;
}

/// The owner's filter of this key; nothing when there is none to care for.
std::optional<model::Setting> filter_of(const state::Cluster& cluster, const Observation& seen,
                                        const std::string& key) {
  const std::string* transient = value_in(seen.transient_settings, key);
  const std::string* persistent = value_in(seen.persistent_settings, key);
  if (key == es::kExcludedOutsideNodes && !owner_excludes_by_name(seen)) persistent = nullptr;
  const model::Setting* before = filter_before(cluster, key);
  const bool is_written_by_us = before != nullptr && transient != nullptr && transient->ends_with(kMark);
  if (is_written_by_us && !before->unset()) return *before;
  model::Setting filter;
  filter.set_key(key);
  if (transient != nullptr && !is_written_by_us) {
    filter.set_value(*transient);
  } else {
    filter.set_unset(true);
    if (persistent != nullptr) filter.set_value(*persistent);
    if (filter.value().empty() && is_written_by_us) return filter;  // its copy has to go
  }
  return filter.value().empty() ? std::nullopt : std::optional(std::move(filter));
}

void add_filters(const state::Cluster& cluster, const Observation& seen, event::OwnersExclusions& owners) {
  if (!forgets_filters(cluster) || !seen.transient_settings || !seen.persistent_settings) return;
  std::set<std::string> keys;
  for (const auto* settings : {&*seen.transient_settings, &*seen.persistent_settings}) {
    for (const model::Setting& setting : *settings) {
      if (setting.key().starts_with(kExclude) && setting.key() != kExcludedNames) keys.insert(setting.key());
    }
  }
  for (const std::string& key : keys) {
    if (auto filter = filter_of(cluster, seen, key)) *owners.add_filters() = std::move(*filter);
  }
}

}  // namespace

bool knows_owners_settings(const View& view) {
  if (view.fresh() == nullptr || !view.fresh()->excluded_nodes) return false;
  const state::Operation* operation = view.input().operation;
  return operation == nullptr || to_us(view.fresh()->observed_at) > operation->started_at_us();
}

bool owner_excludes_by_name(const Observation& seen) {
  const std::string* value = value_in(seen.persistent_settings, es::kExcludedOutsideNodes);
  return value != nullptr && !value->empty() && !value->ends_with(kMark);
}

bool borrows_exclusions(const state::Cluster& cluster) {
  return cluster.has_owners_exclusions() || !cluster.exclusions_intended().empty() ||
         !cluster.exclusions_applied().empty();
}

bool shows_late_exclusions(const View& view) {
  const Observation* seen = view.fresh();
  return !borrows_exclusions(view.cluster()) && seen != nullptr && shows_mark(*seen);
}

bool hides_persistent_exclusions(const View& view) {
  const state::Cluster& cluster = view.cluster();
  const Observation* seen = view.fresh();
  if (borrows_exclusions(cluster) || seen == nullptr || !is_left(cluster, *seen)) return false;
  const std::string* persistent = value_in(seen->persistent_settings, kExcludedNames);
  return names_in(cluster.exclusions_left()) !=
         (persistent == nullptr ? std::vector<std::string>{} : names_in(*persistent));
}

bool shows_remains(const state::Cluster& cluster, const Observation& seen) {
  return cluster.has_exclusions_left() || cluster.has_allocation_left() || shows_mark(seen);
}

event::OwnersExclusions owners_exclusions(const View& view) {
  const state::Cluster& cluster = view.cluster();
  const Observation* seen = view.fresh();
  if (seen == nullptr || !seen->excluded_nodes) return cluster.owners_exclusions();
  event::OwnersExclusions owners;
  set_names(owners, wanted_names(cluster, *seen));
  owners.set_transient(!owners.nodes().empty());
  if (!owners.transient()) {
    if (const std::string* persistent = value_in(seen->persistent_settings, kExcludedNames)) {
      set_names(owners, names_in(*persistent));
    }
  }
  add_filters(cluster, *seen, owners);
  owners.set_turn(cluster.owners_exclusions().turn());
  return owners;
}

bool is_same_wish(const event::OwnersExclusions& one, const event::OwnersExclusions& other) {
  const auto equal = [](const model::Setting& left, const model::Setting& right) {
    return left.key() == right.key() && left.value() == right.value() && left.unset() == right.unset();
  };
  return one.transient() == other.transient() && std::ranges::equal(one.nodes(), other.nodes()) &&
         std::ranges::equal(one.filters(), other.filters(), equal);
}

Shown shown(const View& view, const event::ExclusionsIntended& intent) {
  const Observation* seen = view.fresh();
  if (seen == nullptr || !seen->excluded_nodes) return Shown::kYes;
  const std::string names = es::excluded_names(intent);
  if (!seen->transient_settings) {
    std::vector<std::string> wanted = names_in(names);
    std::ranges::sort(wanted);
    return std::ranges::equal(wanted, *seen->excluded_nodes) ? Shown::kYes : Shown::kNo;
  }
  int parts = 1;
  int there = transient_names(*seen) == names ? 1 : 0;
  for (const model::Setting& filter : intent.owners().filters()) {
    if (filter.value().empty()) continue;
    const std::string* value = value_in(seen->transient_settings, filter.key());
    ++parts;
    there += value != nullptr && *value == filter.value() + es::mark_of(intent) ? 1 : 0;
  }
  if (!intent.outside_nodes().empty()) {
    const std::string* value = value_in(seen->persistent_settings, es::kExcludedOutsideNodes);
    ++parts;
    there += value != nullptr && *value == es::excluded_outside_nodes(intent) ? 1 : 0;
  }
  if (there == parts) return Shown::kYes;
  return there == 0 ? Shown::kNo : Shown::kInPart;
}

std::vector<model::Setting> owners_transient_settings(const View& view) {
  std::vector<model::Setting> settings = *view.fresh()->transient_settings;
  if (!borrows_exclusions(view.cluster())) return settings;
  const event::OwnersExclusions owners = owners_exclusions(view);
  std::erase_if(settings, [&](const model::Setting& setting) {
    const auto copy = std::ranges::find(owners.filters(), setting.key(), &model::Setting::key);
    return setting.key() == kExcludedNames || (copy != owners.filters().end() && copy->unset());
  });
  for (model::Setting& setting : settings) {
    const auto own = std::ranges::find(owners.filters(), setting.key(), &model::Setting::key);
    if (own != owners.filters().end()) setting.set_value(own->value());
  }
  if (owners.transient()) {
    model::Setting& names = settings.emplace_back();
    names.set_key(std::string(kExcludedNames));
    names.set_value(es::joined(owners.nodes()));
    std::ranges::sort(settings, {}, [](const model::Setting& one) -> const std::string& { return one.key(); });
  }
  return settings;
}

}  // namespace esaas::reconcile
