// Finds what a former leader took after the last pass, by the receipts that the new leader kept as a follower.

#include "reconcilers/runtime/copy/lost_writes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>
#include <set>

#include "core/base/text.h"
#include "reconcilers/runtime/copy/copier.h"
#include "reconcilers/runtime/copy/definitions.h"
#include "reconcilers/runtime/copy/markers.h"
#include "reconcilers/runtime/copy/receipts.h"
#include "reconcilers/runtime/copy/refresh.h"

namespace esaas::copy {
namespace {

constexpr char kRescuedMarker[] = "rescued";
constexpr std::size_t kNamesMax = 10;

struct Rescue {
  const Side& former;
  const Place& receipts;
  const std::string& switch_id;
  const Index& index;
  const std::string& copy_name;
  const Index* on_leader;
  bool had_copy;  ///< at the switch; if not, the receipts are of a copy that was deleted before

  Result<std::vector<std::optional<Document>>> look_up_on_leader(const Documents& documents, bool with_source) const {
    if (on_leader == nullptr || object_at(on_leader->mappings).empty())
      return std::vector<std::optional<Document>>(documents.size());
    return look_up({receipts.side, copy_name, on_leader->sole_type()}, documents, with_source);
  }

  Result<void> keep(const Documents& lost, std::string_view operation) const {
    return keep_lost({receipts.side, switch_id}, index, lost, operation);
  }

  Result<void> keep_writes(const Documents& page) const {
    ESAAS_TRY(const auto suspects, had_copy ? without_receipt(receipts, copy_name, page) : page);
    // A pass may have ended between a document and its receipt, or the client wrote the document again.
    ESAAS_TRY(const auto found, look_up_on_leader(suspects, true));
    Documents lost;
    for (std::size_t i = 0; i < suspects.size(); ++i) {
      if (!found[i] || found[i]->content() != suspects[i].content()) lost.push_back(suspects[i]);
    }
    return keep(lost, "index");
  }

  Result<void> keep_deletes(const Documents& page) const {
    ESAAS_TRY(const auto kept, look_up({former, index.name}, page, false));
    Documents gone;
    for (std::size_t i = 0; i < page.size(); ++i) {
      if (!kept[i]) gone.push_back(page[i]);
    }
    ESAAS_TRY(const auto found, look_up_on_leader(gone, false));
    Documents lost;
    for (std::size_t i = 0; i < gone.size(); ++i) {
      if (found[i]) lost.push_back(gone[i]);
    }
    return keep(lost, "delete");
  }

  Result<void> find_writes() const {
    ESAAS_CHECK(refresh({former, index.name}));
    Result<void> scanned;
    // No size is remembered between calls, so pages that are too large have to shrink within this one.
    for (const std::int64_t size : {1000, 30, 1}) {
      scanned = scan({former, index.name}, {.page = size}, [&](Documents& page) { return keep_writes(page); });
      if (scanned) break;
      ESAAS_CHECK(count_documents({former, index.name}));
      ESAAS_CHECK(count_documents(receipts));
    }
    return scanned;
  }

