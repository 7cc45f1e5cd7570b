#pragma once
// Mappings, settings and aliases of one engine, as another takes them. Pure.

#include <set>
#include <span>
#include <string>
#include <vector>

#include "reconcilers/engines/copy/json.h"

namespace esaas::copy {

using Notes = std::set<std::string>;

/// By type, without _default_. An engine without types has the one type "".
Object mappings_by_type(const Json& mappings, const std::string& version);
/// Dotted names without "index.". Lists stay lists.
Object flat_settings(const Json& settings);

struct Translation {
  std::string from;
  std::string to;
  Notes& notes;
  std::span<const std::string> tiers = {};  ///< that the target has nodes of

  [[nodiscard]] Object mapping(const Json& of_one_type) const;
  [[nodiscard]] Object settings(const Json& flat) const;
  [[nodiscard]] Object aliases(const Json& by_name) const;
  [[nodiscard]] std::string type(const std::string& name) const;
};

/// A pattern of Joda as one of java.time with the same meaning, or the other way.
std::string date_format_for(std::string_view format, bool to_java);
/// Whether an open index keeps this setting for life.
bool is_static_setting(std::string_view name);
/// Whether a field has different types in the two mappings.
bool mappings_conflict(const Json& wanted, const Json& existing);
/// `wanted`, with a `dynamic` wherever only `existing` has one: leaving it out would change nothing.
Object with_dynamic_of_source(const Json& wanted, const Json& existing, const Json& inherited = true);
/// The `properties` of `wanted`, reduced to the fields that `existing` lacks in whole or in part.
Object missing_fields(const Json& wanted, const Json& existing);

}  // namespace esaas::copy
