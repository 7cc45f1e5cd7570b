#include "reconcilers/runtime/monitor/fleet_monitor.h"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>

#include <mutex>
#include <thread>

#include "core/base/assert.h"
#include "core/model/companion_kind.h"
#include "core/state/security.h"
#include "reconcilers/engines/rest/node_stats.h"
#include "reconcilers/engines/rest/observation_parser.h"
#include "reconcilers/fleet/advice/inspection.h"
#include "reconcilers/loop/parts/cluster_polls.h"
#include "reconcilers/runtime/monitor/alert_sync.h"
#include "reconcilers/runtime/monitor/autoscale.h"
#include "reconcilers/runtime/monitor/cadence.h"
#include "reconcilers/runtime/monitor/cluster_reads.h"
#include "reconcilers/runtime/monitor/failed_operations.h"
#include "reconcilers/runtime/monitor/inspection_reads.h"
#include "reconcilers/runtime/monitor/lag_reads.h"
#include "reconcilers/runtime/monitor/query_counts.h"
#include "store/layout.h"
#include "store/log/free_space.h"
#include "store/os/worker.h"

namespace esaas::monitor {
namespace {

namespace asio = boost::asio;

constexpr std::size_t kSamplesAtOnce = 256;
constexpr std::size_t kCountsAtOnce = 64;
/// Their answers may have many megabytes.
constexpr std::size_t kInspectionsAtOnce = 4;
constexpr std::size_t kInspectionsWaitingMax = 64;
/// Requests for advice must not fill the disk.
constexpr std::chrono::minutes kKeptApart{10};

/// One cluster. Requests that are under way keep it beyond its deletion.
struct Watched {
  std::shared_ptr<const state::Cluster> cluster;
  Cadence sampling;
  Cadence lag_reading;
  Cadence inspecting;
  ClusterReading reading;
  signals::Meter meter = {};
  std::size_t failures = 0;
  bool is_sampling = false;
  Time keeps_from = {};  ///< the next inspection
  signals::LogReadings logs = {};
  bool is_counting = false;
};
using WatchedPtr = std::shared_ptr<Watched>;

class FleetMonitor final : public Monitor {
 public:
  explicit FleetMonitor(MonitorGround ground) : ground_(std::move(ground)) {
    auto opened = store::History::open(store::history_directory(ground_.data_dir), settings_.retention);
    history_trouble_.note(opened);
    if (opened) history_ = std::move(*opened);
    asio::post(io_, [this] { tick(); });
    thread_ = store::start_thread("monitor", [this](const std::stop_token&) { io_.run(); });
  }
  ~FleetMonitor() override {
    io_.stop();
    thread_.join();
  }

  std::shared_ptr<const ClusterReading> reading(const state::Cluster& cluster) const override {
    const std::lock_guard lock(mutex_);
    const auto found = readings_.find(cluster.created_seq());
    return found == readings_.end() ? nullptr : found->second;
  }
  std::shared_ptr<const signals::LogReadings> log_readings(const state::Cluster& cluster) const override {
    const std::lock_guard lock(mutex_);
    const auto found = logs_.find(cluster.created_seq());
    return found == logs_.end() ? no_logs_ : found->second;
  }
  const store::History* history() const override { return history_.get(); }
  const MonitoringConfig& settings() const override { return settings_; }

  void inspect(std::shared_ptr<const state::Cluster> cluster, Inspected answer) override {
    asio::post(io_, [this, cluster = std::move(cluster), answer = std::move(answer)] { inspect_now(cluster, answer); });
  }

  void read_last_messages(std::string kafka, std::string topic,
                          std::function<void(LagReads::Messages)> answer) override {
    asio::post(io_, [this, kafka = std::move(kafka), topic = std::move(topic), answer = std::move(answer)] {
      lags_.read_last(kafka, topic, answer);
    });
  }

  void simulate_pipeline(std::shared_ptr<const state::Cluster> cluster, std::string body,
                         std::function<void(Result<std::string>)> answer) override {
    asio::post(io_, [this, cluster = std::move(cluster), body = std::move(body), answer = std::move(answer)] {
      const auto answered = [answer](const Result<es::RequestAnswer>& given) {
        if (!given) return answer(std::unexpected(given.error()));
        if (given->status == 200) return answer(given->body);
        answer(fail(ErrorCode::kUnavailable, es::reason_of_error(given->body)));
      };
      es::Client(io_, ground_.now)
          .request(keys_.target_of(loop::address_of(*cluster)), {"POST", "/_ingest/pipeline/_simulate", body},
                   std::chrono::seconds{20}, answered);
    });
  }

  void query_range(std::string form, std::function<void(Result<std::string>)> answer) override {
    http_client::Request request{
        "POST", "/api/v1/query_range", {{"Content-Type", "application/x-www-form-urlencoded"}}, std::move(form)};
    asio::co_spawn(io_, prometheus_.ask(std::move(request)),
                   [answer = std::move(answer)](const std::exception_ptr& thrown, Result<std::string> body) {
                     ESAAS_ASSERT(thrown == nullptr, "the HTTP client does not throw");
                     answer(std::move(body));
                   });
  }

