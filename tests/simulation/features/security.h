#pragma once
// Security: clusters of Elasticsearch 8 whose security is turned on and off, and whose users come and go. Certificates
// last minutes, so they are renewed all the time, and expire while the controller is away. Afterwards they last a year
// again. The nodes' side of TLS is in ModelElasticsearch; the users and roles of the engines are here. One thread.

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "tests/simulation/features/feature.h"

namespace esaas::simulation {

class Security final : public Feature {
 public:
  Security(const Installation& installation, test::Prng prng);

  void shape(Appetite& appetite) const override;
  [[nodiscard]] bool is_settled() const override;
  void check_at_rest() override;

 private:
  using Subjects = std::map<std::string, std::string>;  ///< bodies, by "user/NAME" and "role/NAME"

  void begin() override;
  void end() override;
  void act();
  std::optional<HttpAnswer> answer(const ElectedCluster& cluster, const HttpRequest& request);
  void check_users(const state::Cluster& cluster, Subjects subjects);

  std::map<std::uint64_t, Subjects> subjects_;  // by the cluster's uuid
  std::uint32_t passwords_made_ = 0;
};

}  // namespace esaas::simulation
