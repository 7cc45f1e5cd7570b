#include "reconcilers/runtime/copy/parity.h"

#include <algorithm>

#include "reconcilers/engines/copy/index_names.h"
#include "reconcilers/runtime/copy/documents.h"
#include "reconcilers/runtime/copy/probes.h"
#include "reconcilers/runtime/copy/refresh.h"
#include "reconcilers/runtime/copy/rest.h"
#include "reconcilers/runtime/copy/templates.h"

namespace esaas::copy {
namespace {

/// These decide what a request does, and not where shards go or how fast.
bool shapes_requests(std::string_view key) {
  return key.starts_with("action.") || key.starts_with("search.") || key.starts_with("script.") ||
         key == "cluster.max_shards_per_node";
}

/// The controller sets these for each cluster by itself, or they are of its own nodes.
bool is_of_the_nodes(std::string_view key) {
  return key.starts_with("cluster.routing.") || key.starts_with("discovery.") || key.starts_with("archived.") ||
         key.starts_with("plugins.index_state_management.template_migration");
}

Result<Object> read_cluster_settings(const Side& side) {
  ESAAS_TRY(const Json json, ask(side, "GET", "/_cluster/settings?flat_settings=true"));
  Object settings = object_at(json, {"persistent"});
  for (const auto& entry : object_at(json, {"transient"})) settings[entry.key()] = entry.value();
  // 2.x removes no transient setting, so this is what a lifted block leaves.
  if (text_at(settings, {"cluster.blocks.read_only"}) == "false") settings.erase("cluster.blocks.read_only");
  return settings;
}

Result<void> carry_cluster_settings(const Side& from, const Side& to, Parity& parity) {
  ESAAS_TRY(const Object wanted, read_cluster_settings(from));
  ESAAS_TRY(const Object actual, read_cluster_settings(to));
  for (const auto& entry : wanted) {
    const std::string key(entry.key());
    const Json* there = actual.if_contains(key);
    if (is_of_the_nodes(key) || (there != nullptr && *there == entry.value())) continue;
    // A value of the target's own is its owner's wish.
    if (there == nullptr && shapes_requests(key)) {
      const auto put = ask(to, "PUT", "/_cluster/settings", Object{{"persistent", Object{{key, entry.value()}}}});
      if (put && !object_at(*put, {"persistent"}).empty()) continue;
      if (!put && !failed_with(put, ErrorCode::kInvalidArgument)) return std::unexpected(put.error());
    }
    (shapes_requests(key) ? parity.obstacles : parity.notes)
        .insert("The cluster setting " + key + " differs on the target.");
  }
  for (const auto& entry : actual) {
    if (shapes_requests(entry.key()) && !wanted.contains(entry.key()))
      parity.obstacles.insert("The cluster setting " + std::string(entry.key()) + " is set on the target only.");
  }
  return {};
}

/// Documents in indices that passes leave out.
Result<void> compare_left_out(const Stock& source, Parity& parity) {
  for (const auto& [name, index] : source.inventory.indices) {
    if (!is_system_name(name) || is_housekeeping(name) || !index.data_stream.empty()) continue;
    std::ignore = refresh({source.side, name});
    const auto count = count_documents({source.side, name});
    if (count && *count == 0) continue;
    parity.obstacles.insert("The system index " + name + " is not copied, and has " +
                            (count ? std::to_string(*count) : "an unknown number of") +
                            (count == 1U ? " document." : " documents."));
  }
  return {};
}

void compare_fields(const std::string& index, const std::string& path, const Json& wanted, const Json& actual,
                    Parity& parity) {
  const std::string what = path.empty() ? "The mapping of " + index : "Field " + path + " of " + index;
  if (actual.is_null() && !path.empty()) {
    parity.obstacles.insert(what + " is missing on the target.");
    return;
  }
  // These refuse writes, or hide fields, that the source takes. What other parameters mean, the probes show.
  for (const char* key : {"dynamic", "enabled"}) {
    if (text_at(wanted, {key}) != text_at(actual, {key}) && text_at(actual, {key}) != "true" &&
        !json_at(actual, {key}).is_null())
      parity.obstacles.insert(what + " has " + key + " set to " + text_at(actual, {key}) + " on the target only.");
  }
  if (is_true(actual, {"_routing", "required"}) && !is_true(wanted, {"_routing", "required"}))
    parity.obstacles.insert(what + " requires a routing on the target only.");
  for (const char* group : {"properties", "fields"}) {
    for (const auto& child : object_at(wanted, {group})) {
      compare_fields(index, (path.empty() ? "" : path + ".") + std::string(child.key()), child.value(),
                     json_at(actual, {group, child.key()}), parity);
    }
  }
}

void compare_definitions(const Translation& how, const Index& source, const Index& target, Parity& parity) {
  for (const auto& type : object_at(source.mappings)) {
    const std::string name =
        object_at(target.mappings).contains(type.key()) ? std::string(type.key()) : target.sole_type();
    compare_fields(source.name, "", how.mapping(type.value()), json_at(target.mappings, {name}), parity);
  }
  if (!source.type_name.empty() && source.type_name != target.type_name && object_at(target.mappings).size() == 1)
    parity.notes.insert("The target has no type " + source.type_name + ": requests that name it stop working.");
  for (const char* key : {"default_pipeline", "final_pipeline"}) {
    const auto pipeline = [&](const Index& index) {
      const std::string name = text_at(index.settings, {key});
      return name == "_none" ? "" : name;
    };
    if (pipeline(source) != pipeline(target))
      parity.obstacles.insert("Index " + source.name + " has another " + key + " on the target.");
  }
  if (!text_at(source.settings, {"lifecycle.name"}).empty())
    parity.notes.insert("Lifecycle policy " + text_at(source.settings, {"lifecycle.name"}) + " is not carried.");
  for (const auto& alias : object_at(source.aliases)) {
    const Json& there = json_at(target.aliases, {alias.key()});
    if (there.is_null() || is_true(alias.value(), {"is_write_index"}) != is_true(there, {"is_write_index"}))
      parity.obstacles.insert("Alias " + std::string(alias.key()) + " of " + source.name + " differs on the target.");
  }
}

void compare_streams(const Stock& source, const Stock& target, Parity& parity) {
  for (const auto& [name, stream] : target.inventory.streams) {
    if (is_system_name(name)) continue;
    const auto original = source.inventory.streams.find(name);
    if (original == source.inventory.streams.end()) {
      parity.notes.insert("Data stream " + name + " is on the target only.");
      continue;
    }
    if (!text_at(original->second.options, {"lifecycle", "data_retention"}).empty())
      parity.notes.insert("The retention of data stream " + name + " is not carried.");
  }
}

/// Indices that are defined alike on both sides mean the same, so one of them is probed.
std::string shape_digest(const Index& source, const Index& target) {
  std::string text;
  for (const Index* index : {&source, &target}) {
    text += serialize(index->mappings);
    for (const auto& entry : object_at(index->settings)) {
      if (entry.key().starts_with("analysis.")) text += std::string(entry.key()) + serialize(entry.value());
    }
  }
  return digest_of(text);
}

}  // namespace

Result<Parity> find_parity(const Stock& source, const Stock& target, const Pairs& pairs, Probed& probed) {
  Parity parity;
  ESAAS_CHECK(carry_cluster_settings(source.side, target.side, parity));
  ESAAS_CHECK(compare_templates(source.side, target.side, parity));
  ESAAS_CHECK(compare_left_out(source, parity));
  Notes unused;
  const Translation how{source.side.version, target.side.version, unused};
  for (const auto& [name, index] : source.inventory.indices) {
    if (!index.data_stream.empty() && !pairs.contains(name)) continue;
    const auto copy = target.inventory.indices.find(index.data_stream.empty() ? name : pairs.at(name));
    if (index.is_system() || copy == target.inventory.indices.end() || is_true(index.settings, {"blocks.read"}))
      continue;
    compare_definitions(how, index, copy->second, parity);
    const std::string digest = shape_digest(index, copy->second);
    if (!probed.contains(digest)) {
      ESAAS_TRY(auto found, probe_fields(source.side, index, target.side, copy->second));
      if (!found) continue;  // it has no documents, and another one of its shape may
      probed[digest] = std::move(*found);
    }
    parity.obstacles.insert(probed[digest].begin(), probed[digest].end());
  }
  for (const auto& [name, index] : target.inventory.indices) {
    if (index.is_system() || !index.data_stream.empty()) continue;
    if (!source.inventory.indices.contains(name) && !source.inventory.closed.contains(name))
      parity.notes.insert("Index " + name + " is on the target only.");
  }
  compare_streams(source, target, parity);
  return parity;
}

}  // namespace esaas::copy
