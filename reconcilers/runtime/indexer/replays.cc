#include "reconcilers/runtime/indexer/replays.h"

#include <algorithm>
#include <utility>

namespace esaas::indexer {
namespace {

/// An undo, or an instance that is being replaced, may bring an earlier order back.
constexpr int kOrdersKept = 6;
constexpr std::size_t kRetriedAtOnce = 2'000;
constexpr std::size_t kRetriedBytesAtOnce = std::size_t{2} << 20;

std::vector<kafka::PartitionName> partitions_where(const kafka::Accounts& accounts, const auto& condition) {
  std::vector<kafka::PartitionName> names;
  for (const auto& [name, account] : accounts) {
    if (condition(account)) names.push_back(name);
  }
  return names;
}

}  // namespace

Result<void> Replays::step(kafka::GroupReader& reader) {
  kafka::Accounts& accounts = reader.accounts();
  for (const ReplayOrder& order : orders_) {
    const Names ordered = partitions_where(
        accounts, [&](const kafka::Account& account) { return std::ranges::count(account.orders(), order.id) == 0; });
    // Nothing is removed before the first count is committed.
    if (!ordered.empty()) return begin(order, reader, ordered);
  }
  const Names retrying = partitions_where(accounts, [](const auto& account) { return account.replay().retries(); });
  if (!retrying.empty()) {
    ESAAS_TRY(const bool has_tried_all, retry_some(retrying));
    if (!has_tried_all) return {};
    for (const kafka::PartitionName& name : retrying) accounts.at(name).mutable_replay()->set_retries(false);
  }
  const Names done = partitions_where(
      accounts, [](const auto& account) { return account.has_replay() && account.position() == account.next(); });
  return done.empty() ? Result<void>() : finish(accounts, done);
}

Result<void> Replays::begin(const ReplayOrder& order, kafka::GroupReader& reader, const Names& names) {
  ESAAS_TRY(auto recorded, count_records(reader.accounts()));
  if (order.since) ESAAS_CHECK(reader.rewind(names, *order.since));
  for (const kafka::PartitionName& name : names) {
    kafka::Account& account = reader.accounts().at(name);
    if (!account.has_replay()) account.mutable_replay()->set_unrecorded(account.rejected() - recorded[name]);
    if (!order.since) account.mutable_replay()->set_retries(true);
    account.add_orders(order.id);
    const auto is_past = [&](const std::string& id) { return std::ranges::count(orders_, id, &ReplayOrder::id) == 0; };
    if (account.orders_size() > kOrdersKept)
      account.mutable_orders()->erase(std::ranges::find_if(account.orders(), is_past));
  }
  scan_.reset();
  return {};
}

Result<bool> Replays::retry_some(const Names& names) {
  if (!scan_ || names != scanned_for_) {
    scan_.emplace(delivery_);
    scanned_for_ = names;
    untried_.clear();
  }
  if (untried_.empty()) {
    const auto page = scan_->next();
    if (!page || !*page) {
      scan_.reset();
      ESAAS_CHECK(page);
      return true;
    }
    for (const Rejection& record : **page) {
      if (std::ranges::binary_search(names, record.origin.partition)) untried_.push_back(record.id);
    }
    if (untried_.empty()) return false;
  }
  // Records may be of any size, so the number grows only while they are small.
  const std::size_t count = std::min(std::exchange(read_at_once_, 1), untried_.size());
  ESAAS_TRY(std::vector<Document> documents, read_rejected(delivery_, std::span(untried_).last(count)));
  std::size_t bytes = 1;
  for (Document& document : documents) {
    bytes += document.source.size();
    document.is_late = delivery_.destination.dated != Dated::kNo;
  }
  if (!delivery_.deliver(std::move(documents))) return false;
  untried_.resize(untried_.size() - count);
  read_at_once_ = std::clamp<std::size_t>(count * kRetriedBytesAtOnce / bytes, 1, std::min(8 * count, kRetriedAtOnce));
  return false;
}

Result<void> Replays::finish(kafka::Accounts& accounts, const Names& names) const {
  ESAAS_TRY(auto recorded, count_records(accounts));
  for (const kafka::PartitionName& name : names) {
    kafka::Account& account = accounts.at(name);
    const std::int64_t unrecorded = std::clamp(account.replay().unrecorded(), -account.taken(), account.taken());
    account.set_rejected(std::clamp<std::int64_t>(unrecorded + recorded[name], 0, account.taken()));
    account.clear_replay();
  }
  return {};
}

/// Of messages: a batch of OpenTelemetry may have several records.
Result<std::map<kafka::PartitionName, std::int64_t>> Replays::count_records(const kafka::Accounts& accounts) const {
  std::map<kafka::PartitionName, std::vector<std::int64_t>> offsets;
  for (RejectionScan scan(delivery_);;) {
    ESAAS_TRY(const auto page, scan.next());
    if (!page) break;
    for (const auto& [id, origin, of_account] : *page) {
      const auto found = accounts.find(origin.partition);
      if (found == accounts.end() || found->second.began_at_us() != of_account) continue;
      if (origin.offset >= found->second.first() && origin.offset < found->second.next())
        offsets[origin.partition].push_back(origin.offset);
    }
  }
  std::map<kafka::PartitionName, std::int64_t> counts;
  for (auto& [name, all] : offsets) {
    std::ranges::sort(all);
    counts[name] = std::ranges::unique(all).begin() - all.begin();
  }
  return counts;
}

}  // namespace esaas::indexer
