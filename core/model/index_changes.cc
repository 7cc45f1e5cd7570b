#include "core/model/index_changes.h"

namespace esaas::model {

IndexValues index_values_of(const Request& request) {
  if (request.has_open_indices()) return {{kIndexState, "open"}};
  if (request.has_close_indices()) return {{kIndexState, "closed"}};
  IndexValues values;
  const SetIndexSettings& settings = request.index_settings();
  if (!settings.refresh_interval().empty()) values[kRefreshInterval] = settings.refresh_interval();
  for (const Setting& filter : settings.routing()) values[filter.key()] = filter.value();
  return values;
}

Request request_for(const IndexValues& values, const std::vector<std::string>& indices) {
  Request request;
  if (const auto state = values.find(kIndexState); state != values.end()) {
    auto* names = state->second == "open" ? request.mutable_open_indices()->mutable_indices()
                                          : request.mutable_close_indices()->mutable_indices();
    names->Assign(indices.begin(), indices.end());
    return request;
  }
  SetIndexSettings& settings = *request.mutable_index_settings();
  settings.mutable_indices()->Assign(indices.begin(), indices.end());
  for (const auto& [key, value] : values) {
    if (key == kRefreshInterval) {
      settings.set_refresh_interval(value);
      continue;
    }
    Setting& filter = *settings.add_routing();
    filter.set_key(key);
    filter.set_value(value);
  }
  return request;
}

}  // namespace esaas::model
