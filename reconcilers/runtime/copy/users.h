#pragma once
// Gives the target the users and roles that the source really has, whether `esaas` or the engine's own API made them.

#include "reconcilers/engines/copy/translation.h"
#include "reconcilers/runtime/copy/copier.h"

namespace esaas::copy {

/// Returns a sentence for each user or role that still differs. No sentence or error quotes a password's hash.
Result<Notes> carry_users(const Side& from, const Side& to);

}  // namespace esaas::copy
