#pragma once
// What an indexer is told, in the file that its launch writes (companions/built_in.cc).

#include <cstdint>
#include <string>

#include "core/base/result.h"
#include "reconcilers/runtime/clients/elasticsearch.h"
#include "reconcilers/runtime/indexer/replays.h"

namespace esaas::indexer {

struct Settings {
  kafka::Subscription subscription;
  es::Target cluster;
  Destination destination;
  std::uint32_t rate = 0;  ///< messages a second; 0: no limit
  std::vector<ReplayOrder> replays = {};
};

/// Of the members of the file that say how documents are made.
Destination destination_of(const boost::json::value& settings);

/// kInvalidArgument, naming what is wrong with the file.
Result<Settings> read_settings(const std::string& file);

}  // namespace esaas::indexer
