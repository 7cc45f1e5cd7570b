// How many durable operations a second with the log in Kafka, and how long does one take?
//
// Measured, with 1, 64 and 256 operations in flight, each followed by the next as soon as it is acknowledged:
//   bare producer    librdkafka with the settings of the controller's producer; one record, a label change, each
//   writer, Kafka    LogWriter over TopicLog: the same event, hashed, sent, and put into the local copy with its index
//   writer, disk     LogWriter over the embedded log
//   bare, HTTP       the bare producer behind a Beast server that does nothing else: what connections alone cost
//   HTTP, Kafka      PATCH .../labels at `esaas serve` with [ha]
//   batches, Kafka   the same operations, up to 16 in a request, and as many in flight
//   HTTP, disk       the same at `esaas serve` with the embedded log
// Brokers, servers and load share the cores. All ways run once to warm the brokers' JVMs, and then take turns; of the
// rounds the one with the median rate is shown. Goal: 80 % of the bare producer. The last column shows how much of a
// miss over HTTP is ours.
//
// Usage: with_kafka.py 3 kafka_log PATH-OF-esaas

#include <algorithm>
#include <array>
#include <atomic>
#include <latch>

#include "bench/bare_kafka.h"
#include "bench/http_vs_etcd/peers.h"
#include "bench/kafka_brokers.h"
#include "bench/smoke.h"
#include "core/base/assert.h"
#include "core/events/codec.h"
#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "reconcilers/runtime/ha/topic/topic_log.h"
#include "reconcilers/runtime/ha/topic_setup.h"
#include "reconcilers/runtime/kafka/producer.h"
#include "store/log/log_writer.h"
#include "store/log/record_codec.h"
#include "store/log/rocksdb_event_log.h"

