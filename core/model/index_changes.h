#pragma once
// What opening, closing and `index_settings` change of an index, as keys and values, so that the log can say what was
// there before. Pure.

#include <map>
#include <string>
#include <vector>

#include "core/model/model.pb.h"

namespace esaas::model {

inline constexpr char kIndexState[] = "state";  ///< "open" or "closed"
inline constexpr char kRefreshInterval[] = "refresh_interval";
/// Any other key is an allocation filter; an empty value is none.
using IndexValues = std::map<std::string, std::string>;

/// Empty for other kinds of request.
IndexValues index_values_of(const Request& request);
/// The request that gives the indices these values.
Request request_for(const IndexValues& values, const std::vector<std::string>& indices);

}  // namespace esaas::model
