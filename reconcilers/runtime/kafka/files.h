#pragma once
// The files of a Kafka cluster. They are read at each use, so a new password needs no restart of the controller.
// Blocks on the disk; thread-safe.

#include <string>

#include "core/base/result.h"
#include "core/model/kafka_cluster.h"

namespace esaas::kafka {

/// The first line of `password_file`, and all of `ca_file`. Empty when no file is named; kUnavailable when it cannot be
/// read, is empty or is too large.
Result<std::string> read_password(const model::KafkaCluster& kafka);
Result<std::string> read_authorities(const model::KafkaCluster& kafka);
/// The same for `certificate_file`; kUnavailable also when it lacks the certificate or an unencrypted key.
Result<std::string> read_certificate(const model::KafkaCluster& kafka);

}  // namespace esaas::kafka
