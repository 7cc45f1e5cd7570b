#pragma once
// Readers: the load on a controller, a thread for each client. Half of the readers follow the event stream, of all
// tenants or of one in turn; the others read once a second. Four writers change 100 labels a second between them.

#include <cstddef>
#include <cstdint>
#include <list>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "bench/fleet_scale/loopback.h"

namespace esaas::bench {

/// Durations by what was measured. Thread-safe.
class Timings {
 public:
  void add(const std::string& what, double seconds);
  void add_failure(const std::string& what, const std::string& why);
  /// A line for each, with count, p50, p99 and the longest. An error if anything failed.
  Result<void> print() const;
  /// In seconds, of all whose name begins so.
  double p99_of(std::string_view prefix) const;

 private:
  mutable std::mutex mutex_;
  std::map<std::string, std::vector<double>> seconds_;
  std::map<std::string, std::string> failures_;
};

struct Api {
  std::uint16_t port = 0;
  std::string headers;
};

/// The label's value is the present moment, by which a reader of the stream knows its delay.
std::string label_change(const Api& api, std::size_t cluster);

/// The clusters that are read and changed: all, or those of every `step`th tenant.
struct Population {
  std::size_t clusters = 0;
  std::size_t step = 1;

  [[nodiscard]] std::size_t pick(std::uint64_t random) const { return random % (clusters / step) * step; }
};

class Readers {
 public:
  /// They run until the destructor. `timings` outlives them.
  Readers(Api api, std::size_t readers, Population population, Timings& timings);
  ~Readers();

 private:
  void follow(Socket& socket, std::size_t number);
  void poll(Socket& socket, std::size_t number, const std::stop_token& stop);
  void write(Socket& socket, std::size_t number, const std::stop_token& stop);
  void ask(Socket& socket, const std::string& what, const std::string& request);

  const Api api_;
  const Population population_;
  Timings& timings_;
  std::stop_source stop_;
  std::list<Socket> streams_;
  std::vector<std::jthread> threads_;
};

}  // namespace esaas::bench
