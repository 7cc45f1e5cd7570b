// What do the metrics of one cluster cost, in fleets of 1,000 and 5,000?
//
// Measured: CPU time and bytes of a poll (request, meter, history) and of a scrape, for model clusters of three nodes
// over HTTP. The threads of the model and of the scraper are not counted. The peer is Debian's Elasticsearch exporter
// with --es.all: one process for each cluster, which polls when it is scraped, and exports more, for every node.
// Aim: 5 % of a core for 5,000 clusters every 30 s.
//
// Usage: monitoring [FOLDER], where FOLDER is what .ci/fetch-monitoring prints.

#include <fmt/format.h>
#include <sys/resource.h>
#include <unistd.h>

#include <fstream>
#include <thread>

#include "bench/http_vs_etcd/load.h"
#include "bench/http_vs_etcd/server_process.h"
#include "bench/smoke.h"
#include "tests/monitor/monitored_fleet.h"

namespace esaas::bench {
namespace {

using namespace std::chrono_literals;
using test::MonitoredFleet;

double cpu_us(clockid_t clock) {
  timespec used{};
  clock_gettime(clock, &used);
  return static_cast<double>(used.tv_sec) * 1e6 + static_cast<double>(used.tv_nsec) / 1e3;
}

double own_cpu_us(const MonitoredFleet& fleet) {
  return cpu_us(CLOCK_PROCESS_CPUTIME_ID) - cpu_us(CLOCK_THREAD_CPUTIME_ID) -
         static_cast<double>(fleet.model_cpu().count());
}

double resident_mib(pid_t pid) {
  double pages = 0;
  std::ifstream(fmt::format("/proc/{}/statm", pid)) >> pages >> pages;
  return pages * getpagesize() / 1024 / 1024;
}

Result<void> measure_esaas(std::size_t count) {
  monitor::MonitoringConfig settings;
  settings.interval = std::chrono::seconds(size_of_run(5, 1));
  const MonitoredFleet fleet(count, settings);
  std::this_thread::sleep_for(settings.interval + 1s);
  const auto polls = [&] { return static_cast<double>(fleet.requests); };
  double cpu_before = own_cpu_us(fleet);
  double polls_before = polls();
  std::this_thread::sleep_for(2 * settings.interval);
  if (polls() == polls_before) return fail(ErrorCode::kInternal, "no cluster was polled");
  const double poll_us = (own_cpu_us(fleet) - cpu_before) / (polls() - polls_before);

  const auto scrape = [&](const std::string& path) {
    return ask_once(fleet.api_port(), http_request("GET", path, "", "Authorization: Bearer " + fleet.token() + "\r\n"));
  };
  cpu_before = own_cpu_us(fleet);
  polls_before = polls();
  std::size_t bytes = 0;
  for (std::size_t i = 0; i < count; ++i) {
    ESAAS_TRY(const std::string text, scrape(fmt::format("/v1/clusters/c{}/metrics", i)));
    if (!text.contains("esaas_cluster_documents{")) return fail(ErrorCode::kInternal, "a cluster has no sample");
    bytes += text.size();
  }
  const auto clusters = static_cast<double>(count);
  const double scrape_us = (own_cpu_us(fleet) - cpu_before - (polls() - polls_before) * poll_us) / clusters;
  fmt::print(
      "esaas, {} clusters: poll {:.0f} us, {} bytes; scrape {:.0f} us, {} bytes; {:.1f} % of a core at 30 s; {:.0f} "
      "MiB in all\n",
      count, poll_us, fleet.answered_bytes / fleet.requests, scrape_us, bytes / count,
      (poll_us + scrape_us) * clusters / 30e4, resident_mib(getpid()));
  return {};
}

Result<void> measure_exporter(const std::string& folder) {
  constexpr std::size_t kScrapes = 500;
  const MonitoredFleet fleet(1, {});
  const std::uint16_t port = free_port();
  ESAAS_TRY(auto exporter, ServerProcess::start({folder + "/prometheus-elasticsearch-exporter", "--es.all",
                                                 fmt::format("--es.uri=http://127.0.0.1:{}", fleet.port_of_c0()),
                                                 fmt::format("--web.listen-address=127.0.0.1:{}", port)},
                                                "/dev/null"));
  const auto scrape = [&] { return ask_once(port, http_request("GET", "/metrics", "")); };
  ESAAS_CHECK(exporter.wait_until([&] { return scrape().value_or("").contains("elasticsearch_indices_docs{"); }, 30s));
  clockid_t clock{};
  clock_getcpuclockid(exporter.pid(), &clock);
  const double cpu_before = cpu_us(clock);
  const std::uint64_t polled_before = fleet.answered_bytes;
  std::size_t bytes = 0;
  for (std::size_t i = 0; i < kScrapes; ++i) {
    ESAAS_TRY(const std::string text, scrape());
    bytes += text.size();
  }
  fmt::print("exporter: poll and scrape {:.0f} us; poll {} bytes; scrape {} bytes; {:.0f} MiB for each cluster\n",
             (cpu_us(clock) - cpu_before) / kScrapes, (fleet.answered_bytes - polled_before) / kScrapes,
             bytes / kScrapes, resident_mib(exporter.pid()));
  return {};
}

Result<void> run(const char* folder) {
  rlimit files{};  // each model cluster has a port
  getrlimit(RLIMIT_NOFILE, &files);
  files.rlim_cur = files.rlim_max;
  setrlimit(RLIMIT_NOFILE, &files);
  ESAAS_CHECK(measure_esaas(size_of_run(1000, 10)));
  ESAAS_CHECK(measure_esaas(size_of_run(5000, 50)));
  return folder == nullptr ? Result<void>{} : measure_exporter(folder);
}

}  // namespace
}  // namespace esaas::bench

int main(int argc, char** argv) {
  const auto outcome = esaas::bench::run(argc > 1 ? argv[1] : nullptr);
  if (!outcome) fmt::print(stderr, "{}\n", outcome.error().detail);
  return outcome ? EXIT_SUCCESS : EXIT_FAILURE;
}
