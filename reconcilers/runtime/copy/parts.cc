#include "reconcilers/runtime/copy/parts.h"

#include <algorithm>

namespace esaas::copy {
namespace {

constexpr std::size_t kPathBytes = 2000;

/// Takes names off the front.
std::string take_path(std::span<const std::string>& indices, std::size_t count_max) {
  std::string path;
  for (; !indices.empty() && count_max > 0 && path.size() <= kPathBytes; --count_max) {
    path.append(path.empty() ? "/" : ",").append(escaped(indices.front()));
    indices = indices.subspan(1);
  }
  return path;
}

Result<std::size_t> read_by_names(const PartsRead& read, std::span<const std::string> indices, std::size_t part_max);

Result<std::size_t> read_part(const PartsRead& read, const std::string& path, std::span<const std::string> indices) {
  auto answer = read.side.request("GET", path, "");
  if (!answer && indices.size() > 1 && answer.error().code != ErrorCode::kDeadlineExceeded) {
    ESAAS_CHECK(read.side.request("GET", "/", ""));
    return read_by_names(read, indices, (indices.size() + 3) / 4);
  }
  ESAAS_TRY(const std::string text, body_of(read.side, "GET", path, std::move(answer)));
  ESAAS_TRY(const Json json, parse_json(text));
  read.visit(json);
  return text.size();
}

Result<std::size_t> read_by_names(const PartsRead& read, std::span<const std::string> indices, std::size_t part_max) {
  std::size_t bytes = 0;
  while (!indices.empty()) {
    const std::span<const std::string> before = indices;
    const std::string path = take_path(indices, part_max) + read.endpoint;
    ESAAS_TRY(const std::size_t size, read_part(read, path, before.first(before.size() - indices.size())));
    bytes += size;
  }
  return bytes;
}

}  // namespace

std::vector<std::string> paths_for(std::span<const std::string> indices) {
  std::vector<std::string> paths;
  while (!indices.empty()) paths.push_back(take_path(indices, indices.size()));
  return paths;
}

Result<std::size_t> read_in_parts(const PartsRead& read, std::span<const std::string> indices) {
  if (indices.size() <= read.part_max) return read_part(read, read.whole, indices);
  return read_by_names(read, indices, read.part_max);
}

}  // namespace esaas::copy
