// How does the real program do with 20,000 clusters, 60,000 tasks, 50 million events and 200 readers, its log in Kafka?
//
// Measured, one after the other: the move of a generated log into Kafka; the start of a leader; a new standby; both at
// idle; the leader under the readers; the same beside a campaign; kill -9 of the leader, which the campaign outlives;
// its return. Brokers, controllers, stand-ins and readers share the cores. Limits: a new leader acts within 10 s, a
// campaign's preview takes 2 s, and other tenants' p99 at most doubles.
//
// Usage: with_kafka.py BROKERS fleet_scale PATH-OF-esaas [clusters=N] [events=N] [readers=N] [seconds=N] [rest=N]
// [keep=FOLDER] [idle]. `seconds` is the length of each phase that is observed. `idle` ends the run after the idle
// phase. So does `rest`, which sets the seconds between polls and between samples. Below `keep` the generated log stays
// for the next run.

#include <fmt/format.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <fstream>
#include <span>

#include "bench/fleet_scale/campaign.h"
#include "bench/fleet_scale/generator.h"
#include "bench/fleet_scale/readers.h"
#include "bench/fleet_scale/slots.h"
#include "bench/fleet_scale/stand_in_elasticsearch.h"
#include "bench/fleet_scale/stand_in_master.h"
#include "bench/http_vs_etcd/peers.h"
#include "bench/kafka_brokers.h"
#include "bench/smoke.h"
#include "core/model/ids.h"
#include "store/os/durable_file.h"

