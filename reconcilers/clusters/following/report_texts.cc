#include "reconcilers/clusters/following/report_texts.h"

#include <fmt/format.h>

#include <chrono>

#include "core/base/time.h"

namespace esaas::reconcile {

std::string summary_of(const CopyResult& result) {
  const std::size_t others = result.obstacles.size() + result.troubles.size();
  std::string queries =
      fmt::format("{} of {} queries are answered differently.", result.differences.size(), result.queries);
  if (others == 0) return queries;
  return fmt::format("{} that lose documents, change answers or break writes: {}.",
                     result.queries == 0 ? "Differences" : queries + " Other differences", others);
}

std::string progress_text(const CopyProgress& progress) {
  const auto mib = [](std::uint64_t bytes) { return static_cast<double>(bytes) / (1 << 20); };
  const std::string done = fmt::format("Copied {:.1f} of {:.1f} MiB", mib(progress.bytes), mib(progress.bytes_total));
  if (progress.bytes_per_s == 0) return done + ". No documents were read since the last report.";
  const auto left = static_cast<std::int64_t>((progress.bytes_total - progress.bytes) / progress.bytes_per_s);
  return fmt::format("{} at {:.2f} MiB a second; about {} left.", done, mib(progress.bytes_per_s),
                     to_text(std::chrono::seconds{left + 1}));
}

}  // namespace esaas::reconcile
