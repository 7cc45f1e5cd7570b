#include "reconcilers/runtime/monitor/history/sample_codec.h"

#include <algorithm>

#include "reconcilers/runtime/monitor/history/sample.pb.h"

namespace esaas::store {
namespace {

using Floats = google::protobuf::RepeatedField<float>;

void write_values(const signals::Values& values, Floats& floats) {
  for (std::size_t i = 0; i < signals::kSignals; ++i)
    floats.Add(static_cast<float>(values[static_cast<signals::Signal>(i)].value_or(NAN)));
}

signals::Values read_values(const Floats& floats) {
  signals::Values values;
  for (int i = 0; i < std::min<int>(floats.size(), signals::kSignals); ++i)
    values.set(static_cast<signals::Signal>(i), floats[i]);
  return values;
}

}  // namespace

std::string encode_sample(const signals::Sample& sample) {
  history::Sample stored;
  stored.set_span_us(sample.span.count());
  stored.set_health(sample.health);
  stored.set_is_changing(sample.is_changing);
  write_values(sample.total, *stored.mutable_total());
  for (const signals::GroupSample& group : sample.groups) {
    history::Sample::Group& added = *stored.add_groups();
    added.set_name(group.name);
    added.set_count(group.count);
    write_values(group.values, *added.mutable_values());
  }
  return stored.SerializeAsString();
}

Result<signals::Sample> decode_sample(Time at, std::string_view bytes) {
  history::Sample stored;
  if (!stored.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
    return fail(ErrorCode::kDataLoss, "the sample of " + to_rfc3339(at) + " is damaged");
  signals::Sample sample{.at = at,
                         .span = Duration{stored.span_us()},
                         .health = static_cast<model::HealthStatus>(stored.health()),
                         .is_changing = stored.is_changing(),
                         .total = read_values(stored.total())};
  for (const auto& group : stored.groups())
    sample.groups.push_back({group.name(), group.count(), read_values(group.values())});
  return sample;
}

}  // namespace esaas::store
