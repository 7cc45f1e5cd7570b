#include "reconcilers/fleet/preview/preview_json.h"

#include <boost/json/array.hpp>

#include <utility>

#include "core/base/proto_json.h"

namespace esaas::reconcile {
namespace {

namespace json = boost::json;

json::object data_json(const DataMoved& moved) {
  if (!moved.unknown.empty()) return json::object{{"unknown", moved.unknown}};
  return json::object{{"moved_bytes_min", moved.least},
                      {"moved_bytes_max", moved.most},
                      {"dropped_bytes", moved.dropped},
                      {"estimated", moved.estimated},
                      {"how", moved.how}};
}

}  // namespace

json::object json_of(const Impact& impact) {
  constexpr std::array kOutages{"none", "writes", "partial", "full"};
  json::object object{{"outage", kOutages[std::to_underlying(impact.outage)]},
                      {"restarts", impact.restarts},
                      {"access_widened", impact.access_widened},
                      {"address_changed", impact.address_changed},
                      {"reversible", impact.reversible},
                      {"seconds", std::chrono::ceil<std::chrono::seconds>(impact.takes).count()}};
  if (impact.bytes_max > 0) object["data_moved"] = {{"bytes_min", impact.bytes_min}, {"bytes_max", impact.bytes_max}};
  json::array& deleted = object["data_deleted"].emplace_array();
  for (const Deletion& one : impact.deleted) {
    json::object& item = deleted.emplace_back(json::object{{"kind", one.kind}, {"name", one.name}}).get_object();
    if (!one.cluster.empty()) item["cluster"] = one.cluster;
  }
  if (impact.deleted_more > 0) object["data_deleted_more"] = impact.deleted_more;
  object["unknown"] = json::array(impact.unknown.begin(), impact.unknown.end());
  return object;
}

json::object json_of(const Fit& fit) {
  json::object object;
  if (fit.is_known) object["fits"] = fit.fits;
  object["text"] = fit.text;
  if (fit.takes_room) object["takes_room"] = true;
  if (!fit.group.empty()) object["group"] = fit.group;
  if (fit.count) object["count"] = *fit.count;
  if (fit.resources) object["resources"] = esaas::to_json(*fit.resources);
  return object;
}

json::object json_of(const Preview& preview) {
  json::object object;
  object["impact"] = json_of(preview.impact);
  if (!preview.sentences.empty())
    object["consequences"] = json::array(preview.sentences.begin(), preview.sentences.end());
  object["nodes"] = {{"restarted", preview.nodes.restarted},
                     {"added", preview.nodes.added},
                     {"removed", preview.nodes.removed},
                     {"all_at_once", preview.nodes.all_at_once}};
  if (preview.data) object["data"] = data_json(*preview.data);
  object["fit"] = json_of(preview.fit);
  return object;
}

}  // namespace esaas::reconcile
