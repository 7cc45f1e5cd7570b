#include "reconcilers/runtime/kafka/group_reader.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstring>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/text.h"
#include "core/model/lost_range.h"
#include "reconcilers/runtime/kafka/anchors.h"
#include "reconcilers/runtime/kafka/error_text.h"
#include "reconcilers/runtime/kafka/partitions.h"

namespace esaas::kafka {
namespace {

constexpr std::size_t kRoundBytesMax = std::size_t{8} << 20;
constexpr std::size_t kStallBytesMax = 400;
constexpr std::chrono::seconds kAnswerWithin{10};
/// Each check fetches one batch of every partition again.
constexpr std::chrono::seconds kAnchorsCheckedEvery{20};

/// Since this member was given the partition.
struct Tenure {
  std::size_t read = 0;           ///< or since the last repeat
  std::int64_t end_at_start = 0;  ///< no earlier owner has read this offset; 0: not known yet
  Anchor newest = {};             ///< becomes the account's anchor once the one before it is confirmed
  bool is_in_group = false;       ///< Kafka has the account as it was last committed
};

class Member final : public GroupReader {
 public:
  Member(Subscription subscription, Accounts& committed, std::function<Time()> now)
      : subscription_(std::move(subscription)), committed_(committed), now_(std::move(now)) {}
  Member(const Member&) = delete;
  Member& operator=(const Member&) = delete;
  ~Member() override {
    is_closing_ = true;
    if (handle_ != nullptr) rd_kafka_consumer_close(handle_.get());
  }

  Result<void> join() {
    ESAAS_TRY(Properties properties, properties_of(subscription_.kafka, subscription_.client));
    limit_fetches(properties);
    properties.insert({{"group.id", subscription_.group},
                       {"enable.auto.commit", "false"},
                       {"session.timeout.ms", "10000"},
                       {"heartbeat.interval.ms", "1000"},
                       {"queued.max.messages.kbytes", "16384"},
                       {"queued.min.messages", "60000"},
                       {"topic.metadata.refresh.interval.ms", "10000"}});
    ESAAS_TRY(handle_,
              open_handle(RD_KAFKA_CONSUMER, properties, round_.trouble, [this](auto* conf) { listen(conf); }));
    rd_kafka_poll_set_consumer(handle_.get());
    const Partitions topics = no_partitions();
    for (const std::string& topic : subscription_.topics)
      rd_kafka_topic_partition_list_add(topics.get(), topic.c_str(), RD_KAFKA_PARTITION_UA);
    const rd_kafka_resp_err_t code = rd_kafka_subscribe(handle_.get(), topics.get());
    if (code != RD_KAFKA_RESP_ERR_NO_ERROR) return unavailable("The topics cannot be subscribed to", code);
    return {};
  }

  Result<Round> read(std::size_t records_max, std::chrono::milliseconds wait) override {
    if (!accounts_.empty() && is_over(checks_anchors_at_)) check_anchors();
    for (const PartitionName& name : std::exchange(out_of_range_, {})) ESAAS_CHECK(find_range(name));
    if (must_assign_) ESAAS_CHECK(assign());
    const Deadline deadline = within(wait);
    std::size_t bytes = 0;
    for (std::size_t count = 0; count < std::min(records_max, kRoundRecordsMax) && bytes < kRoundBytesMax; ++count) {
      const Received message(rd_kafka_consumer_poll(handle_.get(), is_over(deadline) ? 0 : left_ms(deadline)));
      if (message == nullptr) break;
      bytes += message->len;
      receive(*message);
      if (must_assign_) break;
    }
    ESAAS_CHECK(assigned_);
    return std::exchange(round_, {});
  }

  Accounts& accounts() override { return accounts_; }

  void expect_more_repeats() override {
    for (auto& [name, tenure] : tenures_) tenure.read = 0;
  }

