#pragma once
// Vetting: asks the API server, by dry runs, whether it would accept a cluster's objects, and checks the storage
// classes and the controller's rights. Nothing is changed, and what gets no answer is no refusal.

#include <set>

#include "reconcilers/kubernetes/platform/round.h"

namespace esaas::kubernetes {

class Vetting {
 public:
  using Refusals = loop::Platform::Refusals;

  Vetting(const Options& options, const loop::PlatformContext& context, const Cache& cache, Link& link)
      : options_(options), context_(context), cache_(cache), link_(link) {}

  /// `cluster` has the definition in question, and the nodes that exist now.
  void vet(const state::Cluster& cluster, std::function<void(Refusals)> answer);

  /// Of the configuration and all clusters, one request at a time. It joins a survey that is under way.
  void survey(std::function<void()> done);
  /// Of the last one that ended; null before.
  [[nodiscard]] const std::shared_ptr<const Refusals>& findings() const { return findings_; }

 private:
  struct Question {
    Call call;
    std::function<std::string(const Reply&)> judge;  ///< gives the refusal, or nothing
  };
  using Questions = std::vector<Question>;

  [[nodiscard]] Questions questions_about(const state::Cluster& cluster, Refusals& known) const;
  [[nodiscard]] Question question_about_classes(std::set<std::string> classes) const;
  void ask(Questions questions, Refusals refusals, std::function<void(Refusals)> answer);
  void survey_after(const std::string& name, Refusals found);

  const Options& options_;
  const loop::PlatformContext& context_;
  const Cache& cache_;
  Link& link_;
  std::vector<std::function<void()>> awaiting_survey_;
  std::set<std::string> surveyed_;  // namespaces with the shapes of their clusters
  std::shared_ptr<const Refusals> findings_;
};

}  // namespace esaas::kubernetes
