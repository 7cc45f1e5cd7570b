// The write block of a switch. A marker tells it from the owner's blocks, which are copied and never lifted.

#include <boost/json/parse.hpp>

#include "core/model/capabilities.h"
#include "reconcilers/engines/rest/write_block.h"
#include "reconcilers/runtime/copy/copier.h"
#include "reconcilers/runtime/copy/inventory.h"
#include "reconcilers/runtime/copy/markers.h"
#include "reconcilers/runtime/copy/parts.h"

namespace esaas::copy {
namespace {

Result<std::set<std::string>> running_tasks(const Side& side, std::string_view actions) {
  ESAAS_TRY(const Json json, ask(side, "GET", "/_tasks?actions=" + escaped(actions)));
  if (!array_at(json, {"node_failures"}).empty() || !array_at(json, {"task_failures"}).empty())
    return fail(ErrorCode::kUnavailable, "not all nodes listed their writes");
  std::set<std::string> tasks;
  for (const auto& node : object_at(json, {"nodes"})) {
    for (const auto& task : object_at(node.value(), {"tasks"})) tasks.emplace(task.key());
  }
  return tasks;
}

/// The engine has blocked writes itself, for a full disk, and lifts that when there is room again.
bool is_flooded(const Index& index) { return is_true(index.settings, {"blocks.read_only_allow_delete"}); }

Result<void> set_write_block(const Side& side, const std::vector<std::string>& indices, bool blocked,
                             bool are_flooded) {
  for (const std::string& path : paths_for(indices)) {
    const es::SettingRequest request = es::index_block_request(path, blocked, are_flooded);
    ESAAS_CHECK(ask_if_there(side, request.method, request.path, boost::json::parse(request.body)));
  }
  return {};
}

Result<void> await_tasks(const Side& side, std::string_view actions) {
  constexpr int kLooksMax = 20;
  ESAAS_TRY(auto waiting, running_tasks(side, actions));
  for (int attempt = 0; !waiting.empty(); ++attempt) {
    if (attempt == kLooksMax) {
      return fail(ErrorCode::kDeadlineExceeded,
                  "writes that began earlier are still running, such as task " + *waiting.begin(), {},
                  kWritesHaveEnded);
    }
    back_off(attempt);
    ESAAS_TRY(const auto running, running_tasks(side, actions));
    std::erase_if(waiting, [&](const std::string& task) { return !running.contains(task); });
  }
  return {};
}

}  // namespace

Result<void> await_running_writes(const Side& side) { return await_tasks(side, "indices:data/write/*"); }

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
    for (const std::string& path : paths_for(plain)) {
      const es::SettingRequest request = es::waiting_block_request(path);
      ESAAS_CHECK(ask(side, request.method, request.path));
    }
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
  const auto lift = [&]() -> Result<void> {
    ESAAS_CHECK(set_write_block(side, present, false, false));
    return set_write_block(side, flooded, false, true);
  };
  if (!present.empty() || !flooded.empty()) {
    ESAAS_CHECK(lift());
    // The master may still be working on the block of a job that was stopped, and would set it again.
    ESAAS_CHECK(await_tasks(side, "indices:admin/block/add*,indices:admin/settings/update*"));
    ESAAS_CHECK(lift());
  }
  return write_marker(side, kBlockedMarker, marked);
}

}  // namespace esaas::copy
