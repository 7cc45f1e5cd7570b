#include "reconcilers/effects/copy/receipts.h"

#include "reconcilers/effects/copy/definitions.h"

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

Result<void> drop_index(const gate::Permit&, const Place& receipts, const Index& index) {
  ESAAS_CHECK(scan_receipts(receipts, index.name,
                            [&](Documents& page) { return delete_receipts(receipts, index.name, page); }));
  ESAAS_CHECK(change_blocks(receipts.side, index.name, Blocks::of(index), {}));
  ESAAS_CHECK(ask_if_there(receipts.side, "DELETE", path_of(index.name)));
  return delete_documents(receipts, {checkpoint_address(index.name)});
}

Result<Checkpoint> read_checkpoint(const Place& receipts, const std::string& index) {
  ESAAS_TRY(const auto found, look_up(receipts, {checkpoint_address(index)}, true));
  if (!found[0]) return Checkpoint();
  ESAAS_TRY(const Json json, parse_json(found[0]->source));
  return Checkpoint{text_at(json, {"copy_source"}), text_at(json, {"copy_target"}),
                    number_at(json, {"copy_operations"}, -1), is_true(json, {"copy_final"})};
}

Result<void> write_checkpoint(const Place& receipts, const std::string& index, const Checkpoint& checkpoint) {
  Document document = checkpoint_address(index);
  document.source = serialize(Object{{"copy_source", checkpoint.source_uuid},
                                     {"copy_target", checkpoint.target_uuid},
                                     {"copy_operations", checkpoint.operations},
                                     {"copy_final", checkpoint.is_final}});
  return write_documents(receipts, {document});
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
