#pragma once
// The web console's files, as they are served. Made by `build`.

#include <span>
#include <string_view>

namespace esaas::api::console {

struct File {
  std::string_view path;  ///< index.html, or assets/NAME with a hash of the content in the name
  std::string_view content_type;
  std::string_view bytes;
  std::string_view gzip;
};

std::span<const File> files();

}  // namespace esaas::api::console
