#pragma once
// The leader's index kLostWrites: documents that a pass is about to overwrite, and that the leader never got.

#include <string>
#include <string_view>

#include "reconcilers/runtime/copy/documents.h"

namespace esaas::copy {

/// `occasion` tells one switch or restore from another. A repeated call writes the same records.
Result<void> keep_lost(const Side& leader, const std::string& occasion, const std::string& index, const Documents& lost,
                       std::string_view operation);

}  // namespace esaas::copy
