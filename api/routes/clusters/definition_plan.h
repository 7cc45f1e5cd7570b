#pragma once
// From the body of a request for a cluster's definition to its steps. It may wait for the disk, so it runs on the read
// pool.

#include <boost/json/object.hpp>

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "core/definition/steps.h"
#include "store/secrets/references.h"
#include "store/secrets/secret_store.h"

namespace esaas::api {

struct DefinitionRequest {
  enum class Form : std::uint8_t { kWhole, kMergePatch, kFile };

  std::string name;
  std::string default_tenant;
  Form form = Form::kWhole;
  bool has_etag = false;  ///< the caller has seen the present definition
  boost::json::object body = {};
  std::shared_ptr<const state::Cluster> cluster = {};  ///< as it is to be; null: there is none
  std::shared_ptr<const state::Tenant> tenant = {};    ///< the cluster's; may be null
  const model::CompanionCatalogue* companions = nullptr;
  store::SecretStore* secrets = nullptr;
};

struct DefinitionPlan {
  std::vector<definition::Step> steps;
  std::vector<std::string> notes;
  boost::json::object listed;  ///< the wanted definition, for the fields of refusals
  bool has_passwords = false;
};

/// With `kept`, passwords are stored and added to it, also before an error. Without, the plan is only for a dry run,
/// and takes each password as new: otherwise it would tell whether a guess is right.
Result<DefinitionPlan> plan_definition(const DefinitionRequest& request, store::SecretReferences* kept);

}  // namespace esaas::api
