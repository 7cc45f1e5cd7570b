#include "reconcilers/runtime/clients/side_calls.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "reconcilers/engines/launch/secured.h"
#include "reconcilers/engines/rest/observation_parser.h"
#include "reconcilers/engines/rest/questions_parser.h"
#include "reconcilers/engines/rest/side_questions.h"

namespace esaas::es {
namespace {

/// Longer than the pause between two polls. After it, an answer would be too old for whoever asks next.
constexpr std::chrono::seconds kUnwantedFor{15};
constexpr std::chrono::seconds kDisksEvery{5};

bool has_answer(const CallPtr& call) { return call && call->result && call->result->has_value(); }

}  // namespace

void SideCalls::begin(const Endpoint& node, Time now) {
  if (node != node_) *this = {};
  node_ = node;
  now_ = now;
  const auto steady = SteadyClock::now();
  std::erase_if(questions_, [&](const auto& entry) { return entry.second.wanted_at + kUnwantedFor < steady; });
  if (disks_ && disks_->began + kDisksEvery < steady) disks_ = nullptr;
}

void SideCalls::ask(NodeCalls& calls, const std::string& key, const Endpoint& node, SettingRequest request) {
  Question& question = questions_[key];
  question.is_wanted = true;
  if (question.newest.call) return;
  question.newest = {calls.enqueue(node, std::move(request)), now_};
  question.is_late = false;
}

/// An index that is newer than the statistics would look empty and unused to the lifecycle.
void SideCalls::drop_outdated_uses(const std::string& version, const reconcile::Observation& known) {
  std::string indices;
  for (const reconcile::IndexInfo& index : known.indices)
    indices += fmt::format("{} {} {} {};", index.name, index.created_at_us, index.open, fmt::join(index.aliases, ","));
  if (indices == uses_of_) return;
  uses_of_ = std::move(indices);
  for (const SettingRequest& request : requests_for({.snapshots = {}, .uses_in = version}, known))
    questions_.erase(request.path);
}

void SideCalls::ask(NodeCalls& calls, const reconcile::Questions& questions, const reconcile::Observation& known) {
  if (!known.nodes.empty() && known.nodes != disks_of_) disks_ = nullptr;
  if (!questions.uses_in.empty()) drop_outdated_uses(questions.uses_in, known);
  for (const SettingRequest& request : requests_for(questions, known)) {
    if (request.path != kDisksPath || !disks_) ask(calls, request.path, node_, request);
  }
  // Only each node itself knows whether it has loaded its users.
  for (const reconcile::NodeAddress& node : questions.logins) {
    if (std::ranges::count(known.nodes, node.name) != 0)
      ask(calls, node.name, {node.host, node.port}, {"GET", std::string(kSecurityHealthPath), {}});
  }
  for (const reconcile::NodeAddress& node : questions.former_masters)
    ask(calls, node.name, {node.host, node.port}, {"GET", "/", {}});
}

std::vector<CallPtr> SideCalls::sent() const {
  std::vector<CallPtr> calls;
  for (const auto& [key, question] : questions_) {
    if (question.is_wanted && !question.is_late) calls.push_back(question.newest.call);
  }
  return calls;
}

void SideCalls::finish(const std::string& cluster, const reconcile::Questions& questions,
                       reconcile::Observation& observation) {
  // A decision may need several slow answers, which end at different times. When one ends, all are presented.
  const bool presents_late = std::ranges::any_of(questions_, [](const auto& entry) {
    return entry.second.is_wanted && entry.second.is_late && has_answer(entry.second.newest.call);
  });
  std::map<std::string_view, CallPtr> ended;
  for (auto& [key, question] : questions_) {
    if (!std::exchange(question.is_wanted, false)) continue;
    question.wanted_at = SteadyClock::now();
    Asked used;
    if (question.newest.call->result) {
      used = std::exchange(question.newest, {});
      question.earlier = question.is_late ? used : Asked{};
    } else {
      question.is_late = observation.has_open_questions = true;
      if (presents_late) used = question.earlier;
    }
    if (has_answer(used.call)) observation.observed_at = std::min(observation.observed_at, used.at);
    ended.emplace(key, used.call);
  }
  observation.slow_questions_took = now_ - std::min(now_, observation.observed_at);
  if (has_answer(ended[kDisksPath])) {
    disks_ = ended[kDisksPath];
    disks_of_ = observation.nodes;
  }
  ended[kDisksPath] = disks_;
  const auto answer_to = [&](std::string_view path) { return ended[path] ? &*ended[path]->result : nullptr; };
  add_answers(questions, answer_to, cluster, observation);
  // Silence is no yes: a node opens its HTTP port after it has joined.
  for (const reconcile::NodeAddress& node : questions.logins) {
    const bool is_ready = has_answer(ended[node.name]) && (*answer_to(node.name))->status < 500;
    if (!is_ready && std::ranges::count(observation.nodes, node.name) != 0)
      observation.without_logins.push_back(node.name);
  }
  observation.asked.logins = questions.logins;
  for (const reconcile::NodeAddress& node : questions.former_masters) {
    if (has_answer(ended[node.name]) && check_cluster_name((*answer_to(node.name))->body, cluster))
      observation.answering_masters.push_back(node.name);
  }
  observation.asked.former_masters = questions.former_masters;
}

}  // namespace esaas::es