  Result<void> find_deletes() const {
    return scan_receipts(receipts, copy_name, [&](Documents& page) { return keep_deletes(page); });
  }
};

std::unexpected<Error> lacks_shards(const std::vector<std::string>& indices) {
  const std::string more = indices.size() > kNamesMax ? fmt::format(" and {} more", indices.size() - kNamesMax) : "";
  return fail(ErrorCode::kUnavailable,
              fmt::format("not all primary shards of {}{} are started on the former source; the other indices are "
                          "rescued. If a node was given up, `esaas kept restore` brings its volume back. If a shard is "
                          "lost for good, delete its index there, with the writes that only it has",
                          fmt::join(indices | std::views::take(kNamesMax), ", "), more));
}

/// Tells the passes which indices of the former leader are copies that they may delete, and that the documents are
/// saved. If that cannot be written down, as on a full disk, the passes keep both instead.
void note_copies(const Side& former, const Activities& activity, const std::map<std::string, Checkpoint>& copies) {
  const auto receipts = open_receipts(former, activity);
  for (const auto& [name, checkpoint] : copies) {
    if (!receipts || !write_checkpoint(*receipts, name, checkpoint)) return;
  }
}

/// By the uuid of each index of the former leader, the name that its copy had.
Result<std::map<std::string, std::string>> names_of_copies(const Place& receipts, const Inventory& former) {
  std::map<std::string, std::string> names;
  for (const auto& [name, index] : former.indices) {
    // The leader's backing index of that name may be the copy of another one.
    names[index.uuid] = index.data_stream.empty() ? name : "/" + index.uuid;
  }
  if (former.streams.empty()) return names;
  ESAAS_TRY(const auto checkpoints, read_checkpoints(receipts));
  for (const auto& [name, checkpoint] : checkpoints) {
    const auto found = names.find(checkpoint.source_uuid);
    if (found != names.end() && found->second.starts_with('/')) found->second = name;
  }
  return names;
}

Result<void> rescue_all(const Side& former, const Side& leader, const std::string& switch_id) {
  Inventory old;
  Inventory current;
  ESAAS_CHECK(update_inventory(former, old));
  ESAAS_CHECK(update_inventory(leader, current));
  // It is about to follow the leader's, which is open, and may have writes that the leader lacks.
  for (const std::string& name : old.closed) {
    if (!current.indices.contains(name)) continue;
    ESAAS_CHECK(ask(former, "POST", path_of(name, "/_open")));
    ESAAS_CHECK(ask(former, "GET", "/_cluster/health" + path_of(name, "?wait_for_status=yellow&timeout=20s")));
  }
  ESAAS_CHECK(update_inventory(former, old));
  ESAAS_TRY(const Place receipts, open_receipts(leader));
  ESAAS_TRY(const auto at_switch, read_marker(leader, kLeadsMarker));
  ESAAS_TRY(auto activity, read_activity(former, old));
  ESAAS_TRY(const auto copy_names, names_of_copies(receipts, old));
  std::map<std::string, Checkpoint> copies;
  std::vector<std::string> red;
  for (const auto& [name, index] : old.indices) {
    // Documents that cannot be read whole stay in their index, which the former leader then keeps.
    if (index.is_system() || !check_copyable(index, former.version)) continue;
    if (!activity[name].has_all_primaries(index)) {
      red.push_back(name);
      continue;
    }
    const std::string& copy_name = copy_names.at(index.uuid);
    ESAAS_TRY(Checkpoint copied, read_checkpoint(receipts, copy_name));
    const bool had_copy = at_switch.contains(digest_of(copied.target_uuid)) || at_switch.contains(digest_of(copy_name));
    const bool was_copied = had_copy && copied.source_uuid == index.uuid && copied.operations >= 0;
    Checkpoint& noted = copies[name] = was_copied ? Checkpoint{copied.target_uuid, copied.source_uuid} : Checkpoint();
    ESAAS_TRY(noted.saved_stamp, stamp_of(former, index));
    // An earlier attempt has read it, and nobody has written to it since. Records are counted by their `switch_id`,
    // which is another after an undelete.
    const std::string done = switch_id + " " + noted.saved_stamp;
    if (!noted.saved_stamp.empty() && copied.saved_stamp == done) continue;
    const auto found = current.indices.find(copy_name);
    const Index* on_leader = found == current.indices.end() ? nullptr : &found->second;
    const Rescue rescue{former, receipts, switch_id, index, copy_name, on_leader, had_copy};
    ESAAS_CHECK(rescue.find_writes());
    // An index that was lost as a whole, with a disk, tells nothing of what clients deleted.
    if (had_copy && copied.source_uuid == index.uuid) ESAAS_CHECK(rescue.find_deletes());
    copied.saved_stamp = done;
    ESAAS_CHECK(write_checkpoint(receipts, copy_name, copied));
  }
  if (!red.empty()) return lacks_shards(red);
  // Checkpoints from an earlier time as a follower would pass its indices off as copies.
  ESAAS_CHECK(ask_if_there(former, "DELETE", path_of(kReceipts)));
  note_copies(former, activity, copies);
  return {};
}

}  // namespace

/// The source is a string, so no mapping can reject it.
Result<void> keep_lost(const Vault& vault, const Index& index, const Documents& lost, std::string_view operation) {
  // Records of an earlier occasion stay as they are. One that a person has deleted is no loss.
  const bool are_records = index.name == vault.index;
  if (lost.empty() || (are_records && operation == "delete")) return {};
  Documents records;
  for (const Document& document : lost) {
    if (are_records) {
      records.push_back({.id = document.id, .source = document.source});
      continue;
    }
    Object record{{"switch", vault.occasion}, {"operation", operation}, {"index", index.name}, {"id", document.id}};
    if (!index.data_stream.empty()) record["data_stream"] = index.data_stream;
    if (!document.type.empty()) record["type"] = document.type;
    if (!document.routing.empty()) record["routing"] = document.routing;
    if (!document.source.empty()) record["source"] = to_valid_utf8(document.source);
    records.push_back(
        {.id = digest_of(vault.occasion + "/" + index.name + "/" + document.key()), .source = serialize(record)});
  }
  ESAAS_TRY(const Place place, own_index(vault.side, vault.index, {.keyword = "switch"}));
  return write_documents(place, records);
}

Result<void> mark_as_leader(const Side& leader, const std::string& switch_id) {
  ESAAS_TRY(const auto marked, read_marker(leader, kLeadsMarker));
  if (marked.contains(digest_of(switch_id))) return {};
  // What it lacks later, its clients have deleted. What it lacks now is only on the former leader.
  Inventory inventory;
  ESAAS_CHECK(update_inventory(leader, inventory));
  std::set<std::string> words{digest_of(switch_id)};
  for (const auto& [name, index] : inventory.indices) words.insert(digest_of(index.uuid));
  for (const std::string& name : inventory.closed) words.insert(digest_of(name));
  return write_marker(leader, kLeadsMarker, words);
}

Result<std::uint64_t> rescue_lost_writes(const Side& former, const Side& leader, const std::string& switch_id) {
  ESAAS_TRY(auto rescued, read_marker(leader, kRescuedMarker));
  if (rescued.insert(digest_of(switch_id)).second) {
    ESAAS_CHECK(mark_as_leader(leader, switch_id));
    // A request that a proxy sent before it moved may be waiting for the shard whose loss caused the switch.
    ESAAS_CHECK(await_running_writes(former));
    ESAAS_CHECK(rescue_all(former, leader, switch_id));
    ESAAS_CHECK(write_marker(former, kLeadsMarker, {}));
    ESAAS_CHECK(write_marker(leader, kRescuedMarker, rescued));
  }
  // They are out of date from now on, and engines without hidden indices show them in searches.
  ESAAS_CHECK(ask_if_there(leader, "DELETE", path_of(kReceipts)));
  const Place lost{leader, kLostWrites};
  const auto refreshed = refresh(lost);
  if (failed_with(refreshed, ErrorCode::kNotFound)) return 0;
  ESAAS_CHECK(refreshed);
  return count_documents(lost, Object{{"term", Object{{"switch", switch_id}}}});
}

}  // namespace esaas::copy
