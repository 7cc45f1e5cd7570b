// Holds the served description against the server: paths, verbs, roles and query parameters. Whether it is valid
// OpenAPI is for other tools to say.

#include <gtest/gtest.h>
#include <yaml-cpp/yaml.h>

#include <map>
#include <set>
#include <string>
#include <vector>

#include "api/routes/call.h"
#include "api/routes/installation/description.h"
#include "tests/api/released_routes.h"
#include "tests/api/test_api.h"

namespace esaas::api {
namespace {

struct Documented {
  std::string roles;
  std::set<std::string> parameters;  // of the query
  std::string why_no_at;
};

struct Contract {
  std::map<std::string, Documented> operations;         // "GET /v1/clusters"
  std::map<std::string, std::string> query_parameters;  // components/parameters that are in: query, and their names
  std::map<std::string, std::uint64_t> maxima;          // of those that have one, by component
  std::map<std::string, std::vector<std::string>> references;  // components by operation
};

Contract read_contract() {
  const YAML::Node document = YAML::Load(std::string(kDescription));
  Contract contract;
  for (const auto& component : document["components"]["parameters"]) {
    if (component.second["in"].Scalar() != "query") continue;
    contract.query_parameters[component.first.Scalar()] = component.second["name"].Scalar();
    if (const auto most = component.second["schema"]["maximum"])
      contract.maxima[component.first.Scalar()] = most.as<std::uint64_t>();
  }
  for (const auto& path : document["paths"]) {
    for (const auto& operation : path.second) {
      if (operation.first.Scalar() == "parameters") continue;
      std::string key = operation.first.Scalar();
      for (char& c : key) c = static_cast<char>(std::toupper(c));
      key += " " + path.first.Scalar();
      Documented& documented = contract.operations[key];
      documented.roles = operation.second["x-roles"].Scalar();
      documented.why_no_at = operation.second["x-no-at"].as<std::string>("");
      for (const auto& parameter : operation.second["parameters"]) {
        const auto reference = parameter["$ref"].as<std::string>("");
        const auto known = contract.query_parameters.find(reference.substr(reference.rfind('/') + 1));
        if (known == contract.query_parameters.end()) continue;
        contract.references[key].push_back(known->first);
        documented.parameters.insert(known->second);
      }
    }
  }
  return contract;
}

std::string key_of(const Route& route) {
  return std::string(http::name_of(route.verb)) + " " + std::string(route.path);
}

TEST(OpenApi, DocumentsExactlyTheRoutesThatExist) {
  auto contract = read_contract();
  for (const auto& route : all_routes()) {
    ASSERT_TRUE(contract.operations.contains(key_of(route))) << key_of(route) << " is not in openapi.yaml";
    EXPECT_EQ(contract.operations[key_of(route)].roles, roles_of(route.access)) << key_of(route);
    contract.operations.erase(key_of(route));
  }
  for (const auto& [key, documented] : contract.operations) ADD_FAILURE() << key << " is documented and not there";
}

TEST(OpenApi, ARequestHasEveryKindOfChange) {
  const YAML::Node kinds = YAML::Load(std::string(kDescription))["components"]["schemas"]["request"]["properties"];
  const auto& fields = *model::Request::descriptor();
  for (int i = 0; i < fields.field_count(); ++i) {
    EXPECT_TRUE(kinds[fields.field(i)->name()]) << fields.field(i)->name();
  }
}

/// The names in "...; valid parameters: a, b".
std::set<std::string> known_parameters(const std::string& detail) {
  std::set<std::string> names;
  const auto begin = detail.find("valid parameters: ");
  if (begin == std::string::npos) return names;
  std::string rest = detail.substr(begin + 18) + ", ";
  for (std::size_t end = 0; (end = rest.find(", ")) != std::string::npos; rest.erase(0, end + 2)) {
    names.insert(rest.substr(0, end));
  }
  return names;
}

TEST(OpenApi, DocumentsExactlyTheQueryParametersThatAreTaken) {
  TestApi api;
  const auto contract = read_contract();
  ASSERT_GT(contract.query_parameters.size(), 15U);
  for (const auto& route : all_routes()) {
    if (route.path == "/v1/oidc/callback") continue;  // OAuth requires it to ignore unknown parameters
    std::string path(route.path);
    for (std::size_t at = 0; (at = path.find('{')) != std::string::npos;)
      path.replace(at, path.find('}') - at + 1, "x");
    const auto client =
        roles_of(route.access) == "S" ? api.connect(api.make_token(model::TOKEN_ROLE_SEARCHER, "")) : api.connect();
    const auto answer = client->request(http::name_of(route.verb), path + "?no_such_parameter=1");
    ASSERT_EQ(answer.status, 400U) << key_of(route);
    ASSERT_EQ(answer.problem_rule(), "known_parameter") << key_of(route) << answer.body;
    const std::string detail(answer.json().at("detail").as_string());
    EXPECT_EQ(known_parameters(detail), contract.operations.at(key_of(route)).parameters) << key_of(route);
  }
}

/// What was can be asked of everything that is read. What can not tell is listed here, and says why in the contract.
TEST(OpenApi, EveryReadIsOfAnyMomentOrSaysWhyNot) {
  std::set<std::string> only_now{"/v1/clusters/{cluster}/repositories",
                                 "/v1/clusters/{cluster}/snapshots",
                                 "/v1/clusters/{cluster}/nodes/{node}/log",
                                 "/v1/clusters/{cluster}/snapshots/{repository}/{snapshot}",
                                 "/v1/capacity",
                                 "/v1/ledger",
                                 "/v1/diff",
                                 "/v1/metrics/targets",
                                 "/v1/clusters/{cluster}/metrics",
                                 "/v1/signals",
                                 "/v1/clusters/{cluster}/signals",
                                 "/v1/checks",
                                 "/v1/clusters/{cluster}/advice",
                                 "/v1/clusters/{cluster}/advice/history",
                                 "/v1/exports/usage",
                                 "/v1/backups",
                                 "/v1/catalogue",
                                 "/v1/controllers",
                                 "/v1/companion-kinds",
                                 "/v1/clusters/{cluster}/settings",
                                 "/v1/clusters/{cluster}/security",
                                 "/healthz",
                                 "/readyz",
                                 "/v1/openapi.yaml",
                                 "/",
                                 "/assets/{file}",
                                 "/v1/sign-in",
                                 "/v1/session",
                                 "/v1/firewall",
                                 "/v1/task-secrets/{ticket}",
                                 "/v1/installation/findings",
                                 "/v1/oidc/start",
                                 "/v1/oidc/callback",
                                 "/v1/clusters/{cluster}/shards",
                                 "/metrics"};
  const auto contract = read_contract();
  int reads = 0;
  for (const auto& route : all_routes()) {
    const Documented& documented = contract.operations.at(key_of(route));
    EXPECT_EQ(route.takes_at, documented.parameters.contains("at")) << key_of(route);
    if (route.verb != http::Verb::kGet) {
      EXPECT_FALSE(route.takes_at) << key_of(route);
      continue;
    }
    ++reads;
    // One that is newer than the list is held to its declaration.
    const bool is_listed = only_now.erase(std::string(route.path)) > 0;
    const bool is_only_now = is_listed || (!documented.why_no_at.empty() && !released_roles().contains(key_of(route)));
    EXPECT_EQ(route.takes_at, !is_only_now) << key_of(route);
    EXPECT_EQ(documented.why_no_at.size() > 10, is_only_now) << key_of(route) << ": " << documented.why_no_at;
  }
  EXPECT_GT(reads, 30);
  EXPECT_TRUE(only_now.empty()) << *only_now.begin() << " is no read";
}

TEST(OpenApi, DocumentsTheLargestPageOfEachList) {
  TestApi api;
  const auto contract = read_contract();
  auto client = api.connect();
  api.front.books.emplace();  // the ledger is a list too
  api.create_cluster("search");
  command::StartCampaign start;
  start.plan.mutable_request()->mutable_restart();
  const std::string campaign = api.front.must(start).operation_id;
  int lists = 0;
  for (const auto& [key, components] : contract.references) {
    for (const auto& component : components) {
      const auto most = contract.maxima.find(component);
      if (most == contract.maxima.end()) continue;
      ++lists;
      auto target = key.substr(key.find(' ') + 1) + "?" + contract.query_parameters.at(component) + "=";
      if (const auto at = target.find("{cluster}"); at != std::string::npos) target.replace(at, 9, "search");
      if (const auto at = target.find("{campaign}"); at != std::string::npos) target.replace(at, 10, campaign);
      EXPECT_EQ(client->request("GET", target + std::to_string(most->second)).status, 200U) << key;
      EXPECT_EQ(client->request("GET", target + std::to_string(most->second + 1)).problem_rule(), "range") << key;
    }
  }
  EXPECT_GE(lists, 29);
}

}  // namespace
}  // namespace esaas::api
