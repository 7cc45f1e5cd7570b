#pragma once
// A consistent copy of a log that is being appended to, made of hard links where it can be.

#include <filesystem>

#include "store/log/rocksdb_event_log.h"

namespace esaas::store {

/// `directory` exists and has no database. It opens as a log after acknowledge_all. Errors: kInternal.
Result<void> checkpoint_log(const DurableLog& log, const std::filesystem::path& directory);

}  // namespace esaas::store