  Result<void> rewind(const std::vector<PartitionName>& partitions, Time since) override {
    const Partitions asked = no_partitions();
    for (const PartitionName& name : partitions) add_to(asked, name, 0);
    const std::int64_t since_ms = std::max<std::int64_t>(to_us(since) / 1000, 0);
    ESAAS_TRY(const Partitions found, offsets_at(handle_.get(), asked, since_ms, within(kAnswerWithin)));
    for (const rd_kafka_topic_partition_t& one : each_of(found)) {
      Account& account = accounts_.at({one.topic, one.partition});
      if (one.offset >= 0) account.set_position(std::min(account.position(), one.offset));
    }
    must_assign_ = true;
    return {};
  }

  void note_stall(const std::string& why) override {
    Accounts noted;
    for (auto& [name, tenure] : tenures_) {
      (noted[name] = committed_.at(name)).set_stall(abridged(to_valid_utf8(why), kStallBytesMax));
      tenure.is_in_group = false;
    }
    std::ignore = send(noted);  // the controller also sees that the offsets stand still
  }

  Result<void> commit() override {
    Accounts changed;
    for (const auto& [name, account] : accounts_) {
      if (!tenures_.at(name).is_in_group || account.SerializeAsString() != committed_.at(name).SerializeAsString())
        changed.emplace(name, account);
    }
    ESAAS_CHECK(send(changed));
    for (auto& [name, account] : changed) {
      committed_[name] = std::move(account);
      tenures_.at(name).is_in_group = true;
    }
    return {};
  }

 private:
  void listen(rd_kafka_conf_t* conf) {
    rd_kafka_conf_set_opaque(conf, this);
    rd_kafka_conf_set_error_cb(conf, [](rd_kafka_t*, int code, const char* text, void* self) {
      if (code != RD_KAFKA_RESP_ERR__ALL_BROKERS_DOWN)
        static_cast<Member*>(self)->round_.trouble = explain_error(text, rd_kafka_version());
    });
    rd_kafka_conf_set_rebalance_cb(
        conf, [](rd_kafka_t*, rd_kafka_resp_err_t code, rd_kafka_topic_partition_list_t* given, void* self) {
          static_cast<Member*>(self)->rebalance(code == RD_KAFKA_RESP_ERR__ASSIGN_PARTITIONS ? given : nullptr);
        });
  }

  /// Each rebalance takes all partitions away, and gives them out again from their commits.
  void rebalance(const rd_kafka_topic_partition_list_t* given) {
    round_.records.clear();
    accounts_.clear();
    tenures_.clear();
    out_of_range_.clear();
    must_assign_ = false;
    if (given == nullptr) {
      rd_kafka_assign(handle_.get(), nullptr);
      return;
    }
    if (given->cnt > 0 && !subscription_.is_paused && !is_closing_)
      assigned_ = open_accounts(Partitions(rd_kafka_topic_partition_list_copy(given)));
    if (const auto done = assign(); assigned_) assigned_ = done;
    checks_anchors_at_ = {};
  }

  Result<void> open_accounts(const Partitions& given) {
    const Deadline deadline = within(kAnswerWithin);
    ESAAS_TRY(const Partitions commits, commits_of(handle_.get(), given, deadline));
    // A partition without a leader must not keep the others from being read.
    const Partitions uncommitted = no_partitions();
    for (const rd_kafka_topic_partition_t& commit : each_of(commits)) {
      const PartitionName name{commit.topic, commit.partition};
      if (commit.offset < 0) {
        add_to(uncommitted, name, 0);
        continue;
      }
      open_account(name, account_in(metadata_of(commit), commit.offset).value_or(account_from(commit.offset, now_())));
    }
    if (uncommitted->cnt == 0) return {};
    ESAAS_TRY(const Partitions starts, offsets_at(handle_.get(), uncommitted, RD_KAFKA_OFFSET_BEGINNING, deadline));
    for (const rd_kafka_topic_partition_t& start : each_of(starts)) {
      const PartitionName name{start.topic, start.partition};
      if (start.offset < 0) return unavailable(start.topic, RD_KAFKA_RESP_ERR_LEADER_NOT_AVAILABLE);
      const auto former = committed_.find(name);
      const bool was_read = former != committed_.end() && former->second.has_anchor();
      open_account(name,
                   was_read ? successor_of(name, former->second, start.offset) : account_from(start.offset, now_()));
    }
    return {};
  }

