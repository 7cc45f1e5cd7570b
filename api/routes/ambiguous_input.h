#pragma once
// Ages such as 90M and zones such as BST, in any request: a new installation refuses them, an older one warns.

#include <string>

#include "api/routes/call.h"

namespace esaas::api {

/// The text of the header ESaaS-Warning, or empty. Takes `typed_age` out of the query: with it, a client that has
/// converted an age to seconds asks for the same judgement.
Result<std::string> check_ambiguous_input(Call& call);

}  // namespace esaas::api
