#pragma once
// The cluster "search" with everything set.

#include "core/definition/outcome.h"
#include "tests/api/test_api.h"

namespace esaas::api {

/// Every part that a cluster without security can have, with most defaults left out.
inline constexpr const char* kEverything = R"({
  "tenant": "shop", "labels": {"team": "web", "stage": "prod"}, "is_protected": true,
  "spec": {
    "version": "2.3.3", "security": false,
    "node_groups": {
      "master": {"roles": ["master"], "count": 3, "resources": {"cpus_milli": 500, "mem_mib": 512, "disk_mib": 1024}},
      "data": {"roles": ["data"], "count": 3, "resources": {"cpus_milli": 500, "mem_mib": 512, "disk_mib": 1024},
               "constraints": [{"attribute": "rack", "operator": "group_by"}],
               "settings": {"indices.fielddata.cache.size": "20%", "some.flag": "true"}}},
    "plugins": {"analysis-icu": {}},
    "policies": {"replicas_min": 1, "snapshots": {"repository": "nightly", "every_s": 86400, "keep": 90}}},
  "proxies": {"count": 2, "access": {"allowed": ["10.0.0.0/8"], "users": {"app": {"password": "planted-password"}},
                                    "limits": {"users": {"app": {"requests_per_s": 50}}}}},
  "content": {"template/logs": {"template": "logs-*", "settings": {"number_of_shards": 2}}},
  "lifecycle": {"logs": {"merge_after_s": 86400}, "traces": {"merge_after_s": 3600}},
  "lifecycle_order": ["traces", "logs"],
  "windows": {"items": [{"from": "02:00", "until": "04:00"}], "time_zone": "Asia/Shanghai"},
  "kibana": {"version": "4.5.4"},
  "companions": {"stats": {"kind": "exporter"}},
  "autoscaling": {"data": {"count_min": 3, "count_max": 6, "cpu_percent": 70,
                           "quiet_hours": [{"from": "22:00", "until": "06:00"}]}}})";

/// Ends all open operations, with the events that reconcilers add on the way.
inline void finish_open_operations(TestApi& api) {
  for (std::vector<std::string> open; !(open = definition::open_operations_of(*api.front.cluster("search"))).empty();) {
    const model::Request request = api.front.operation(open.front())->request();
    event::Event event;
    event.set_cluster("search");
    if (request.has_content())
      *event.mutable_content_changed()->mutable_after()->mutable_items() = request.content().items();
    if (request.has_upgrade()) event.mutable_cluster_version_changed()->set_after(request.upgrade().version());
    if (request.has_set_user()) *event.mutable_cluster_user_changed()->mutable_after() = request.set_user();
    if (request.has_remove_user())
      event.mutable_cluster_user_changed()->mutable_before()->set_name(request.remove_user().name());
    if (event.payload_case() != event::Event::PAYLOAD_NOT_SET) api.front.append(event);
    api.finish("search", open.front(), model::OPERATION_STATUS_SUCCEEDED);
    api.front.begin_next("search");
  }
}

}  // namespace esaas::api
