#include "reconcilers/engines/rest/side_questions.h"

#include <algorithm>
#include <utility>

#include "core/base/text.h"
#include "reconcilers/engines/rest/index_uses.h"
#include "reconcilers/engines/rest/observation_parser.h"
#include "reconcilers/engines/rest/progress_parser.h"
#include "reconcilers/engines/rest/questions_parser.h"
#include "reconcilers/engines/rest/shard_moves.h"

namespace esaas::es {
namespace {

using reconcile::Observation;

bool has_state_management(const Observation& seen) {
  return std::ranges::binary_search(seen.indices, kStateManagementIndex, std::less<>(), &reconcile::IndexInfo::name);
}

std::vector<std::string> paths_of_uses(const std::string& version, const Observation& known) {
  std::vector<std::string> paths{index_stats_path(version), std::string(kWriteAliasesPath),
                                 std::string(kEngineTimePath)};
  if (has_state_management(known)) paths.push_back(managed_indices_path(version));
  return paths;
}

class SideAnswers {
 public:
  SideAnswers(const AnswerTo& answer_to, std::string_view cluster, Observation& seen)
      : answer_to_(answer_to), cluster_(cluster), seen_(seen) {}

  Result<void> add_nodes() {
    ESAAS_TRY(auto nodes, parse_node_infos(body(kNodesPath), cluster_));
    ESAAS_CHECK(parse_disks(body(kDisksPath), cluster_, nodes));
    seen_.node_infos = std::move(nodes);
    return {};
  }

  Result<void> add_stores() {
    ESAAS_TRY(seen_.stores, parse_stores(body(kStoresPath), cluster_));
    return {};
  }

  bool add_explanation() {
    seen_.allocation_explanation = parse_explanation(body(kExplainPath)).value_or("");
    return !body(kExplainPath).empty();
  }

  Result<void> add_recoveries() {
    ESAAS_TRY(seen_.recoveries, parse_recoveries(body(kRecoveriesPath)));
    ESAAS_TRY(seen_.shard_bytes, parse_shard_bytes(body(kShardBytesPath)));
    seen_.move_refusal = parse_move_refusal(body(kTrialMovePath));
    return {};
  }

  Result<void> add_snapshot_progress() {
    ESAAS_TRY(seen_.snapshot_progress, parse_snapshot_progress(body(kSnapshotStatusPath)));
    return {};
  }

  Result<void> add_restores() {
    ESAAS_TRY(seen_.restores, parse_restores(body(kRestoresPath)));
    return {};
  }

  void add_snapshots(const std::string& repository, const std::string& snapshot) {
    const RequestAnswer* given = answer(snapshots_path(repository, snapshot));
    if (given == nullptr || given->status == 429 || given->status > 500) return;  // busy, or without a master
    if (given->status == 404 && says_snapshot_is_missing(given->body)) {
      seen_.snapshots.push_back({repository, snapshot, "MISSING", reason_of_error(given->body)});
    } else if (auto listed = parse_snapshots(given->body, repository, !snapshot.empty())) {
      std::ranges::move(*listed, std::back_inserter(seen_.snapshots));
    } else {
      return seen_.unreadable_repositories.push_back(repository);
    }
    seen_.asked.snapshots.emplace_back(repository, snapshot);
  }

  Result<void> add_uses(const std::string& version) {
    const std::vector<std::string> paths = paths_of_uses(version, seen_);
    if (std::ranges::any_of(paths, [&](const std::string& path) { return answer_to_(path) == nullptr; })) return {};
    ESAAS_TRY(const auto stats, body_of(*answer_to_(paths.front())));
    ESAAS_TRY(IndexUses uses, parse_index_stats(stats));
    ESAAS_TRY(const auto aliases, body_of(*answer_to_(kWriteAliasesPath)));
    ESAAS_CHECK(add_write_aliases(aliases, uses));
    if (has_state_management(seen_)) {
      ESAAS_TRY(const RequestAnswer managed, Result<RequestAnswer>(*answer_to_(paths.back())));
      // The index outlives the plugin.
      if (!managed.body.contains("no handler found")) ESAAS_CHECK(add_managed_indices(managed.body, uses));
    }
    ESAAS_TRY(const auto time, body_of(*answer_to_(kEngineTimePath)));
    ESAAS_TRY(seen_.engine_time, parse_engine_time(time));
    seen_.uses = std::move(uses);
    seen_.asked.uses_in = version;
    return {};
  }

  void add_definition(const std::string& path) {
    constexpr std::size_t kDefinitionBytesMax = std::size_t{1} << 20;
    const RequestAnswer* given = answer(path);
    if (given == nullptr || (given->status != 200 && given->status != 404)) return;
    if (given->body.size() > kDefinitionBytesMax) return;
    seen_.definitions[path] = body(path);
    seen_.asked.definitions.push_back(path);
  }

 private:
  [[nodiscard]] const RequestAnswer* answer(std::string_view path) const {
    const Result<RequestAnswer>* result = answer_to_(path);
    return result != nullptr && *result ? &**result : nullptr;
  }
  /// Empty, which every parser refuses, unless the status is 200.
  [[nodiscard]] std::string_view body(std::string_view path) const {
    const RequestAnswer* given = answer(path);
    return given != nullptr && given->status == 200 ? given->body : std::string_view();
  }

  const AnswerTo& answer_to_;
  std::string_view cluster_;
  Observation& seen_;
};

}  // namespace

std::vector<SettingRequest> requests_for(const reconcile::Questions& questions, const Observation& known) {
  std::vector<SettingRequest> requests;
  const auto get_if = [&](bool is_asked, std::string_view path) {
    if (is_asked) requests.push_back({"GET", std::string(path), {}});
  };
  get_if(questions.nodes, kNodesPath);
  get_if(questions.nodes, kDisksPath);
  get_if(questions.stores, kStoresPath);
  get_if(questions.explain, kExplainPath);
  get_if(questions.recoveries, kRecoveriesPath);
  get_if(questions.recoveries, kShardBytesPath);
  get_if(questions.snapshot_progress, kSnapshotStatusPath);
  get_if(questions.restores, kRestoresPath);
  if (questions.move) requests.push_back({"POST", std::string(kTrialMovePath), moves_body({&*questions.move, 1})});
  if (!questions.uses_in.empty()) {
    for (const std::string& path : paths_of_uses(questions.uses_in, known)) get_if(true, path);
  }
  for (const std::string& path : questions.definitions) get_if(true, path);
  for (const auto& [repository, snapshot] : questions.snapshots) get_if(true, snapshots_path(repository, snapshot));
  return requests;
}

void add_answers(const reconcile::Questions& questions, const AnswerTo& answer_to, std::string_view cluster,
                 Observation& observation) {
  SideAnswers answers(answer_to, cluster, observation);
  reconcile::Questions& asked = observation.asked;
  asked.nodes = questions.nodes && answers.add_nodes();
  asked.stores = questions.stores && answers.add_stores();
  asked.explain = questions.explain && answers.add_explanation();
  asked.recoveries = questions.recoveries && answers.add_recoveries();
  asked.snapshot_progress = questions.snapshot_progress && answers.add_snapshot_progress();
  asked.restores = questions.restores && answers.add_restores();
  for (const auto& [repository, snapshot] : questions.snapshots) answers.add_snapshots(repository, snapshot);
  for (const std::string& path : questions.definitions) answers.add_definition(path);
  if (questions.uses_in.empty()) return;
  if (const auto added = answers.add_uses(questions.uses_in); !added)
    observation.why_no_uses = abridged(to_valid_utf8(added.error().detail), 300);
}

}  // namespace esaas::es
