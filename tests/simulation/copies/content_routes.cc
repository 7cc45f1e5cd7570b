#include "tests/simulation/copies/content_routes.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "core/model/capabilities.h"
#include "reconcilers/engines/copy/translation.h"
#include "tests/simulation/cluster_json.h"

namespace esaas::simulation {
namespace {

using copy::Json;
using copy::Object;

std::vector<std::string> parts_of(std::string_view text, char separator) {
  std::vector<std::string> parts;
  for (const auto part : text | std::views::split(separator)) {
    if (!part.empty()) parts.emplace_back(part.begin(), part.end());
  }
  return parts;
}

std::string decoded(std::string_view text) {
  std::string plain;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const bool is_escaped = text[i] == '%';
    plain += is_escaped ? static_cast<char>(std::stoi(std::string(text.substr(i + 1, 2)), nullptr, 16)) : text[i];
    if (is_escaped) i += 2;
  }
  return plain;
}

HttpAnswer published(bool is_done) {
  return is_done ? json_answer(Object{{"acknowledged", true}}) : error_answer(503, "master_not_discovered_exception");
}

bool names_types(const std::string& version, const HttpRequest& request) {
  return can::kMappingTypes.contains(version) || request.target.contains("include_type_name=true");
}

Object definition_of(const StoredIndex& index, bool by_type) {
  Object mappings = index.mapping;
  if (by_type) mappings = index.type.empty() ? Object() : Object{{index.type, mappings}};
  return Object{{"aliases", Object()}, {"mappings", mappings}, {"settings", Object{{"index", index.settings}}}};
}

void set_settings(StoredIndex& index, const Json& settings) {
  for (const auto& entry : copy::flat_settings(settings)) {
    if (entry.value().is_null()) {
      index.settings.erase(entry.key());
    } else {
      index.settings[entry.key()] = text_at(entry.value());
    }
  }
}

void add_mapping(StoredIndex& index, const Json& mappings, bool by_type) {
  Object types = by_type ? object_at(mappings) : Object();
  if (!by_type) types["_doc"] = object_at(mappings);
  for (const auto& type : types) {
    if (index.type.empty()) index.type = type.key();
    for (const auto& entry : object_at(type.value())) index.mapping[entry.key()] = entry.value();
  }
}

Object blocks_of(const ElectedCluster& cluster, const StoredCluster& stored) {
  Object closed;
  for (const auto& [name, index] : stored.indices) {
    if (index.is_closed) closed[name] = Object{{"4", Object()}};
    if (index.is_closed && index.blocks_writes()) closed[name].as_object()["8"] = Object();
  }
  return Object{{"global", cluster.state_recovered() ? Object() : Object{{"1", Object()}}}, {"indices", closed}};
}

bool is_yellow(const ElectedCluster& cluster, const StoredIndex& index) {
  return std::ranges::none_of(std::views::iota(0U, static_cast<std::uint32_t>(index.shards.size())),
                              [&](std::uint32_t shard) { return primary_of(cluster, index.name, shard).empty(); });
}

}  // namespace

HttpAnswer error_answer(int status, std::string_view type) { return {status, error_body(type, type, status)}; }

bool ContentRoutes::Call::names(const std::string& index) const {
  return path[0] == "*" || path[0].starts_with('_') || std::ranges::count(parts_of(path[0], ','), index) != 0;
}

HttpAnswer ContentRoutes::answer(ElectedCluster& cluster, const std::string& version, const HttpRequest& request) {
  Call call{cluster, contents_.of(cluster), version, request, {}, {}};
  for (const std::string& part : parts_of(request.target.substr(0, request.target.find('?')), '/'))
    call.path.push_back(decoded(part));
  if (call.path.empty()) return json_answer(Object{{"cluster_name", cluster.name()}});
  if (!request.body.empty() && call.path.back() != "_bulk") call.body = copy::parse_json(request.body).value();
  if (call.path[0] != "_cluster" && !cluster.state_recovered()) return error_answer(503, "cluster_block_exception");
  const bool is_part = request.method == "GET" && request.target.contains("ignore_unavailable=true");
  if (is_part && call.path.size() > 1 && call.path[1] == "_stats") return statistics(call);
  if (call.path[0] == "*" || is_part) {
    Object all;
    for (const auto& [name, index] : call.stored.indices) {
      if (!index.is_closed && call.names(name)) all[name] = definition_of(index, names_types(version, request));
    }
    return json_answer(all);
  }
  return call.path[0].starts_with('_') ? about_cluster(call) : about_index(call);
}

