#include "reconcilers/kubernetes/client/call_queue.h"

#include <utility>

namespace esaas::kubernetes {
namespace {

/// Empty for objects that are in none.
std::string space_of(std::string_view target) {
  constexpr std::string_view kNamespaces = "/namespaces/";
  const std::size_t at = target.find(kNamespaces);
  if (at == std::string_view::npos) return {};
  target.remove_prefix(at + kNamespaces.size());
  return std::string(target.substr(0, target.find('/')));
}

}  // namespace

bool CallQueue::push(Call call, Link::Answer answer) {
  std::string space = space_of(call.target);
  loop::FairShares::Lease lease = shares_.take({.tenant = space, .member = space, .is_privileged = space.empty()});
  if (lease == nullptr) return false;
  by_space_[std::move(space)].push_back({std::move(call), std::move(answer), std::move(lease)});
  return true;
}

CallQueue::Queued CallQueue::pop() {
  auto turn = by_space_.upper_bound(last_served_);
  if (turn == by_space_.end()) turn = by_space_.begin();
  last_served_ = turn->first;
  Queued next = std::move(turn->second.front());
  turn->second.pop_front();
  if (turn->second.empty()) by_space_.erase(turn);
  return next;
}

}  // namespace esaas::kubernetes
