#pragma once
// Whether a health is an answer of Elasticsearch.

#include "core/model/model.pb.h"

namespace esaas::model {

/// False before the first answer, and while the cluster is silent.
inline bool is_known(const Health& health) {
  return health.status() != HEALTH_STATUS_UNSPECIFIED && health.status() != HEALTH_STATUS_UNKNOWN;
}

}  // namespace esaas::model