HttpAnswer ContentRoutes::unknown(const Call& call) {
  journal_.violate(fmt::format("the model has no route for {} {}", call.request.method, call.request.target));
  return error_answer(400, "illegal_argument_exception");
}

HttpAnswer ContentRoutes::about_cluster(const Call& call) {
  const std::string& family = call.path[0];
  if (family == "_stats") return statistics(call);
  if (family == "_search") return scroll(call);
  if (family == "_template") return about_template(call);
  if (call.request.method != "GET") return unknown(call);
  // There are none of these: a write takes no time.
  if (copy::is_one_of(family, {"_tasks", "_ingest", "_component_template", "_index_template"})) return json_answer({});
  if (family != "_cluster") return unknown(call);
  if (call.path[1] == "settings") return {200, settings_body(call.cluster)};
  if (call.path[1] == "health") {
    const auto index = call.stored.indices.find(call.path[2]);
    const bool is_ready = index != call.stored.indices.end() && is_yellow(call.cluster, index->second);
    return {is_ready ? 200 : 408, "{}"};
  }
  const std::string uuid = std::to_string(call.cluster.metadata().uuid);
  if (call.path[2] == "metadata") return json_answer(Object{{"metadata", Object{{"cluster_uuid", uuid}}}});
  const std::string state = fmt::format("{}-{}-{}", uuid, call.cluster.metadata().version, call.stored.version);
  return json_answer(Object{{"state_uuid", state}, {"blocks", blocks_of(call.cluster, call.stored)}});
}

HttpAnswer ContentRoutes::about_template(const Call& call) {
  Object& templates = call.stored.templates;
  if (call.path.size() == 1) return json_answer(templates);
  const std::string& name = call.path[1];
  if (call.request.method != "PUT" && !templates.contains(name)) return {404, "{}"};
  if (call.request.method == "GET") return json_answer(Object{{name, templates[name]}});
  if (!call.cluster.can_publish()) return published(false);
  templates[name] = call.body;
  if (call.request.method == "DELETE") templates.erase(name);
  ++call.stored.version;
  return published(true);
}

HttpAnswer ContentRoutes::about_index(const Call& call) {
  const std::string_view method = call.request.method;
  const std::string verb = call.path.size() > 1 ? call.path[1] : "";
  if (verb.empty() && method == "PUT") return create_index(call);
  if (verb == "_settings") return put_settings(call, call.body);
  if (verb == "_block") return put_settings(call, Object{{"index.blocks.write", true}});
  const auto found = call.stored.indices.find(call.path[0]);
  if (found == call.stored.indices.end()) return error_answer(404, "index_not_found_exception");
  StoredIndex& index = found->second;
  const bool by_type = names_types(call.version, call.request);
  if (verb.empty() && method == "GET") return json_answer(Object{{index.name, definition_of(index, by_type)}});
  if (verb == "_open") return published(contents_.set_closed(call.cluster, index, false));
  if (!verb.empty() && verb != "_mapping") return about_documents(call, index);
  if (!call.cluster.can_publish()) return published(false);
  if (verb == "_mapping") {
    add_mapping(index, call.body, by_type);
    ++call.stored.version;
    return published(true);
  }
  if (method != "DELETE") return unknown(call);
  drops_(call.cluster.name(), index);
  return published(contents_.remove(call.cluster, call.path[0]));
}

HttpAnswer ContentRoutes::create_index(const Call& call) {
  if (call.stored.indices.contains(call.path[0])) return error_answer(400, "resource_already_exists_exception");
  StoredIndex index{.name = call.path[0]};
  set_settings(index, json_at(call.body, {"settings"}));
  add_mapping(index, json_at(call.body, {"mappings"}), names_types(call.version, call.request));
  const bool is_made = contents_.create(call.cluster, std::move(index)) != nullptr;
  if (is_made) contents_.note_copy(call.path[0]);
  return published(is_made);
}

HttpAnswer ContentRoutes::put_settings(const Call& call, const Json& settings) {
  if (!call.cluster.can_publish()) return published(false);
  std::vector<std::string> names = parts_of(call.path[0], ',');
  const bool lacks_some =
      std::erase_if(names, [&](const auto& name) { return !call.stored.indices.contains(name); }) > 0;
  if (lacks_some && !call.request.target.contains("ignore_unavailable=true"))
    return error_answer(404, "index_not_found_exception");
  for (const std::string& name : names) set_settings(call.stored.indices.at(name), settings);
  ++call.stored.version;
  return published(true);
}

}  // namespace esaas::simulation
