// The restore of a snapshot. Elasticsearch answers at once and works on; whether it came true is then looked at.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <map>
#include <set>

#include "core/base/text.h"
#include "core/events/event.pb.h"
#include "core/model/capabilities.h"
#include "core/state/contents.h"
#include "reconcilers/engines/copy/index_names.h"
#include "reconcilers/engines/rest/errors.h"
#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/plan/requests/index_patterns.h"
#include "reconcilers/plan/requests/index_replicas.h"
#include "reconcilers/plan/requests/restored_names.h"
#include "reconcilers/plan/steps/side_operation.h"
#include "reconcilers/plan/steps/snapshots.h"

namespace esaas::reconcile {
namespace {

/// The open indices of this cluster that Elasticsearch and its programs keep for themselves. Who restores everything
/// does not mean them, and one of them makes Elasticsearch refuse the rest. A data stream is left out by its own name.
std::vector<std::string> open_system_indices(const Observation& seen) {
  std::vector<std::string> names;
  for (const IndexInfo& index : seen.indices) {
    if (!index.data_stream.empty() && copy::is_system_name(index.data_stream)) {
      if (std::ranges::count(names, index.data_stream) == 0) names.push_back(index.data_stream);
      names.push_back(index.name);
    } else if (index.open && copy::is_system_name(index.name) && !index.name.starts_with(".ds-")) {
      names.push_back(index.name);
    }
  }
  return names;
}

std::string joined(const std::vector<std::string>& names) { return fmt::format("{}", fmt::join(names, ", ")); }

constexpr std::string_view kRestore = "restore_snapshot";
constexpr std::string_view kWithoutAliases = "restore_without_aliases";
/// Between a restored snapshot and what is left out of it, as the request's subject.
constexpr std::string_view kWithout = " without ";
/// The subject and the body both name what is left out, and are logged.
constexpr std::size_t kSubjectBytesMax = 256U << 10U;

/// They hold the users of the cluster that took the snapshot, and a new cluster may not have made its own yet.
constexpr auto kSecurityIndices =
    std::to_array<std::string_view>({".opendistro_security", ".security-6", ".security-7"});

bool is_everything(const model::RestoreSnapshot& wanted) {
  return wanted.indices().empty() || std::ranges::count(wanted.indices(), kAllIndices) > 0;
}

/// Everything is named "*": asked for nothing, OpenSearch restores only the data streams of a snapshot that has some.
std::vector<std::string> indices_to_ask_for(const model::RestoreSnapshot& wanted) {
  std::vector<std::string> indices{"*"};
  if (!is_everything(wanted)) indices.assign(wanted.indices().begin(), wanted.indices().end());
  const IndexPatterns patterns(wanted.indices());
  for (const std::string_view index : kSecurityIndices) {
    if (patterns.match(index)) indices.push_back(fmt::format("-{}*", index));
  }
  return indices;
}

std::string restore_body(const model::RestoreSnapshot& wanted, const std::vector<std::string>& indices,
                         std::string_view version) {
  boost::json::value body = boost::json::parse(es::snapshot_body(indices, wanted.global_state()));
  if (wanted.has_prefix()) {
    // With its aliases, each document would be found twice.
    body.get_object().insert(
        {{"rename_pattern", "(.+)"}, {"rename_replacement", wanted.prefix() + "$1"}, {"include_aliases", false}});
  }
  if (wanted.has_features() || (wanted.global_state() && can::kFeatureStates.contains(version))) {
    const std::vector<std::string_view> features =
        split(wanted.has_features() ? std::string_view(wanted.features()) : "none", ',');
    body.get_object()["feature_states"] = boost::json::array(features.begin(), features.end());
  }
  return boost::json::serialize(body);
}

/// The restore that was asked for already, or the one to ask for.
WantedRequest restore_request(const SideOperation& operation, const model::RestoreSnapshot& wanted) {
  const std::string name = subject_of(wanted.repository(), wanted.snapshot());
  const std::string& version = operation.view().cluster().spec().version();
  WantedRequest request{
      .purpose = std::string(kRestore),
      .subject = name,
      .method = "POST",
      .path = snapshot_path(wanted.repository(), wanted.snapshot()) + "/_restore?wait_for_completion=false",
      .body = restore_body(wanted, indices_to_ask_for(wanted), version)};
  for (const state::ElasticsearchRequest& asked : operation.view().cluster().requests()) {
    if (asked.operation() != operation.record().id() || asked.purpose() != kRestore) continue;
    request.subject = asked.subject();
    return request;
  }
  const std::vector<std::string> kept =
      is_everything(wanted) ? open_system_indices(*operation.view().fresh()) : std::vector<std::string>{};
  if (kept.empty()) return request;
  std::vector<std::string> indices = indices_to_ask_for(wanted);
  for (const std::string& index : kept) indices.push_back("-" + index);
  request.subject += std::string(kWithout) + joined(kept);
  // The snapshot need not have them.
  request.body = R"({"ignore_unavailable":true,)" + restore_body(wanted, indices, version).substr(1);
  return request;
}

/// As a sentence to be added.
std::string told_of_kept(std::string_view subject) {
  const auto begin = subject.find(kWithout);
  if (begin == std::string_view::npos) return {};
  return fmt::format(" Not restored, because they are open here: {}.", subject.substr(begin + kWithout.size()));
}

struct Primaries {
  std::size_t started = 0;
  std::size_t total = 0;
  std::size_t starting = 0;
  std::set<std::string> unassigned;  ///< the names of their indices
};

/// The names that the snapshot's indices would have here. None: the engine has not listed them.
std::set<std::string, std::less<>> restorable_names(const Observation& seen, const model::RestoreSnapshot& wanted) {
  std::set<std::string, std::less<>> names;
  if (const SnapshotInfo* snapshot = find_snapshot(seen, wanted.repository(), wanted.snapshot())) {
    for (const std::string& index : snapshot->indices) names.insert(restored_name(wanted, index));
  }
  return names;
}

Primaries primaries_of(const Observation& seen, const model::RestoreSnapshot& wanted) {
  Primaries primaries;
  const IndexPatterns patterns(restored_patterns(wanted));
  const auto restorable = restorable_names(seen, wanted);
  std::map<std::string_view, bool> is_restored;
  for (const IndexInfo& index : seen.indices) {
    if (index.name.starts_with(".ds-")) is_restored.emplace(index.name, patterns.select(index));
  }
  for (const ShardCopy& copy : seen.shards) {
    if (!copy.primary || (!restorable.empty() && !restorable.contains(copy.index))) continue;
    const auto [index, is_new] = is_restored.try_emplace(copy.index);
    if (is_new) index->second = patterns.match(copy.index);
    if (!index->second) continue;
    ++primaries.total;
    if (copy.state == ShardState::kStarted || copy.state == ShardState::kRelocating) ++primaries.started;
    if (copy.state == ShardState::kInitializing) ++primaries.starting;
    if (copy.state == ShardState::kUnassigned) primaries.unassigned.insert(copy.index);
  }
  return primaries;
}

/// The limit on patterns goes by the cluster's indices, and a snapshot may have far more.
constexpr std::ptrdiff_t kPatternsOnSnapshotMax = 8;

/// Of the snapshot's indices that were asked for. The engine's own may be left out on purpose.
std::vector<std::string> missing_indices(const Observation& seen, const model::RestoreSnapshot& wanted) {
  const SnapshotInfo* snapshot = find_snapshot(seen, wanted.repository(), wanted.snapshot());
  if (snapshot == nullptr || std::ranges::count_if(wanted.indices(), has_wildcard) > kPatternsOnSnapshotMax) return {};
  const IndexPatterns patterns(wanted.indices());
  std::vector<std::string> missing;
  for (const std::string& name : snapshot->indices) {
    if (!std::ranges::binary_search(seen.indices, restored_name(wanted, name), {}, &IndexInfo::name) &&
        !copy::is_system_name(name) && patterns.match(name))
      missing.push_back(name);
  }
  return missing;
}

/// A snapshot keeps the write block of its time, also that of a switch.
std::string told_of_blocked(const Observation& seen, const model::RestoreSnapshot& wanted) {
  const IndexPatterns patterns(restored_patterns(wanted));
  const auto is_blocked = [&](const IndexInfo& index) { return index.blocks_writes && patterns.match(index.name); };
  const auto first = std::ranges::find_if(seen.indices, is_blocked);
  if (first == seen.indices.end()) return {};
  const auto others = std::ranges::count_if(seen.indices, is_blocked) - 1;
  return fmt::format(" Writes to {}{} are blocked: set index.blocks.write to false to allow them.", first->name,
                     others == 0 ? "" : fmt::format(" and {} more", others));
}

/// Elasticsearch forgets a restore when all masters restart, and gives up on a shard that fails. Both look like a wait
/// for room, so a person decides. A pattern may also match an index that is red for another reason, and a node that is
/// away may have shards that were restored and written to since.
std::string why_restore_waits(const View& view, const Primaries& primaries, const std::string& operation) {
  const bool is_whole = std::ranges::all_of(
      view.cluster().nodes(), [&](const state::Node& node) { return !view.holds_data(node) || view.is_listed(node); });
  // The master assigns the shards a moment after it has created them.
  const bool has_just_begun = view.now() < from_us(view.cluster().health_since_at_us()) + kAnswerIsLate;
  if (primaries.starting > 0 || !is_whole || has_just_begun) return "Not every primary shard is restored yet.";
  return fmt::format(
      "No node is restoring the missing primary shards of {}. If a restart or a failure ended the restore: esaas "
      "operation cancel {}, delete those of these indices that the snapshot has, and restore again.",
      listed({primaries.unassigned.begin(), primaries.unassigned.end()}), operation);
}

/// The lifecycle would delete an old index again as soon as it is restored.
void spare_restored(SideOperation& operation, const Observation& seen, const model::RestoreSnapshot& wanted) {
  constexpr Duration kSparedFor = std::chrono::days{7};
  constexpr int kNamesMax = 1'000;
  const state::Cluster& cluster = operation.view().cluster();
  if (!cluster.spec().has_lifecycle()) return;
  const auto restorable = restorable_names(seen, wanted);
  const Time until = from_us(operation.record().started_at_us()) + kSparedFor;
  const IndexPatterns patterns(restored_patterns(wanted));
  event::Event event;
  event::IndicesSpared& spared = *event.mutable_indices_spared();
  for (const IndexInfo& index : seen.indices) {
    if (!patterns.select(index) || (!restorable.empty() && !restorable.contains(index.name))) continue;
    if (state::spared_until(cluster, index.name) < until) spared.add_indices(index.name);
  }
  if (spared.indices().empty()) return;
  if (spared.indices_size() + cluster.lifecycle_memory().spared_size() > kNamesMax) {
    spared.clear_indices();
    spared.add_indices("*");
  }
  spared.set_until_at_us(to_us(until));
  operation.note(action::kSpareIndices, std::move(event));
}

/// The engine's recoveries show that it has carried out the request.
bool has_begun(const Observation& seen, const model::RestoreSnapshot& wanted, const state::ElasticsearchRequest& sent) {
  constexpr Duration kClockSkew = std::chrono::seconds{1};
  const std::string name = subject_of(wanted.repository(), wanted.snapshot());
  const IndexPatterns patterns(restored_patterns(wanted));
  return std::ranges::any_of(seen.restores, [&](const RestoredShard& shard) {
    if (shard.snapshot != name || from_us(shard.began_at_us) + kClockSkew < from_us(sent.intended_at_us()))
      return false;
    const auto index = std::ranges::lower_bound(seen.indices, shard.index, {}, &IndexInfo::name);
    return index != seen.indices.end() && index->name == shard.index && patterns.select(*index);
  });
}

bool may_have_been_repeated(const state::ElasticsearchRequest& sent) {
  return from_us(sent.answered_at_us()) >= from_us(sent.intended_at_us()) + kRequestLasts;
}

/// A second restore fails on the indices that the first one opened. So a request without an answer stays unknown until
/// the cluster shows it, or the master must have dropped it. Only then is it sent again.
RequestAnswered ask_once(SideOperation& operation, const model::RestoreSnapshot& wanted, WantedRequest request) {
  const View& view = operation.view();
  const state::ElasticsearchRequest* sent = operation.find(request.purpose, request.subject);
  if (sent == nullptr || sent->accepted() || (sent->answered() && !may_have_been_repeated(*sent)))
    return operation.ask(std::move(request));
  const Observation* seen = operation.seen_after(std::max(sent->intended_at_us(), sent->answered_at_us()));
  const bool has_looked = seen != nullptr && seen->asked.restores;
  if (has_looked && has_begun(*seen, wanted, *sent)) {
    event::Event event;
    event::ElasticsearchRequestAnswered& payload = *event.mutable_elasticsearch_request_answered();
    payload.set_request_seq(sent->seq());
    payload.set_purpose(sent->purpose());
    payload.set_accepted(true);
    payload.set_why("The cluster shows the restore.");
    operation.note(action::kNoteRestore, std::move(event));
    return {};
  }
  const Time dropped_at = std::max(from_us(sent->intended_at_us()), view.input().started_at) + kRequestLasts;
  if (has_looked && (sent->answered() || seen->observed_at >= dropped_at)) return operation.ask(std::move(request));
  operation.check_at(view.now() + view.settings().poll_interval);
  if (view.now() >= from_us(sent->intended_at_us()) + kAnswerIsLate)
    operation.hold(rule::kElasticsearchDoesNotAnswer,
                   "It is not known yet whether Elasticsearch has begun the restore.");
  return {};
}

/// A restore may be asked for together with its cluster and its repository. True: it is held.
bool waits_for_its_grounds(SideOperation& operation, const std::string& repository) {
  const View& view = operation.view();
  if (!view.cluster().bootstrapped() && !view.cluster().active_operation().empty()) {
    operation.hold(rule::kSideOperationWaitsForAnother,
                   "The restore begins when all nodes of the new cluster have joined.");
    return true;
  }
  const auto registers = [&](const state::Operation* other) {
    return other->request().register_repository().repository() == repository &&
           other->requested_seq() < operation.record().requested_seq();
  };
  if (std::ranges::none_of(view.input().side_operations, registers)) return false;
  operation.hold(rule::kSideOperationWaitsForAnother,
                 "The restore begins when repository " + repository + " is registered.");
  return true;
}

}  // namespace

void reconcile_restore(SideOperation& operation) {
  const model::RestoreSnapshot& wanted = operation.request().restore_snapshot();
  const std::string name = subject_of(wanted.repository(), wanted.snapshot());
  WantedRequest request = restore_request(operation, wanted);
  const auto costly = refuse_costly_patterns(wanted.indices(), operation.view(), operation.record());
  if (operation.find(kRestore, request.subject) == nullptr) {
    if (waits_for_its_grounds(operation, wanted.repository())) return;
    if (costly) return operation.fail(*costly);
    if (request.subject.size() > kSubjectBytesMax) {
      return operation.fail(
          "Too many open indices begin with a dot to leave them all out: name the indices to restore.");
    }
  }
  const bool is_superseded = operation.find(kWithoutAliases, request.subject) != nullptr;
  RequestAnswered answer = is_superseded ? operation.ask(request) : ask_once(operation, wanted, request);
  // The index took the writes of an alias that has rolled over since.
  const bool drops_aliases = es::kind_of_error(answer.why) == es::ErrorKind::kTwoWriteIndices;
  if (drops_aliases) {
    request.purpose = kWithoutAliases;
    request.body = R"({"include_aliases":false,)" + request.body.substr(1);
    answer = ask_once(operation, wanted, std::move(request));
  }
  if (answer.progress == RequestProgress::kWaits) return;
  if (answer.progress == RequestProgress::kRefused) {
    // A shard that has moved since no longer shows where it came from.
    const bool is_doubtful = may_have_been_repeated(*answer.request);
    return operation.fail(
        std::string(answer.why) +
        (is_doubtful ? " The request was sent more than once: an earlier one may have been accepted." : ""));
  }
  const Observation* seen = operation.seen_after(answer.request->answered_at_us());
  if (seen == nullptr) return;
  if (costly) return operation.fail("Elasticsearch is restoring " + name + ", which cannot be followed. " + *costly);
  spare_restored(operation, *seen, wanted);
  const Primaries primaries = primaries_of(*seen, wanted);
  operation.step("restore", primaries.started, primaries.total);
  if (primaries.total == 0 && !wanted.indices().empty()) {
    return operation.fail("Nothing is restored: " + name + " has none of these indices.");
  }
  if (primaries.started == primaries.total) {
    if (const auto missing = missing_indices(*seen, wanted); !missing.empty())
      return operation.fail(fmt::format("{} is restored only in part: the cluster lacks {}.", name, listed(missing)));
    return operation.succeed(fmt::format(
        "{} is restored: {} primary {} started.{}{}{}", name, primaries.total,
        primaries.total == 1 ? "shard is" : "shards are", told_of_kept(answer.request->subject()),
        told_of_blocked(*seen, wanted),
        drops_aliases ? " Aliases are not restored, because another index takes the writes of one now." : ""));
  }
  std::vector<model::Figure> basis{figure("primaries", primaries.total), figure("started", primaries.started)};
  if (!seen->allocation_explanation.empty()) basis.push_back(figure("explanation", seen->allocation_explanation));
  operation.hold(rule::kSideOperationWaitsForShards,
                 why_restore_waits(operation.view(), primaries, operation.record().id()), std::move(basis));
}

}  // namespace esaas::reconcile
