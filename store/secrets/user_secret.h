#pragma once
// The secret of a cluster's user: the hash of its password, and for a published user a second line with the password.

#include <string>

namespace esaas::store {

struct UserSecret {
  std::string hash;
  std::string password = {};  ///< empty unless the user is published
};

inline std::string text_of(const UserSecret& secret) {
  return secret.password.empty() ? secret.hash : secret.hash + "\n" + secret.password;
}

inline UserSecret read_user_secret(const std::string& text) {
  const std::size_t end = text.find('\n');
  return {text.substr(0, end), end == std::string::npos ? "" : text.substr(end + 1)};
}

}  // namespace esaas::store