namespace esaas::bench {
namespace {

namespace fs = std::filesystem;

constexpr std::chrono::seconds kWaitMax{600};
constexpr std::chrono::milliseconds kCreateEvery{250};

struct Options {
  fs::path program;
  std::size_t clusters = size_of_run(20'000, 80);
  std::size_t events = size_of_run(50'000'000, 10'000);
  std::size_t readers = size_of_run(200, 16);
  std::chrono::seconds phase{size_of_run(30, 1)};
  std::size_t rest_s = 0;
  bool only_idle = false;
  fs::path keep = {};
};

void tell(std::string_view what, double figure, std::string_view unit) {
  fmt::print("  {:<56} {:>9.2f} {}\n", what, figure, unit);
}

double gigabytes_in(const fs::path& folder) {
  std::uintmax_t bytes = 0;
  for (const auto& entry : fs::recursive_directory_iterator(folder))
    bytes += entry.is_regular_file() ? entry.file_size() : 0;
  return static_cast<double>(bytes) / 1e9;
}

/// RocksDB never changes a table, so those are linked.
void copy_data(const fs::path& from, const fs::path& to) {
  fs::create_directories(to);
  for (const auto& entry : fs::recursive_directory_iterator(from)) {
    const fs::path copy = to / entry.path().lexically_relative(from);
    std::error_code failed;
    if (entry.path().extension() == ".sst") fs::create_hard_link(entry.path(), copy, failed);
    if (entry.is_directory()) fs::create_directory(copy);
    if (!fs::exists(copy)) fs::copy_file(entry.path(), copy);
  }
}

double cpu_seconds(pid_t pid) {
  clockid_t clock{};
  timespec used{};
  if (clock_getcpuclockid(pid, &clock) == 0) clock_gettime(clock, &used);
  return static_cast<double>(used.tv_sec) + static_cast<double>(used.tv_nsec) / 1e9;
}

double memory_mib(pid_t pid, std::string_view field) {
  std::ifstream status(fmt::format("/proc/{}/status", pid));
  for (std::string line; std::getline(status, line);) {
    if (line.starts_with(field)) return std::stod(line.substr(field.size())) / 1024;
  }
  return 0;
}

std::uint64_t number_after(std::string_view key, const std::string& text) {
  const std::size_t at = text.find(key);
  return at == std::string::npos ? 0 : std::strtoull(&text[at + key.size()], nullptr, 10);
}

struct Instance {
  std::string name;
  std::uint16_t port = free_port();
  std::unique_ptr<ServerProcess> process = nullptr;

  [[nodiscard]] Result<std::string> get(const std::string& target, const std::string& headers = "") const {
    return ask_once(port, http_request("GET", target, "", headers));
  }
  /// Seconds from `begin` until it is so.
  Result<double> wait(Steady::time_point begin, const std::function<bool()>& is_so) const {
    ESAAS_CHECK(process->wait_until(is_so, kWaitMax));
    return seconds_between(begin);
  }
  [[nodiscard]] Result<double> wait_for(Steady::time_point begin, const std::string& target) const {
    return wait(begin, [&] { return get(target).has_value(); });
  }
};

class Scenario {
 public:
  Scenario(const Options& options, fs::path folder, std::uint16_t master_port, StandInMaster& master,
           const StandInElasticsearch& elasticsearch)
      : options_(options),
        folder_(std::move(folder)),
        master_port_(master_port),
        master_(master),
        elasticsearch_(elasticsearch) {}

  Result<void> run() {
    for (const Instance* instance : {&first_, &second_}) write_config(*instance);
    ESAAS_CHECK(move());
    ESAAS_CHECK(start_leader());
    fmt::print("a new standby, with an empty directory\n");
    ESAAS_CHECK(start_standby(second_));
    fmt::print("idle, {} s\n", options_.phase.count());
    observe([&] { std::this_thread::sleep_for(options_.phase); });
    if (options_.only_idle || options_.rest_s != 0) return {};
    Timings alone;
    ESAAS_CHECK(serve_readers(1, alone));
    ESAAS_TRY(const std::string campaign, serve_beside_campaign(alone));
    ESAAS_CHECK(fail_over());
    ESAAS_CHECK(finish(campaign));
    fmt::print("the killed controller returns as a standby\n");
    return start_standby(first_);
  }

 private:
  [[nodiscard]] std::string config_of(const Instance& instance) const { return folder_ / (instance.name + ".toml"); }

  void write_config(const Instance& instance) const {
    std::ofstream(config_of(instance)) << fmt::format(
        "data_dir = \"{}\"\n[http]\nlisten = \"127.0.0.1:{}\"\n[http.limits]\nstreams_max = {}\n"
        "[mesos]\nmaster = \"http://127.0.0.1:{}\"\n[[elasticsearch]]\nversion = \"{}\"\nuri = \"{}\"\n{}",
        (folder_ / instance.name).string(), instance.port, options_.readers, master_port_, kEngineVersion,
        kEngineArchive, ha_table(instance.name, instance.port, folder_));
    if (options_.rest_s != 0)
      std::ofstream(config_of(instance), std::ios::app)
          << fmt::format("[monitoring]\ninterval_s = {0}\nhealth_interval_s = {0}\n", options_.rest_s);
  }

  Result<void> start(Instance& instance) const {
    ESAAS_TRY(auto process, ServerProcess::start({options_.program, "serve", "--config", config_of(instance)},
                                                 folder_ / (instance.name + ".log")));
    instance.process = std::make_unique<ServerProcess>(std::move(process));
    return {};
  }

  Result<void> move() const {
    fmt::print("esaas log move --to-kafka\n");
    const auto begin = Steady::now();
    const fs::path output = folder_ / "move.log";
    ESAAS_TRY(const auto process,
              ServerProcess::start({options_.program, "log", "move", "--to-kafka", "-c", config_of(first_)}, output));
    siginfo_t ended{};
    waitid(P_PID, static_cast<id_t>(process.pid()), &ended, WEXITED | WNOWAIT);
    if (ended.si_status != 0) return fail(ErrorCode::kInternal, "the move failed: see " + output.string());
    tell("sent, read back and compared", seconds_between(begin), "s");
    return {};
  }

  Result<void> tell_takeover(const Instance& leader, Steady::time_point begin) const {
    ESAAS_CHECK(leader.wait(begin, [&] { return master_.arrivals().implicit_reconcile > begin; }));
    tell("until it subscribes at Mesos", seconds_between(begin, master_.arrivals().subscribe), "s");
    tell("until all tasks are reconciled", seconds_between(begin, master_.arrivals().implicit_reconcile), "s");
    // Not from `begin`: the stand-in may still have had requests of the leader before.
    const auto since = begin + (master_.arrivals().subscribe - begin) / 4;
    ESAAS_TRY(const double polled, leader.wait(begin, [&] { return elasticsearch_.has_all_polled(since); }));
    tell("until all clusters are polled", polled, "s");
    return {};
  }

  Result<void> start_leader() {
    fmt::print("the first controller starts\n");
    const auto begin = Steady::now();
    ESAAS_CHECK(start(first_));
    ESAAS_TRY(const double serves, first_.wait_for(begin, "/healthz"));
    tell("until it answers reads", serves, "s");
    ESAAS_TRY(const double ready, first_.wait_for(begin, "/readyz"));
    tell("until it is ready, as the leader", ready, "s");
    ESAAS_CHECK(tell_takeover(first_, begin));
    std::string token;
    ESAAS_CHECK(first_.wait(begin, [&] {
      std::ifstream(folder_ / first_.name / "admin-token") >> token;
      headers_ = "Authorization: Bearer " + token + "\r\n";
      return first_.get("/v1/tenants", headers_).has_value();
    }));
    return {};
  }

  Result<void> start_standby(Instance& standby) const {
    const auto begin = Steady::now();
    ESAAS_CHECK(start(standby));
    ESAAS_TRY(const double current, standby.wait_for(begin, "/readyz"));
    tell("until it is current", current, "s");
    return {};
  }

  /// What the processes take while `phase` runs.
  void observe(const std::function<void()>& phase) const {
    const std::array<std::pair<std::string, pid_t>, 3> watched{
        {{"leader", first_.process->pid()}, {"standby", second_.process->pid()}, {"stand-ins and readers", getpid()}}};
    std::map<pid_t, double> before;
    for (const auto& [name, pid] : watched) before[pid] = cpu_seconds(pid);
    const std::size_t polls = elasticsearch_.polls();
    const auto begin = Steady::now();
    phase();
    const double seconds = seconds_between(begin);
    for (const auto& [name, pid] : watched) {
      tell("CPU of the " + name, (cpu_seconds(pid) - before[pid]) / seconds * 100, "% of a core");
      if (pid != getpid()) tell("RSS of the " + name, memory_mib(pid, "VmRSS:"), "MiB");
    }
    tell("clusters polled", static_cast<double>(elasticsearch_.polls() - polls) / seconds, "a second");
  }

  /// The stand-in offers at once, so all but its two hops is the controller's time.
  void create(std::size_t cluster, Timings& timings) const {
    const std::string tenant = tenant_name(cluster, options_.clusters);
    std::string body = cluster_body(cluster_name(cluster), tenant);
    body.replace(body.find("2.3.3"), 5, kEngineVersion);
    master_.expect(cluster, model::role_of_tenant(tenant));
    const auto begin = Steady::now();
    const auto created = ask_once(first_.port, http_request("POST", "/v1/clusters", body, headers_));
    if (!created) return timings.add_failure("create", created.error().detail);
    timings.add("POST /v1/clusters", seconds_between(begin));
    if (!first_.wait(begin, [&] { return master_.arrivals().accept > begin; }))
      return timings.add_failure("create", "no ACCEPT followed");
    timings.add("from that POST to its REVIVE at Mesos", seconds_between(begin, master_.arrivals().revive));
    timings.add("from that POST to its ACCEPT at Mesos", seconds_between(begin, master_.arrivals().accept));
  }

  /// The readers are of every `step`th tenant.
  Result<void> serve_readers(std::size_t step, Timings& timings) {
    fmt::print("{} readers at the leader, 100 changes a second and new clusters, {} s\n", options_.readers,
               options_.phase.count());
    observe([&] {
      const Readers readers({first_.port, headers_}, options_.readers, {options_.clusters, step}, timings);
      // A role is revived once a second at most, which is not what is asked here.
      const auto pause = tenants_of(options_.clusters) > 4 ? kCreateEvery : 5 * kCreateEvery;
      const auto end = Steady::now() + options_.phase;
      while (Steady::now() < end) {
        std::this_thread::sleep_for(pause);
        create(next_cluster_++, timings);
      }
    });
    tell("highest RSS of the leader so far", memory_mib(first_.process->pid(), "VmHWM:"), "MiB");
    return timings.print();
  }

  /// Returns the campaign's id.
  Result<std::string> serve_beside_campaign(const Timings& alone) {
    fmt::print("a campaign\n");
    const Api api{first_.port, headers_};
    ESAAS_TRY(const double previewed, time_preview(api, options_.clusters));
    tell("the preview of a restart of all clusters (limit 2 s)", previewed, "s");
    ESAAS_TRY(const std::string campaign, start_campaign(api, options_.clusters));
    Timings beside;
    ESAAS_CHECK(serve_readers(2, beside));
    ESAAS_TRY(const Progress progress, progress_of(api, campaign));
    tell("it has changed", 100.0 * static_cast<double>(progress.succeeded) / static_cast<double>(progress.total),
         "% of its clusters");
    for (const char* what : {"GET", "PATCH"}) {
      tell(fmt::format("p99 of other tenants' {} without it", what), alone.p99_of(what) * 1000, "ms");
      tell("  beside it (limit: twice that)", beside.p99_of(what) * 1000, "ms");
    }
    return campaign;
  }

  Result<void> finish(const std::string& campaign) const {
    Result<Progress> progress;
    ESAAS_TRY(const double ended, second_.wait(Steady::now(), [&] {
      progress = progress_of({second_.port, headers_}, campaign);
      return progress && !progress->is_running;
    }));
    tell("the new leader ends the campaign after another", ended, "s");
    if (progress->succeeded == progress->total) return {};
    return fail(ErrorCode::kInternal,
                fmt::format("the campaign changed {} of {} clusters", progress->succeeded, progress->total));
  }

  Result<void> fail_over() {
    fmt::print("kill -9 of the leader\n");
    const Api api{second_.port, headers_};
    const auto change = [&] { return ask_once(api.port, label_change(api, 0)).has_value(); };
    const auto begin = Steady::now();
    kill(first_.process->pid(), SIGKILL);
    first_.process.reset();
    ESAAS_TRY(const double acknowledged, second_.wait(begin, change));
    tell("until the first change is acknowledged (limit 10 s)", acknowledged, "s");
    Timings timings;
    {
      const std::jthread writer([&](const std::stop_token& stop) {
        for (; !stop.stop_requested(); std::this_thread::sleep_for(std::chrono::milliseconds{20})) {
          const auto sent_at = Steady::now();
          if (!change()) return timings.add_failure("a change after the failover", "it was refused");
          timings.add("changes meanwhile", seconds_between(sent_at));
        }
      });
      ESAAS_CHECK(tell_takeover(second_, begin));
    }
    ESAAS_CHECK(timings.print());
    // Figures of a controller that took its fleet for broken would be none.
    ESAAS_TRY(const std::string fleet, second_.get("/v1/fleet?limit=1", headers_));
    if (number_after("\"green\":", fleet) >= options_.clusters) return {};
    return fail(ErrorCode::kInternal, "not all clusters are green: " + fleet);
  }

  const Options& options_;
  const fs::path folder_;
  const std::uint16_t master_port_;
  StandInMaster& master_;
  const StandInElasticsearch& elasticsearch_;
  Instance first_{"first"};
  Instance second_{"second"};
  std::string headers_;
  std::size_t next_cluster_ = options_.clusters;
};

Result<void> run(const Options& options, const fs::path& folder) {
  fmt::print("{} clusters of {} tenants, {} tasks, {} events, {} Kafka broker(s), {} cores\n", options.clusters,
             tenants_of(options.clusters), options.clusters * kClusterNodes, options.events, kafka_brokers().size(),
             std::thread::hardware_concurrency());
  // First: no controller must start unless the addresses in its log are ours.
  ESAAS_TRY(auto listeners, StandInElasticsearch::listen());
  const fs::path generated =
      (options.keep.empty() ? folder : options.keep) / fmt::format("fleet-{}-{}", options.clusters, options.events);
  if (!fs::exists(generated / "books")) {
    const auto begin = Steady::now();
    ESAAS_CHECK(generate_fleet(generated, options.clusters, options.events));
    tell("the log is generated in", seconds_between(begin), "s");
  }
  tell("its data directory has", gigabytes_in(generated / "data"), "GB");
  copy_data(generated / "data", folder / "first");
  MasterBooks books;
  ESAAS_TRY(const std::string saved, store::read_whole(generated / "books"));
  if (!books.load(saved)) return fail(ErrorCode::kDataLoss, "remove " + generated.string());
  const std::uint16_t master_port = free_port();
  ESAAS_TRY(Socket master_listener, Socket::listen(master_port));
  StandInMaster master(std::move(books), std::move(master_listener));
  const StandInElasticsearch elasticsearch(std::move(listeners), options.clusters);
  return Scenario(options, folder, master_port, master, elasticsearch).run();
}

std::optional<Options> read_options(std::span<char*> words) {
  if (words.empty()) return std::nullopt;
  Options options{.program = words[0]};
  for (const std::string word : words.subspan(1)) {
    const std::size_t number = number_after("=", word);
    if (word.starts_with("keep=")) {
      options.keep = word.substr(5);
    } else if (word == "idle") {
      options.only_idle = true;
    } else if (word.starts_with("clusters=") && number > 0) {
      options.clusters = number;
    } else if (word.starts_with("events=") && number > 0) {
      options.events = number;
    } else if (word.starts_with("readers=") && number > 1) {
      options.readers = number;
    } else if (word.starts_with("rest=") && number > 0) {
      options.rest_s = number;
    } else if (word.starts_with("seconds=") && number > 0) {
      options.phase = std::chrono::seconds(number);
    } else {
      return std::nullopt;
    }
  }
  return options;
}

}  // namespace
}  // namespace esaas::bench

int main(int argc, char** argv) {
  using namespace esaas::bench;
  const auto options = read_options({argv + 1, argv + argc});
  if (!options) {
    fmt::print(stderr,
               "usage: fleet_scale PATH-OF-esaas [clusters=N] [events=N] [readers=N] [seconds=N] [rest=N] [keep=DIR] "
               "[idle]\n");
    return EXIT_FAILURE;
  }
  return run_beside_kafka([&](const std::filesystem::path& folder) { return run(*options, folder); });
}
