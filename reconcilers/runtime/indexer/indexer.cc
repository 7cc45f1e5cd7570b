#include "reconcilers/runtime/indexer/indexer.h"

#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <csignal>
#include <iostream>
#include <map>
#include <mutex>
#include <utility>

#include "core/base/text.h"
#include "reconcilers/engines/rest/error_lines.h"
#include "reconcilers/runtime/indexer/delivery.h"
#include "reconcilers/runtime/indexer/settings.h"
#include "store/os/worker.h"

namespace esaas::indexer {
namespace {

using namespace std::chrono_literals;
using Steady = std::chrono::steady_clock;

constexpr std::size_t kBulksAtOnce = 4;
constexpr std::size_t kBulkBytes = std::size_t{2} << 20;
/// One search must be able to return them all, and the engines' default limit is 10,000.
constexpr std::size_t kBulkDocuments = 2'500;
constexpr auto kRoundWait = 200ms;
/// Longer than a primary that is cut off needs to notice it. Until then it could confirm a write that is rolled back.
constexpr Duration kRequestTimeout = 2min;
constexpr Duration kComplaintsEvery = 10s;
/// Longer than a rollover, or the election of a master.
constexpr auto kStallsAfter = 20s;

class Indexer {
 public:
  Indexer(Settings settings, std::function<Time()> now) : settings_(std::move(settings)), now_(std::move(now)) {}

  /// An error: Kafka's settings cannot be used.
  Result<void> run(const std::stop_token& stop) {
    const Delivery delivery{.destination = settings_.destination,
                            .ask = [this](es::SettingRequest request) { return ask(std::move(request)); },
                            .rest = [&stop](Duration pause) { return store::rest(stop, pause); },
                            .complain = [this](const std::string& why) { note_obstacle(why); },
                            .note_repeat = [this] { found_repeat_ = true; },
                            .note_rejection = [this](const Document& record) { note_rejection(record); }};
    for (kafka::Accounts committed; !stop.stop_requested();) {
      ESAAS_TRY(const auto reader, kafka::GroupReader::open(settings_.subscription, committed, now_));
      // After a commit that failed, only a new member knows where the group stands.
      if (const auto ended = read_rounds(*reader, committed, delivery, stop); !ended) complain(ended.error().detail);
    }
    return {};
  }

 private:
  Result<void> read_rounds(kafka::GroupReader& reader, const kafka::Accounts& committed, const Delivery& delivery,
                           const std::stop_token& stop) {
    const std::size_t most = settings_.rate == 0 ? kafka::kRoundRecordsMax : (settings_.rate + 4) / 5;
    Steady::time_point replays_at;
    for (Replays replays(settings_.replays, delivery); !stop.stop_requested();) {
      const auto began = Steady::now();
      ESAAS_TRY(const kafka::Round round, reader.read(most, kRoundWait));
      if (!round.trouble.empty()) complain("Kafka: " + round.trouble);
      for (const std::string& loss : round.losses) print(loss);
      if (!deliver_all(round.records, delivery, reader)) return {};
      if (found_repeat_.exchange(false)) reader.expect_more_repeats();
      count_rejections(reader.accounts(), committed);
      if (const auto stepped = began < replays_at ? Result<void>() : replays.step(reader); !stepped) {
        complain(stepped.error().detail);
        replays_at = Steady::now() + kComplaintsEvery;
      }
      ESAAS_CHECK(reader.commit());
      if (settings_.rate != 0)
        store::rest(stop, began + Duration(1s) * round.records.size() / settings_.rate - Steady::now());
    }
    return {};
  }

  bool deliver_all(const std::vector<kafka::Record>& records, const Delivery& delivery, kafka::GroupReader& reader) {
    take_obstacle();
    take_rejections();
    std::vector<std::future<bool>> bulks;
    for (std::span<const kafka::Record> left = records; !left.empty();) {
      std::size_t count = 0;
      for (std::size_t bytes = 0; count < std::min(left.size(), kBulkDocuments) && bytes < kBulkBytes; ++count)
        bytes += left[count].value.size();
      bulks.push_back(
          pool_.queue([part = left.first(count), &delivery, now = now_()] { return deliver(part, delivery, now); }));
      left = left.subspan(count);
    }
    bool is_delivered = true;
    for (std::future<bool>& bulk : bulks) {
      while (bulk.wait_for(kStallsAfter) == std::future_status::timeout) {
        if (const std::string why = take_obstacle(); !why.empty()) reader.note_stall(why);
      }
      is_delivered &= bulk.get();
    }
    return is_delivered;
  }

  /// One message may become thousands of documents.
  static bool deliver(std::span<const kafka::Record> records, const Delivery& delivery, Time now) {
    std::vector<Document> documents;
    for (const kafka::Record& record : records) {
      for (Document& document : documents_of(record, delivery.destination, now)) {
        documents.push_back(std::move(document));
        if (documents.size() == kBulkDocuments && !delivery.deliver(std::exchange(documents, {}))) return false;
      }
    }
    return delivery.deliver(std::move(documents));
  }

