#pragma once
// Copies stored scripts, ingest pipelines and index templates.

#include <map>
#include <string>

#include "reconcilers/engines/copy/translation.h"
#include "reconcilers/runtime/copy/rest.h"

namespace esaas::copy {

struct CopiedTemplate {
  Json original;
  Notes notes;
  std::string left_out = {};  ///< a sentence, if the target lacks it
};
/// By path. Only these are ever deleted: others on the target may be ones that the source's engine could not take.
using CopiedTemplates = std::map<std::string, CopiedTemplate>;

Result<void> copy_templates(const Side& from, const Side& to, std::span<const std::string> tiers,
                            CopiedTemplates& copied);

/// Index templates that only the target has. They shape its new indices.
Result<void> compare_templates(const Side& from, const Side& to, Parity& parity);

}  // namespace esaas::copy
