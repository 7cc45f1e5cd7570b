#pragma once
// librdkafka's handles and their settings. Private to this folder.

#include <librdkafka/rdkafka.h>

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/model/kafka_cluster.h"
#include "reconcilers/runtime/kafka/deadline.h"

namespace esaas::kafka {

template <auto kDestroy>
struct Destroy {
  void operator()(auto* object) const { kDestroy(object); }
};
template <typename Object, auto kDestroy>
using Owned = std::unique_ptr<Object, Destroy<kDestroy>>;

void destroy_handle(rd_kafka_t* handle);
using Handle = Owned<rd_kafka_t, destroy_handle>;
using Properties = std::map<std::string, std::string>;

std::unexpected<Error> unavailable(std::string_view what, rd_kafka_resp_err_t code);

/// How to reach the brokers. Errors: those of files.h.
Result<Properties> properties_of(const model::KafkaCluster& kafka, const std::string& client);
/// The same for the controller's own log, where a silent broker must be noticed in seconds and not in minutes.
Result<Properties> impatient_properties_of(const model::KafkaCluster& kafka, const std::string& client);

/// `last_error` is set while the handle is polled, and outlives it. `prepare` may set callbacks.
Result<Handle> open_handle(rd_kafka_type_t type, const Properties& properties, std::string& last_error,
                           const std::function<void(rd_kafka_conf_t*)>& prepare = nullptr);

}  // namespace esaas::kafka
