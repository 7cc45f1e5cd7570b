#include "core/events/codec.h"

#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>

#include <limits>

#include "core/events/event.pb.h"

namespace esaas::event {

std::uint32_t reader_needed_for(const Event& event) {
  if (event.operation_requested().request().create().has_origin() || event.cluster_created().has_origin()) return 3;
  if (event.operation_requested().request().set_user().indices_size() > 0) return 3;
  const auto regroups = [](const model::Request& request) {
    return request.scale().has_add() || request.scale().remove() || request.resize().has_placement();
  };
  const bool is_about_groups = regroups(event.operation_requested().request()) ||
                               regroups(event.campaign_requested().plan().request()) ||
                               event.node_group_scaled().removed() || event.node_group_resized().has_placement();
  return is_about_groups ? 2 : 1;
}

std::string encode(const Event& event) {
  std::string bytes;
  bytes.reserve(event.ByteSizeLong());
  google::protobuf::io::StringOutputStream sink(&bytes);
  google::protobuf::io::CodedOutputStream coded(&sink);
  coded.SetSerializationDeterministic(true);
  event.SerializeWithCachedSizes(&coded);
  return bytes;
}

Result<Event> decode(std::string_view bytes) {
  Event event;
  constexpr std::size_t kSizeMax = std::numeric_limits<int>::max();
  if (bytes.size() > kSizeMax || !event.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) {
    return fail(ErrorCode::kDataLoss, "these " + std::to_string(bytes.size()) + " bytes are not an event");
  }
  const std::string which = "event " + std::to_string(event.seq());
  if (event.min_reader_version() > kReaderVersion) {
    return fail(ErrorCode::kUnsupportedVersion, which + " needs a reader of version " +
                                                    std::to_string(event.min_reader_version()) +
                                                    "; this program is version " + std::to_string(kReaderVersion));
  }
  if (event.payload_case() == Event::PAYLOAD_NOT_SET) {
    return fail(ErrorCode::kUnsupportedVersion, which + " has a payload that this version does not support");
  }
  return event;
}

}  // namespace esaas::event
