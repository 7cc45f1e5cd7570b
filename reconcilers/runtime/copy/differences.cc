#include "reconcilers/runtime/copy/differences.h"

#include <algorithm>
#include <cmath>
#include <map>

#include "core/base/text.h"

namespace esaas::copy {
namespace {

std::vector<std::string> parts_of(std::string_view text, char separator) {
  std::vector<std::string> parts;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(separator), text.size());
    if (end > 0) parts.emplace_back(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return parts;
}

std::string shape_of(const Json& value) {
  std::string shape;
  for (const Json& item : array_at(value)) {
    if (item.is_object()) shape.append(shape.empty() ? "" : ",").append(shape_of(item));
  }
  if (!value.is_object()) return shape.empty() ? "?" : "[" + shape + "]";
  for (const auto& entry : value.get_object()) {
    // The keys below these are often data themselves.
    const bool is_data = is_one_of(entry.key(), {"params", "doc", "document", "documents", "filters", "meta"});
    shape.append(shape.empty() ? "" : ",")
        .append(std::string(entry.key()))
        .append(":")
        .append(is_data ? "?" : shape_of(entry.value()));
  }
  return "{" + shape + "}";
}

/// Sums depend on the order of their terms, and engines add members of their own.
bool is_equivalent(const Json& one, const Json& other) {
  if (one.is_number() && other.is_number() && (one.is_double() || other.is_double())) {
    boost::system::error_code unused;
    const auto left = one.to_number<double>(unused);
    return std::abs(left - other.to_number<double>(unused)) <= 1e-6 * std::abs(left);
  }
  if (one.is_array() && other.is_array()) return std::ranges::equal(one.get_array(), other.get_array(), is_equivalent);
  if (!one.is_object() || !other.is_object()) return one == other;
  if (object_at(one, {"buckets"}).size() != object_at(other, {"buckets"}).size()) return false;
  return std::ranges::all_of(one.get_object(), [&](const auto& entry) {
    const bool is_top_hits = entry.key() == "hits" && json_at(entry.value(), {"hits"}).is_array();
    return is_top_hits || entry.key() == "doc_count_error_upper_bound" || entry.key().ends_with("_as_string") ||
           is_equivalent(entry.value(), json_at(other, {entry.key()}));
  });
}

std::int64_t total_of(const Json& answer) {
  return number_at(answer, {"count"},
                   number_at(answer, {"hits", "total"}, number_at(answer, {"hits", "total", "value"}, -1)));
}

bool is_lower_bound(const Json& answer) {
  return total_of(answer) < 0 || text_at(answer, {"hits", "total", "relation"}) == "gte";
}

bool are_tied(const Json& one, const Json& other) {
  const char* rank = json_at(one, {"sort"}).is_null() ? "_score" : "sort";
  return is_equivalent(json_at(one, {rank}), json_at(other, {rank}));
}

bool have_same_hits(const Search& search, const Json& source, const Json& target) {
  const Array& left = array_at(source, {"hits", "hits"});
  const Array& right = array_at(target, {"hits", "hits"});
  if (left.size() != right.size()) return false;
  const auto name = [](const Json& hit) { return text_at(hit, {"_index"}) + "/" + text_at(hit, {"_id"}); };
  std::map<std::string, std::size_t> positions;
  for (std::size_t i = 0; i < right.size(); ++i) positions[name(right[i])] = i;
  for (std::size_t i = 0; i < left.size(); ++i) {
    if (name(left[i]) == name(right[i])) continue;
    if (search.sorts_by_fields && !is_equivalent(json_at(left[i], {"sort"}), json_at(right[i], {"sort"}))) return false;
    if (const auto found = positions.find(name(left[i])); found != positions.end()) {
      if (!are_tied(left[i], left[found->second]) && !are_tied(right[i], right[found->second])) return false;
      continue;
    }
    // A tie may reach beyond either end of the page.
    const bool at_edge = are_tied(left[i], left.back()) || (search.skips_hits && are_tied(left[i], left.front()));
    if (!at_edge || total_of(source) == std::ssize(left)) return false;
  }
  return true;
}

}  // namespace

Result<Search> plan_search(const Query& query) {
  const std::string path = query.path.substr(0, query.path.find('?'));
  const auto parts = parts_of(path, '/');
  const bool is_clean = !path.contains("//") && !path.contains("/%5F") && !path.contains("/%5f") &&
                        std::ranges::none_of(query.path, [](unsigned char c) { return c <= ' ' || c == '#'; });
  if (!is_clean || !path.starts_with('/') || parts.empty() || parts.size() > 3 ||
      !is_one_of(parts.back(), {"_search", "_count"}) ||
      (parts.size() > 1 && parts[0].starts_with('_') && parts[0] != "_all") ||
      (parts.size() == 3 && parts[1].starts_with('_') && parts[1] != "_doc")) {
    return fail(ErrorCode::kInvalidArgument, "only _search and _count requests can be compared", "path",
                "query_is_read_only");
  }
  Search search;
  // To an engine without types, POST /INDEX/_doc/_search is a write.
  search.method = parts.size() == 3 ? "GET" : "POST";
  search.indices = parts.size() == 1 || parts[0] == "_all" ? "/*" : "/" + parts[0];
  if (search.indices.starts_with("/*")) search.indices += ",-.*,-top_queries-*,-security-auditlog-*";
  search.path = search.indices + (parts.size() == 3 ? "/" + parts[1] : "") + "/" + parts.back();
  search.title = path;
  const Json body = parse_json(query.body).value_or(Json());
  std::string sort = text_at(body, {"sort"});
  search.skips_hits = !is_one_of(text_at(body, {"from"}), {"", "0"});
  const char* separator = "?";
  for (const std::string& parameter : parts_of(query.path.substr(std::min(path.size() + 1, query.path.size())), '&')) {
    const std::string name = parameter.substr(0, parameter.find('='));
    if (is_one_of(name, {"scroll", "preference", "format", "pretty", "filter_path"})) continue;
    search.skips_hits |= name == "from";
    if (name == "sort") sort += parameter;
    search.path += separator + parameter;
    search.title += separator + (parameter.contains('=') ? name + "=?" : "?");
    separator = "&";
  }
  search.sorts_by_fields = !sort.contains("_score");
  search.has_order = !sort.contains("\"_doc\"") && !sort.contains("=_doc") && sort != "_doc";
  if (!query.body.empty()) search.title.append(" ").append(shape_of(body));
  search.title = to_valid_utf8(search.title.size() > 300 ? search.title.substr(0, 300) + "..." : search.title);
  std::ranges::replace_if(search.title, [](unsigned char c) { return c < ' '; }, ' ');
  return search;
}

std::string difference(const Search& search, const Json& source, const Json& target, std::int64_t pending) {
  const std::int64_t left = total_of(source);
  const std::int64_t right = total_of(target);
  if (std::abs(left - right) > pending && !is_lower_bound(left < right ? source : target)) {
    return "the source finds " + std::to_string(left) + " documents and the target " + std::to_string(right);
  }
  if (pending > 0) return "";
  if (search.has_order && !have_same_hits(search, source, target)) return "the top hits differ";
  return is_equivalent(json_at(source, {"aggregations"}), json_at(target, {"aggregations"}))
             ? ""
             : "the aggregations differ";
}

}  // namespace esaas::copy
