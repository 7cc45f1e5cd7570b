// How long do the console's reads take in a large fleet while changes are written?
//
// Measured: each read by 4 connections without a pause, while 4 others change a label as fast as the log takes it. The
// load generators share the cores. There is no Mesos, so every cluster waits for offers and needs attention.
// Limits: p99 of 100 ms, and 50 KB for the first page of the fleet.
//
// Usage: console_reads PATH-OF-esaas [CLUSTERS]; 5,000 without it.

#include <fmt/format.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <future>

#include "bench/http_vs_etcd/peers.h"
#include "bench/smoke.h"

namespace esaas::bench {
namespace {

constexpr std::size_t kTenants = 30;
constexpr std::size_t kConnections = 4;
constexpr std::chrono::milliseconds kLimit{100};

Result<void> fill(const Peer& esaas, std::size_t clusters) {
  const auto post = [&](const char* target, const std::string& body) {
    return ask_once(esaas.port, http_request("POST", target, body, esaas.headers));
  };
  ESAAS_CHECK(post("/v1/price-lists",
                   R"({"currency":"EUR","prices":{"cpu_hour_nanos":20000000,"cluster_hour_nanos":1000000}})"));
  for (std::size_t i = 0; i < kTenants; ++i)
    ESAAS_CHECK(post("/v1/tenants", fmt::format(R"({{"name":"line-{}"}})", i)));
  for (std::size_t i = 0; i < clusters; ++i)
    ESAAS_CHECK(post("/v1/clusters", cluster_body(fmt::format("logs-{}", i), fmt::format("line-{}", i % kTenants))));
  return {};
}

Result<void> run(const std::filesystem::path& program, const std::filesystem::path& folder, std::size_t clusters) {
  ESAAS_TRY(const Peer esaas, start_esaas(program, folder));
  ESAAS_CHECK(fill(esaas, clusters));
  const Load writes{.port = esaas.port,
                    .connections = kConnections,
                    .warm_up = std::chrono::milliseconds{size_of_run(500, 20)},
                    .duration = std::chrono::milliseconds{size_of_run(4000, 200)},
                    .request = [&](std::uint64_t n) { return esaas_label(esaas, n); }};
  fmt::print("{:<52} {:>7} {:>8} {:>8} {:>8} {:>9}\n", fmt::format("{} clusters", clusters), "bytes", "reads/s",
             "p50 ms", "p99 ms", "writes/s");
  for (const char* target :
       {"/v1/fleet", "/v1/fleet?tenant=line-7", "/v1/conditions?severity=warning", "/v1/search?text=logs-4",
        "/v1/clusters/logs-7", "/v1/clusters/logs-7/why", "/v1/operations?limit=20",
        "/v1/audit?limit=20&changes_only=true&details=true", "/v1/costs?cluster=logs-7", "/v1/costs"}) {
    Load reads = writes;
    reads.request = [&](std::uint64_t) { return http_request("GET", target, "", esaas.headers); };
    auto writing = std::async(std::launch::async, run_load, writes);
    ESAAS_TRY(const Figures read, run_load(reads));
    ESAAS_TRY(const Figures written, writing.get());
    ESAAS_TRY(const std::string body, ask_once(esaas.port, reads.request(0)));
    fmt::print("{:<52} {:>7} {:>8.0f} {:>8.1f} {:>8.1f} {:>9.0f}  {}\n", target, body.size(),
               read.operations_per_second, static_cast<double>(read.p50.count()) / 1000,
               static_cast<double>(read.p99.count()) / 1000, written.operations_per_second,
               read.p99 <= kLimit ? "met" : "MISSED");
  }
  return {};
}

}  // namespace
}  // namespace esaas::bench

int main(int argc, char** argv) {
  std::string folder = (std::filesystem::temp_directory_path() / "esaas-bench-XXXXXX").string();
  if (argc < 2 || mkdtemp(folder.data()) == nullptr) return EXIT_FAILURE;
  const auto outcome = esaas::bench::run(
      argv[1], folder, argc > 2 ? std::strtoull(argv[2], nullptr, 10) : esaas::bench::size_of_run(5000, 50));
  std::filesystem::remove_all(folder);
  if (!outcome) fmt::print(stderr, "{}\n", outcome.error().detail);
  return outcome ? EXIT_SUCCESS : EXIT_FAILURE;
}
