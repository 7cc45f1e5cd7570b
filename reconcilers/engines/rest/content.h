#pragma once
// Declared content in the engine's terms: where an item is, how it is put there, and how what is there differs. Pure.

#include <optional>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/model/content.h"
#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/plan/observation.h"

namespace esaas::es {

/// Where it is read.
std::string path_of(const model::ContentItem& item);

/// The engine's definition of that kind and name, as a body that would declare it.
struct Found {
  bool is_known = false;  ///< the engine has answered
  std::optional<std::string> body = {};
  bool is_uniform = true;     ///< false: an alias whose indices have different properties, which no body can say
  bool takes_writes = false;  ///< an alias with a write index, or with only one
};
Found find_definition(const reconcile::Observation& seen, const model::ContentItem& item);

/// A phrase such as "is missing" or "differs in template.settings.index.codec"; empty if the engine has it as declared.
/// Precondition: `found` is known.
std::string drift_of(const model::ContentItem& item, const Found& found, const reconcile::Observation& seen);

bool rolls_over(const model::ContentItem& item);
/// Nothing: there is nothing to do.
std::optional<SettingRequest> put_request(const model::ContentItem& item, const Found& found,
                                          const reconcile::Observation& seen, std::string_view version);
std::optional<SettingRequest> removal_request(const model::ContentItem& item, const Found& found);

}  // namespace esaas::es
