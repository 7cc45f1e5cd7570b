#pragma once
// Reads and writes the documents of one index in batches. An incomplete answer is always an error.

#include <atomic>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "reconcilers/runtime/copy/inventory.h"

namespace esaas::copy {

struct Document {
  std::string type = {};
  std::string id = {};
  std::string routing = {};
  std::string source = {};
  std::int64_t version = 0;  ///< 0: the engine chooses
  std::int64_t sequence = -1;
  std::int64_t term = 0;  ///< of the primary that wrote it

  /// Type, routing and id in one string.
  [[nodiscard]] std::string key() const;
  static Document from_key(std::string_view key);
  /// A digest of the source.
  [[nodiscard]] std::string content() const;
};
using Documents = std::vector<Document>;

struct Place {
  const Side& side;
  std::string index;
  std::string type = {};                         ///< if set, it replaces the type of the documents in requests
  std::string preference = {};                   ///< which shard copies are searched
  std::string stream = {};                       ///< the data stream that the index backs
  bool is_write_index = false;                   ///< of that stream
  std::atomic<std::int64_t>* applied = nullptr;  ///< if set, it counts the writes and deletes that the index accepts
};

inline constexpr std::int64_t kPageMax = 2000;

struct Scan {
  Object query = {};  ///< empty: all documents
  bool with_source = true;
  std::int64_t page = kPageMax;
};

/// Bulk requests cannot carry line breaks.
std::string on_one_line(std::string source);

/// Visits a snapshot of the documents, page by page.
Result<void> scan(const Place& place, const Scan& what, const std::function<Result<void>(Documents&)>& visit);
/// The current state of each document, in the same order. One that has another routing is another document.
Result<std::vector<std::optional<Document>>> look_up(const Place& place, const Documents& documents, bool with_source);
/// Keeps a document's version unless the index has seen a higher one, or backs a data stream.
Result<void> write_documents(const Place& place, const Documents& documents);
Result<void> delete_documents(const Place& place, const Documents& documents);
Result<std::uint64_t> count_documents(const Place& place, const Object& query = {});
/// Its id, and its type and routing where they count, as bulk and multi-get requests have them.
Object address_of(const Place& place, const Document& document);
/// "/INDEX/ENDPOINT?preference=...".
std::string search_path(const Place& place, std::string_view endpoint);

}  // namespace esaas::copy
