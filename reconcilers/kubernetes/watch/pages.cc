#include "reconcilers/kubernetes/watch/pages.h"

#include <boost/json/parse.hpp>
#include <utility>

#include "core/base/json_reading.h"
#include "core/base/url.h"

namespace esaas::kubernetes {

void list_in_pages(Link& link, const std::string& target, PageReader reader, const std::string& next) {
  // Without a resourceVersion the list is consistent. With "0", a lagging server could show objects of the past.
  Call call{.target = target + "limit=500" + (next.empty() ? "" : "&continue=" + percent_encode(next))};
  link.send(std::move(call), [&link, target, reader = std::move(reader)](const Reply& reply, Time now) {
    if (!reply.is_ok()) return reader.done(reply, {}, now);
    boost::system::error_code unreadable;
    const boost::json::value page = boost::json::parse(reply.body, unreadable, {}, {.max_depth = 128});
    const std::string revision = text_at(page, {"metadata", "resourceVersion"});
    // Taken for an empty list, a proxy's page would mean that everything is gone.
    if (revision.empty()) return reader.done({.body = "the answer is not a list of Kubernetes"}, {}, now);
    for (const boost::json::value& item : array_at(page, {"items"})) reader.item(item);
    const std::string further = text_at(page, {"metadata", "continue"});
    if (further.empty()) return reader.done(reply, revision, now);
    list_in_pages(link, target, reader, further);
  });
}

}  // namespace esaas::kubernetes
