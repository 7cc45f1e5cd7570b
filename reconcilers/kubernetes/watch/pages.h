#pragma once
// A whole list, page by page.

#include <boost/json/value.hpp>
#include <functional>
#include <string>

#include "reconcilers/kubernetes/watch/link.h"

namespace esaas::kubernetes {

struct PageReader {
  std::function<void(const boost::json::value& item)> item;
  /// With the last page, or with the one that failed: then the items so far are of no use. 410: begin again.
  std::function<void(const Reply&, const std::string& revision, Time now)> done;
};

/// `target` ends in "?" or "&". All pages show one moment, which is not before the call.
void list_in_pages(Link& link, const std::string& target, PageReader reader, const std::string& next = {});

}  // namespace esaas::kubernetes
