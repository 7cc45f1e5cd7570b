#pragma once
// What the benches share that run below with_kafka.py.

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <functional>
#include <sstream>
#include <string>
#include <vector>

#include "core/base/result.h"

namespace esaas::bench {

/// HOST:PORT of each.
inline std::vector<std::string> kafka_brokers() {
  const char* named = std::getenv("ESAAS_BENCH_KAFKA");
  std::istringstream list(named == nullptr ? "" : named);
  std::vector<std::string> brokers;
  for (std::string broker; std::getline(list, broker, ',');) brokers.push_back(broker);
  return brokers;
}

/// For a controller's configuration, with a replica on each broker. Writes the key into `folder`.
inline std::string ha_table(const std::string& name, std::uint16_t port, const std::filesystem::path& folder) {
  std::ofstream(folder / "ha.key") << std::string(40, 'k') << '\n';
  return fmt::format(
      "[ha]\nname = \"{}\"\nurl = \"http://127.0.0.1:{}\"\nkey_file = \"{}\"\nreplication_factor = {}\n"
      "[ha.kafka]\nbrokers = [\"{}\"]\n",
      name, port, (folder / "ha.key").string(), kafka_brokers().size(), fmt::join(kafka_brokers(), "\", \""));
}

/// A bench's `main`. The folder is temporary; after a failure the controllers' output stays in it.
inline int run_beside_kafka(const std::function<Result<void>(const std::filesystem::path& folder)>& run) {
  namespace fs = std::filesystem;
  if (kafka_brokers().empty()) {
    fmt::print(stderr, "no brokers: run this below bench/with_kafka.py\n");
    return EXIT_FAILURE;
  }
  std::string folder = fs::temp_directory_path() / "esaas-bench-XXXXXX";
  if (mkdtemp(folder.data()) == nullptr) return EXIT_FAILURE;
  std::setvbuf(stdout, nullptr, _IOLBF, 0);
  const Result<void> outcome = run(folder);
  for (const auto& entry : fs::directory_iterator(folder)) {
    if (outcome || entry.is_directory()) fs::remove_all(entry);
  }
  if (outcome) fs::remove(folder);
  if (!outcome) fmt::print(stderr, "{}\n", outcome.error().detail);
  return outcome ? EXIT_SUCCESS : EXIT_FAILURE;
}

}  // namespace esaas::bench
