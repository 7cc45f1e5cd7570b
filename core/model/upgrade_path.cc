#include "core/model/upgrade_path.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "core/model/capabilities.h"

namespace esaas::model {
namespace {

struct Major {
  std::string_view name;
  Engines members;
  Engines rolls_from;     ///< besides its own older versions
  Engines restarts_from;  ///< by a full restart only
  Engines opens;          ///< creators of the indices that it reads and writes
  JavaRange java;         ///< of its first versions
};

// clang-format off
constexpr std::array kMajors{
    Major{"2.x", {{{2}, {3}}},  {},               {},           {{{1}, {3}}},  {7, 17}},
    Major{"5.x", {{{5}, {6}}},  {},               {{{2}, {3}}}, {{{2}, {6}}},  {8, 17}},
    Major{"6.x", {{{6}, {7}}},  {{{5, 6}, {6}}},  {},           {{{5}, {7}}},  {8, 17}},
    Major{"7.x", {{{7}, {8}}},  {{{6, 8}, {7}}},  {},           {{{6}, {8}}},  {8, 17}},
    Major{"8.x", {{{8}, {9}}},  {{{7, 17}, {8}}}, {},           {{{7}, {9}}},  {17, 23}},
    Major{"9.x", {{{9}, {10}}}, {{{8, 18}, {9}}}, {},           {{{8}, {10}}}, {21}},
    Major{"opensearch 1.x", {{}, {{1}, {2}}}, {{{6, 8}, {7, 11}}},              {}, {{{6}, {7, 11}}, {{1}, {2}}}, {8, 17}},
    Major{"opensearch 2.x", {{}, {{2}, {3}}}, {{{7, 10}, {7, 11}}, {{1}, {2}}}, {}, {{{7}, {7, 11}}, {{1}, {3}}}, {11, 23}},
    Major{"opensearch 3.x", {{}, {{3}, {4}}}, {{}, {{2, 19}, {3}}},             {}, {{}, {{2}, {4}}},             {21}},
};
// clang-format on

/// 9.1 and later talk to no node before 8.19, and 8.19 is younger than 9.0.
constexpr Engines kFirstOf9{{{9}, {9, 1}}};
constexpr Engines kLastOf8{{{8, 19}, {9}}};

constexpr std::string_view kAlternative =
    "; or create a new cluster, then run `esaas cluster follower create FROM TO`, or restore a snapshot if it can read "
    "the "
    "indices";

const Major* find_major(std::string_view name) {
  const auto found = std::ranges::find_if(kMajors, [&](const Major& major) { return major.members.contains(name); });
  return found == kMajors.end() ? nullptr : &*found;
}

std::string ways_from(const Engine& from) {
  std::string text;
  for (const Major& major : kMajors) {
    const Engines& rolls = major.rolls_from;
    const Version& first = (from.product == Product::kOpenSearch ? rolls.opensearch : rolls.elasticsearch).from;
    const bool is_later = first.major == from.version.major && first > from.version;
    if (!is_later && !major.members.contains(from) && !rolls.contains(from) && !major.restarts_from.contains(from))
      continue;
    text.append(text.empty() ? "" : ", ").append(major.name);
    if (is_later) text += fmt::format(" (from {}.{} on)", first.major, first.minor);
  }
  return text.empty() ? "none" : text;
}

UpgradePath refused(std::string why, std::string rule) {
  return {.kind = UpgradeKind::kRefused, .why = std::move(why), .rule = std::move(rule)};
}

Engine engine_of_id(std::uint32_t id) {
  constexpr std::uint32_t kOpenSearchBit = 0x0800'0000;
  const Product product = (id & kOpenSearchBit) != 0 ? Product::kOpenSearch : Product::kElasticsearch;
  id &= ~kOpenSearchBit;
  return {product, {id / 1'000'000, id / 10'000 % 100, id / 100 % 100}};
}

}  // namespace

UpgradePath upgrade_path(std::string_view from, std::string_view to) {
  const auto source = parse_engine(from);
  const auto target = parse_engine(to);
  const std::string both = fmt::format("{} to {}", from, to);
  if (!source || !target) {
    return refused("versions must have three numbers: no known upgrade path from " + both, "version_is_known");
  }
  if (*target == *source) return refused(fmt::format("the cluster runs {} already", from), "changes_something");
  if (target->product == source->product && *target < *source) {
    return refused("an older version cannot read what a newer one has written: cannot downgrade from " + both,
                   "no_downgrade");
  }
  const Major* major = find_major(to);
  if (major != nullptr && major->restarts_from.contains(from)) {
    return {.kind = UpgradeKind::kFullRestart, .why = "nodes of " + both + " do not work together", .rule = {}};
  }
  if (major == nullptr || (!major->members.contains(from) && !major->rolls_from.contains(from))) {
    return refused(fmt::format("{} supports no upgrade from {}; supported targets: {}{}",
                               source->product == Product::kOpenSearch ? "OpenSearch" : "Elasticsearch", both,
                               ways_from(*source), kAlternative),
                   "supported_upgrade");
  }
  if (major->name == "9.x" && !major->members.contains(from) && kLastOf8.contains(from) == kFirstOf9.contains(to)) {
    return refused("Elasticsearch supports no upgrade from " + both + ": 8.18 leads to 9.0, and 8.19 to 9.1 and later",
                   "supported_upgrade");
  }
  return {.kind = UpgradeKind::kRolling, .why = "nodes of both versions work together", .rule = {}};
}

bool can_open(std::string_view name, std::uint32_t created_id) {
  const Major* major = find_major(name);
  return major != nullptr && major->opens.contains(engine_of_id(created_id));
}

std::string creator_of(std::uint32_t created_id) {
  const auto [product, version] = engine_of_id(created_id);
  // From 8.11 on an id tells only the major version.
  if (version >= Version{8, 11}) return fmt::format("Elasticsearch {}.x", version.major);
  return fmt::format("{} {}.{}.{}", product == Product::kOpenSearch ? "OpenSearch" : "Elasticsearch", version.major,
                     version.minor, version.patch);
}

JavaRange java_for(std::string_view name) {
  const Major* major = find_major(name);
  if (major == nullptr) return {};
  return can::kRunWithoutSecurityManager.contains(name) ? JavaRange{major->java.oldest} : major->java;
}

bool kibana_works_with(std::string_view kibana_text, std::string_view elasticsearch_text) {
  const auto program = parse_engine(kibana_text);
  const auto engine = parse_engine(elasticsearch_text);
  if (!program || !engine || program->product != engine->product) return false;
  const Version* kibana = &program->version;
  const Version* elasticsearch = &engine->version;
  if (engine->product == Product::kOpenSearch)
    return elasticsearch->major == kibana->major && elasticsearch->minor >= kibana->minor;
  // Until 5.0 the two counted for themselves.
  constexpr std::uint32_t kFirstFor2 = 2;
  if (kibana->major == 4) {
    return kibana->minor >= kFirstFor2 && elasticsearch->major == 2 &&
           elasticsearch->minor >= kibana->minor - kFirstFor2;
  }
  return kibana->major >= 5 && elasticsearch->major == kibana->major && elasticsearch->minor >= kibana->minor;
}

}  // namespace esaas::model
