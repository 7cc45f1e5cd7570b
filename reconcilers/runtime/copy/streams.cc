#include "reconcilers/runtime/copy/streams.h"

#include "core/model/capabilities.h"
#include "reconcilers/runtime/copy/markers.h"
#include "reconcilers/runtime/copy/receipts.h"

namespace esaas::copy {
namespace {

constexpr char kTimestamp[] = "@timestamp";

std::string template_path(std::string_view suffix) {
  return std::string("/_index_template/") + kMarkerPrefix + "stream-" + std::string(suffix);
}

/// The member `data_stream` of a template that makes such a stream.
Result<Object> options_for(const Side& to, const std::string& name, const Stream& stream) {
  const std::string field = text_at(stream.options, {"timestamp_field", "name"});
  const bool is_named = !field.empty() && field != kTimestamp;
  const bool takes_name = can::kNamedTimestamp.contains(to.version);
  if (is_named && !takes_name)
    return refuse_index(name, "the time field of a data stream is @timestamp on the target, and here it is " + field);
  Object options;
  if (is_named) options["timestamp_field"] = Object{{"name", field}};
  for (const char* flag : {"hidden", "allow_custom_routing"}) {
    if (!takes_name && is_true(stream.options, {flag})) options[flag] = true;
  }
  return options;
}

}  // namespace

Result<Pairs> find_pairs(const Place& receipts, const Inventory& source, const Inventory& target) {
  Pairs pairs;
  if (source.streams.empty() || target.streams.empty()) return pairs;
  ESAAS_TRY(const auto checkpoints, read_checkpoints(receipts));
  for (const auto& [name, stream] : source.streams) {
    const auto copy = target.streams.find(name);
    if (copy == target.streams.end()) continue;
    std::map<std::string, std::string> by_uuid;
    for (const Stream::Member& member : copy->second.indices) {
      const auto found = checkpoints.find(member.name);
      if (found != checkpoints.end() && found->second.target_uuid == member.uuid)
        by_uuid[found->second.source_uuid] = member.name;
    }
    for (const Stream::Member& member : stream.indices) {
      if (by_uuid.contains(member.uuid)) pairs[member.name] = by_uuid[member.uuid];
    }
  }
  return pairs;
}

Result<Index> add_backing_index(const Definitions& definitions, const Index& source, const Stream& stream) {
  const Side& to = definitions.to;
  const std::string& name = source.data_stream;
  ESAAS_TRY(const Object options, options_for(to, name, stream));
  ESAAS_TRY(Object body, definitions.creation(source));
  // The engine adds these itself.
  body["mappings"].as_object().erase("_data_stream_timestamp");
  Object& settings = body["settings"].at("index").as_object();
  settings.erase("hidden");
  if (can::kLogsModeByDefault.contains(to.version)) settings["mode"] = "standard";
  // The owner's template may have changed since that index was made, and Elastic's own are not copied.
  ESAAS_CHECK(ask(to, "PUT", template_path(digest_of(name)),
                  Object{{"index_patterns", Array(1, Json(name))},
                         {"priority", INT32_MAX},
                         {"data_stream", options},
                         {"template", body}}));
  ESAAS_TRY(const auto before, read_stream(to, name));
  if (before) {
    ESAAS_CHECK(roll_over(to, name));
  } else {
    ESAAS_CHECK(ask(to, "PUT", "/_data_stream" + path_of(name)));
  }
  ESAAS_TRY(const auto after, read_stream(to, name));
  if (!after) return fail(ErrorCode::kConflict, "data stream " + name + " changed during the pass");
  return read_started(to, after->indices.back().name);
}

Result<void> roll_over(const Side& side, const std::string& stream) {
  ESAAS_CHECK(ask(side, "POST", path_of(stream, "/_rollover")));
  return {};
}

Result<Notes> release_templates(const Side& side) {
  ESAAS_TRY(const Json all, ask_if_there(side, "GET", template_path("*")));
  Notes notes;
  for (const Json& entry : array_at(all, {"index_templates"})) {
    const std::string name = text_at(entry, {"name"});
    const std::string path = "/_index_template" + path_of(name);
    // Engines refuse to delete a template that matches a stream, and to leave a stream without one.
    const auto idle =
        ask(side, "PUT", path, Object{{"index_patterns", Array(1, Json("." + name))}, {"priority", INT32_MAX}});
    if (idle) {
      ESAAS_CHECK(ask_if_there(side, "DELETE", path));
      continue;
    }
    if (!failed_with(idle, ErrorCode::kInvalidArgument)) return std::unexpected(idle.error());
    const Json& own = json_at(entry, {"index_template"});
    const Array& patterns = array_at(own, {"index_patterns"});
    notes.insert("No template of the target matches data stream " + (patterns.empty() ? "" : text_at(patterns[0])) +
                 ", so template " + name + " defines its new indices like its last one.");
    if (number_at(own, {"priority"}) == 0) continue;
    // So that it outranks none that the owner adds.
    const auto lowered = ask(side, "PUT", path,
                             Object{{"index_patterns", patterns},
                                    {"priority", 0},
                                    {"data_stream", json_at(own, {"data_stream"})},
                                    {"template", json_at(own, {"template"})}});
    if (!lowered && !failed_with(lowered, ErrorCode::kInvalidArgument)) return std::unexpected(lowered.error());
  }
  return notes;
}

Result<Place> place_of(const Side& side, const Index& index, std::string type) {
  Place place{.side = side, .index = index.name, .type = std::move(type), .stream = index.data_stream};
  if (place.stream.empty()) return place;
  ESAAS_TRY(const auto stream, read_stream(side, place.stream));
  place.is_write_index = stream && stream->indices.back().uuid == index.uuid;
  return place;
}

Result<std::string> path_that_deletes(const Side& side, const Index& index) {
  if (index.data_stream.empty()) return path_of(index.name);
  ESAAS_TRY(const auto stream, read_stream(side, index.data_stream));
  if (!stream || stream->indices.back().uuid != index.uuid) return path_of(index.name);
  if (stream->indices.size() == 1) return "/_data_stream" + path_of(index.data_stream);
  ESAAS_CHECK(roll_over(side, index.data_stream));
  return path_of(index.name);
}

}  // namespace esaas::copy
