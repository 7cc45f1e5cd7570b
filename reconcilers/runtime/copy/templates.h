#pragma once
// Copies stored scripts, ingest pipelines and index templates.

#include <map>
#include <string>

#include "reconcilers/engines/copy/translation.h"
#include "reconcilers/runtime/copy/inventory.h"

namespace esaas::copy {

struct CopiedTemplate {
  Json original;
  Notes notes;
  std::string left_out = {};  ///< a sentence, if the target lacks it
  bool is_built_in = false;   ///< copied because something refers to it; never deleted
};
/// By path. Only these are ever deleted: others on the target may be ones that the source's engine could not take.
using CopiedTemplates = std::map<std::string, CopiedTemplate>;

/// Those of the engine and of integrations are copied only if a copied index, template or pipeline refers to them.
Result<void> copy_templates(const Side& from, const Side& to, const Inventory& source,
                            std::span<const std::string> tiers, CopiedTemplates& copied);
/// Makes `copy_templates` send those again that the target lacks.
Result<void> forget_missing_templates(const Side& to, CopiedTemplates& copied);

/// Index templates that only the target has. They shape its new indices.
Result<void> compare_templates(const Side& from, const Side& to, Parity& parity);

}  // namespace esaas::copy
