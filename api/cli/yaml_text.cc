#include "api/cli/yaml_text.h"

#include <yaml-cpp/yaml.h>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>

#include <array>
#include <charconv>
#include <optional>
#include <vector>

#include "core/base/text.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

constexpr std::size_t kDepthMax = 32;
/// Aliases let a short file stand for a value without end.
constexpr std::size_t kValuesMax = 1'000'000;

Error mistake(const YAML::Mark& mark, const std::string& what) {
  const std::string where =
      mark.is_null() ? ""
                     : "line " + std::to_string(mark.line + 1) + ", column " + std::to_string(mark.column + 1) + ": ";
  return {ErrorCode::kInvalidArgument, where + what, "", "yaml"};
}

template <typename Number>
std::optional<json::value> number_written_so(const std::string& text) {
  Number number{};
  const auto read = std::from_chars(text.data(), text.data() + text.size(), number);
  if (read.ec != std::errc{} || read.ptr != text.data() + text.size()) return std::nullopt;
  std::array<char, 64> written;
  const auto end = std::to_chars(written.data(), written.data() + written.size(), number).ptr;
  if (std::string_view(written.data(), end) != text) return std::nullopt;
  return json::value(number);
}

json::value scalar(const YAML::Node& node) {
  const std::string& text = node.Scalar();
  if (node.Tag() == "!") return json::value(text);  // it was quoted
  if (text == "true" || text == "True" || text == "TRUE") return true;
  if (text == "false" || text == "False" || text == "FALSE") return false;
  if (text.empty() || text.find_first_not_of("-.0123456789") != std::string::npos) return json::value(text);
  if (auto number = number_written_so<std::int64_t>(text)) return std::move(*number);
  if (auto number = number_written_so<std::uint64_t>(text)) return std::move(*number);
  if (auto number = number_written_so<double>(text)) return std::move(*number);
  return json::value(text);
}

class Converter {
 public:
  Result<json::value> convert(const YAML::Node& node, std::size_t depth = 0) {
    if (depth > kDepthMax) return std::unexpected(mistake(node.Mark(), "is nested deeper than 32 levels"));
    if (++values_ > kValuesMax) return std::unexpected(mistake(node.Mark(), "expands to more than 1,000,000 values"));
    switch (node.Type()) {
      case YAML::NodeType::Undefined:
      case YAML::NodeType::Null: return json::value(nullptr);
      case YAML::NodeType::Scalar: return scalar(node);
      case YAML::NodeType::Sequence: return sequence(node, depth);
      case YAML::NodeType::Map: return map(node, depth);
    }
    return json::value(nullptr);
  }

 private:
  Result<json::value> sequence(const YAML::Node& node, std::size_t depth) {
    json::array items;
    for (const auto& member : node) {
      ESAAS_TRY(auto item, convert(member, depth + 1));
      items.push_back(std::move(item));
    }
    return json::value(std::move(items));
  }

  Result<json::value> map(const YAML::Node& node, std::size_t depth) {
    json::object object;
    for (const auto& member : node) {
      if (!member.first.IsScalar()) return std::unexpected(mistake(member.first.Mark(), "a key must be a string"));
      const std::string& name = member.first.Scalar();
      ESAAS_TRY(auto value, convert(member.second, depth + 1));
      if (!object.emplace(name, std::move(value)).second) {
        return std::unexpected(mistake(member.first.Mark(), "\"" + name + "\" is given twice"));
      }
    }
    return json::value(std::move(object));
  }

  std::size_t values_ = 0;
};

}  // namespace

Result<json::value> parse_yaml(const std::string& text) {
  if (!is_valid_utf8(text)) return std::unexpected(mistake(YAML::Mark::null_mark(), "is not valid UTF-8"));
  try {
    const std::vector<YAML::Node> documents = YAML::LoadAll(text);
    Converter converter;
    if (documents.size() == 1) return converter.convert(documents.front());
    json::array all;
    for (const YAML::Node& document : documents) {
      ESAAS_TRY(auto value, converter.convert(document));
      if (!value.is_null()) all.push_back(std::move(value));
    }
    return json::value(std::move(all));
  } catch (const YAML::Exception& problem) {
    return std::unexpected(mistake(problem.mark, problem.msg));
  }
}

}  // namespace esaas::api::cli
