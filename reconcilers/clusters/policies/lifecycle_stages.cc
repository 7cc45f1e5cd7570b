#include "reconcilers/clusters/policies/lifecycle_stages.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <map>

#include "core/state/contents.h"
#include "core/state/fleet_state.h"
#include "core/state/kept.h"
#include "reconcilers/clusters/policies/index_series.h"
#include "reconcilers/engines/copy/index_names.h"
#include "reconcilers/plan/requests/index_patterns.h"

namespace esaas::reconcile {
namespace {

using std::chrono::seconds;

/// A name may have the date of a time zone that is so far behind UTC.
constexpr Duration kLastTimeZone = std::chrono::hours{12};
constexpr Duration kFirstTimeZone = std::chrono::hours{14};
constexpr std::uint32_t kUsuallySparedS = 86'400;

std::uint64_t bytes_of(std::uint32_t mib) { return std::uint64_t{mib} << 20; }

/// Which indices take writes, and since when the others have not.
class Succession {
 public:
  explicit Succession(const Observation& seen) : seen_(seen) {
    for (const IndexInfo& index : seen.indices) {
      for (const std::string& alias : index.aliases) ++indices_of_alias_[alias];
    }
    for (const IndexInfo& index : seen.indices) {
      const SeriesName& name = names_.emplace(&index, series_name_of(index.name)).first->second;
      if (!name.number) continue;
      series_[key_of(index)].emplace(*name.number, &index);
      if (std::string alias = rollover_name(index); !alias.empty()) rolling_.emplace(key_of(index), std::move(alias));
    }
  }

  [[nodiscard]] const SeriesName& name(const IndexInfo& index) const { return names_.at(&index); }

  /// Empty unless it is the one that takes the writes of a data stream, or of an alias that can roll over. An alias
  /// with one index counts only if it is named like that index: `shop-1` and `shop-2` may well be two customers.
  [[nodiscard]] std::string rollover_name(const IndexInfo& index) const {
    if (!index.data_stream.empty()) return index.is_newest_in_stream ? index.data_stream : "";
    if (!name(index).number) return {};
    if (const auto use = seen_.uses.find(index.name); use != seen_.uses.end() && !use->second.write_aliases.empty())
      return use->second.write_aliases.front();
    const std::string_view stem = name(index).stem;
    for (const std::string& alias : index.aliases) {
      const bool is_alike =
          alias == stem || alias == fmt::format("{}-write", stem) || alias == fmt::format("{}_write", stem);
      if (is_alike && indices_of_alias_.at(alias) == 1) return alias;
    }
    return {};
  }

  /// An alias through which it may be written; empty: there is none.
  [[nodiscard]] std::string writing_alias(const IndexInfo& index, const IndexUse& use) const {
    if (!use.write_aliases.empty()) return use.write_aliases.front();
    for (const std::string& alias : index.aliases) {
      if (alias != index.data_stream && indices_of_alias_.at(alias) == 1) return alias;
    }
    return {};
  }

  [[nodiscard]] bool is_in_rolling_series(const IndexInfo& index) const {
    return name(index).number && (!index.data_stream.empty() || rolling_.contains(key_of(index)));
  }

  /// The alias of its series. One without a write index has left the indices that it rolled over from.
  [[nodiscard]] std::string_view alias_of_series(const IndexInfo& index) const {
    const auto found = name(index).number ? rolling_.find(key_of(index)) : rolling_.end();
    return found == rolling_.end() ? std::string_view() : found->second;
  }

  /// When the next index of its series was created. Precondition: is_in_rolling_series.
  [[nodiscard]] std::optional<Time> succeeded_at(const IndexInfo& index) const {
    const auto& series = series_.at(key_of(index));
    const auto next = series.upper_bound(*name(index).number);
    if (next == series.end() || next->second->created_at_us == 0) return std::nullopt;
    const auto began_at_us = [](const IndexInfo& one) {
      return one.origin_at_us != 0 ? std::min(one.origin_at_us, one.created_at_us) : one.created_at_us;
    };
    // Where an older index was copied after this one, its origin tells nothing of this one's end.
    if (began_at_us(*next->second) >= began_at_us(index)) return from_us(began_at_us(*next->second));
    return from_us(std::max(next->second->created_at_us, index.created_at_us));
  }

 private:
  using Key = std::pair<bool, std::string_view>;
  [[nodiscard]] Key key_of(const IndexInfo& index) const {
    return index.data_stream.empty() ? Key(false, name(index).stem) : Key(true, index.data_stream);
  }

