// The write block of a switch. A marker tells it from the owner's blocks, which are copied and never lifted.

#include "core/model/capabilities.h"
#include "reconcilers/effects/copy/copier.h"
#include "reconcilers/effects/copy/inventory.h"
#include "reconcilers/effects/copy/markers.h"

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

/// Writes that start later meet the block.
Result<void> await_running_writes(const Side& side) {
  ESAAS_TRY(auto waiting, running_writes(side));
  for (int attempt = 0; !waiting.empty(); ++attempt) {
    if (attempt == 20)
      return fail(ErrorCode::kDeadlineExceeded, "writes that began before the block are still running");
    back_off(attempt);
    ESAAS_TRY(const auto running, running_writes(side));
    std::erase_if(waiting, [&](const std::string& task) { return !running.contains(task); });
  }
  return {};
}

}  // namespace

Result<void> block_writes(const Side& side, const std::vector<std::string>& indices) {
  Inventory inventory;
  ESAAS_CHECK(update_inventory(side, inventory));
  ESAAS_TRY(auto marked, read_marker(side, kBlockedMarker));
  std::vector<std::string> present;
  for (const std::string& name : indices) {
    const auto index = inventory.indices.find(name);
    if (index == inventory.indices.end() || is_true(index->second.settings, {"blocks.read_only"})) continue;
    if (!is_true(index->second.settings, {"blocks.write"})) marked.insert(digest_of(name));
    present.push_back(name);
  }
  ESAAS_CHECK(write_marker(side, kBlockedMarker, marked));
  for (const std::string& path : paths_for(present)) {
    if (can::kAddIndexBlock.contains(side.version)) {
      ESAAS_CHECK(ask(side, "PUT", path + "/_block/write"));
    } else {
      ESAAS_CHECK(ask(side, "PUT", path + "/_settings", Object{{"index.blocks.write", true}}));
    }
  }
  // The block API does not wait when it is repeated.
  return await_running_writes(side);
}

Result<void> unblock_writes(const Side& side, const std::vector<std::string>& indices) {
  Inventory inventory;
  ESAAS_CHECK(update_inventory(side, inventory));
  ESAAS_TRY(auto marked, read_marker(side, kBlockedMarker));
  std::vector<std::string> present;
  for (const std::string& name : indices) {
    if (marked.erase(digest_of(name)) > 0 && (inventory.indices.contains(name) || inventory.closed.contains(name)))
      present.push_back(name);
  }
  for (const std::string& path : paths_for(present)) {
    ESAAS_CHECK(ask(side, "PUT", path + "/_settings", Object{{"index.blocks.write", false}}));
  }
  return write_marker(side, kBlockedMarker, marked);
}

}  // namespace esaas::copy
