#pragma once
// Copier: keeps the indices of one cluster equal to those of another, across engines, by their REST APIs alone.
// Blocking and thread-compatible. Every call may be repeated, also by a new Copier after a crash.

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "reconcilers/effects/copy/index_names.h"
#include "reconcilers/effects/elasticsearch/request_answer.h"

namespace esaas::copy {

/// One of the two clusters.
struct Side {
  std::string version;  ///< of the oldest node that runs (core/model/engine.h)
  /// Sends one request. Any status is an answer; an error ends the call that made the request.
  std::function<Result<es::RequestAnswer>(std::string method, std::string path, std::string body)> request;
};

struct Pass {
  std::uint64_t documents = 0;  ///< in the source
  std::uint64_t written = 0;
  std::uint64_t deleted = 0;
  std::vector<std::string> writable = {};  ///< copied indices of the source that have no write block, sorted
  std::vector<std::string> notes = {};     ///< what was left out or translated, as sentences; at most 20
};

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

  /// Afterwards `to` has every write that `from` acknowledged before the call, and nothing else.
  Result<Pass> pass(const Side& from, const Side& to);

 private:
  struct Memory;
  std::unique_ptr<Memory> memory_;
};

/// Returns when no write to these indices is in flight any more. Indices that are gone are skipped.
Result<void> block_writes(const Side& side, const std::vector<std::string>& indices);
Result<void> unblock_writes(const Side& side, const std::vector<std::string>& indices);

/// One sentence for each query that the clusters answer differently. Search terms and documents are never quoted.
Result<std::vector<std::string>> compare(const Side& from, const Side& to, const std::vector<Query>& queries);

/// Counts the writes that `former` took and `leader` never got, and keeps them in the leader's index kLostWrites.
/// `complete` names indices that were blocked during the last pass. `switch_id` tells one switch from another.
Result<std::uint64_t> rescue_lost_writes(const Side& former, const Side& leader,
                                         const std::vector<std::string>& complete, const std::string& switch_id);

}  // namespace esaas::copy
