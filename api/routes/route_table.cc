#include "api/routes/route_table.h"

#include "api/routes/admin_routes.h"
#include "api/routes/advice_routes.h"
#include "api/routes/agent_routes.h"
#include "api/routes/alert_routes.h"
#include "api/routes/autoscaling_routes.h"
#include "api/routes/backup_routes.h"
#include "api/routes/billing_routes.h"
#include "api/routes/capacity_routes.h"
#include "api/routes/catalogue_routes.h"
#include "api/routes/change_routes.h"
#include "api/routes/cluster_routes.h"
#include "api/routes/companion_routes.h"
#include "api/routes/console_routes.h"
#include "api/routes/controller_routes.h"
#include "api/routes/cost_routes.h"
#include "api/routes/digest_routes.h"
#include "api/routes/event_routes.h"
#include "api/routes/export_routes.h"
#include "api/routes/fleet_routes.h"
#include "api/routes/health_routes.h"
#include "api/routes/installation_routes.h"
#include "api/routes/keeping_routes.h"
#include "api/routes/ledger_routes.h"
#include "api/routes/log_routes.h"
#include "api/routes/metric_routes.h"
#include "api/routes/oidc_routes.h"
#include "api/routes/operation_routes.h"
#include "api/routes/past_routes.h"
#include "api/routes/people_routes.h"
#include "api/routes/report_routes.h"
#include "api/routes/search_routes.h"
#include "api/routes/security_routes.h"
#include "api/routes/session_routes.h"
#include "api/routes/settings_routes.h"
#include "api/routes/shard_routes.h"
#include "api/routes/signal_routes.h"
#include "api/routes/sink_routes.h"
#include "api/routes/snapshot_routes.h"
#include "api/routes/tenant_routes.h"
#include "api/routes/terms_routes.h"
#include "api/routes/timeline_routes.h"
#include "api/routes/undo_route.h"
#include "api/routes/why_routes.h"

namespace esaas::api {

std::vector<Route> all_routes() {
  std::vector<Route> routes;
  for (const auto& part :
       {cluster_routes(),    change_routes(),       plain_change_routes(), snapshot_routes(),    companion_routes(),
        undo_routes(),       why_routes(),          log_routes(),          operation_routes(),   report_routes(),
        past_routes(),       billing_routes(),      export_routes(),       ledger_routes(),      event_routes(),
        digest_routes(),     backup_routes(),       sink_routes(),         admin_routes(),       tenant_routes(),
        health_routes(),     installation_routes(), agent_routes(),        terms_routes(),       console_routes(),
        catalogue_routes(),  settings_routes(),     session_routes(),      oidc_routes(),        people_routes(),
        fleet_routes(),      search_routes(),       shard_routes(),        cost_routes(),        security_routes(),
        metric_routes(),     signal_routes(),       alert_routes(),        autoscaling_routes(), advice_routes(),
        controller_routes(), capacity_routes(),     timeline_routes(),     keeping_routes()}) {
    routes.insert(routes.end(), part.begin(), part.end());
  }
  return routes;
}

}  // namespace esaas::api
