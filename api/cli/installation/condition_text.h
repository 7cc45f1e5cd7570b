#pragma once
// Conditions, as `esaas doctor` and `esaas why fleet` print them.

#include "api/cli/session.h"

namespace esaas::api::cli {

/// A paragraph for each and their count, or the columns if an output format is asked for.
int print_conditions(const Session& session, const Result<boost::json::array>& items, std::string_view noun,
                     const std::vector<Column>& columns);

}  // namespace esaas::api::cli