  const Observation& seen_;
  std::map<const IndexInfo*, SeriesName> names_;
  std::map<std::string_view, std::size_t> indices_of_alias_;
  std::map<Key, std::multimap<std::uint32_t, const IndexInfo*>> series_;
  std::map<Key, std::string> rolling_;
};

std::string why_left_alone(const state::Cluster& cluster, const IndexStage& stage, Time now) {
  const IndexInfo& index = *stage.index;
  if (index.has_engines_lifecycle || stage.use.is_managed) return "the engine's own lifecycle manages it";
  if (!index.open) return "it is closed";
  if (state::find_kept(cluster, index.name) != nullptr) return "it is kept for a second chance";
  if (const auto until = state::spared_until(cluster, index.name); until > now)
    return "it was restored or written to, and is spared until " + to_rfc3339(*until).substr(0, 10);
  return {};
}

/// Sets since when it is finished, or why that cannot be known.
void find_age(const Succession& all, IndexStage& stage, Time now) {
  const IndexInfo& index = *stage.index;
  stage.rollover_name = all.rollover_name(index);
  if (!stage.rollover_name.empty()) return;
  const std::optional<Time> period_end = all.name(index).period_end;
  if (const std::string alias = all.writing_alias(index, stage.use); !alias.empty()) {
    stage.left_alone = "it may take the writes of alias " + alias;
  } else if (all.is_in_rolling_series(index)) {
    stage.finished_at = all.succeeded_at(index);
  } else if (!period_end || !index.data_stream.empty()) {
    stage.left_alone = "it has no date in its name, and does not roll over";
  } else if (all.name(index).period_begin > now + kFirstTimeZone) {
    stage.left_alone = kDatedAhead;
  } else if (*period_end + kLastTimeZone <= now) {
    stage.finished_at = period_end;
  }
}

void find_steps(const state::Cluster& cluster, IndexStage& stage, Time now) {
  const model::LifecycleRule& rule = *stage.rule;
  const auto is_older = [&](bool is_given, std::uint32_t age_s) {
    return is_given && stage.finished_at && *stage.finished_at + seconds{age_s} <= now;
  };
  if (!stage.rollover_name.empty() && stage.use.documents > 0) {
    const bool is_old = rule.has_rollover_after_s() && stage.index->created_at_us != 0 &&
                        from_us(stage.index->created_at_us) + seconds{rule.rollover_after_s()} <= now;
    stage.rolls_over = is_old || (rule.has_rollover_mib() && stage.use.bytes >= bytes_of(rule.rollover_mib()));
  }
  if (is_older(rule.has_cold_after_s(), rule.cold_after_s()) && nodes_in_tier(cluster, "cold") > 0) {
    stage.tier = "cold";
  } else if (is_older(rule.has_warm_after_s(), rule.warm_after_s()) && nodes_in_tier(cluster, "warm") > 0) {
    stage.tier = "warm";
  } else if ((rule.has_warm_after_s() || rule.has_cold_after_s()) &&
             nodes_in_tier(cluster, "hot") > stage.index->replicas) {
    stage.tier = "hot";
  }
  stage.merges = is_older(rule.has_merge_after_s(), rule.merge_after_s()) && stage.use.segments > stage.index->shards &&
                 std::ranges::count(cluster.lifecycle_memory().merged(), stage.index->name) == 0;
  if (stage.finished_at && rule.has_delete_after_s())
    stage.deletes_at = *stage.finished_at + seconds{rule.delete_after_s()};
  if (is_older(rule.has_delete_after_s(), rule.delete_after_s())) {
    stage.deleted_because = fmt::format("The lifecycle rule for {} keeps indices for {}.", rule.indices(),
                                        to_text(seconds{rule.delete_after_s()}));
  }
}

/// A writer with a wrong date, a backfill or a restore through the engine puts fresh data into an old name.
void spare_if_fresh(const Succession& all, IndexStage& stage, Time now) {
  if (stage.deleted_because.empty()) return;
  const model::LifecycleRule& rule = *stage.rule;
  const IndexInfo& index = *stage.index;
  Time changed_at = stage.use.changed_at;
  if (!all.is_in_rolling_series(index))
    changed_at = std::max(changed_at, from_us(index.origin_at_us != 0 ? index.origin_at_us : index.created_at_us));
  // The poll after a rollover finds the last ordinary writes.
  if (changed_at <= *stage.finished_at + kLastTimeZone) return;
  const std::uint32_t usual =
      rule.has_delete_after_s() ? std::min(rule.delete_after_s(), kUsuallySparedS) : kUsuallySparedS;
  const Time until = std::min(changed_at, now) + seconds{rule.has_spare_s() ? rule.spare_s() : usual};
  if (until <= now) return;
  stage.spared_until = until;
  stage.left_alone = "it has just arrived or was written to, and is deleted on " + to_rfc3339(until).substr(0, 10);
  stage.deletes_at = until;
  stage.deleted_because.clear();
}

bool is_engines_own(const IndexInfo& index) {
  return copy::is_system_name(index.data_stream.empty() ? index.name : index.data_stream);
}

/// A merge needs room for a second copy of its index, which must not cost another index its life.
bool has_inflated_sizes(const state::Cluster& cluster) {
  const auto merges = [](const state::PolicyRun& run) {
    return run.policy() == state::kLifecycleMerge && !run.finished();
  };
  const auto is_open = [](const state::ElasticsearchRequest& request) {
    return request.purpose() == state::kLifecycleMerge && !request.answered();
  };
  return std::ranges::any_of(cluster.policy_runs(), merges) || std::ranges::any_of(cluster.requests(), is_open);
}

void keep_total(const model::LifecycleRule& rule, std::vector<IndexStage>& stages) {
  std::uint64_t total = 0;
  std::vector<IndexStage*> finished;
  for (IndexStage& stage : stages) {
    if (stage.rule != &rule || !stage.left_alone.empty() || !stage.deleted_because.empty()) continue;
    if (stage.finished_at && stage.use.is_merging) return;
    total += stage.use.bytes;
    if (stage.finished_at) finished.push_back(&stage);
  }
  std::ranges::stable_sort(finished, {}, &IndexStage::finished_at);
  for (IndexStage* oldest : finished) {
    if (total <= bytes_of(rule.total_mib())) return;
    total -= oldest->use.bytes;
    oldest->deleted_because = fmt::format("The lifecycle rule for {} keeps {} MiB.", rule.indices(), rule.total_mib());
  }
}

}  // namespace

std::uint32_t nodes_in_tier(const state::Cluster& cluster, std::string_view tier) {
  std::uint32_t count = 0;
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    if (state::tier_of(group) == tier) count += group.count();
  }
  return count;
}