  void heard_of(std::string fingerprint) override {
    asio::post(io_, [this, fingerprint = std::move(fingerprint)] { alerts_.heard_of(fingerprint, ground_.now()); });
  }

 private:
  void tick() {
    const Time now = ground_.now();
    const loop::Picture fleet = ground_.front.picture();
    if (std::exchange(followed_seq_, fleet.seq) != fleet.seq) follow(fleet, now);
    if (syncing_.is_due(now)) alerts_.look(now);
    // Well before commands are refused for it.
    room_ = store::check_reserve(free_space_, 2 * ground_.free_space_reserve_mib * 1024 * 1024);
    for (const auto& [seq, watched] : watched_) {
      // A little earlier, so that the sample has it and never waits for Kafka.
      if (watched->lag_reading.is_due(now + 2 * tick_)) read_logs(watched);
      if (!watched->is_sampling && watched->sampling.is_due(now)) begin_sample(watched);
      if (inspections_.waiting() == 0 && watched->inspecting.is_due(now))
        inspect_now(watched->cluster, [](const auto&) {});
    }
    timer_.expires_after(tick_);
    timer_.async_wait([this](const boost::system::error_code& ended) {
      if (!ended) tick();
    });
  }

  void follow(const loop::Picture& fleet, Time now) {
    std::map<std::uint64_t, WatchedPtr> before = std::exchange(watched_, {});
    const auto failed = failed_.look(fleet, ground_.log);
    for (const auto& cluster : fleet.clusters) {
      const std::uint64_t seq = cluster->created_seq();
      watched_.insert(before.extract(seq));
      WatchedPtr& watched = watched_[seq];
      if (watched == nullptr) {
        const Cadence sampling(seq, settings_.interval, now);
        watched = std::make_shared<Watched>(
            Watched{cluster, sampling, sampling, Cadence(seq, settings_.inspection_interval, now), {now}});
        watched->reading.sample.at = now - settings_.interval;
      }
      watched->cluster = cluster;
      if (failed)
        watched->reading.failed_operations += static_cast<std::uint64_t>(std::ranges::count(*failed, cluster->name()));
    }
    const std::lock_guard lock(mutex_);
    for (const auto& [seq, deleted] : before) {
      readings_.erase(seq);
      logs_.erase(seq);
      if (ground_.loads != nullptr) ground_.loads->forget(seq);
      keys_.forget(state::keys_id(*deleted->cluster));
    }
  }

  void read_logs(const WatchedPtr& watched) {
    const state::Cluster& cluster = *watched->cluster;
    const auto is_removed = [&](const auto& entry) {
      const model::NodeGroup* group = state::find_group(cluster.spec(), entry.first);
      return group == nullptr || group->count() == 0 || group->companion().kind() != model::kIndexerKind;
    };
    if (std::erase_if(watched->logs.indexers, is_removed) != 0) publish_logs(*watched);
    for (const model::NodeGroup& group : cluster.spec().node_groups()) {
      if (group.count() == 0 || !group.companion().has_kafka()) continue;
      const bool keeps_accounts = group.companion().kind() == model::kIndexerKind;
      lags_.read(cluster, group, ground_.now(), [this, watched, name = group.name(), keeps_accounts](const auto& lag) {
        watched->meter.add_kafka(name, lag ? std::optional(offsets_of(*lag)) : std::nullopt, ground_.now());
        if (!keeps_accounts) return;
        auto& reading = watched->logs.indexers[name];
        reading = std::make_shared<const signals::IndexerReading>(indexer_reading(reading.get(), lag, ground_.now()));
        publish_logs(*watched);
        if (lag && watched_.contains(watched->cluster->created_seq()))
          log_losses(*watched->cluster, name, *lag, ground_.front);
      });
    }
    if (!watched->is_counting) count_matches(watched);
  }

  /// A follower has the queries of its source, and would repeat its alerts.
  void count_matches(const WatchedPtr& watched) {
    auto queries = model::saved_queries_in(watched->cluster->spec().content().items());
    if (queries.empty() || watched->cluster->has_following()) {
      if (!std::exchange(watched->logs.matches, {}).empty()) publish_logs(*watched);
      return;
    }
    watched->is_counting = true;
    const auto answered = [this, watched, queries](const es::Client::Bodies& bodies) {
      watched->is_counting = false;
      watched->logs.matches = counts_in(queries, bodies.value_or(std::vector<std::string>()));
      publish_logs(*watched);
    };
    counts_.add({watched->cluster, count_paths(queries), answered, watched->failures});
  }

  void publish_logs(const Watched& watched) {
    const std::uint64_t seq = watched.cluster->created_seq();
    if (!watched_.contains(seq)) return;
    auto logs = std::make_shared<const signals::LogReadings>(watched.logs);
    const std::lock_guard lock(mutex_);
    logs_[seq] = std::move(logs);
  }

