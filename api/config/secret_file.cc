#include "api/config/secret_file.h"

#include <fstream>

#include "core/base/encoding.h"

namespace esaas::api::config {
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
  if (is_utf16(line)) return refuse("is UTF-16 text: save it as UTF-8");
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

std::string trimmed(std::string_view line) {
  constexpr std::string_view kSpaces = " \t";
  const std::size_t begin = line.find_first_not_of(kSpaces);
  if (begin == std::string_view::npos) return {};
  return std::string(line.substr(begin, line.find_last_not_of(kSpaces) - begin + 1));
}

}  // namespace esaas::api::config
