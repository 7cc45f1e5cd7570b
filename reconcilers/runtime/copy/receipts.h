#pragma once
// The follower's record of what it got: a receipt for each document and a checkpoint for each index. After a failover
// it tells lost writes from documents that the new leader has changed since, also without sequence numbers. `index` is
// always the name on the follower.

#include <functional>
#include <map>
#include <optional>
#include <string>

#include "reconcilers/engines/copy/index_names.h"
#include "reconcilers/runtime/copy/documents.h"

namespace esaas::copy {

/// If the index has to be created, it is sized for the documents of `expected`.
Result<Place> open_receipts(const Side& side, const Activities& expected = {});
Document receipt_for(const std::string& index, const Document& document);
/// Those of the documents whose current content has no receipt.
Result<Documents> without_receipt(const Place& receipts, const std::string& index, const Documents& documents);
Result<void> write_receipts(const Place& receipts, const std::string& index, const Documents& documents);
/// The same for documents that are new on the follower, which share sheets if there are many.
Result<void> write_new_receipts(const Place& receipts, const std::string& index, const Documents& documents);
Result<void> delete_receipts(const Place& receipts, const std::string& index, const Documents& documents);
/// Visits the addresses of the documents that have a receipt.
Result<void> scan_receipts(const Place& receipts, const std::string& index,
                           const std::function<Result<void>(Documents&)>& visit);
Result<void> forget_receipts(const Place& receipts, const std::string& index);
/// Deletes an index of the follower with its receipts.
Result<void> drop_index(const gate::Permit& permit, const Place& receipts, const Index& index);

/// The state of a shard's SequenceMap. The numbers are stored.
enum class MapState : std::uint8_t {
  kNone = 0,
  kComplete = 1,
  kImpossible = 2,  ///< the shard has documents without a sequence number
};

/// The reading of a shard up to which it is copied.
struct Copied : Activity {
  MapState map = MapState::kNone;
  /// Every write that the pass saw has reached all in-sync copies, so a new primary cannot take one back.
  bool is_settled = false;
};
using CopiedShards = std::map<std::string, Copied>;

struct Checkpoint {
  std::string source_uuid;
  std::string target_uuid;
  std::int64_t operations = -1;  ///< how many of the source's are surely copied; -1 before the first whole pass
  bool is_final = false;         ///< the source's index was closed just after that
  /// `stamp_of` the follower's index when its documents were last saved on the leader, while they lack receipts. The
  /// new leader has it too, until the rescue is over.
  std::string saved_stamp = {};

  // From these a new Copier goes on.
  CopiedShards shards = {};             ///< of the source, as far as they are copied
  std::int64_t target_operations = -1;  ///< how many of the follower's index the copier knew of
  std::uint64_t documents = 0;
  bool is_filling = false;  ///< the first copy is under way
};
Result<Checkpoint> read_checkpoint(const Place& receipts, const std::string& index);
/// By index. Only those that were written since data streams can be copied.
Result<std::map<std::string, Checkpoint>> read_checkpoints(const Place& receipts);
Result<void> write_checkpoint(const Place& receipts, const std::string& index, const Checkpoint& checkpoint);

/// Changes with every write to the index. Empty while one is under way.
Result<std::string> stamp_of(const Side& side, const Index& index);
/// Gives each document of the follower's index a receipt, unless the index was written to since `saved_stamp`. Then its
/// documents cannot be told from those of clients, and all count as theirs. `source_type` is that of the receipts.
Result<void> adopt_documents(const Place& receipts, const Index& index, const std::string& saved_stamp,
                             const std::optional<std::string>& source_type, std::int64_t page);

/// See read_complete_at.
Result<void> write_complete_at(const Place& receipts, Time moment);

}  // namespace esaas::copy
