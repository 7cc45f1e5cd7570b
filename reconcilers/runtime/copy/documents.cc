#include "reconcilers/runtime/copy/documents.h"

#include <algorithm>
#include <charconv>
#include <tuple>
#include <utility>

#include "core/model/capabilities.h"

namespace esaas::copy {
namespace {

Result<Document> document_from(const Place& place, const Json& hit, WithSources& answer, bool with_source) {
  Document document{.id = text_at(hit, {"_id"}),
                    .routing = text_at(hit, {"_routing"}),
                    .version = number_at(hit, {"_version"}),
                    .sequence = number_at(hit, {"_seq_no"}, -1),
                    .term = number_at(hit, {"_primary_term"})};
  if (can::kMappingTypes.contains(place.side.version)) document.type = text_at(hit, {"_type"});
  if (!with_source) return document;
  const auto position = static_cast<std::size_t>(number_at(hit, {"_source"}, -1));
  if (position >= answer.sources.size())
    return refuse_index(place.index, "a document has no _source; delete the index");
  document.source = std::move(answer.sources[position]);
  return document;
}

Result<WithSources> ask_for_documents(const Place& place, const std::string& path, const Object& body) {
  ESAAS_TRY(const auto text, ask_text(place.side, "POST", path, serialize(body)));
  auto answer = parse_keeping_sources(text);
  if (answer) return answer;
  const std::string id = id_of_unreadable_source(text);
  if (id.empty()) return fail(ErrorCode::kUnavailable, "index " + place.index + ": " + answer.error().detail);
  return refuse_index(place.index, "the _source of document " + id + " is not JSON; index it again, or delete it");
}

Result<void> scan_pages(const Place& place, const Scan& what, const std::function<Result<void>(Documents&)>& visit,
                        std::string& scroll) {
  Object body{{"size", what.page}, {"sort", "_doc"}, {"version", true}, {"_source", what.with_source}};
  if (!what.query.empty()) body["query"] = what.query;
  if (can::kSequenceNumbers.contains(place.side.version)) body["seq_no_primary_term"] = true;
  std::string path = search_path(place, "/_search?scroll=5m");
  for (std::int64_t left = -1; left != 0;) {
    ESAAS_TRY(auto answer, ask_for_documents(place, path, body));
    scroll = text_at(answer.json, {"_scroll_id"});
    ESAAS_CHECK(check_whole(answer.json, place.index));
    const Json& hits = json_at(answer.json, {"hits"});
    if (left < 0) left = number_at(hits, {"total", "value"}, number_at(hits, {"total"}, -1));
    Documents page;
    for (const Json& hit : array_at(hits, {"hits"})) {
      ESAAS_TRY(page.emplace_back(), document_from(place, hit, answer, what.with_source));
    }
    left -= std::ssize(page);
    // A request that is sent twice skips a page.
    if (left < 0 || (left > 0 && page.empty()))
      return fail(ErrorCode::kUnavailable, "a scan of " + place.index + " missed documents");
    if (!page.empty()) ESAAS_CHECK(visit(page));
    path = "/_search/scroll";
    body = Object{{"scroll", "5m"}, {"scroll_id", scroll}};
  }
  return {};
}

}  // namespace

Object address_of(const Place& place, const Document& document) {
  Object address;
  address["_id"] = document.id;
  if (can::kMappingTypes.contains(place.side.version))
    address["_type"] = place.type.empty() ? document.type : place.type;
  if (!document.routing.empty()) address["routing"] = document.routing;
  return address;
}

std::string on_one_line(std::string source) {
  if (source.contains('\n')) std::ranges::replace(source, '\n', ' ');
  return source;
}

std::string Document::key() const {
  return std::to_string(type.size()) + ":" + type + std::to_string(routing.size()) + ":" + routing + id;
}

Document Document::from_key(std::string_view key) {
  Document document;
  for (std::string* part : {&document.type, &document.routing}) {
    std::size_t size = 0;
    std::from_chars(key.data(), key.data() + key.size(), size);
    key.remove_prefix(key.find(':') + 1);
    *part = key.substr(0, size);
    key.remove_prefix(part->size());
  }
  document.id = key;
  return document;
}

std::string Document::content() const { return digest_of(on_one_line(source)); }

std::string search_path(const Place& place, std::string_view endpoint) {
  std::string path = path_of(place.index, endpoint);
  if (place.preference.empty()) return path;
  return path + (endpoint.contains('?') ? "&" : "?") + "preference=" + escaped(place.preference);
}

Result<void> scan(const Place& place, const Scan& what, const std::function<Result<void>(Documents&)>& visit) {
  std::string scroll;
  auto result = scan_pages(place, what, visit, scroll);
  // If this fails, the scroll expires by itself.
  if (!scroll.empty())
    std::ignore =
        place.side.request("DELETE", "/_search/scroll", serialize(Object{{"scroll_id", Array(1, Json(scroll))}}));
  return result;
}

Result<std::vector<std::optional<Document>>> look_up(const Place& place, const Documents& documents, bool with_source) {
  std::vector<std::optional<Document>> found;
  if (documents.empty()) return found;
  Array addresses;
  for (const Document& document : documents) addresses.push_back(address_of(place, document));
  std::string path = path_of(place.index, with_source ? "/_mget?_source=true" : "/_mget?_source=false");
  // Without _source, the routing comes only on request.
  if (!with_source)
    path += can::kStoredFields.contains(place.side.version) ? "&stored_fields=_routing" : "&fields=_routing";
  // With sequence numbers, whatever a replica still lacks is above the checkpoint and is read again.
  if (!can::kSequenceNumbers.contains(place.side.version)) path += "&preference=_primary";
  ESAAS_TRY(auto answer, ask_for_documents(place, path, Object{{"docs", std::move(addresses)}}));
  const Array& items = array_at(answer.json, {"docs"});
  for (std::size_t i = 0; i < documents.size(); ++i) {
    if (items.size() != documents.size() || !json_at(items[i], {"found"}).is_bool()) {
      return fail(ErrorCode::kUnavailable, "not all shards of " + place.index + " answered a look-up");
    }
    found.emplace_back();
    if (!is_true(items[i], {"found"}) || text_at(items[i], {"_routing"}) != documents[i].routing) continue;
    ESAAS_TRY(found.back(), document_from(place, items[i], answer, with_source));
  }
  return found;
}

Result<std::uint64_t> count_documents(const Place& place, const Object& query) {
  const Json body = query.empty() ? Json() : Json(Object{{"query", query}});
  ESAAS_TRY(const Json answer, ask(place.side, "POST", search_path(place, "/_count"), body));
  ESAAS_CHECK(check_whole(answer, place.index));
  return static_cast<std::uint64_t>(number_at(answer, {"count"}));
}

}  // namespace esaas::copy
