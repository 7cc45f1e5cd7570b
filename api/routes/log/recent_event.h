#pragma once
// One event that EventFeed holds for all streams. Apart from the feed, whose owners need no definition of Event.

#include <mutex>
#include <string>

#include "api/routes/log/event_feed.h"
#include "core/events/event.pb.h"

namespace esaas::api {

struct EventFeed::Recent {
  event::Event event;
  std::once_flag rendered;  ///< `text`, by the first stream that wants it
  std::string text;
};

}  // namespace esaas::api
