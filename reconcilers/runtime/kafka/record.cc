#include "reconcilers/runtime/kafka/record.h"

#include <sodium.h>

#include "core/base/hash.h"

namespace esaas::kafka {

/// In parts, since a value may be too large to copy.
std::string digest_of(Time at, std::string_view value) {
  const std::string head = std::to_string(to_us(at)) + " ";
  Hash hash{};
  crypto_generichash_state state;
  crypto_generichash_init(&state, nullptr, 0, hash.size());
  for (const std::string_view part : {std::string_view(head), value})
    crypto_generichash_update(&state, reinterpret_cast<const unsigned char*>(part.data()), part.size());
  crypto_generichash_final(&state, hash.data(), hash.size());
  return to_hex(to_bytes(hash).substr(0, 6));
}

std::string digest_of(const Record& record) {
  return record.digest.empty() ? digest_of(record.at, record.value) : record.digest;
}

}  // namespace esaas::kafka
