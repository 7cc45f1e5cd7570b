#pragma once
// Engines: a product with its version. Only this file and its tables (capabilities.h, upgrade_path.h) compare versions.
// An engine is stored and shown by its name: "opensearch 2.19.4", and a bare number for Elasticsearch. Pure.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/model/version.h"

namespace esaas::model {

enum class Product : std::uint8_t { kElasticsearch, kOpenSearch };

struct Engine {
  Product product = Product::kElasticsearch;
  Version version = {};

  /// OpenSearch sorts after Elasticsearch. Whether one can follow another is `upgrade_path`'s question.
  friend auto operator<=>(const Engine&, const Engine&) = default;
};

/// Accepts "8.19.0", and a product in any letter case before the number, separated by a blank or one of "-:/@".
std::optional<Engine> parse_engine(std::string_view text);

/// The name under which the engine is stored. Other text is returned as it is.
std::string engine_name(std::string_view text);
/// "Elasticsearch 8.19.0", for sentences.
std::string engine_title(std::string_view name);
/// "2.19.4".
std::string_view engine_number(std::string_view name);
/// "elasticsearch" or "opensearch", as programs and files are named.
std::string_view engine_product(std::string_view name);

/// Both are false for text that names no engine.
bool is_older(std::string_view name, std::string_view than);
bool is_same_major(std::string_view name, std::string_view other);

/// From one version up to, and without, another. Empty by default.
struct Versions {
  Version from = {UINT32_MAX};
  Version until = {UINT32_MAX};
};
constexpr Versions since(Version from) { return {.from = from}; }
constexpr Versions before(Version until) { return {.from = {}, .until = until}; }
inline constexpr Versions kAllVersions = since({});

/// A set of engines.
struct Engines {
  Versions elasticsearch = {};
  Versions opensearch = {};

  [[nodiscard]] bool contains(const Engine& engine) const;
  /// False for text that names no engine.
  [[nodiscard]] bool contains(std::string_view name) const;
};

}  // namespace esaas::model
