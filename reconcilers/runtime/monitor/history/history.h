#pragma once
// History: samples and inspections of clusters, in a RocksDB of their own. They expire, are not synced, and may be
// deleted. A cluster is known by its `created_seq`, since names are reused. Thread-safe, with one thread that adds
// samples.

#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/signals/sample.h"

namespace esaas::store {

/// Every sample is kept this long. Beyond that there is one for each kCoarseStep.
inline constexpr Duration kFineSpan = std::chrono::hours{1};
inline constexpr Duration kCoarseStep = std::chrono::minutes{5};

class History {
 public:
  static Result<std::unique_ptr<History>> open(const std::filesystem::path& directory, Duration retention);
  /// Also beside a running controller. kNotFound: there is none.
  static Result<std::unique_ptr<History>> open_to_read(const std::filesystem::path& directory);
  History(const History&) = delete;
  History& operator=(const History&) = delete;
  ~History();

  /// `previous` is when the cluster's sample before this one was taken.
  Result<void> add(std::uint64_t cluster, const signals::Sample& sample, Time previous);
  /// Those in (from, to], oldest first and without overlap: coarse ones, then the fine ones of the last hour.
  [[nodiscard]] Result<std::vector<signals::Sample>> samples(std::uint64_t cluster, Time from, Time to) const;

  using Visit = std::function<Result<void>(Time at, std::string_view bytes)>;
  Result<void> add_inspection(std::uint64_t cluster, Time at, std::string_view bytes);
  /// Visits those in (from, to], oldest first, until `visit` fails.
  Result<void> inspections(std::uint64_t cluster, Time from, Time to, const Visit& visit) const;

  /// Drops what has expired now. Otherwise it goes with RocksDB's compactions, within a week.
  Result<void> compact();

 private:
  class Impl;
  explicit History(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace esaas::store
