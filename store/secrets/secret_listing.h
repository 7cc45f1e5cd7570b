#pragma once
// All secrets of a store at once, for moving them between a disk and a topic with their versions.

#include <cstdint>
#include <filesystem>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/result.h"

namespace esaas::store {

struct ListedSecret {
  std::string id;
  std::uint32_t version = 0;
  std::optional<std::string> value;  ///< nothing: erased, and the version stays taken

  friend bool operator==(const ListedSecret&, const ListedSecret&) = default;
};

/// By id and version. Of erased versions only an id's newest is listed. Errors: those of open_secret_store and `get`.
Result<std::vector<ListedSecret>> list_secret_store(const std::filesystem::path& directory);

/// Makes a new store in `directory`; durable when it returns. `secrets` are in the order above.
Result<void> write_secret_store(const std::filesystem::path& directory, std::span<const ListedSecret> secrets);

}  // namespace esaas::store