  /// Of offsets that this round has read for the first time. A replay counts the others.
  void count_rejections(kafka::Accounts& accounts, const kafka::Accounts& committed) {
    for (const auto& [origin, type] : take_rejections()) {
      kafka::Account& account = accounts.at(origin.partition);
      const kafka::Account& before = committed.at(origin.partition);
      if (before.began_at_us() == account.began_at_us() && origin.offset < before.next()) continue;
      account.set_rejected(account.rejected() + 1);
      account.set_rejected_at_us(to_us(now_()));
      account.set_rejected_as(abridged(type, 60));
    }
  }

  void note_rejection(const Document& record) {
    complain("Documents were rejected, and go to " + record.index + ".");
    const std::lock_guard lock(mutex_);
    if (auto origin = origin_of(record.id)) rejections_.emplace(std::move(*origin), record.rejected_as);
  }

  std::map<Origin, std::string> take_rejections() {
    const std::lock_guard lock(mutex_);
    return std::exchange(rejections_, {});
  }

  void note_obstacle(const std::string& why) {
    complain(why);
    const std::lock_guard lock(mutex_);
    obstacle_ = why;
  }

  std::string take_obstacle() {
    const std::lock_guard lock(mutex_);
    return std::exchange(obstacle_, {});
  }

  /// The nodes take turns. Each request goes to one only, since a repeat has to be known as one.
  Result<es::RequestAnswer> ask(es::SettingRequest request) {
    es::Target target = settings_.cluster;
    target.endpoints = {pick_node()};
    const es::Endpoint node = target.endpoints.front();
    boost::asio::io_context io(1);
    std::optional<Result<es::RequestAnswer>> answer;
    es::Client(io, now_).request(std::move(target), std::move(request), kRequestTimeout,
                                 [&answer](Result<es::RequestAnswer> given) { answer = std::move(given); });
    while (!answer) io.run_one();
    if (!*answer) {
      const std::lock_guard lock(mutex_);
      avoided_until_[{node.host, node.port}] = Steady::now() + 30s;
    }
    return std::move(*answer);
  }

  es::Endpoint pick_node() {
    const std::vector<es::Endpoint>& nodes = settings_.cluster.endpoints;
    const std::lock_guard lock(mutex_);
    for (std::size_t tried = 0;; ++tried) {
      const es::Endpoint& node = nodes[turn_++ % nodes.size()];
      if (tried == nodes.size() || avoided_until_[{node.host, node.port}] <= Steady::now()) return node;
    }
  }

  void complain(const std::string& why) {
    const std::lock_guard lock(mutex_);
    std::erase_if(complained_at_, [](const auto& entry) { return entry.second + kComplaintsEvery < Steady::now(); });
    constexpr std::size_t kKindBytes = 24;
    if (complained_at_.emplace(why.substr(0, kKindBytes), Steady::now()).second) print(why);
  }

  void print(const std::string& why) const {
    std::cerr << "ERROR: " + es::printable(why) + " (" + to_rfc3339(now_()) + ")\n";
  }

  const Settings settings_;
  const std::function<Time()> now_;
  std::atomic<bool> found_repeat_ = false;
  std::mutex mutex_;
  std::size_t turn_ = 0;
  std::map<std::pair<std::string, std::uint32_t>, Steady::time_point> avoided_until_;
  std::map<std::string, Steady::time_point> complained_at_;  // by the first words
  std::string obstacle_;                                     // the newest of this round
  std::map<Origin, std::string> rejections_;                 // of this round, with the types of their errors
  store::WorkPool pool_{"bulk", kBulksAtOnce};
};

}  // namespace

int run_indexer(const std::string& settings_file, const std::function<Time()>& now) {
  sigset_t ends;
  sigemptyset(&ends);
  sigaddset(&ends, SIGTERM);
  sigaddset(&ends, SIGINT);
  pthread_sigmask(SIG_BLOCK, &ends, nullptr);
  std::signal(SIGPIPE, SIG_IGN);
  auto settings = read_settings(settings_file);
  Result<void> outcome = settings ? Result<void>() : std::unexpected(settings.error());
  if (settings) {
    Indexer indexer(std::move(*settings), now);
    const std::jthread reading = store::start_thread("indexer", [&](const std::stop_token& stop) {
      outcome = indexer.run(stop);
      if (!outcome) ::kill(::getpid(), SIGTERM);
    });
    int signal = 0;
    sigwait(&ends, &signal);
  }
  if (!outcome) std::cerr << "ERROR: " << outcome.error().detail << "\n";
  return outcome ? 0 : 1;
}

}  // namespace esaas::indexer