  void begin_sample(const WatchedPtr& watched) {
    watched->is_sampling = true;
    const auto answered = [this, watched](const es::Client::Bodies& bodies) {
      auto nodes = bodies ? es::parse_node_stats(bodies->front()) : std::unexpected(bodies.error());
      watched->is_sampling = false;
      if (watched_.contains(watched->cluster->created_seq()))
        finish_sample(*watched, std::move(nodes).value_or(std::vector<signals::NodeStats>{}));
    };
    samples_.add({watched->cluster, {std::string(es::kNodeStatsPath)}, answered, watched->failures});
  }

  [[nodiscard]] std::optional<Time> complete_at(const state::Cluster& cluster) const {
    if (!cluster.has_following()) return std::nullopt;
    const auto times = ground_.front.status().copies_complete_at;
    if (times == nullptr || !times->contains(cluster.name())) return std::nullopt;
    return times->at(cluster.name());
  }

  void finish_sample(Watched& watched, std::span<const signals::NodeStats> nodes) {
    const Time now = ground_.now();
    const state::Cluster& cluster = *watched.cluster;
    ClusterReading& reading = watched.reading;
    const Time previous = reading.sample.at;
    watched.meter.add_nodes(cluster, nodes, now);
    watched.meter.expire_kafka(now - 3 * settings_.interval);
    if (nodes.empty()) ++watched.failures;
    if (!nodes.empty()) reading.answered_at = now;
    reading.groups = watched.meter.totals();
    reading.nodes = watched.meter.by_node();
    reading.complete_at = complete_at(cluster);
    // After the machine has slept, one sample must not stand for all that time.
    reading.sample = watched.meter.sample(cluster, now, std::min<Duration>(now - previous, 3 * settings_.interval));
    {
      const std::lock_guard lock(mutex_);
      readings_[cluster.created_seq()] = std::make_shared<const ClusterReading>(reading);
    }
    if (ground_.loads != nullptr) ground_.loads->add(cluster.created_seq(), reading.sample);
    if (history_ != nullptr) history_trouble_.note(keep_and_scale(cluster, reading.sample, previous));
  }

  Result<void> keep_and_scale(const state::Cluster& cluster, const signals::Sample& sample, Time previous) {
    if (!room_) return room_;
    ESAAS_CHECK(history_->add(cluster.created_seq(), sample, previous));
    return autoscale(cluster, *history_, ground_.front, sample.at);
  }

  void inspect_now(const std::shared_ptr<const state::Cluster>& cluster, const Inspected& answer) {
    if (inspections_.waiting() >= kInspectionsWaitingMax)
      return answer(fail(ErrorCode::kResourceExhausted, "too many pending inspections", "", "inspections_max"));
    fetch_inspection(inspections_, cluster, [this, cluster, answer](es::Client::Bodies&& bodies) {
      if (bodies) keep_inspection(cluster->created_seq(), *bodies);
      answer(std::move(bodies));
    });
  }

  void keep_inspection(std::uint64_t cluster, std::span<const std::string> bodies) {
    const Time now = ground_.now();
    const auto watched = watched_.find(cluster);
    if (history_ == nullptr || !room_ || watched == watched_.end() || now < watched->second->keeps_from) return;
    watched->second->keeps_from = now + std::min<Duration>(kKeptApart, settings_.inspection_interval / 2);
    const auto inspection = advice::read_inspection(now, bodies);
    if (inspection) history_trouble_.note(history_->add_inspection(cluster, now, advice::encode(*inspection)));
  }

  const MonitorGround ground_;
  const MonitoringConfig& settings_ = ground_.settings;
  const Duration tick_ = std::min<Duration>(std::chrono::seconds{1}, Duration(settings_.interval) / 8);
  const store::SpaceProbe free_space_ = store::probe_file_system(ground_.data_dir);
  Result<void> room_;
  std::unique_ptr<store::History> history_;
  Trouble history_trouble_{"history_not_kept"};
  asio::io_context io_{1};
  asio::steady_timer timer_{io_};
  loop::ClusterKeys keys_{ground_.secrets, ground_.certificate_lifetime};
  ClusterReads samples_{io_, keys_, kSamplesAtOnce};
  ClusterReads inspections_{io_, keys_, kInspectionsAtOnce};
  ClusterReads counts_{io_, keys_, kCountsAtOnce};
  LagReads lags_{io_, ground_.kafkas};
  WebService prometheus_{io_, settings_.prometheus_url, settings_};
  AlertSync alerts_{io_, ground_.front, settings_};
  Cadence syncing_{0, std::min(settings_.interval, std::chrono::seconds{10}), ground_.now()};
  FailedOperations failed_;
  std::optional<std::uint64_t> followed_seq_;
  std::map<std::uint64_t, WatchedPtr> watched_;  // by created_seq
  mutable std::mutex mutex_;
  std::map<std::uint64_t, std::shared_ptr<const ClusterReading>> readings_;    // under mutex_
  std::map<std::uint64_t, std::shared_ptr<const signals::LogReadings>> logs_;  // under mutex_
  const std::shared_ptr<const signals::LogReadings> no_logs_ = std::make_shared<const signals::LogReadings>();
  std::jthread thread_;
};

}  // namespace

std::unique_ptr<Monitor> start_fleet_monitor(MonitorGround ground) {
  return std::make_unique<FleetMonitor>(std::move(ground));
}

}  // namespace esaas::monitor
