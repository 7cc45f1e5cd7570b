#pragma once
// Copier: keeps the indices of one cluster equal to those of another, across engines, by their REST APIs alone.
// Blocking and thread-compatible. Every call may be repeated, also by a new Copier after a crash.

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/gate/gate.h"
#include "reconcilers/engines/copy/index_names.h"
#include "reconcilers/engines/rest/request_answer.h"
#include "reconcilers/plan/copy_meter.h"

namespace esaas::copy {

class Guard;

/// One of the two clusters.
struct Side {
  std::string version;  ///< of the oldest node that runs (core/model/engine.h)
  /// Sends one request. Any status is an answer; an error ends the call that made the request. Thread-safe, if
  /// Terms::shards_at_once is above 1.
  std::function<Result<es::RequestAnswer>(std::string method, std::string path, std::string body)> request;
};

struct Pass {
  std::uint64_t documents = 0;  ///< in the source
  std::uint64_t written = 0;
  std::uint64_t deleted = 0;
  std::vector<std::string> writable = {};   ///< copied indices of the source that have no write block, sorted
  std::vector<std::string> notes = {};      ///< what was left out or translated, as sentences; at most 20
  std::vector<std::string> obstacles = {};  ///< what was left out and would change answers or break writes
  std::vector<Error> troubles = {};         ///< one for each index that was not copied
  bool is_complete = true;                  ///< no trouble is of an index that takes writes
  std::vector<model::Kept> to_keep = {};    ///< indices of the target that are in the way, and never were copies
  std::vector<std::string> kept_gone = {};  ///< uuids of `Terms::kept` that the target no longer has
};

struct Drop {
  std::string index;
  std::string uuid;
  std::string why;
};

/// What a pass goes by besides the two clusters.
struct Terms {
  /// Asked before each index of the target is deleted.
  std::function<Result<gate::Permit>(const Drop&)> permit_drop;
  std::vector<model::Kept> kept = {};   ///< left alone, or deleted if they are purged
  std::vector<std::string> tiers = {};  ///< that the target has nodes of
  std::optional<Time> began_at = {};    ///< written down in the target now and then, when the pass is complete
  bool has_users = false;               ///< both clusters have security on
  bool checks_users = false;            ///< in this pass, and not only every few seconds
  bool has_receipts = false;            ///< whatever the target has of the source, a pass has put there
  bool is_source_foreign = false;       ///< nothing is written to it, and its write blocks are not copied
  std::size_t shards_at_once = 1;       ///< with 1, every request is made on the caller's thread
  Meter* meter = nullptr;
};

/// How the target differs from the source after a pass, as sentences.
struct Parity {
  std::set<std::string> obstacles = {};  ///< these lose documents, change answers or break writes
  std::set<std::string> notes = {};
};

/// For each backing index of a data stream, the name of its copy. Any other index has the same name on both sides.
using Pairs = std::map<std::string, std::string>;

/// A search that a client sent.
struct Query {
  std::string path;
  std::string body;
};

/// Errors: kInvalidArgument when a person has to act (the detail says how); any other may pass by itself.
class Copier {
 public:
  Copier();
  ~Copier();

  /// Afterwards `to` has every write that `from` acknowledged before the call, and nothing else but what is kept.
  /// Trouble with one index does not stop the others.
  Result<Pass> pass(const Side& from, const Side& to, const Terms& terms);
  /// After a pass: carries over cluster settings, and compares definitions and the answers to generated queries. Those
  /// run once for each distinct mapping, until `forget_comparisons`.
  Result<Parity> compare_contents(const Side& from, const Side& to);
  /// The next pass also restores templates and pipelines that the target has lost.
  void forget_comparisons();
  /// Costs one small request while the cluster state stays the same.
  Result<std::string> cluster_uuid(const Side& side);
  /// After a pass: one sentence for each query that the clusters answer differently. Search terms and documents are
  /// never quoted.
  Result<std::vector<std::string>> compare(const Side& from, const Side& to, const std::vector<Query>& queries) const;
  /// Costs time, never correctness.
  void forget();
  /// Of the follower, while it is a former source.
  Guard& guard();

 private:
  struct Memory;
  std::unique_ptr<Memory> memory_;
};

/// The newest `Terms::began_at` that the follower has written down.
Result<std::optional<Time>> read_complete_at(const Side& follower);

/// Copies the documents of a follower's kept index that the leader lacks. From then on it counts as a copy.
Result<void> restore_index(const Side& follower, const Side& leader, const std::string& name);

/// Returns when the writes have ended that were under way at the call. After about 10 s it fails with the rule
/// kWritesHaveEnded, and the caller tries again.
Result<void> await_running_writes(const Side& side);
/// Returns when no write to these indices is in flight any more. Indices that are gone are skipped.
Result<void> block_writes(const Side& side, const std::vector<std::string>& indices);
Result<void> unblock_writes(const Side& side, const std::vector<std::string>& indices);

/// From now on no pass writes to it, until its own writes have been rescued.
Result<void> mark_as_leader(const Side& leader, const std::string& switch_id);

/// Counts the writes that `former` took and `leader` never got, and keeps them in the leader's index kLostWrites.
/// It reads every index, also after a last pass, which may have left one out. `switch_id` tells one switch from
/// another.
Result<std::uint64_t> rescue_lost_writes(const Side& former, const Side& leader, const std::string& switch_id);

}  // namespace esaas::copy
