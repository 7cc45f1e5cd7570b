#pragma once
// What launches and the controller agree on for a secured cluster, and the requests that manage its users. Pure.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/events/fwd.h"
#include "reconcilers/engines/launch/secured.h"
#include "reconcilers/engines/rest/requests.h"

namespace esaas::event {
class ElasticsearchRequestIntended;
}  // namespace esaas::event

namespace esaas::es {

inline constexpr std::string_view kRemoveUser = "remove_user";
/// The purpose of a request whose subject names the secret with a password's hash, as "ID@VERSION".
inline constexpr std::string_view kPutUser = "put_user";
/// Stands for that hash in the body.
inline constexpr std::string_view kHashPlaceholder = "(password hash)";
std::string secret_subject(const model::ClusterUser& user);

/// With an empty `hash` the request is as it was logged.
SettingRequest with_hash(const event::ElasticsearchRequestIntended& request, const std::string& hash);

/// `lacks_roles`: the cluster was adopted, so its security plugin has not loaded the roles of ESaaS.
SettingRequest user_request(const event::ClusterUserChanged& change, std::string_view version,
                            bool lacks_roles = false);

inline constexpr std::string_view kPutUserRole = "put_user_role";
/// For a user who needs a role of its own. It goes first.
std::optional<SettingRequest> role_request(const model::ClusterUser& user, std::string_view version,
                                           bool lacks_roles = false);

inline constexpr std::string_view kRemoveUserRole = "remove_user_role";

/// Rights that a role of OpenSearch lacks if an older ESaaS began the cluster. The request adds them, and keeps what
/// the owner has changed in the role. Sent twice, it lists them twice.
struct RoleAddition {
  std::string name;  ///< never used again for other rights
  SettingRequest request;
};
std::vector<RoleAddition> role_additions();

}  // namespace esaas::es
