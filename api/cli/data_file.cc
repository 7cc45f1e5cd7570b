#include "api/cli/data_file.h"

#include <algorithm>
#include <fstream>
#include <iterator>
#include <utility>

#include "api/cli/yaml_text.h"
#include "core/base/line_ends.h"
#include "core/base/proto_json.h"

namespace esaas::api::cli {
namespace {

/// What is parsed is a request's body to everybody else.
constexpr std::string_view kBody = "the body";
constexpr std::string_view kByteOrderMark = "\xef\xbb\xbf";

bool looks_like_json(std::string_view text) {
  if (text.starts_with(kByteOrderMark)) text.remove_prefix(kByteOrderMark.size());
  text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
  // A comment of JavaScript's is no JSON, but JSON's reader says so best.
  return text.starts_with('{') || text.starts_with('[') || text.starts_with("//") || text.starts_with("/*");
}

}  // namespace

Result<boost::json::value> read_data_file(const std::string& path, std::string_view field) {
  std::ifstream file(path, std::ios::binary);
  const std::string text = without_lone_carriage_returns({std::istreambuf_iterator<char>(file), {}});
  if (!file.is_open() || file.bad()) {
    return fail(ErrorCode::kInvalidArgument, "cannot read " + path, std::string(field), "readable");
  }
  if (text.find_first_not_of(" \t\r\n", text.starts_with(kByteOrderMark) ? kByteOrderMark.size() : 0) ==
      std::string::npos) {
    return fail(ErrorCode::kInvalidArgument, path + " is empty", std::string(field), "json");
  }
  auto value = looks_like_json(text) ? parse_json(text) : parse_yaml(text);
  if (value) return value;
  Error error = std::move(value).error();
  error.detail =
      error.detail.starts_with(kBody) ? path + error.detail.substr(kBody.size()) : path + ": " + error.detail;
  return std::unexpected(std::move(error));
}

Result<boost::json::object> read_data_object(const std::string& path, std::string_view field) {
  ESAAS_TRY(auto value, read_data_file(path, field));
  if (value.is_object()) return std::move(value.get_object());
  return fail(ErrorCode::kInvalidArgument, path + " must contain an object of names and values", std::string(field),
              "object");
}

}  // namespace esaas::api::cli
