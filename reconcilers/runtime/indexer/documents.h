#pragma once
// The documents that a message of Kafka becomes. The same message always becomes the same documents, so writing it
// twice adds nothing. Pure.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reconcilers/runtime/indexer/fields.h"
#include "reconcilers/runtime/kafka/record.h"

namespace esaas::indexer {

enum class Dated : std::uint8_t { kNo, kDaily, kMonthly };

struct Destination {
  std::string index = {};  ///< an index, an alias or a data stream
  Dated dated = Dated::kNo;
  std::string pipeline = {};
  bool needs_type = false;
  bool has_strings = false;  ///< the engine has no type `text`, and takes no dots in the names of fields
  Fields fields = Fields::kTimed;
  std::string charset = {};  ///< empty: UTF-8
  bool must_be_alias = false;

  /// Its name begins differently, so that the templates and lifecycle rules of `index` do not select it.
  [[nodiscard]] std::string rejected() const;
};

struct Document {
  /// The last two concern its record in the index of rejections.
  enum class Action : std::uint8_t { kIndex, kReject, kForget };

  std::string index = {};
  std::string id = {};
  std::string source = {};  ///< a JSON object on one line
  Time at = {};
  std::int64_t account = 0;
  Action action = Action::kIndex;
  bool may_exist = false;
  bool has_record = false;  ///< of an earlier rejection
  bool is_late = false;     ///< its index is that of a past day or month
  bool is_cut = false;      ///< its record has only the beginning
  std::string rejected_as = {};
};

/// `now` stands in for a timestamp that the record lacks.
std::vector<Document> documents_of(const kafka::Record& record, const Destination& destination, Time now);

struct Origin {
  kafka::PartitionName partition;
  std::int64_t offset = 0;

  friend auto operator<=>(const Origin&, const Origin&) = default;
};
/// Nothing: no indexer has made this id.
std::optional<Origin> origin_of(std::string_view id);

/// The record of a document that the engine has refused.
Document rejection_of(const Document& refused, const Destination& destination, std::int64_t status,
                      std::string_view type, std::string_view reason);
/// The same record with so little text that no mapping refuses its length.
Document shortened(Document rejection);
/// The document that a record has kept. Nothing: it has not kept all of it.
std::optional<Document> document_in(const boost::json::value& hit);

}  // namespace esaas::indexer