namespace esaas::bench {
namespace {

namespace fs = std::filesystem;
using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;

constexpr std::chrono::seconds kPatience{60};
constexpr std::size_t kBatch = 16;
constexpr double kGoalPercent = 80;

event::Event label_event(std::uint64_t n) {
  event::Event event;
  event.set_seq(n + 1);
  event.set_time_at_us(1'475'971'200'000'000);
  event.set_wall_at_us(event.time_at_us() + static_cast<std::int64_t>(n));
  event.set_leader_term(1);
  event.set_schema_version(event::kSchemaVersion);
  event.set_min_reader_version(event::kSchemaVersion);
  event.set_cluster("bench");
  event.set_tenant("bench");
  event.set_operation_id(model::operation_id(event.seq()));
  event.mutable_actor()->set_kind(event::ACTOR_KIND_USER);
  event.mutable_actor()->set_name("admin-token");
  event.mutable_actor()->set_address("127.0.0.1");
  auto& requested = *event.mutable_operation_requested();
  requested.set_id(event.operation_id());
  requested.set_method("PATCH");
  requested.set_url("/v1/clusters/bench/labels");
  model::Label& label = *requested.mutable_request()->mutable_label()->add_labels();
  label.set_key("k" + std::to_string(n % 10));
  label.set_value(std::to_string(n));
  *requested.mutable_fulfilment()->add_labels_before() = label;
  return event;
}

/// The latencies of a closed loop, counted as run_load counts them. One thread at a time.
class Meter {
 public:
  explicit Meter(const Load& load) : from_(Clock::now() + load.warm_up), end_(from_ + load.duration) {}

  /// False when the time is up.
  bool note(Clock::time_point sent_at) {
    const auto now = Clock::now();
    if (now >= from_ && now < end_) latencies_.push_back(std::chrono::floor<std::chrono::microseconds>(now - sent_at));
    return now < end_;
  }

  Figures figures() {
    if (latencies_.empty()) return {};
    std::ranges::sort(latencies_);
    const std::size_t count = latencies_.size();
    return {static_cast<double>(count) / std::chrono::duration<double>(end_ - from_).count(),
            latencies_[(count - 1) / 2], latencies_[(count - 1) * 99 / 100], count};
  }

 private:
  Clock::time_point from_;
  Clock::time_point end_;
  std::vector<std::chrono::microseconds> latencies_;
};

Result<void> create_topic(const model::KafkaCluster& cluster, const std::string& topic) {
  ESAAS_TRY(const auto topics, kafka::Topics::open(cluster));
  const auto replicas = static_cast<std::uint32_t>(cluster.brokers.size());
  return topics->create(topic, ha::log_topic_shape(replicas), kafka::within(kPatience));
}

/// Made beforehand, and each with a hash of its own, so that they compress as the log's do.
Result<std::vector<std::string>> label_records() {
  std::vector<std::string> records(4096);
  for (std::uint64_t n = 0; std::string& record : records) {
    event::Event event = label_event(n++);
    const Hash hash = blake2b_256(event.operation_id());
    event.set_prev_hash(std::string(hash.begin(), hash.end()));
    ESAAS_CHECK(store::encode_record(event, record));
  }
  return records;
}

Figures run_bare(BareProducer& producer, const Load& load) {
  Meter meter(load);
  std::size_t flying = load.connections;
  std::vector<std::pair<BareProducer::Acknowledged, Clock::time_point>> flights(flying);
  for (auto& flight : flights) {
    flight.first = [&] {
      if (!meter.note(flight.second)) return void(--flying);
      flight.second = Clock::now();
      producer.send(flight.first);
    };
    flight.second = Clock::now();
    producer.send(flight.first);
  }
  while (flying > 0) producer.poll();
  return meter.figures();
}

class FencedWriter final : public store::topic::Writer {
 public:
  Result<void> open(const model::KafkaCluster& cluster) {
    ESAAS_CHECK(create_topic(cluster, topic_));
    ESAAS_TRY(producer_, kafka::Producer::open(cluster, {topic_}, topic_));
    return producer_->fence(kafka::within(kPatience));
  }

  Result<std::int64_t> send(std::span<const std::string> messages) override {
    std::vector<kafka::Outgoing> outgoing;
    for (const std::string& message : messages) outgoing.push_back({.key = {}, .value = message});
    ESAAS_TRY(const kafka::Offsets offsets, producer_->send(topic_, outgoing, kafka::within(kPatience)));
    return offsets.first;
  }

 private:
  const std::string topic_ = "writer";
  std::unique_ptr<kafka::Producer> producer_;
};

/// Each appender submits its next event from the callback of its last, as the bare producer does.
Figures run_appenders(store::EventLog& log, const Load& load) {
  Meter meter(load);
  std::latch ended(static_cast<std::ptrdiff_t>(load.connections));
  std::atomic<std::uint64_t> sent = log.last_seq();
  std::function<void()> append;
  const auto writer = store::make_group_commit_writer(log, {.assign_seq = true});
  append = [&] {
    store::Batch part;
    part.events.push_back(label_event(sent++));
    const auto queued = writer->submit(std::move(part), [&, sent_at = Clock::now()](const Result<std::uint64_t>& seq) {
      ESAAS_ASSERT(seq, seq.error().detail);
      meter.note(sent_at) ? append() : ended.count_down();
    });
    ESAAS_ASSERT(queued, queued.error().detail);
  };
  for (std::size_t i = 0; i < load.connections; ++i) append();
  ended.wait();
  return meter.figures();
}

/// As start_esaas, with the log in Kafka.
Result<Peer> start_on_kafka(const fs::path& program, const fs::path& folder) {
  fs::create_directories(folder);
  Peer peer{"esaas", free_port(), "", nullptr};
  std::ofstream(folder / "esaas.toml") << fmt::format(
      "data_dir = \"{}\"\n[http]\nlisten = \"127.0.0.1:{}\"\n[mesos]\nmaster = \"http://127.0.0.1:1\"\n"
      "[[elasticsearch]]\nversion = \"2.3.3\"\nuri = \"file:///none.tar.gz\"\n[log]\nlevel = \"error\"\n{}",
      (folder / "data").string(), peer.port, ha_table("bench", peer.port, folder));
  ESAAS_TRY(auto process,
            ServerProcess::start({program, "serve", "--config", folder / "esaas.toml"}, folder / "output.log"));
  peer.process = std::make_unique<ServerProcess>(std::move(process));
  const auto post = [&](const char* target, const std::string& body) {
    return ask_once(peer.port, http_request("POST", target, body, peer.headers));
  };
  const auto has_tenant = [&] {
    std::string token;
    std::ifstream(folder / "data" / "admin-token") >> token;
    peer.headers = "Authorization: Bearer " + token + "\r\n";
    return !token.empty() && post("/v1/tenants", R"({"name":"bench"})");
  };
  ESAAS_CHECK(peer.process->wait_until(has_tenant, kPatience));
  ESAAS_CHECK(post("/v1/clusters", cluster_body("bench", "bench")));
  return peer;
}

Result<Figures> run_http(const Peer& peer, Load load) {
  load.port = peer.port;
  load.request = [&](std::uint64_t n) { return esaas_label(peer, n); };
  return run_load(load);
}

Result<Figures> run_batches(const Peer& peer, Load load) {
  const std::size_t size = std::min(load.connections, kBatch);
  load.port = peer.port;
  load.connections /= size;
  load.operations_per_request = size;
  load.request = [&](std::uint64_t n) { return esaas_batch(peer, n, size); };
  return run_load(load);
}

Result<Figures> run_bare_http(BareProducer& producer, const Peer& like, const Load& load) {
  const BareServer server(producer);
  return run_http({"bare", server.port(), like.headers, nullptr}, load);
}

struct Way {
  const char* name;
  std::function<Result<Figures>(const Load&)> run;
  bool has_goal = false;
  bool is_http = false;
  std::vector<Figures> rounds = {};
};

/// The first way is the bare producer, and the first over HTTP the bare server.
Result<void> compare(std::vector<Way> ways, std::size_t connections) {
  const Load load{.connections = connections,
                  .warm_up = milliseconds{size_of_run(300, 20)},
                  .duration = milliseconds{size_of_run(1800, 100)},
                  .request = nullptr};
  for (std::size_t round = 0; round < size_of_run(3, 1); ++round) {
    for (Way& way : ways) {
      ESAAS_TRY(const Figures figures, way.run(load));
      way.rounds.push_back(figures);
    }
  }
  double bare_http = 0;
  for (Way& way : ways) {
    std::ranges::sort(way.rounds, {}, &Figures::operations_per_second);
    const Figures& median = way.rounds[way.rounds.size() / 2];
    const double bare = ways[0].rounds[way.rounds.size() / 2].operations_per_second;
    const double percent = 100 * median.operations_per_second / bare;
    const char* verdict = percent >= kGoalPercent ? "met" : "MISSED";
    if (way.is_http && bare_http == 0) bare_http = median.operations_per_second;
    fmt::print("{:<14} {:>9} {:>10.0f} {:>17} {:>7.2f} {:>7.2f} {:>7.0f} % {:<6} {:>13}\n", way.name, connections,
               median.operations_per_second,
               fmt::format("{:.0f}..{:.0f}", way.rounds.front().operations_per_second,
                           way.rounds.back().operations_per_second),
               static_cast<double>(median.p50.count()) / 1000, static_cast<double>(median.p99.count()) / 1000, percent,
               way.has_goal ? verdict : "",
               way.is_http ? fmt::format("{:.0f} %", 100 * median.operations_per_second / bare_http) : "");
  }
  return {};
}

Result<void> run(const fs::path& program, const fs::path& folder) {
  const model::KafkaCluster cluster{.brokers = kafka_brokers()};
  ESAAS_TRY(const std::vector<std::string> records, label_records());
  BareProducer bare(records);
  ESAAS_CHECK(create_topic(cluster, BareProducer::kTopic));
  ESAAS_CHECK(bare.open(cluster));
  FencedWriter fenced;
  ESAAS_CHECK(fenced.open(cluster));
  ESAAS_TRY(const auto copy, store::open_rocksdb_log({.directory = folder / "copy", .is_copy = true}));
  store::topic::TopicLog topic_log(*copy, fenced);
  ESAAS_TRY(const auto embedded, store::open_rocksdb_log({.directory = folder / "embedded"}));
  // Before the server, whose lease a cold broker might let pass.
  run_bare(bare,
           {.connections = 4, .warm_up = {}, .duration = milliseconds{size_of_run(25'000, 200)}, .request = nullptr});
  ESAAS_TRY(const Peer on_kafka, start_on_kafka(program, folder / "on-kafka"));
  ESAAS_TRY(const Peer on_disk, start_esaas(program, folder / "on-disk"));
  const std::vector<Way> ways{
      {"bare producer", [&](const Load& load) { return run_bare(bare, load); }},
      {"writer, Kafka", [&](const Load& load) { return run_appenders(topic_log, load); }, true},
      {"writer, disk", [&](const Load& load) { return run_appenders(*embedded, load); }},
      {"bare, HTTP", [&](const Load& load) { return run_bare_http(bare, on_kafka, load); }, false, true},
      {"HTTP, Kafka", [&](const Load& load) { return run_http(on_kafka, load); }, true, true},
      {"batches, Kafka", [&](const Load& load) { return run_batches(on_kafka, load); }, true, true},
      {"HTTP, disk", [&](const Load& load) { return run_http(on_disk, load); }},
  };
  for (const Way& way : ways) {
    const milliseconds duration{size_of_run(2000, 50)};
    ESAAS_CHECK(way.run({.connections = 64, .warm_up = {}, .duration = duration, .request = nullptr}));
  }
  fmt::print("{} broker(s) with a replica each, records of {} bytes\n", cluster.brokers.size(), records.back().size());
  fmt::print("{:<14} {:>9} {:>10} {:>17} {:>7} {:>7} {:>9} {:>20}\n", "", "in flight", "per second", "rounds", "p50 ms",
             "p99 ms", "of bare", "of bare over HTTP");
  for (const std::size_t connections : {1UL, 64UL, 256UL}) ESAAS_CHECK(compare(ways, connections));
  return {};
}

}  // namespace
}  // namespace esaas::bench

int main(int argc, char** argv) {
  if (argc != 2) {
    fmt::print(stderr, "usage: kafka_log PATH-OF-esaas\n");
    return EXIT_FAILURE;
  }
  return esaas::bench::run_beside_kafka([&](const auto& folder) { return esaas::bench::run(argv[1], folder); });
}
