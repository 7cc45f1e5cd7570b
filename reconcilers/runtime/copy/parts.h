#pragma once
// Requests about many indices, in parts that fit into a request line and into an answer.

#include <functional>
#include <span>
#include <string>
#include <vector>

#include "reconcilers/runtime/copy/rest.h"

namespace esaas::copy {

/// "/INDEX,INDEX,...", each short enough for a request line.
std::vector<std::string> paths_for(std::span<const std::string> indices);

struct PartsRead {
  const Side& side;
  std::string whole;     ///< the request for all indices; used if they fit into one part
  std::string endpoint;  ///< follows the names of a part; it must ignore indices that are gone
  std::size_t part_max;  ///< indices
  std::function<void(const Json&)> visit;
};

/// A part that gets no answer from a cluster that is up is split, since the answer may have been too large. Returns the
/// bytes of all answers.
Result<std::size_t> read_in_parts(const PartsRead& read, std::span<const std::string> indices);

}  // namespace esaas::copy
