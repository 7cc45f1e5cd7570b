#include "api/cli/data_file.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <utility>

#include "api/config/yaml_text.h"
#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "core/base/saved_text.h"
#include "core/base/units.h"
#include "core/commands/contents.h"

namespace esaas::api::cli {
namespace {

constexpr std::size_t kDataFileMibMax = 64;

bool looks_like_json(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
  // A comment of JavaScript's is no JSON, but JSON's reader says so best.
  return text.starts_with('{') || text.starts_with('[') || text.starts_with("//") || text.starts_with("/*");
}

Result<std::string> read_bytes(const std::string& path, std::string_view field) {
  std::ifstream file(path, std::ios::binary);
  std::string bytes;
  std::array<char, 1U << 16U> piece{};
  while (file.read(piece.data(), piece.size()) || file.gcount() > 0) {
    bytes.append(piece.data(), static_cast<std::size_t>(file.gcount()));
    if (bytes.size() <= kDataFileMibMax << 20U) continue;
    return fail(ErrorCode::kInvalidArgument, path + " is larger than " + std::to_string(kDataFileMibMax) + " MiB",
                std::string(field), "length");
  }
  if (file.is_open() && !file.bad()) return bytes;
  return fail(ErrorCode::kInvalidArgument, "cannot read " + path, std::string(field), "readable");
}

Result<void> read_named_file(boost::json::value& body, const std::filesystem::path& beside) {
  if (text_at(body, {"from"}).empty()) return {};
  const std::string path = beside.parent_path() / text_at(body, {"from"});
  ESAAS_TRY(const std::string text, read_text_file(path, "from"));
  if (text.size() > command::kContentBytesMax) {
    return fail(ErrorCode::kInvalidArgument,
                path + " has " + bytes_text(text.size()) + ", and all declared content may have " +
                    bytes_text(command::kContentBytesMax),
                "from", "length");
  }
  body = boost::json::object{{"text", text}};
  return {};
}

}  // namespace

Result<std::string> read_text_file(const std::string& path, std::string_view field) {
  ESAAS_TRY(const std::string bytes, read_bytes(path, field));
  std::string text = saved_text(bytes);
  const std::size_t line = line_that_is_not_utf8(text);
  if (line == 0) return text;
  return fail(ErrorCode::kInvalidArgument,
              path + ": line " + std::to_string(line) + ": is not valid UTF-8: save the file as UTF-8",
              std::string(field), "utf8");
}

Result<void> read_content_items(boost::json::value* items, const std::string& path) {
  if (items != nullptr && items->is_object()) {
    for (auto& [key, body] : items->get_object()) {
      if (key.starts_with("file/")) ESAAS_CHECK(read_named_file(body, path));
    }
  }
  if (items == nullptr || !items->is_array()) return {};
  for (boost::json::value& item : items->get_array()) {
    if (json_at(item, {"body"}).is_null()) continue;
    for (const char* shown : {"status", "drift"}) item.get_object().erase(shown);
    if (string_at(item, {"kind"}) == "file") ESAAS_CHECK(read_named_file(item.at("body"), path));
  }
  return {};
}

Result<DataFile> open_data_file(const std::string& path, std::string_view field) {
  ESAAS_TRY(std::string text, read_text_file(path, field));
  if (text.find_first_not_of(" \t\r\n") == std::string::npos) {
    return fail(ErrorCode::kInvalidArgument, path + " is empty", std::string(field), "json");
  }
  auto value = looks_like_json(text) ? parse_json(text, path) : config::parse_yaml(text);
  if (value) return DataFile{path, std::move(text), std::move(*value)};
  Error error = std::move(value).error();
  if (!looks_like_json(text)) error.detail = path + ": " + error.detail;
  return std::unexpected(std::move(error));
}

Result<DataFile> open_data_object(const std::string& path, std::string_view field) {
  ESAAS_TRY(DataFile file, open_data_file(path, field));
  if (file.value.is_object()) return file;
  return fail(ErrorCode::kInvalidArgument, path + " must contain an object of names and values", std::string(field),
              "object");
}

Result<boost::json::value> read_data_file(const std::string& path, std::string_view field) {
  ESAAS_TRY(DataFile file, open_data_file(path, field));
  return std::move(file.value);
}

Result<boost::json::object> read_data_object(const std::string& path, std::string_view field) {
  ESAAS_TRY(DataFile file, open_data_object(path, field));
  return std::move(file.value.get_object());
}

}  // namespace esaas::api::cli
