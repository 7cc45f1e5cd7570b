#pragma once
// FingerList: a skip list that looks for the place of an entry from where the last one went. An entry that follows all
// others costs one comparison, an entry of a sorted run a few, any other as much as in every skip list.
//
// Thread-safety: one thread inserts; any others read meanwhile, without locks. Nothing is ever removed.

#include <array>
#include <atomic>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <new>

namespace esaas::store {

/// An entry is bytes of the caller's. Its order is told by a predicate `is_before(const char* entry)`, which holds for
/// the entries up to some place and for none after it.
class FingerList {
 public:
  FingerList() { finger_.fill(head()); }

  /// Room for an entry, out of `allocate(bytes)`, whose memory outlives the list and need not be aligned. The entry is
  /// to be filled and then inserted.
  template <typename Allocate>
  char* make_entry(std::size_t bytes, const Allocate& allocate) {
    // Every fourth entry of a level is on the next one as well.
    const auto height = 1 + static_cast<std::size_t>(std::countl_zero(next_random() | kHighestDraw)) / 2;
    const std::size_t needed = height * sizeof(Link) + kHeightBytes + bytes;
    std::size_t room = needed + alignof(Link) - 1;
    void* memory = allocate(room);
    auto* links = static_cast<Link*>(std::align(alignof(Link), needed, memory, room));
    std::uninitialized_value_construct_n(links, height);
    char* entry = reinterpret_cast<char*>(links + height) + kHeightBytes;
    entry[-1] = static_cast<char>(height);
    return entry;
  }

  template <typename IsBefore>
  void insert(const char* entry, const IsBefore& is_before) {
    move_finger(is_before);
    for (std::size_t level = 0; level < static_cast<std::size_t>(entry[-1]); ++level) {
      link(entry, level).store(next(finger_[level], level), std::memory_order_relaxed);
      link(finger_[level], level).store(entry, std::memory_order_release);
      finger_[level] = entry;
    }
  }

  /// The entries on either side of a place; null at an end of the list.
  struct Place {
    const char* before = nullptr;
    const char* after = nullptr;
  };

  template <typename IsBefore>
  [[nodiscard]] Place find(const IsBefore& is_before) const {
    Place place{.before = head()};
    for (std::size_t level = kLevels; level-- > 0;) place = narrow(place, level, is_before);
    if (place.before == head()) place.before = nullptr;
    return place;
  }

  [[nodiscard]] const char* first() const { return next(head()); }
  /// Null after the last.
  [[nodiscard]] static const char* next(const char* entry, std::size_t level = 0) {
    return link(entry, level).load(std::memory_order_acquire);
  }

 private:
  // In memory: an entry's links from the highest level down, their number, the entry.
  using Link = std::atomic<const char*>;
  static constexpr std::size_t kHeightBytes = 1;
  static constexpr std::size_t kLevels = 12;
  static constexpr std::uint64_t kHighestDraw = std::uint64_t{1} << (64 - 2 * kLevels);

  static Link& link(const char* entry, std::size_t level) {
    return *(reinterpret_cast<Link*>(const_cast<char*>(entry) - kHeightBytes) - 1 - level);
  }
  /// Stands for an entry before all others.
  [[nodiscard]] const char* head() const { return reinterpret_cast<const char*>(&head_[kLevels]) + kHeightBytes; }

  /// Knuth's linear congruence, whose high bits are good.
  std::uint64_t next_random() { return random_ = random_ * 6364136223846793005U + 1442695040888963407U; }

  /// The place on `level` that lies within `place`.
  template <typename IsBefore>
  static Place narrow(Place place, std::size_t level, const IsBefore& is_before) {
    for (;;) {
      const char* entry = next(place.before, level);
      if (entry == place.after || !is_before(entry)) return {place.before, entry};
      place.before = entry;
    }
  }

  /// Climbs to the first level on which the finger is right as it is, and descends from there.
  template <typename IsBefore>
  void move_finger(const IsBefore& is_before) {
    if (finger_[0] != head() && !is_before(finger_[0])) finger_.fill(head());
    Place place;
    std::size_t level = 0;
    for (; level < kLevels; ++level) {
      const char* entry = next(finger_[level], level);
      if (entry == nullptr || !is_before(entry)) break;
      place.before = entry;
    }
    while (level-- > 0) {
      place = narrow(place, level, is_before);
      finger_[level] = place.before;
    }
  }

  mutable std::array<Link, kLevels + 1> head_{};  // the last is only there to be pointed into

  // The inserter's own:
  std::array<const char*, kLevels> finger_{};  // on each level, the last entry that is not after the newest
  std::uint64_t random_ = 0;
};

}  // namespace esaas::store
