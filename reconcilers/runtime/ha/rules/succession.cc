#include "reconcilers/runtime/ha/rules/succession.h"

#include <algorithm>

namespace esaas::loop {
namespace {

/// Two steady clocks may run at different rates: NTP slews by 0.05 % at most.
constexpr std::int64_t kDriftDivisor = 100;
constexpr std::size_t kMarksMax = 1'024;

}  // namespace

TermName term_of(const store::topic::Heartbeat& heartbeat) {
  return {heartbeat.filling(), heartbeat.generation(), heartbeat.controller()};
}

void Succession::take(const store::topic::Heartbeat& heartbeat, Time now) {
  std::erase_if(lease_ends_, [&](const auto& lease) { return lease.second <= now; });
  const TermName term = term_of(heartbeat);
  if (heartbeat.resigns() || term == ended_) {
    lease_ends_.erase(term);
  } else {
    lease_ends_[term] = now + Duration{heartbeat.lease_us() + heartbeat.lease_us() / kDriftDivisor};
  }
  // The fence orders heartbeats, but not resignations. Generations are offsets, and fall in a mirror of the topic.
  if (!newest_ || !heartbeat.resigns() || heartbeat.generation() >= newest_->generation()) newest_ = heartbeat;
  // `now` says nothing of its age: after a start, a pause or a partition, old heartbeats arrive first.
  if (!read_back_ || heartbeat.seq() == 0) return;
  if (marks_.size() == kMarksMax) marks_.pop_front();
  marks_.emplace_back(heartbeat.seq(), *read_back_);
}

void Succession::take(const store::topic::Presence& presence, Time now) {
  std::erase_if(members_, [&](const auto& member) { return now - member.second.heard_at > kMemberRemembered; });
  members_[presence.controller()] = {presence, now};
}

void Succession::read_back(Time sent_at) { read_back_ = std::max(sent_at, read_back_.value_or(sent_at)); }

void Succession::end(const TermName& term) {
  ended_ = term;
  lease_ends_.erase(term);
}

const store::topic::Heartbeat* Succession::leader(Time now) const {
  if (!newest_) return nullptr;
  const auto lease = lease_ends_.find(term_of(*newest_));
  return lease != lease_ends_.end() && now < lease->second ? &*newest_ : nullptr;
}

bool Succession::may_another_act(Time now, const TermName& own) const {
  return std::ranges::any_of(lease_ends_, [&](const auto& lease) { return lease.first != own && now < lease.second; });
}

bool Succession::is_first_able(const std::string& name, Time now) const {
  const auto first = std::ranges::find_if(members_, [&](const auto& member) {
    return member.second.is_there(now) && member.second.presence.problem().empty();
  });
  return first != members_.end() && first->first == name;
}

void Succession::forget_progress() {
  marks_.clear();
  current_at_.reset();
}

std::optional<Time> Succession::current_at(std::uint64_t seq) {
  for (; !marks_.empty() && marks_.front().first <= seq; marks_.pop_front()) current_at_ = marks_.front().second;
  return current_at_;
}

}  // namespace esaas::loop
