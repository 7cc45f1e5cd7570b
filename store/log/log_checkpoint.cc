#include "store/log/log_checkpoint.h"

#include <rocksdb/utilities/checkpoint.h>

#include <memory>

#include "store/log/rocksdb_store.h"

namespace esaas::store {

Result<void> checkpoint_log(const DurableLog& log, const std::filesystem::path& directory) {
  rocksdb::Checkpoint* made = nullptr;
  auto status = rocksdb::Checkpoint::Create(&log.database(), &made);
  const std::unique_ptr<rocksdb::Checkpoint> checkpoint(made);
  if (status.ok()) status = checkpoint->CreateCheckpoint(database_path({.directory = directory}).string());
  if (status.ok()) return {};
  return std::unexpected(to_error(status, "cannot copy the log"));
}

}  // namespace esaas::store
