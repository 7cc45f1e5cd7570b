#include "api/config/yaml_text.h"

#include <fmt/format.h>
#include <re2/re2.h>
#include <yaml-cpp/yaml.h>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

#include "core/base/saved_text.h"

namespace esaas::api::config {
namespace {

namespace json = boost::json;

constexpr std::size_t kDepthMax = 32;
/// The parser holds about a hundred times its input.
constexpr std::size_t kYamlBytesMax = std::size_t{16} << 20U;
/// Aliases let a short file stand for a value without end.
constexpr std::size_t kValuesMax = 1'000'000;
constexpr std::size_t kExpandedBytesMax = std::size_t{64} << 20U;

Error mistake(const YAML::Mark& mark, const std::string& what) {
  const std::string where =
      mark.is_null() ? ""
                     : "line " + std::to_string(mark.line + 1) + ", column " + std::to_string(mark.column + 1) + ": ";
  return {ErrorCode::kInvalidArgument, where + what, "", "yaml"};
}

/// The parser's own words do not name a character that looks like a space.
std::string unseen_cause(std::string_view text) {
  if (text.contains("\n\t")) return "; the file is indented with tabs, and YAML takes only spaces";
  return text.contains("\u00a0") ? "; the file has no-break spaces, which YAML does not take for spaces" : "";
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

/// The body of declared content, under "body" or KIND/NAME, is the engine's JSON, where 1.0 is a number.
bool opens_body(std::string_view key, bool is_mapping) { return is_mapping && (key == "body" || key.contains('/')); }

json::value scalar(const YAML::Node& node, bool is_in_body) {
  static const re2::RE2 kFraction(R"(-?(?:0|[1-9][0-9]*)\.[0-9]+(?:[eE][-+]?[0-9]+)?)");
  const std::string& text = node.Scalar();
  if (node.Tag() == "!") return json::value(text);  // it was quoted
  if (text == "true" || text == "True" || text == "TRUE") return true;
  if (text == "false" || text == "False" || text == "FALSE") return false;
  if (double number = 0; is_in_body && re2::RE2::FullMatch(text, kFraction) &&
                         std::from_chars(text.data(), text.data() + text.size(), number).ec == std::errc{})
    return number;
  if (text.empty() || text.find_first_not_of("-.0123456789") != std::string::npos) return json::value(text);
  if (auto number = number_written_so<std::int64_t>(text)) return std::move(*number);
  if (auto number = number_written_so<std::uint64_t>(text)) return std::move(*number);
  if (auto number = number_written_so<double>(text)) return std::move(*number);
  return json::value(text);
}

bool is_merge_key(const YAML::Node& key) { return key.Scalar() == "<<" && key.Tag() != "!"; }

/// One mapping, or a list of them.
void add_merged(const YAML::Node& value, std::vector<YAML::Node>& merged) {
  if (!value.IsSequence()) return merged.push_back(value);
  for (const YAML::Node& one : value) merged.push_back(one);
}

/// Paths are only made where lines are asked for.
class Converter {
 public:
  explicit Converter(Lines* lines) : lines_(lines) {}

  Result<json::value> documents(const std::string& text) {
    if (text.size() > kYamlBytesMax) return std::unexpected(mistake(YAML::Mark::null_mark(), "is larger than 16 MiB"));
    if (const std::size_t line = line_that_is_not_utf8(text); line != 0) {
      return fail(ErrorCode::kInvalidArgument, "line " + std::to_string(line) + ": is not valid UTF-8", "", "yaml");
    }
    try {
      std::vector<YAML::Node> all;
      for (const YAML::Node& document : YAML::LoadAll(text)) {
        if (!document.IsNull()) all.push_back(document);
      }
      return all.size() == 1 ? convert(all.front(), "", 0) : sequence(all, "", 0);
    } catch (const YAML::Exception& problem) {
      return std::unexpected(mistake(problem.mark, problem.msg + unseen_cause(text)));
    }
  }

 private:
  Result<json::value> convert(const YAML::Node& node, const std::string& path, std::size_t depth) {
    if (depth > kDepthMax) return std::unexpected(mistake(node.Mark(), "is nested deeper than 32 levels"));
    if (++values_ > kValuesMax) return std::unexpected(mistake(node.Mark(), "expands to more than 1,000,000 values"));
    bytes_ += path.size() + node.Scalar().size();
    if (bytes_ > kExpandedBytesMax) return std::unexpected(mistake(node.Mark(), "expands to more than 64 MiB"));
    note(path, node);
    switch (node.Type()) {
      case YAML::NodeType::Undefined:
      case YAML::NodeType::Null: return json::value(nullptr);
      case YAML::NodeType::Scalar: return scalar(node, is_in_body_);
      case YAML::NodeType::Sequence: return sequence(node, path, depth);
      case YAML::NodeType::Map: return map(node, path, depth);
    }
    return json::value(nullptr);
  }

  /// The first note of a path holds: that of a key before that of its value, and a mapping's own before merged ones.
  void note(const std::string& path, const YAML::Node& node) {
    if (lines_ != nullptr && !node.Mark().is_null()) lines_->emplace(path, node.Mark().line + 1);
  }

  Result<json::value> sequence(const auto& nodes, const std::string& path, std::size_t depth) {
    json::array items;
    for (const YAML::Node& member : nodes) {
      const std::string inner = lines_ == nullptr ? "" : path + "[" + std::to_string(items.size()) + "]";
      ESAAS_TRY(auto item, convert(member, inner, depth + 1));
      items.push_back(std::move(item));
    }
    return json::value(std::move(items));
  }

  Result<json::value> map(const YAML::Node& node, const std::string& path, std::size_t depth) {
    json::object object;
    std::vector<YAML::Node> merged;
    for (const auto& member : node) {
      if (!member.first.IsScalar()) return std::unexpected(mistake(member.first.Mark(), "a key must be a string"));
      if (is_merge_key(member.first)) {
        add_merged(member.second, merged);
        continue;
      }
      const std::string& name = member.first.Scalar();
      const std::string inner = lines_ == nullptr ? "" : path + (path.empty() ? "" : ".") + name;
      bytes_ += name.size();
      note(inner, member.first);
      const bool was_in_body = std::exchange(is_in_body_, is_in_body_ || opens_body(name, member.second.IsMap()));
      ESAAS_TRY(auto value, convert(member.second, inner, depth + 1));
      is_in_body_ = was_in_body;
      if (!object.emplace(name, std::move(value)).second) {
        return std::unexpected(mistake(member.first.Mark(), "\"" + name + "\" is given twice"));
      }
    }
    for (const YAML::Node& other : merged) {
      if (!other.IsMap()) return std::unexpected(mistake(other.Mark(), "<< merges only mappings"));
      ESAAS_TRY(auto members, convert(other, path, depth + 1));
      for (auto& [name, value] : members.get_object()) object.emplace(name, std::move(value));
    }
    return json::value(std::move(object));
  }

  Lines* lines_;
  bool is_in_body_ = false;
  std::size_t values_ = 0;
  std::size_t bytes_ = 0;
};

/// In quotes if it would be read as something else, here or by YAML 1.1.
void emit_text(std::string_view text, YAML::Emitter& out) {
  static const re2::RE2 kNoText(R"((?i)true|false|yes|no|on|off|y|n|<<|[-+]?[0-9_:]*\.?[0-9_]*(e[-+]?[0-9]+)?|)"
                                R"([-+]?(0[xob][0-9a-f_]+|\.inf|\.nan)|[0-9]{4}-[0-9]+-[0-9]+([t ].*)?|=)");
  if (re2::RE2::FullMatch({text.data(), text.size()}, kNoText)) out << YAML::DoubleQuoted;
  out << std::string(text);
}

std::string fraction_text(double number, bool is_in_body) {
  std::string text = fmt::format("{}", number);
  if (is_in_body && !text.contains('.')) text.insert(std::min(text.find('e'), text.size()), ".0");
  return text;
}

void emit(const json::value& value, YAML::Emitter& out, bool is_in_body = false) {
  if (const auto* object = value.if_object()) {
    if (object->empty()) out << YAML::Flow;
    out << YAML::BeginMap;
    for (const auto& [name, member] : *object) {
      emit_text(name, out << YAML::Key);
      emit(member, out << YAML::Value, is_in_body || opens_body(name, member.is_object()));
    }
    out << YAML::EndMap;
  } else if (const auto* items = value.if_array()) {
    if (std::ranges::all_of(*items, &json::value::is_primitive)) out << YAML::Flow;
    out << YAML::BeginSeq;
    for (const json::value& item : *items) emit(item, out, is_in_body);
    out << YAML::EndSeq;
  } else if (value.is_string()) {
    emit_text(value.get_string(), out);
  } else if (value.is_null()) {
    out << YAML::Null;
  } else {
    out << (value.is_double() ? fraction_text(value.get_double(), is_in_body) : json::serialize(value));
  }
}

}  // namespace

std::string to_yaml(const json::value& value) {
  YAML::Emitter out;
  emit(value, out);
  return std::string(out.c_str()) + "\n";
}

Result<json::value> parse_yaml(const std::string& text) { return Converter(nullptr).documents(text); }

Lines lines_of_values(const std::string& text) {
  Lines lines;
  std::ignore = Converter(&lines).documents(text);
  return lines;
}

}  // namespace esaas::api::config
