#include "store/log/watermark.h"

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "store/log/big_endian.h"
#include "store/os/durable_file.h"

namespace esaas::store {
namespace {

constexpr std::string_view kMagic = "esaasak1";
constexpr std::size_t kChecksumBytes = 8;
constexpr std::size_t kBodyBytes = 8 + kBigEndianBytes + 32;
constexpr std::size_t kSlotBytes = kBodyBytes + kChecksumBytes;
constexpr std::uint64_t kSlots = 2;
constexpr std::uint64_t kSlotDistance = 4096;  // so that one torn sector never touches both

struct Slot {
  std::uint64_t seq = 0;
  Hash hash{};
};

std::string encode_slot(std::uint64_t seq, const Hash& hash) {
  std::string bytes{kMagic};
  append_big_endian(seq, bytes);
  bytes += to_bytes(hash);
  bytes += to_bytes(blake2b_256(bytes)).substr(0, kChecksumBytes);
  return bytes;
}

std::optional<Slot> decode_slot(std::string_view bytes) {
  if (bytes.size() != kSlotBytes || !bytes.starts_with(kMagic)) return std::nullopt;
  const std::string checksum = to_bytes(blake2b_256(bytes.substr(0, kBodyBytes)));
  if (bytes.substr(kBodyBytes) != std::string_view(checksum).substr(0, kChecksumBytes)) {
    return std::nullopt;
  }
  Slot slot;
  slot.seq = read_big_endian(bytes.substr(kMagic.size()));
  std::memcpy(slot.hash.data(), bytes.data() + kMagic.size() + kBigEndianBytes, slot.hash.size());
  return slot;
}

}  // namespace

Watermark::Watermark(std::filesystem::path file, int descriptor) : file_(std::move(file)), descriptor_(descriptor) {}

Watermark::~Watermark() { ::close(descriptor_); }

Result<std::unique_ptr<Watermark>> Watermark::create(const std::filesystem::path& file) {
  std::string slots = encode_slot(0, Hash{});
  slots.resize(kSlotDistance);
  ESAAS_CHECK(write_durably(file, slots + encode_slot(0, Hash{})));
  return open(file);
}

Result<std::unique_ptr<Watermark>> Watermark::open(const std::filesystem::path& file) {
  const int descriptor = ::open(file.c_str(), O_RDWR | O_CLOEXEC);
  if (descriptor < 0) return io_error("open", file);
  std::unique_ptr<Watermark> watermark(new Watermark(file, descriptor));
  std::optional<Slot> newest;
  for (std::uint64_t i = 0; i < kSlots; ++i) {
    std::array<char, kSlotBytes> bytes{};
    const auto got = ::pread(descriptor, bytes.data(), bytes.size(), static_cast<off_t>(i * kSlotDistance));
    if (got < 0) return io_error("read", file);
    const auto slot = decode_slot({bytes.data(), static_cast<std::size_t>(got)});
    if (!slot || (newest && slot->seq < newest->seq)) continue;
    newest = slot;
    watermark->next_slot_ = (i + 1) % kSlots;
  }
  if (!newest) {
    return fail(ErrorCode::kDataLoss,
                file.string() + " is corrupt: cannot determine whether acknowledged events are missing");
  }
  watermark->seq_ = newest->seq;
  watermark->hash_ = newest->hash;
  return watermark;
}

Result<void> Watermark::write_slot(std::uint64_t slot, std::uint64_t seq, const Hash& hash) {
  const std::string bytes = encode_slot(seq, hash);
  const auto written = ::pwrite(descriptor_, bytes.data(), bytes.size(), static_cast<off_t>(slot * kSlotDistance));
  if (written < 0) return io_error("write", file_);
  if (static_cast<std::size_t>(written) != bytes.size()) {
    return fail(ErrorCode::kInternal, "incomplete write to a slot of " + file_.string());
  }
  return {};
}

Result<void> Watermark::advance(std::uint64_t seq, const Hash& hash) {
  ESAAS_CHECK(write_slot(next_slot_, seq, hash));
  next_slot_ = (next_slot_ + 1) % kSlots;
  seq_ = seq;
  hash_ = hash;
  return {};
}

}  // namespace esaas::store
