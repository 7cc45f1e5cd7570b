#include "reconcilers/kubernetes/watch/link.h"

#include <boost/json/parse.hpp>

#include "core/base/json_reading.h"
#include "core/base/text.h"

namespace esaas::kubernetes {

std::string Reply::why() const {
  constexpr std::size_t kBytesMax = 600;
  boost::system::error_code unreadable;
  std::string words = text_at(boost::json::parse(body, unreadable), {"message"});
  if (words.empty()) words = status == 0 ? body : "status " + std::to_string(status);
  return abridged(to_valid_utf8(words), kBytesMax);
}

}  // namespace esaas::kubernetes
