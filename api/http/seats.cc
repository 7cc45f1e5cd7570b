#include "api/http/seats.h"

#include <algorithm>
#include <utility>

namespace esaas::api::http {

Seats::Seat::~Seat() {
  const std::lock_guard lock(seats_.mutex_);
  if (is_listed_) seats_.unlist(*this);
}

void Seats::Seat::on_eviction(std::function<void()> evict) {
  const std::lock_guard lock(seats_.mutex_);
  evict_ = std::move(evict);
}

void Seats::Seat::hand_to(const std::string& owner) {
  if (owner == owner_) return;
  const std::lock_guard lock(seats_.mutex_);
  if (!is_listed_) return;
  seats_.unlist(*this);
  seats_.list(*this, owner);
}

void Seats::list(Seat& seat, const std::string& owner) {
  std::list<Seat*>& own = by_owner_[owner];
  seat.owner_ = owner;
  seat.place_ = own.insert(own.end(), &seat);
  seat.is_listed_ = true;
  ++count_;
}

void Seats::unlist(Seat& seat) {
  const auto own = by_owner_.find(seat.owner_);
  own->second.erase(seat.place_);
  if (own->second.empty()) by_owner_.erase(own);
  seat.is_listed_ = false;
  --count_;
}

bool Seats::evict_one() {
  Seat* chosen = nullptr;
  std::size_t most = kSafeCount;
  for (const auto& [owner, own] : by_owner_) {
    if (own.size() <= most) continue;
    const auto idle = std::ranges::find_if(
        own, [](const Seat* seat) { return seat->evict_ && !seat->is_served_.load(std::memory_order_relaxed); });
    if (idle == own.end()) continue;
    chosen = *idle;
    most = own.size();
  }
  if (chosen == nullptr) return false;
  unlist(*chosen);
  chosen->evict_();
  return true;
}

std::unique_ptr<Seats::Seat> Seats::take(const std::string& owner) {
  const std::lock_guard lock(mutex_);
  if (count_ >= count_max_ && !evict_one()) return nullptr;
  auto seat = std::make_unique<Seat>(*this);
  list(*seat, owner);
  return seat;
}

std::size_t Seats::count() const {
  const std::lock_guard lock(mutex_);
  return count_;
}

}  // namespace esaas::api::http
