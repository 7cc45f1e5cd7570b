#include "reconcilers/runtime/indexer/rejections.h"

#include <fmt/format.h>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include "core/base/json_reading.h"

namespace esaas::indexer {
namespace {

namespace json = boost::json;

constexpr int kRecordsPerPage = 2'000;

/// An answer that lacks a shard would pass for fewer records.
Result<json::value> ask_all_shards(const Delivery& delivery, std::string path, const json::object& body) {
  ESAAS_TRY(const auto answer, delivery.ask({"POST", std::move(path), body.empty() ? "" : json::serialize(body)}));
  json::error_code error;
  json::value parsed = json::parse(answer.body, error);
  const bool is_whole = body.empty()
                            ? number_at(parsed, {"_shards", "failed"}) == 0
                            : number_at(parsed, {"_shards", "successful"}) >= number_at(parsed, {"_shards", "total"});
  if (answer.status == 200 && !error && is_whole) return parsed;
  return fail(ErrorCode::kUnavailable,
              fmt::format("{} cannot be read ({}).", delivery.destination.rejected(), answer.status));
}

}  // namespace

Result<std::optional<std::vector<Rejection>>> RejectionScan::next() {
  const std::string index = "/" + delivery_.destination.rejected();
  json::value page;
  if (scroll_) {
    ESAAS_TRY(page, ask_all_shards(delivery_, "/_search/scroll", {{"scroll", "5m"}, {"scroll_id", *scroll_}}));
  } else {
    ESAAS_TRY(const auto there, delivery_.ask({"POST", index + "/_search?size=0", {}}));
    if (there.status == 404) return std::nullopt;
    ESAAS_CHECK(ask_all_shards(delivery_, index + "/_refresh", {}));
    ESAAS_TRY(page, ask_all_shards(delivery_, index + "/_search?scroll=5m",
                                   {{"size", kRecordsPerPage}, {"sort", "_doc"}, {"_source", "account"}}));
  }
  scroll_ = text_at(page, {"_scroll_id"});
  const json::array& hits = array_at(page, {"hits", "hits"});
  if (hits.empty()) return std::nullopt;
  std::vector<Rejection> records;
  for (const json::value& hit : hits) {
    if (auto origin = origin_of(string_at(hit, {"_id"})))
      records.push_back({text_at(hit, {"_id"}), std::move(*origin), number_at(hit, {"_source", "account"})});
  }
  return records;
}

Result<std::vector<Document>> read_rejected(const Delivery& delivery, std::span<const std::string> ids) {
  const json::object query{{"ids", json::object{{"values", json::array(ids.begin(), ids.end())}}}};
  ESAAS_TRY(const json::value found, ask_all_shards(delivery, "/" + delivery.destination.rejected() + "/_search",
                                                    {{"size", ids.size()}, {"query", query}}));
  std::vector<Document> documents;
  for (const json::value& hit : array_at(found, {"hits", "hits"})) {
    if (auto document = document_in(hit)) documents.push_back(std::move(*document));
  }
  return documents;
}

}  // namespace esaas::indexer
