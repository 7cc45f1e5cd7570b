#include "reconcilers/engines/rest/shard_moves.h"

#include <fmt/format.h>

#include <boost/json/serialize.hpp>

#include "reconcilers/engines/rest/json_reading.h"

namespace esaas::es {

namespace json = boost::json;

std::string moves_body(std::span<const reconcile::ShardMove> moves) {
  json::array commands;
  for (const reconcile::ShardMove& move : moves) {
    json::object command;
    command["move"] = {
        {"index", move.shard.index}, {"shard", move.shard.shard}, {"from_node", move.from}, {"to_node", move.to}};
    commands.push_back(std::move(command));
  }
  return json::serialize(json::object{{"commands", std::move(commands)}});
}

std::string parse_move_refusal(std::string_view body) {
  const auto answer = parse_object(body);
  if (!answer) return {};
  const json::value& explained = item_at(json_at(*answer, {"explanations"}), 0);
  const json::object& move = object_at(explained, {"parameters"});
  for (const json::value& decision : array_at(explained, {"decisions"})) {
    if (string_at(decision, {"decision"}) != "NO") continue;
    return fmt::format("Elasticsearch refuses to move shard {} of {} to {}: {}", number_at(move, {"shard"}),
                       string_at(move, {"index"}), string_at(move, {"to_node"}), string_at(decision, {"explanation"}));
  }
  return {};
}

}  // namespace esaas::es
