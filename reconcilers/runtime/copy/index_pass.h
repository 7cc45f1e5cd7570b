#pragma once
// One index's part of a pass: its definition, its documents and its blocks.

#include "reconcilers/runtime/copy/pass_context.h"

namespace esaas::copy {

/// The activities were read at the start of the pass.
Result<void> copy_index(const PassContext& context, const Index& source, const IndexActivity& activity,
                        Activities& on_target);

}  // namespace esaas::copy