std::string why_lifecycle_rests(const state::Cluster& cluster) {
  if (!cluster.has_following()) return {};
  return "The rules rest while the cluster follows " + cluster.following().source() + ".";
}

Result<std::vector<IndexStage>> lifecycle_stages(const state::Cluster& cluster, const Observation& seen, Time now) {
  now = std::min(now, seen.engine_time);
  const auto& rules = cluster.spec().lifecycle().rules();
  NamesOrPatterns names;
  std::vector<IndexPatterns> patterns;
  for (const model::LifecycleRule& rule : rules) patterns.emplace_back(*names.Add() = rule.indices());
  if (auto costly = refuse_costly_patterns(names, seen)) return fail(ErrorCode::kResourceExhausted, std::move(*costly));
  const Succession all(seen);
  std::vector<IndexStage> stages;
  for (const IndexInfo& index : seen.indices) {
    if (is_engines_own(index)) continue;
    const auto selects = [&](const IndexPatterns& one) {
      const std::string_view alias = all.alias_of_series(index);
      return one.select(index) || one.match(all.name(index).stem) || (!alias.empty() && one.match(alias));
    };
    const auto first = std::ranges::find_if(patterns, selects);
    if (first == patterns.end()) continue;
    IndexStage& stage = stages.emplace_back(IndexStage{&index, &rules[static_cast<int>(first - patterns.begin())]});
    if (const auto next = std::find_if(first + 1, patterns.end(), selects); next != patterns.end())
      stage.overruled = &rules[static_cast<int>(next - patterns.begin())];
    if (const auto use = seen.uses.find(index.name); use != seen.uses.end()) stage.use = use->second;
    stage.left_alone = why_left_alone(cluster, stage, now);
    if (stage.left_alone.empty()) find_age(all, stage, now);
    if (stage.left_alone.empty()) find_steps(cluster, stage, now);
  }
  for (const model::LifecycleRule& rule : rules) {
    if (rule.has_total_mib() && !has_inflated_sizes(cluster)) keep_total(rule, stages);
  }
  // After the totals, so that no younger index goes in the place of one that is spared.
  for (IndexStage& stage : stages) spare_if_fresh(all, stage, now);
  return stages;
}

std::vector<const IndexInfo*> indices_without_rule(const Observation& seen, const std::vector<IndexStage>& stages) {
  std::vector<const IndexInfo*> others;
  auto stage = stages.begin();
  for (const IndexInfo& index : seen.indices) {
    if (stage != stages.end() && stage->index == &index) {
      ++stage;
    } else if (!is_engines_own(index)) {
      others.push_back(&index);
    }
  }
  return others;
}

}  // namespace esaas::reconcile
