#pragma once
// Measurements of one follower's copy. Its jobs write them on their own threads; the controller and the API read them.

#include <atomic>
#include <cstdint>

namespace esaas::copy {

/// Bytes are those of the source's primary shards on disk, estimated from the average size of a document.
struct Meter {
  std::atomic<std::uint64_t> documents = 0;  ///< that the target has, of the indices that the pass has reached
  std::atomic<std::uint64_t> bytes = 0;      ///< of those documents
  std::atomic<std::uint64_t> bytes_total = 0;
  std::atomic<std::uint64_t> bytes_read = 0;  ///< by all passes; unlike `bytes`, it does not jump when a copy resumes
  std::atomic<std::int64_t> pass_us = -1;     ///< duration of a recent pass after the first copy; -1: unknown
  std::atomic<std::int64_t> master_us = 0;    ///< duration of a small request to the source's master
};

}  // namespace esaas::copy
