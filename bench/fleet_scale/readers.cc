#include "bench/fleet_scale/readers.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <random>

#include "bench/fleet_scale/slots.h"
#include "bench/http_vs_etcd/load.h"

namespace esaas::bench {
namespace {

constexpr std::size_t kWriters = 4;
constexpr std::chrono::milliseconds kChangeEvery{40};
constexpr std::chrono::milliseconds kReadEvery{1000};
constexpr std::string_view kMoment = "at-";
constexpr auto kReads = std::to_array<std::string_view>(
    {"/v1/clusters/{0}", "/v1/clusters/{0}/nodes", "/v1/clusters/{0}/why", "/v1/clusters?tenant={1}",
     "/v1/operations?cluster={0}&limit=20", "/v1/audit?tenant={1}&limit=20", "/v1/fleet?tenant={1}", "/v1/fleet",
     "/v1/clusters?cursor={0}&limit=20", "/v1/nodes?cursor={0}&limit=20"});

}  // namespace

void Timings::add(const std::string& what, double seconds) {
  const std::lock_guard lock(mutex_);
  seconds_[what].push_back(seconds);
}

void Timings::add_failure(const std::string& what, const std::string& why) {
  const std::lock_guard lock(mutex_);
  failures_.emplace(what, why);
}

Result<void> Timings::print() const {
  const std::lock_guard lock(mutex_);
  fmt::print("  {:<56} {:>7} {:>8} {:>8} {:>8}\n", "", "count", "p50 ms", "p99 ms", "max ms");
  for (const auto& [what, taken] : seconds_) {
    auto seconds = taken;
    std::ranges::sort(seconds);
    const auto ms = [&](std::size_t percent) { return seconds[(seconds.size() - 1) * percent / 100] * 1000; };
    fmt::print("  {:<56} {:>7} {:>8.1f} {:>8.1f} {:>8.1f}\n", what, seconds.size(), ms(50), ms(99), ms(100));
  }
  if (failures_.empty()) return {};
  return fail(ErrorCode::kUnavailable, failures_.begin()->first + ": " + failures_.begin()->second);
}

double Timings::p99_of(std::string_view prefix) const {
  const std::lock_guard lock(mutex_);
  std::vector<double> all;
  for (const auto& [what, taken] : seconds_) {
    if (what.starts_with(prefix)) all.insert(all.end(), taken.begin(), taken.end());
  }
  std::ranges::sort(all);
  return all.empty() ? 0 : all[(all.size() - 1) * 99 / 100];
}

std::string label_change(const Api& api, std::size_t cluster) {
  const auto now = Steady::now().time_since_epoch().count();
  return http_request("PATCH", "/v1/clusters/" + cluster_name(cluster) + "/labels",
                      fmt::format(R"({{"labels":[{{"key":"sent","value":"{}{}"}}]}})", kMoment, now), api.headers);
}

Readers::Readers(Api api, std::size_t readers, Population population, Timings& timings)
    : api_(std::move(api)), population_(population), timings_(timings) {
  const auto start = [this](auto client, std::size_t number) {
    threads_.emplace_back([this, client, number] {
      Socket socket = Socket::connect(api_.port);
      (this->*client)(socket, number, stop_.get_token());
    });
  };
  for (std::size_t i = 0; i < readers / 2; ++i)
    threads_.emplace_back(&Readers::follow, this, std::ref(streams_.emplace_back(Socket::connect(api_.port))), i);
  for (std::size_t i = 0; i < readers - readers / 2; ++i) start(&Readers::poll, i);
  for (std::size_t i = 0; i < kWriters; ++i) start(&Readers::write, i);
}

Readers::~Readers() {
  stop_.request_stop();
  for (const Socket& socket : streams_) socket.shut_down();
}

void Readers::ask(Socket& socket, const std::string& what, const std::string& request) {
  const auto sent_at = Steady::now();
  socket.send(request);
  const auto answer = socket.read_message();
  if (answer && answer->is_success()) return timings_.add(what, seconds_between(sent_at));
  timings_.add_failure(what, answer ? answer->body : "no answer");
}

void Readers::follow(Socket& socket, std::size_t number) {
  const std::string what = "from a change to a reader of the stream";
  const std::string filter =
      number % 2 == 0 ? "" : "?tenant=" + tenant_name(population_.pick(number / 2), population_.clusters);
  socket.send(http_request("GET", "/v1/events" + filter, "", api_.headers));
  for (auto answer = socket.read_message(); answer && answer->is_success() && socket.receive();) {
    std::string& text = socket.received;
    for (std::size_t end = 0; (end = text.find("\n\n")) != std::string::npos; text.erase(0, end + 2)) {
      // An event's first moment is the label's new value.
      const std::size_t at = std::string_view(text).substr(0, end).find(kMoment);
      if (at == std::string::npos) continue;
      const Steady::duration sent(std::strtoll(&text[at + kMoment.size()], nullptr, 10));
      timings_.add(what, seconds_between(Steady::time_point(sent)));
    }
  }
  if (!stop_.stop_requested()) timings_.add_failure(what, "the stream ended");
}

void Readers::poll(Socket& socket, std::size_t number, const std::stop_token& stop) {
  std::mt19937_64 random(number);
  auto due = Steady::now() + kReadEvery * static_cast<std::int64_t>(random() % 1000) / 1000;
  for (std::size_t n = number; std::this_thread::sleep_until(due), !stop.stop_requested(); due += kReadEvery) {
    const auto pattern = fmt::runtime(kReads[n++ % kReads.size()]);
    const std::size_t cluster = population_.pick(random());
    const std::string target = fmt::format(pattern, cluster_name(cluster), tenant_name(cluster, population_.clusters));
    ask(socket, "GET " + fmt::format(pattern, "C", "T"), http_request("GET", target, "", api_.headers));
  }
}

void Readers::write(Socket& socket, std::size_t number, const std::stop_token& stop) {
  std::mt19937_64 random(number);
  auto due = Steady::now() + kChangeEvery * static_cast<std::int64_t>(number) / std::int64_t{kWriters};
  for (; std::this_thread::sleep_until(due), !stop.stop_requested(); due += kChangeEvery)
    ask(socket, "PATCH /v1/clusters/C/labels", label_change(api_, population_.pick(random())));
}

}  // namespace esaas::bench
