#pragma once
// The controller's side of ../launch/node_files.h: it offers a parcel, reads the receipts, and has the engine reload.
// Pure.

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/state/state.pb.h"
#include "reconcilers/engines/rest/request_answer.h"
#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/plan/observation.h"

namespace esaas::es {

/// The settings by which indices name files.
inline constexpr char kFilesInUsePath[] =
    "/_all/_settings/index.analysis.*?expand_wildcards=all&filter_path=**.*_path,**.user_dictionary";

/// About the cluster's present `files_seq`.
struct Parcels {
  bool is_offered = false;
  std::set<std::string> receipts = {};  ///< names of nodes
  bool has_any = false;                 ///< also of earlier ones
};
std::string parcels_path(const state::Cluster& cluster);
/// Nothing: the observation does not tell.
std::optional<Parcels> parcels_in(const state::Cluster& cluster, const reconcile::Observation& seen);

/// SEQ, or SEQ:SECRET@VERSION with a keystore. Then the body has kHashPlaceholder in place of the sealed secret.
std::string parcel_subject(const state::Cluster& cluster);
SettingRequest parcel_request(const state::Cluster& cluster);

std::vector<SettingRequest> reload_requests(const model::ClusterSpec& spec);
/// An engine that cannot reload analyzers has not failed. Nothing: the request is to be repeated.
std::optional<Verdict> judge_reload(const RequestAnswer& answer);
/// After a reload.
std::vector<SettingRequest> tidying_requests(const state::Cluster& cluster, const Parcels& parcels);

/// An index whose analysis names the file, by the answer to kFilesInUsePath; empty: there is none.
std::string index_using(const model::ContentItem& file, std::string_view answer);

}  // namespace esaas::es
