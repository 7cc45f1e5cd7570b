#include "reconcilers/runtime/copy/receipts.h"

#include <fmt/format.h>

#include "core/model/capabilities.h"
#include "reconcilers/runtime/copy/definitions.h"
#include "reconcilers/runtime/copy/refresh.h"

namespace esaas::copy {
namespace {

constexpr char kCompleteAt[] = "complete";

Documents receipts_for(const std::string& index, const Documents& documents) {
  Documents receipts;
  for (const Document& document : documents) receipts.push_back(receipt_for(index, document));
  return receipts;
}

Document checkpoint_address(const std::string& index) { return {.id = "index:" + index}; }

}  // namespace

Result<Place> open_receipts(const Side& side) { return own_index(side, kReceipts, "copy_index"); }

Document receipt_for(const std::string& index, const Document& document) {
  const std::string key = document.key();
  return {.id = digest_of(index + "/" + key),
          .source = serialize(Object{{"copy_index", index}, {"copy_key", key}, {"copy_digest", document.content()}})};
}

Result<Documents> without_receipt(const Place& receipts, const std::string& index, const Documents& documents) {
  const Documents wanted = receipts_for(index, documents);
  ESAAS_TRY(const auto found, look_up(receipts, wanted, true));
  Documents lacking;
  for (std::size_t i = 0; i < wanted.size(); ++i) {
    if (!found[i] || found[i]->source != wanted[i].source) lacking.push_back(documents[i]);
  }
  return lacking;
}

Result<void> write_receipts(const Place& receipts, const std::string& index, const Documents& documents) {
  return write_documents(receipts, receipts_for(index, documents));
}

Result<void> delete_receipts(const Place& receipts, const std::string& index, const Documents& documents) {
  return delete_documents(receipts, receipts_for(index, documents));
}

Result<void> scan_receipts(const Place& receipts, const std::string& index,
                           const std::function<Result<void>(Documents&)>& visit) {
  ESAAS_CHECK(refresh(receipts));
  return scan(receipts, {.query = Object{{"term", Object{{"copy_index", index}}}}},
              [&](Documents& page) -> Result<void> {
                for (Document& document : page) {
                  ESAAS_TRY(const Json receipt, parse_json(document.source));
                  document = Document::from_key(text_at(receipt, {"copy_key"}));
                }
                return visit(page);
              });
}

Result<void> forget_receipts(const Place& receipts, const std::string& index) {
  return scan_receipts(receipts, index, [&](Documents& page) { return delete_receipts(receipts, index, page); });
}

Result<void> drop_index(const gate::Permit&, const Place& receipts, const Index& index) {
  ESAAS_CHECK(forget_receipts(receipts, index.name));
  ESAAS_CHECK(change_blocks(receipts.side, index.name, Blocks::of(index), {}));
  ESAAS_CHECK(ask_if_there(receipts.side, "DELETE", path_of(index.name)));
  return delete_documents(receipts, {checkpoint_address(index.name)});
}

Result<Checkpoint> read_checkpoint(const Place& receipts, const std::string& index) {
  ESAAS_TRY(const auto found, look_up(receipts, {checkpoint_address(index)}, true));
  if (!found[0]) return Checkpoint();
  ESAAS_TRY(const Json json, parse_json(found[0]->source));
  return Checkpoint{text_at(json, {"copy_source"}), text_at(json, {"copy_target"}),
                    number_at(json, {"copy_operations"}, -1), is_true(json, {"copy_final"}),
                    text_at(json, {"copy_saved"})};
}

Result<void> write_checkpoint(const Place& receipts, const std::string& index, const Checkpoint& checkpoint) {
  Document document = checkpoint_address(index);
  document.source = serialize(Object{{"copy_source", checkpoint.source_uuid},
                                     {"copy_target", checkpoint.target_uuid},
                                     {"copy_operations", checkpoint.operations},
                                     {"copy_final", checkpoint.is_final},
                                     {"copy_saved", checkpoint.saved_stamp}});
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
