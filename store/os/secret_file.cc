#include "store/os/secret_file.h"

#include <algorithm>
#include <fstream>

#include "core/base/encoding.h"
#include "core/base/saved_text.h"

namespace esaas::store {
namespace {

constexpr std::size_t kLineBytesMax = 4096;

}  // namespace

Result<std::string> read_secret(std::istream& stream, const std::string& name, std::string_view field) {
  const auto refuse = [&](const std::string& what) {
    return fail(ErrorCode::kInvalidArgument, name + " " + what, std::string(field), "readable");
  };
  std::string line(kLineBytesMax + 1, '\0');
  stream.get(line.data(), static_cast<std::streamsize>(line.size()), '\n');
  line.resize(static_cast<std::size_t>(stream.gcount()));
  if (stream.bad()) return refuse("cannot be read");
  if (line.size() == kLineBytesMax) return refuse("has a first line that is too long for a secret");
  if (is_utf16(line)) {
    // The byte of a line feed may be half of another character.
    std::string rest(kLineBytesMax, '\0');
    line.append(rest.data(), static_cast<std::size_t>(stream.read(rest.data(), std::ssize(rest)).gcount()));
    line = saved_text(line);
    line.resize(std::min(line.find('\n'), line.size()));
  }
  if (line.starts_with(kByteOrderMark)) line.erase(0, kByteOrderMark.size());
  if (line.ends_with('\r')) line.pop_back();
  if (line.empty()) return refuse("has an empty first line");
  return line;
}

Result<std::string> read_secret(const std::string& file, std::string_view field) {
  std::ifstream stream(file, std::ios::binary);
  if (stream.is_open()) return read_secret(stream, file, field);
  return fail(ErrorCode::kInvalidArgument, file + " cannot be read", std::string(field), "readable");
}

}  // namespace esaas::store
