#include "core/base/paths.h"

#include <ranges>
#include <vector>

namespace esaas {

std::string normal_path(const std::string& folder, const std::string& path) {
  std::vector<std::string_view> parts;
  const std::string whole = path.starts_with('/') ? path : folder + "/" + path;
  for (const auto range : std::string_view(whole) | std::views::split('/')) {
    const std::string_view part(range.begin(), range.end());
    if (part == ".." && !parts.empty()) parts.pop_back();
    if (!part.empty() && part != "." && part != "..") parts.push_back(part);
  }
  std::string text;
  for (const std::string_view part : parts) text.append("/").append(part);
  return text.empty() ? "/" : text;
}

bool is_within(std::string_view inner, std::string_view outer) {
  if (!inner.starts_with(outer)) return false;
  return inner.size() == outer.size() || outer == "/" || inner[outer.size()] == '/';
}

std::string local_path_of(std::string_view uri) {
  constexpr std::string_view kScheme = "file://";
  if (uri.starts_with(kScheme)) uri.remove_prefix(kScheme.size());
  return uri.starts_with('/') ? normal_path({}, std::string(uri)) : std::string();
}

}  // namespace esaas
