#pragma once
// The words for an error of a connection, with the cause where librdkafka's own words mislead. Pure.

#include <string>
#include <string_view>

namespace esaas::kafka {

/// `version`: of the librdkafka that said `text`, as rd_kafka_version gives it.
std::string explain_error(std::string_view text, int version);

}  // namespace esaas::kafka
