#pragma once
// The copier's reports as sentences for holds and outcomes.

#include <string>

#include "reconcilers/plan/copying.h"

namespace esaas::reconcile {

/// How many differences a comparison has found.
std::string summary_of(const CopyResult& result);

std::string progress_text(const CopyProgress& progress);

}  // namespace esaas::reconcile
