#pragma once
// What a cluster outside ESaaS would be as one of ESaaS, and what stands in the way of that. Pure.

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/model/remote_cluster.h"
#include "reconcilers/engines/launch/catalogue.h"
#include "reconcilers/plan/observation.h"

namespace esaas::reconcile {

/// The bodies of the cluster's answers.
struct OutsideAnswers {
  std::string root, nodes, sizes, settings, repositories, analysis;
  std::vector<std::string> silent_nodes;  ///< that do not answer at the address which they publish
};

struct OutsideQuestion {
  std::string_view path;
  std::string OutsideAnswers::* answer;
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
    OutsideQuestion{"/_all/_settings/index.analysis.*?flat_settings=true&expand_wildcards=open,closed",
                    &OutsideAnswers::analysis}};

struct AdoptionProposal {
  model::ClusterSpec spec;
  model::Origin origin;
  std::vector<NodeInfo> nodes;
  std::vector<std::string> repositories;
  std::vector<std::string> obstacles;      ///< each would stop a move, or harm the cluster in one
  std::vector<std::string> owner_changes;  ///< to make on the old nodes before a move
  std::vector<std::string> notes;
  std::uint64_t bytes = 0;
  std::uint64_t seconds = 0;  ///< that a move takes, without the waits for the owner
};

/// kUnavailable: the answers are not those of an engine.
Result<std::vector<NodeInfo>> members_in(const OutsideAnswers& answers);
Result<AdoptionProposal> propose_adoption(const OutsideAnswers& answers, const model::RemoteCluster& remote,
                                          const es::Catalogue& catalogue);

}  // namespace esaas::reconcile
