#pragma once
// Copies ingest pipelines and index templates. One that the target does not take becomes a note.

#include <map>
#include <string>

#include "reconcilers/effects/copy/rest.h"
#include "reconcilers/effects/copy/translation.h"

namespace esaas::copy {

struct CopiedTemplate {
  Json original;
  Notes notes;
};
/// By path. Only these are ever deleted: others on the target may be ones that the source's engine could not take.
using CopiedTemplates = std::map<std::string, CopiedTemplate>;

Result<void> copy_templates(const Side& from, const Side& to, CopiedTemplates& copied);

}  // namespace esaas::copy
