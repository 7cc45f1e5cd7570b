#pragma once
// Whose fault it is when one item of a bulk request fails. The status does not tell: the engines answer 400 for some
// troubles of an index, and 500 when a pipeline fails on one document. Pure.

#include <boost/json/value.hpp>

#include <cstdint>
#include <string_view>

namespace esaas::indexer {

enum class Fault : std::uint8_t {
  kOfCluster,   ///< every document would fail, until the cluster recovers or is repaired
  kOfDocument,  ///< this one would fail for ever
  kUnclear,     ///< a processor may throw any exception: it is the document's fault if it repeats
};

/// `index` is where the document was sent; a pipeline may have chosen another.
Fault fault_of(const boost::json::value& item, std::string_view index);

}  // namespace esaas::indexer
