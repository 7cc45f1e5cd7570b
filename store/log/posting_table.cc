#include "store/log/posting_table.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "store/log/index_codec.h"

namespace esaas::store {
namespace {

constexpr std::size_t kSlotsMin = 64;
/// A posting's buffer that has grown larger is not kept for the next one.
constexpr std::size_t kKeptBytesMax = 256;

std::uint32_t slot_hash(IndexKind kind, std::string_view value) {
  return static_cast<std::uint32_t>(std::hash<std::string_view>{}(value)) + static_cast<std::uint32_t>(kind);
}

/// The kind and the first seven bytes of the value, as a number that sorts as they do.
std::uint64_t key_head(const PostingTable::Posting& posting) {
  auto head = static_cast<std::uint64_t>(posting.kind);
  for (std::size_t i = 0; i < sizeof head - 1; ++i) {
    head = head << 8U | (i < posting.value.size() ? static_cast<unsigned char>(posting.value[i]) : 0U);
  }
  return head;
}

}  // namespace

void PostingTable::clear() {
  used_ = 0;
  values_.release();
  std::ranges::fill(slots_, Slot{});
}

void PostingTable::collect(std::span<const event::Event> events, IndexKind from) {
  clear();
  add(events, from);
}

void PostingTable::add(std::span<const event::Event> events, IndexKind from) {
  for (const auto& event : events) {
    for_each_index_entry(event, texts_, [&](IndexKind kind, std::string_view value, std::uint64_t seq) {
      if (kind >= from) add(kind, value, seq, seq != event.seq());
    });
  }
}

std::vector<const PostingTable::Posting*> PostingTable::sorted() const {
  using Headed = std::pair<std::uint64_t, const Posting*>;
  std::vector<Headed> headed;
  headed.reserve(used_);
  for (const Posting& posting : postings()) headed.emplace_back(key_head(posting), &posting);
  // By merging: ids come in interleaved ascending runs, which are the worst case of std::sort.
  std::ranges::stable_sort(headed, [](const Headed& left, const Headed& right) {
    if (left.first != right.first) return left.first < right.first;
    return std::tie(left.second->value, left.second->first_seq) <
           std::tie(right.second->value, right.second->first_seq);
  });
  std::vector<const Posting*> in_order(used_);
  std::ranges::transform(headed, in_order.begin(), &Headed::second);
  return in_order;
}

std::size_t PostingTable::slot_of(IndexKind kind, std::string_view value, std::uint32_t hash) const {
  const std::size_t mask = slots_.size() - 1;
  std::size_t slot = hash & mask;
  for (; slots_[slot].position != 0; slot = (slot + 1) & mask) {
    if (slots_[slot].hash != hash) continue;
    const Posting& posting = postings_[slots_[slot].position - 1];
    if (posting.kind == kind && posting.value == value) break;
  }
  return slot;
}

const PostingTable::Posting* PostingTable::find(IndexKind kind, std::string_view value) const {
  if (slots_.empty()) return nullptr;
  const std::uint32_t position = slots_[slot_of(kind, value, slot_hash(kind, value))].position;
  return position == 0 ? nullptr : &postings_[position - 1];
}

PostingTable::Posting& PostingTable::append(IndexKind kind, std::string_view value, std::uint64_t seq) {
  if (used_ == postings_.size()) postings_.emplace_back();
  Posting& posting = postings_[used_++];
  posting.kind = kind;
  posting.value = value;
  posting.first_seq = posting.last_seq = seq;
  if (posting.distances.capacity() > kKeptBytesMax) std::string().swap(posting.distances);
  posting.distances.clear();
  posting.next = 0;
  return posting;
}

void PostingTable::add(IndexKind kind, std::string_view value, std::uint64_t seq, bool of_earlier) {
  if (slots_.empty()) slots_.resize(kSlotsMin);
  const std::uint32_t hash = slot_hash(kind, value);
  Slot& slot = slots_[slot_of(kind, value, hash)];
  if (slot.position == 0) {
    append(kind, keep_in(values_, value), seq);
    slot = {hash, static_cast<std::uint32_t>(used_)};
    if (used_ * 2 > slots_.size()) grow();
    return;
  }
  const std::size_t first = slot.position - 1;
  if (of_earlier) {
    Posting& own = append(kind, postings_[first].value, seq);
    own.next = std::exchange(postings_[first].next, static_cast<std::uint32_t>(used_));
    if (used_ * 2 > slots_.size()) grow();
    return;
  }
  Posting& posting = postings_[first];
  append_distance(posting.last_seq, seq, posting.distances);
  posting.last_seq = seq;
}

void PostingTable::grow() {
  std::size_t size = slots_.size();
  while (used_ * 2 > size) size *= 2;
  for (const Slot& slot : std::exchange(slots_, std::vector<Slot>(size))) {
    if (slot.position == 0) continue;
    const Posting& posting = postings_[slot.position - 1];
    slots_[slot_of(posting.kind, posting.value, slot.hash)] = slot;
  }
}

}  // namespace esaas::store
