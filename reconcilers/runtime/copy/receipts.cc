#include "reconcilers/runtime/copy/receipts.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/model/capabilities.h"
#include "reconcilers/runtime/copy/definitions.h"
#include "reconcilers/runtime/copy/refresh.h"
#include "reconcilers/runtime/copy/sequence_map.h"
#include "reconcilers/runtime/copy/sheets.h"
#include "reconcilers/runtime/copy/streams.h"

namespace esaas::copy {
namespace {

constexpr char kCompleteAt[] = "complete";
/// In the place of an index's name, which has no slash.
constexpr char kOfCheckpoints[] = "/checkpoints";
constexpr std::string_view kCheckpointPrefix = "index:";
/// A shard holds 2.1 billion documents, so the source can grow twentyfold even if each gets a receipt of its own.
constexpr std::int64_t kDocumentsPerShard = 100'000'000;
constexpr std::int64_t kShardsMax = 1024;
constexpr std::size_t kSheetLinesMin = 16;

Documents receipts_for(const std::string& index, const Documents& documents) {
  Documents receipts;
  for (const Document& document : documents) receipts.push_back(receipt_for(index, document));
  return receipts;
}

Document checkpoint_address(const std::string& index) { return {.id = std::string(kCheckpointPrefix) + index}; }

Result<Checkpoint> checkpoint_from(const Document& document) {
  ESAAS_TRY(const Json json, parse_json(document.source));
  Checkpoint checkpoint{.source_uuid = text_at(json, {"copy_source"}),
                        .target_uuid = text_at(json, {"copy_target"}),
                        .operations = number_at(json, {"copy_operations"}, -1),
                        .is_final = is_true(json, {"copy_final"}),
                        .saved_stamp = text_at(json, {"copy_saved"}),
                        .target_operations = number_at(json, {"copy_target_operations"}, -1),
                        .documents = static_cast<std::uint64_t>(number_at(json, {"copy_documents"})),
                        .is_filling = is_true(json, {"copy_filling"})};
  for (const Json& one : array_at(json, {"copy_shards"})) {
    checkpoint.shards[text_at(one, {"number"})] = {
        {text_at(one, {"node"}), text_at(one, {"history"}), number_at(one, {"operations"}), number_at(one, {"deletes"}),
         number_at(one, {"checkpoint"})},
        static_cast<MapState>(number_at(one, {"map"})),
        is_true(one, {"settled"})};
  }
  return checkpoint;
}

/// Visits the stored documents, whether receipts or sheets.
Result<void> scan_stored(const Place& receipts, const std::string& index, bool with_source,
                         const std::function<Result<void>(Documents&)>& visit) {
  constexpr std::int64_t kPage = 250;  // a stored document may have 128 long ids
  ESAAS_CHECK(refresh(receipts));
  const Object query{{"term", Object{{"copy_index", index}}}};
  return scan(receipts, {.query = query, .with_source = with_source, .page = with_source ? kPage : kPageMax}, visit);
}

}  // namespace

Result<Place> open_receipts(const Side& side, const Activities& expected) {
  std::int64_t documents = 0;
  for (const auto& [name, index] : expected) documents += index.documents;
  return own_index(side, kReceipts,
                   {.keyword = "copy_index",
                    .terms = kSheetTerms,
                    .numbers = {kRangeStart, kRangeCount},
                    .shards = std::min(1 + documents / kDocumentsPerShard, kShardsMax)});
}

Document receipt_for(const std::string& index, const Document& document) {
  const std::string key = document.key();
  return {.id = digest_of(index + "/" + key),
          .source = serialize(Object{{"copy_index", index}, {"copy_key", key}, {"copy_digest", document.content()}})};
}

Result<Documents> without_receipt(const Place& receipts, const std::string& index, const Documents& documents) {
  const Documents wanted = receipts_for(index, documents);
  ESAAS_TRY(const auto found, look_up(receipts, wanted, true));
  Documents lacking;
  Documents unlisted;
  for (std::size_t i = 0; i < wanted.size(); ++i) {
    if (!found[i] || found[i]->source != wanted[i].source) (found[i] ? lacking : unlisted).push_back(documents[i]);
  }
  ESAAS_TRY(auto lines, read_lines(receipts, index, unlisted));
  for (Document& document : unlisted) {
    if (lines[document.key()] != line_digest(document)) lacking.push_back(std::move(document));
  }
  return lacking;
}

Result<void> write_receipts(const Place& receipts, const std::string& index, const Documents& documents) {
  return write_documents(receipts, receipts_for(index, documents));
}

Result<void> write_new_receipts(const Place& receipts, const std::string& index, const Documents& documents) {
  if (documents.size() < kSheetLinesMin) return write_receipts(receipts, index, documents);
  // A client's delete on the follower leaves a receipt behind, which would outrank the sheet.
  ESAAS_TRY(const auto found, look_up(receipts, receipts_for(index, documents), false));
  const bool has_old = std::ranges::any_of(found, [](const auto& one) { return one.has_value(); });
  return has_old ? write_receipts(receipts, index, documents) : write_sheets(receipts, index, documents);
}

Result<void> delete_receipts(const Place& receipts, const std::string& index, const Documents& documents) {
  ESAAS_CHECK(strike_lines(receipts, index, documents));
  return delete_documents(receipts, receipts_for(index, documents));
}

Result<void> scan_receipts(const Place& receipts, const std::string& index,
                           const std::function<Result<void>(Documents&)>& visit) {
  return scan_stored(receipts, index, true, [&](const Documents& page) -> Result<void> {
    Documents addresses;
    for (const Document& stored : page) {
      ESAAS_TRY(const Json json, parse_json(stored.source));
      for (const auto& [key, digest] : lines_of(json)) addresses.push_back(Document::from_key(key));
      if (!json_at(json, {"copy_key"}).is_null()) addresses.push_back(Document::from_key(text_at(json, {"copy_key"})));
      if (std::ssize(addresses) < kPageMax && &stored != &page.back()) continue;
      ESAAS_CHECK(visit(addresses));
      addresses.clear();
    }
    return {};
  });
}

Result<void> forget_receipts(const Place& receipts, const std::string& index) {
  return scan_stored(receipts, index, false, [&](const Documents& page) { return delete_documents(receipts, page); });
}

Result<void> drop_index(const gate::Permit&, const Place& receipts, const Index& index) {
  ESAAS_CHECK(forget_receipts(receipts, index.name));
  ESAAS_CHECK(change_blocks(receipts.side, index.name, Blocks::of(index), {}));
  ESAAS_TRY(const std::string path, path_that_deletes(receipts.side, index));
  ESAAS_CHECK(ask_if_there(receipts.side, "DELETE", path));
  return delete_documents(receipts, {checkpoint_address(index.name)});
}

Result<Checkpoint> read_checkpoint(const Place& receipts, const std::string& index) {
  ESAAS_TRY(const auto found, look_up(receipts, {checkpoint_address(index)}, true));
  return found[0] ? checkpoint_from(*found[0]) : Checkpoint();
}

Result<std::map<std::string, Checkpoint>> read_checkpoints(const Place& receipts) {
  std::map<std::string, Checkpoint> all;
  ESAAS_CHECK(scan_stored(receipts, kOfCheckpoints, true, [&](const Documents& page) -> Result<void> {
    for (const Document& stored : page) {
      ESAAS_TRY(all[stored.id.substr(kCheckpointPrefix.size())], checkpoint_from(stored));
    }
    return {};
  }));
  return all;
}

Result<void> write_checkpoint(const Place& receipts, const std::string& index, const Checkpoint& checkpoint) {
  Array shards;
  for (const auto& [number, shard] : checkpoint.shards) {
    shards.push_back(Object{{"number", number},
                            {"node", shard.node},
                            {"history", shard.history},
                            {"operations", shard.operations},
                            {"deletes", shard.deletes},
                            {"checkpoint", shard.checkpoint},
                            {"map", static_cast<int>(shard.map)},
                            {"settled", shard.is_settled}});
  }
  Document document = checkpoint_address(index);
  document.source = serialize(Object{{"copy_index", kOfCheckpoints},
                                     {"copy_source", checkpoint.source_uuid},
                                     {"copy_target", checkpoint.target_uuid},
                                     {"copy_operations", checkpoint.operations},
                                     {"copy_final", checkpoint.is_final},
                                     {"copy_saved", checkpoint.saved_stamp},
                                     {"copy_shards", std::move(shards)},
                                     {"copy_target_operations", checkpoint.target_operations},
                                     {"copy_documents", checkpoint.documents},
                                     {"copy_filling", checkpoint.is_filling}});
  return write_documents(receipts, {document});
}

Result<std::string> stamp_of(const Side& side, const Index& index) {
  ESAAS_TRY(auto all, read_activity(side, path_of(index.name)));
  const IndexActivity& activity = all[index.name];
  // A shard that starts a moment later would look like a client's write.
  if (!activity.has_all_primaries(index))
    return fail(ErrorCode::kUnavailable, "not all primary shards of " + index.name + " are started");
  if (activity.in_flight > 0) return "";
  std::string counters = index.uuid;
  for (const auto& [number, shard] : activity.shards) {
    // Without sequence numbers the history is the last commit, and a shard that has taken writes commits when it idles.
    const bool may_commit = shard.operations > 0 && !can::kSequenceNumbers.contains(side.version);
    counters += fmt::format(" {}:{}:{}", number, may_commit ? shard.node : shard.history, shard.operations);
  }
  return digest_of(counters);
}

Result<void> adopt_documents(const Place& receipts, const Index& index, const std::string& saved_stamp,
                             const std::optional<std::string>& source_type, std::int64_t page) {
  const Place place{receipts.side, index.name};
  ESAAS_CHECK(refresh(place));
  std::optional<bool> is_as_saved;
  const auto scanned = scan(place, {.page = page}, [&](Documents& documents) -> Result<void> {
    // Asked only now, so that it covers all that the scan will show.
    if (!is_as_saved) {
      ESAAS_TRY(const std::string stamp, stamp_of(receipts.side, index));
      is_as_saved = stamp == saved_stamp;
    }
    if (!*is_as_saved) return fail(ErrorCode::kConflict, "index " + index.name + " was written to");
    for (Document& document : documents) document.type = source_type.value_or(document.type);
    return write_receipts(receipts, index.name, documents);
  });
  return is_as_saved.value_or(true) ? scanned : Result<void>();
}

Result<void> write_complete_at(const Place& receipts, Time moment) {
  return write_documents(receipts,
                         {{.id = kCompleteAt, .source = serialize(Object{{"copy_complete_at_us", to_us(moment)}})}});
}

Result<std::optional<Time>> read_complete_at(const Side& follower) {
  const auto index = read_index(follower, kReceipts);
  if (failed_with(index, ErrorCode::kNotFound)) return std::nullopt;
  ESAAS_CHECK(index);
  ESAAS_TRY(const auto found, look_up({follower, kReceipts, index->sole_type()}, {{.id = kCompleteAt}}, true));
  if (!found[0]) return std::nullopt;
  ESAAS_TRY(const Json json, parse_json(found[0]->source));
  return from_us(number_at(json, {"copy_complete_at_us"}));
}

}  // namespace esaas::copy
