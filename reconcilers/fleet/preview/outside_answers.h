#pragma once
// What is asked of a cluster outside ESaaS before it is adopted. Pure.

#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace esaas::reconcile {

/// The bodies of the cluster's answers.
struct OutsideAnswers {
  std::string root = {}, nodes = {}, sizes = {}, settings = {}, repositories = {}, indices = {}, closed_indices = {};
  std::string templates = {}, index_templates = {}, component_templates = {}, voting_exclusions = {};
  std::string users = {}, role_mappings = {}, roles = {};
  std::vector<std::string> silent_nodes = {};  ///< that do not answer at the address which they publish
};

struct OutsideQuestion {
  std::string_view path;
  std::string OutsideAnswers::* answer;
  bool is_optional = false;  ///< some engines lack the API, and refuse it in various ways
};
inline constexpr std::array kOutsideQuestions{
    OutsideQuestion{"/", &OutsideAnswers::root},
    OutsideQuestion{
        "/_nodes/_all/settings,os,jvm,plugins,http?flat_settings=true&filter_path=cluster_name,nodes.*.name,"
        "nodes.*.version,nodes.*.roles,nodes.*.attributes,nodes.*.settings,nodes.*.plugins.name,"
        "nodes.*.transport_address,nodes.*.http.publish_address,nodes.*.os.*_processors,nodes.*.jvm.mem",
        &OutsideAnswers::nodes},
    OutsideQuestion{"/_nodes/stats/indices/store?filter_path=nodes.*.indices.store.size_in_bytes",
                    &OutsideAnswers::sizes},
    OutsideQuestion{"/_cluster/settings?flat_settings=true", &OutsideAnswers::settings},
    OutsideQuestion{"/_snapshot", &OutsideAnswers::repositories},
    OutsideQuestion{
        "/_all/_settings/index.analysis.*,index.routing.allocation.*?flat_settings=true&expand_wildcards=all",
        &OutsideAnswers::indices},
    OutsideQuestion{"/*/_settings/index.number_of_shards?expand_wildcards=closed", &OutsideAnswers::closed_indices},
    OutsideQuestion{"/_template?filter_path=**.settings", &OutsideAnswers::templates},
    OutsideQuestion{"/_index_template?filter_path=*.name,**.settings", &OutsideAnswers::index_templates, true},
    OutsideQuestion{"/_component_template?filter_path=*.name,**.settings", &OutsideAnswers::component_templates, true},
    OutsideQuestion{"/_cluster/state/metadata/NONE*?filter_path=metadata.cluster_coordination",
                    &OutsideAnswers::voting_exclusions, true},
    OutsideQuestion{"/_security/user", &OutsideAnswers::users, true},
    OutsideQuestion{"/_security/role_mapping", &OutsideAnswers::role_mappings, true},
    OutsideQuestion{"/_security/role", &OutsideAnswers::roles, true}};

}  // namespace esaas::reconcile
