#include "reconcilers/runtime/monitor/cluster_reads.h"

#include <algorithm>

#include "reconcilers/loop/parts/cluster_polls.h"

namespace esaas::monitor {
namespace {

/// Each node that is asked asks all the others.
constexpr std::size_t kNodesTried = 3;
/// For each answer.
constexpr std::chrono::seconds kReadTimeout{60};
constexpr std::ptrdiff_t kLookAhead = 64;

}  // namespace

void ClusterReads::add(Read read) {
  waiting_.push_back(std::move(read));
  begin_next();
}

void ClusterReads::begin_next() {
  if (free_ == 0 || waiting_.empty()) return;
  auto next = waiting_.begin();
  // A hung cluster holds its place for a minute, so the last place is kept for another tenant.
  if (free_ == 1) {
    const auto end = next + std::min(std::ssize(waiting_), kLookAhead);
    next = std::find_if(next, end, [&](const Read& one) { return !reading_.contains(one.cluster->tenant()); });
    if (next == end) return;
  }
  --free_;
  Read read = std::move(*next);
  waiting_.erase(next);
  const auto place = reading_.insert(read.cluster->tenant());
  es::Target target = keys_.target_of(loop::address_of(*read.cluster));
  if (auto& nodes = target.endpoints; nodes.size() > kNodesTried) {
    std::ranges::rotate(nodes, nodes.begin() + static_cast<std::ptrdiff_t>(read.failures * kNodesTried % nodes.size()));
    nodes.resize(kNodesTried);
  }
  client_.read(std::move(target), std::move(read.paths), kReadTimeout,
               [this, place, answer = std::move(read.answer)](es::Client::Bodies bodies) {
                 ++free_;
                 reading_.erase(place);
                 answer(std::move(bodies));
                 begin_next();
               });
}

}  // namespace esaas::monitor
