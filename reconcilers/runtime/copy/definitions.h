#pragma once
// Gives an index on the target the mappings, settings, aliases and blocks of the source's.

#include <string>

#include "reconcilers/engines/copy/translation.h"
#include "reconcilers/runtime/copy/documents.h"

namespace esaas::copy {

/// Refuses an index that the engine `to` cannot hold faithfully.
Result<void> check_copyable(const Index& index, const std::string& to);

/// Only the fields that it names are searchable.
struct OwnLayout {
  std::string keyword;
  std::string terms = {};  ///< holds words with spaces between them
  std::vector<std::string> numbers = {};
  std::int64_t shards = 1;
};
/// Returns the copier's own index of this name, created if need be.
Result<Place> own_index(const Side& side, const std::string& name, const OwnLayout& layout);
/// Waits until its primaries are started, and reads it.
Result<Index> read_started(const Side& side, const std::string& name);

struct Blocks {
  bool write = false;
  bool read_only = false;

  static Blocks of(const Index& index);
  friend bool operator==(const Blocks&, const Blocks&) = default;
};
Result<void> change_blocks(const Side& side, const std::string& index, Blocks current, Blocks wanted);

struct Definitions {
  const Side& to;
  Translation translation;

  /// Whether `target` can become like `source` without being created again.
  [[nodiscard]] bool fits(const Index& source, const Index& target) const;
  Result<Index> create(const Index& source) const;
  /// The settings and mappings that `create` sends.
  Result<Object> creation(const Index& source) const;
  /// Returns the target as it is afterwards.
  Result<Index> update(const Index& source, const Index& target) const;
  /// All in one request, so that an alias moves between indices at once.
  Result<void> update_aliases(const Inventory& source, const Inventory& target,
                              const std::set<std::string>& copied) const;
  /// The target's name for a type of the source.
  [[nodiscard]] std::string type_for(const std::string& type, const Index& source, const Index& target) const;
};

}  // namespace esaas::copy
