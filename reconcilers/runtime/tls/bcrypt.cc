#include "reconcilers/runtime/tls/bcrypt.h"

#include <crypt.h>

#include <array>
#include <memory>

namespace esaas::tls {

Result<std::string> bcrypt(const std::string& password, unsigned cost) {
  std::array<char, CRYPT_GENSALT_OUTPUT_SIZE> salt{};
  const auto data = std::make_unique<crypt_data>();
  const char* hash = crypt_gensalt_rn("$2a$", cost, nullptr, 0, salt.data(), salt.size()) == nullptr
                         ? nullptr
                         : crypt_rn(password.c_str(), salt.data(), data.get(), sizeof *data);
  if (hash == nullptr) return fail(ErrorCode::kInternal, "The password could not be hashed.");
  return hash;
}

bool matches_bcrypt(const std::string& password, const std::string& hash) {
  const auto data = std::make_unique<crypt_data>();
  const char* again = crypt_rn(password.c_str(), hash.c_str(), data.get(), sizeof *data);
  return again != nullptr && hash == again;
}

}  // namespace esaas::tls
