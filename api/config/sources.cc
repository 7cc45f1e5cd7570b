#include "api/config/sources.h"

#include <algorithm>
#include <cctype>

namespace esaas::api::config {

void check_sha256(TableReader& reader, const std::string& sha256, std::string_view key) {
  const bool hex = sha256.find_first_not_of("0123456789abcdef") == std::string::npos;
  if (!sha256.empty() && (sha256.size() != 64 || !hex)) {
    reader.mistake(key, "must be 64 lower-case hexadecimal digits");
  }
}

void check_image(TableReader& reader, const std::string& image) {
  const auto is_allowed = [](unsigned char c) {
    return std::isalnum(c) != 0 || std::string_view("._-/:@").contains(static_cast<char>(c));
  };
  if (image.starts_with('-') || !std::ranges::all_of(image, is_allowed))
    reader.mistake("image", "must be a name such as registry/opensearch:2.19.4");
}

}  // namespace esaas::api::config
