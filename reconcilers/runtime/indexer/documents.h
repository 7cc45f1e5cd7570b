#pragma once
// The document that a message of Kafka becomes. The same message always becomes the same document, so writing it twice
// adds nothing. Pure.

#include <cstdint>
#include <string>
#include <string_view>

#include "reconcilers/runtime/kafka/group_reader.h"

namespace esaas::indexer {

enum class Dated : std::uint8_t { kNo, kDaily, kMonthly };

struct Destination {
  std::string index = {};  ///< an index, an alias or a data stream
  Dated dated = Dated::kNo;
  std::string pipeline = {};
  bool needs_type = false;

  /// Its name begins differently, so that the templates and lifecycle rules of `index` do not select it.
  [[nodiscard]] std::string rejected() const;
};

struct Document {
  std::string index = {};
  std::string id = {};
  std::string source = {};  ///< a JSON object on one line
  Time at = {};
  bool may_exist = false;
  bool is_rejection = false;
};

/// `now` stands in for a timestamp that the record lacks.
Document document_of(const kafka::Record& record, const Destination& destination, Time now);

/// What keeps a document that the engine has refused.
Document rejection_of(const Document& refused, const Destination& destination, std::int64_t status,
                      std::string_view type, std::string_view reason);

}  // namespace esaas::indexer