  void open_account(const PartitionName& name, Account account) {
    account.clear_stall();
    accounts_[name] = committed_[name] = std::move(account);
    tenures_[name] = {};
  }

  /// Messages of the new topic may have been indexed before it was recognised.
  Account successor_of(const PartitionName& name, const Account& former, std::int64_t start) {
    round_.losses.push_back(
        fmt::format("Partition {} of {} was replaced or truncated, and is read from its start. What the former one had "
                    "unread is lost.",
                    name.second, name.first));
    Account account = account_after(former, start, now_());
    account.set_doubted_until(former.next() + static_cast<std::int64_t>(kRoundRecordsMax));
    return account;
  }

  Result<void> assign() {
    must_assign_ = false;
    const Partitions positions = no_partitions();
    for (const auto& [name, account] : accounts_) add_to(positions, name, account.position());
    if (const auto code = rd_kafka_assign(handle_.get(), positions.get()))
      return unavailable("The partitions cannot be read", code);
    return {};
  }

  Result<std::pair<std::int64_t, std::int64_t>> range_of(const PartitionName& name) const {
    std::pair<std::int64_t, std::int64_t> range;
    if (const auto code = rd_kafka_query_watermark_offsets(handle_.get(), name.first.c_str(), name.second, &range.first,
                                                           &range.second, left_ms(within(kAnswerWithin))))
      return unavailable("The offsets of " + name.first + " cannot be read", code);
    return range;
  }

  void begin_anew(const PartitionName& name, std::int64_t start) {
    accounts_[name] = successor_of(name, accounts_.at(name), start);
    tenures_[name] = {};
    must_assign_ = true;
  }

  Result<void> find_range(const PartitionName& name) {
    ESAAS_TRY(const auto range, range_of(name));
    const auto [start, end] = range;
    Account& account = accounts_.at(name);
    must_assign_ = true;
    if (account.position() > end) {
      begin_anew(name, start);
      return {};
    }
    if (account.next() < start) {
      round_.losses.push_back(
          model::loss_in_words(model::lost_range(name.first, name.second, account.next(), start - account.next(), 0)));
    }
    lose_until(account, start, now_());
    return {};
  }

  void check_anchors() {
    std::map<PartitionName, Anchor> anchors;
    for (const auto& [name, account] : accounts_) {
      if (account.has_anchor()) anchors.emplace(name, account.anchor());
    }
    if (!anchors.empty()) {
      for (const auto& [name, likeness] : compare_anchors(subscription_.kafka, anchors, within(kAnswerWithin)))
        judge_anchor(name, likeness);
    }
    checks_anchors_at_ = within(kAnchorsCheckedEvery);
  }

  void judge_anchor(const PartitionName& name, Likeness likeness) {
    Account& account = accounts_.at(name);
    if (likeness != Likeness::kSame) {
      const auto range = range_of(name);
      if (!range) return;
      if (likeness == Likeness::kOther || account.anchor().offset() >= range->second)
        return begin_anew(name, range->first);
    }
    if (const Anchor& newest = tenures_.at(name).newest; !newest.digest().empty()) *account.mutable_anchor() = newest;
  }

