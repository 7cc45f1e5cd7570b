#pragma once
// RejectionScan: the records in the index of rejections, a page at a time. Blocking; one thread.

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "reconcilers/runtime/indexer/delivery.h"

namespace esaas::indexer {

struct Rejection {
  std::string id;
  Origin origin;
  std::int64_t account = 0;  ///< 0: an older version has written it
};

class RejectionScan {
 public:
  explicit RejectionScan(const Delivery& delivery) : delivery_(delivery) {}

  /// Nothing: all were given. After an error the scan must not be used any more.
  Result<std::optional<std::vector<Rejection>>> next();

 private:
  const Delivery& delivery_;
  std::optional<std::string> scroll_;
};

/// The documents that these records have kept whole.
Result<std::vector<Document>> read_rejected(const Delivery& delivery, std::span<const std::string> ids);

}  // namespace esaas::indexer
