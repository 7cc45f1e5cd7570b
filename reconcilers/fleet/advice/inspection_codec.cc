// The stored form of an inspection, JSON by position:
//   [1, parts, pending_tasks, pending_ms, persistent, transient, [[name, numbers, attributes]],
//    [[name, numbers, settings, traits]]]

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <array>

#include "core/base/json_reading.h"
#include "reconcilers/fleet/advice/amounts.h"
#include "reconcilers/fleet/advice/inspection.h"

namespace esaas::advice {
namespace {

using Json = boost::json::value;

constexpr int kFormat = 1;

// Add at the end: a number that an older record lacks is read as 0.
constexpr std::array kNodeNumbers{
    &NodeFacts::uptime_ms,      &NodeFacts::cpu_ms,          &NodeFacts::old_gc_ms,
    &NodeFacts::disk_bytes,     &NodeFacts::disk_free_bytes, &NodeFacts::store_bytes,
    &NodeFacts::translog_bytes, &NodeFacts::heap_bytes,      &NodeFacts::fielddata_bytes,
    &NodeFacts::segment_bytes,  &NodeFacts::breaker_trips,   &NodeFacts::files,
    &NodeFacts::files_max,      &NodeFacts::scrolls,         &NodeFacts::shards,
    &NodeFacts::queries,        &NodeFacts::writes,          &NodeFacts::searches_rejected,
    &NodeFacts::writes_rejected};
constexpr std::array kIndexNumbers{&IndexFacts::shards,
                                   &IndexFacts::replicas,
                                   &IndexFacts::created_ms,
                                   &IndexFacts::created_version,
                                   &IndexFacts::fields,
                                   &IndexFacts::nested,
                                   &IndexFacts::depth,
                                   &IndexFacts::types,
                                   &IndexFacts::primary_bytes,
                                   &IndexFacts::shard_bytes_max,
                                   &IndexFacts::shard_documents_max,
                                   &IndexFacts::primaries_unassigned,
                                   &IndexFacts::replicas_unassigned,
                                   &IndexFacts::unassigned_ms,
                                   &IndexFacts::documents,
                                   &IndexFacts::deleted,
                                   &IndexFacts::segments,
                                   &IndexFacts::queries,
                                   &IndexFacts::query_ms,
                                   &IndexFacts::fetches,
                                   &IndexFacts::fetch_ms,
                                   &IndexFacts::writes,
                                   &IndexFacts::write_ms,
                                   &IndexFacts::throttle_ms,
                                   &IndexFacts::refresh_ms};

std::int64_t whole(double number) { return static_cast<std::int64_t>(bounded(number)); }

boost::json::array numbers_json(const auto& facts, const auto& members) {
  boost::json::array numbers;
  for (const auto member : members) numbers.emplace_back(whole(facts.*member));
  return numbers;
}

void read_row(const Json& row, const auto& members, auto& facts) {
  facts.name = string_at(item_at(row, 0));
  const auto& numbers = array_at(item_at(row, 1));
  for (std::size_t i = 0; i < std::min(members.size(), numbers.size()); ++i) facts.*members[i] = amount_at(numbers[i]);
}

boost::json::object texts_json(const Texts& texts) {
  boost::json::object object;
  for (const auto& [key, value] : texts) object[key] = value;
  return object;
}

Texts texts_at(const Json& row, std::size_t index) {
  Texts texts;
  for (const auto& member : object_at(item_at(row, index))) texts.emplace(member.key(), string_at(member.value()));
  return texts;
}

}  // namespace

std::string encode(const Inspection& inspection) {
  using boost::json::array;
  array nodes;
  for (const NodeFacts& node : inspection.nodes) {
    nodes.emplace_back(array{node.name, numbers_json(node, kNodeNumbers), texts_json(node.attributes)});
  }
  array indices;
  for (const IndexFacts& index : inspection.indices) {
    indices.emplace_back(
        array{index.name, numbers_json(index, kIndexNumbers), texts_json(index.settings), texts_json(index.traits)});
  }
  return serialize(array{kFormat, inspection.parts, whole(inspection.pending_tasks), whole(inspection.pending_ms),
                         texts_json(inspection.persistent), texts_json(inspection.transient), std::move(nodes),
                         std::move(indices)});
}

Result<Inspection> decode_inspection(Time at, std::string_view bytes) {
  boost::json::error_code error;
  const Json stored = boost::json::parse(bytes, error);
  if (amount_at(item_at(stored, 0)) > kFormat)
    return fail(ErrorCode::kUnsupportedVersion, "a newer program stored the inspection of " + to_rfc3339(at));
  if (item_at(stored, 0) != kFormat || !item_at(stored, 7).is_array()) {
    return fail(ErrorCode::kDataLoss, "the inspection of " + to_rfc3339(at) + " is damaged");
  }
  Inspection inspection{.at = at,
                        .parts = static_cast<std::uint32_t>(whole(amount_at(item_at(stored, 1)))),
                        .persistent = texts_at(stored, 4),
                        .transient = texts_at(stored, 5),
                        .pending_tasks = amount_at(item_at(stored, 2)),
                        .pending_ms = amount_at(item_at(stored, 3))};
  for (const Json& row : array_at(item_at(stored, 6))) {
    NodeFacts& node = inspection.nodes.emplace_back();
    read_row(row, kNodeNumbers, node);
    node.attributes = texts_at(row, 2);
  }
  for (const Json& row : array_at(item_at(stored, 7))) {
    IndexFacts& index = inspection.indices.emplace_back();
    read_row(row, kIndexNumbers, index);
    index.settings = texts_at(row, 2);
    index.traits = texts_at(row, 3);
  }
  return inspection;
}

}  // namespace esaas::advice
