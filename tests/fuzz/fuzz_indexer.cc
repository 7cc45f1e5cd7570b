// Fuzzes what the indexer reads: a message of Kafka in each form, a commit's metadata, and the record of a rejection.

#include <boost/json.hpp>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/assert.h"
#include "reconcilers/runtime/indexer/documents.h"
#include "reconcilers/runtime/kafka/account.h"

namespace {

using namespace esaas;

void check_documents(const kafka::Record& record, const indexer::Destination& destination) {
  for (const indexer::Document& document : indexer::documents_of(record, destination, record.at)) {
    ESAAS_ASSERT(!document.source.contains('\n'), "a document is one line of a bulk request");
    boost::system::error_code error;
    const boost::json::value source = boost::json::parse(document.source, error, {}, {.max_depth = 4096});
    ESAAS_ASSERT(!error && source.is_object(), "a document is a JSON object");
    const auto origin = indexer::origin_of(document.id);
    ESAAS_ASSERT(origin && origin->offset == record.offset, "its id names its message");
  }
}

}  // namespace

extern "C" int fuzz_indexer(const std::uint8_t* data, std::size_t size) {
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  const kafka::Record record{
      .topic = "web", .offset = 7, .at = from_us(1'800'000'000'000'000), .value = std::string(text)};
  check_documents(record, {.index = "logs", .fields = indexer::Fields::kRaw});
  check_documents(record, {.index = "logs", .dated = indexer::Dated::kDaily, .has_strings = true});
  check_documents(record, {.index = "logs", .fields = indexer::Fields::kEcs});
  check_documents(record, {.index = "logs", .charset = size % 2 == 0 ? "gbk" : "utf-16"});
  static_cast<void>(indexer::origin_of(text).has_value());
  if (const auto account = kafka::account_in(text, 100))
    static_cast<void>(kafka::to_metadata(kafka::account_after(*account, 0, record.at)).size());
  boost::system::error_code error;
  static_cast<void>(indexer::document_in(boost::json::parse(text, error)).has_value());
  return 0;
}
