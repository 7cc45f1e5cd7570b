// The write block of a switch. A marker tells it from the owner's blocks, which are copied and never lifted.

#include "core/model/capabilities.h"
#include "reconcilers/runtime/copy/copier.h"
#include "reconcilers/runtime/copy/inventory.h"
#include "reconcilers/runtime/copy/markers.h"

namespace esaas::copy {
namespace {

/// Lists of index names, each short enough for a request line.
std::vector<std::string> paths_for(const std::vector<std::string>& indices) {
  std::vector<std::string> paths;
  for (const std::string& index : indices) {
    if (paths.empty() || paths.back().size() > 2000) {
      paths.push_back(path_of(index));
    } else {
      paths.back().append(",").append(escaped(index));
    }
  }
  return paths;
}

Result<std::set<std::string>> running_writes(const Side& side) {
  ESAAS_TRY(const Json json, ask(side, "GET", "/_tasks?actions=" + escaped("indices:data/write/*")));
  if (!array_at(json, {"node_failures"}).empty())
    return fail(ErrorCode::kUnavailable, "not all nodes listed their writes");
  std::set<std::string> tasks;
  for (const auto& node : object_at(json, {"nodes"})) {
    for (const auto& task : object_at(node.value(), {"tasks"})) tasks.emplace(task.key());
  }
  return tasks;
}

/// The engine has blocked writes itself, for a full disk, and lifts that when there is room again.
bool is_flooded(const Index& index) { return is_true(index.settings, {"blocks.read_only_allow_delete"}); }

/// Under that block the engines refuse a change of settings unless it names the block.
Result<void> set_write_block(const Side& side, const std::vector<std::string>& indices, bool blocked,
                             bool are_flooded) {
  Object settings{{"index.blocks.write", blocked}};
  if (are_flooded) settings["index.blocks.read_only_allow_delete"] = true;
  for (const std::string& path : paths_for(indices)) ESAAS_CHECK(ask(side, "PUT", path + "/_settings", settings));
  return {};
}

}  // namespace

Result<void> await_running_writes(const Side& side) {
  ESAAS_TRY(auto waiting, running_writes(side));
  for (int attempt = 0; !waiting.empty(); ++attempt) {
    if (attempt == 20) return fail(ErrorCode::kDeadlineExceeded, "writes that began earlier are still running");
    back_off(attempt);
    ESAAS_TRY(const auto running, running_writes(side));
    std::erase_if(waiting, [&](const std::string& task) { return !running.contains(task); });
  }
  return {};
}

Result<void> block_writes(const Side& side, const std::vector<std::string>& indices) {
  Inventory inventory;
  ESAAS_CHECK(update_inventory(side, inventory));
  ESAAS_TRY(auto marked, read_marker(side, kBlockedMarker));
  std::vector<std::string> present;
  std::vector<std::string> flooded;
  for (const std::string& name : indices) {
    const auto index = inventory.indices.find(name);
    if (index == inventory.indices.end() || is_true(index->second.settings, {"blocks.read_only"})) continue;
    if (!is_true(index->second.settings, {"blocks.write"})) marked.insert(digest_of(name));
    (is_flooded(index->second) ? flooded : present).push_back(name);
  }
  ESAAS_CHECK(write_marker(side, kBlockedMarker, marked));
  ESAAS_CHECK(set_write_block(side, flooded, true, true));
  if (can::kAddIndexBlock.contains(side.version)) {
    // It refuses the write index of a data stream.
    std::vector<std::string> plain = present;
    std::erase_if(plain, [&](const std::string& name) { return !inventory.indices[name].data_stream.empty(); });
    for (const std::string& path : paths_for(plain)) ESAAS_CHECK(ask(side, "PUT", path + "/_block/write"));
  }
  // If the owner clears the setting while the block API is at work, the index ends up blocked without it, and the API
  // does nothing more.
  ESAAS_CHECK(set_write_block(side, present, true, false));
  // The block API does not wait when it is repeated.
  return await_running_writes(side);
}

Result<void> unblock_writes(const Side& side, const std::vector<std::string>& indices) {
  Inventory inventory;
  ESAAS_CHECK(update_inventory(side, inventory));
  ESAAS_TRY(auto marked, read_marker(side, kBlockedMarker));
  std::vector<std::string> present;
  std::vector<std::string> flooded;
  for (const std::string& name : indices) {
    if (marked.erase(digest_of(name)) == 0) continue;
    const auto index = inventory.indices.find(name);
    if (inventory.closed.contains(name)) present.push_back(name);
    if (index == inventory.indices.end()) continue;
    // Also where the setting is gone: see block_writes.
    if (is_true(index->second.settings, {"blocks.write"}) || !is_true(index->second.settings, {"blocks.read_only"}))
      (is_flooded(index->second) ? flooded : present).push_back(name);
  }
  ESAAS_CHECK(set_write_block(side, present, false, false));
  ESAAS_CHECK(set_write_block(side, flooded, false, true));
  return write_marker(side, kBlockedMarker, marked);
}

}  // namespace esaas::copy