  void receive(const rd_kafka_message_t& message) {
    const auto entry = message.rkt == nullptr ? accounts_.end()
                                              : accounts_.find({rd_kafka_topic_name(message.rkt), message.partition});
    if (entry == accounts_.end()) {
      if (message.err != RD_KAFKA_RESP_ERR_NO_ERROR) round_.trouble = rd_kafka_message_errstr(&message);
      return;
    }
    auto& [name, account] = *entry;
    if (message.err == RD_KAFKA_RESP_ERR_NO_ERROR) {
      if (message.payload == nullptr) return skip_until(account, message.offset + 1);
      take(name, account, record_of(message, subscription_.value_bytes_max));
    } else if (message.err == RD_KAFKA_RESP_ERR__PARTITION_EOF) {
      skip_until(account, message.offset);
    } else if (message.err == RD_KAFKA_RESP_ERR__AUTO_OFFSET_RESET) {
      out_of_range_.insert(name);
    } else if (message.err == RD_KAFKA_RESP_ERR__BAD_COMPRESSION) {
      // The error names the start of the batch, and comes again for each of its offsets.
      take(name, account,
           {.topic = name.first,
            .partition = name.second,
            .offset = std::max(account.position(), message.offset),
            .flaw = Record::Flaw::kUnreadable});
      must_assign_ = true;
    } else {
      round_.trouble = rd_kafka_message_errstr(&message);
    }
  }

  void take(const PartitionName& name, Account& account, Record record) {
    Tenure& tenure = tenures_.at(name);
    if (tenure.end_at_start == 0) {
      std::int64_t start = 0;
      rd_kafka_get_watermark_offsets(handle_.get(), name.first.c_str(), name.second, &start, &tenure.end_at_start);
      if (tenure.end_at_start <= record.offset) tenure.end_at_start = INT64_MAX;
    }
    const bool follows_owner = tenure.read++ < kRoundRecordsMax && record.offset < tenure.end_at_start;
    record.may_be_repeated =
        !take_offset(account, record.offset) || follows_owner || record.offset < account.doubted_until();
    record.account = account.began_at_us();
    if (record.flaw != Record::Flaw::kUnreadable) {
      record.digest = digest_of(record);
      tenure.newest.set_offset(record.offset);
      tenure.newest.set_digest(record.digest);
      if (!account.has_anchor()) *account.mutable_anchor() = tenure.newest;
    }
    round_.records.push_back(std::move(record));
  }

  Result<void> send(const Accounts& accounts) const {
    if (accounts.empty()) return {};
    const Partitions offsets = no_partitions();
    for (const auto& [name, account] : accounts) {
      const std::string metadata = to_metadata(account);
      rd_kafka_topic_partition_t& one = add_to(offsets, name, account.position());
      one.metadata = std::memcpy(rd_kafka_mem_malloc(nullptr, metadata.size()), metadata.data(), metadata.size());
      one.metadata_size = metadata.size();
    }
    rd_kafka_resp_err_t code = rd_kafka_commit(handle_.get(), offsets.get(), 0);
    for (int i = 0; i < offsets->cnt && code == RD_KAFKA_RESP_ERR_NO_ERROR; ++i) code = offsets->elems[i].err;
    if (code != RD_KAFKA_RESP_ERR_NO_ERROR) return unavailable("Kafka did not take the offsets", code);
    return {};
  }

  const Subscription subscription_;
  Accounts& committed_;
  const std::function<Time()> now_;
  Round round_;
  Accounts accounts_;
  std::map<PartitionName, Tenure> tenures_;  // of the same partitions
  std::set<PartitionName> out_of_range_;     // librdkafka has stopped fetching them
  bool must_assign_ = false;                 // a position was moved
  bool is_closing_ = false;
  Result<void> assigned_;
  Deadline checks_anchors_at_;
  Handle handle_;  // the last member: its callbacks use the others
};

}  // namespace

Result<std::unique_ptr<GroupReader>> GroupReader::open(const Subscription& subscription, Accounts& committed,
                                                       std::function<Time()> now) {
  auto member = std::make_unique<Member>(subscription, committed, std::move(now));
  ESAAS_CHECK(member->join());
  return member;
}

}  // namespace esaas::kafka
