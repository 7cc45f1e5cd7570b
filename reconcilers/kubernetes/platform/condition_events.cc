#include "reconcilers/kubernetes/platform/condition_events.h"

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <cctype>

#include "core/base/text.h"

namespace esaas::kubernetes {
namespace {

namespace json = boost::json;

/// The API server keeps an Event for an hour.
constexpr Duration kRemindedAfter = std::chrono::minutes{30};
/// The worst ones. A lost rack gives a large cluster a condition for each node.
constexpr std::size_t kConditionsMax = 10;
constexpr std::size_t kMessageBytesMax = 1000;

/// "node_fails" becomes "NodeFails".
std::string reason_of(const reports::Condition& condition) {
  std::string reason;
  bool begins_word = true;
  for (const char letter : reports::traits_of(condition.type).name) {
    if (letter != '_') reason += begins_word ? static_cast<char>(std::toupper(letter)) : letter;
    begins_word = letter == '_';
  }
  return reason;
}

std::string message_of(const reports::Condition& condition) {
  const std::string node = condition.node.empty() ? "" : std::string(condition.node) + ": ";
  const std::string message = condition.message();
  return abridged(node + message + (message.ends_with('.') ? " " : ". ") + condition.remedy_text(), kMessageBytesMax);
}

template <typename T>
std::shared_ptr<const T> borrowed(const T* object) {
  return {std::shared_ptr<void>(), object};
}

}  // namespace

reports::Situation ConditionEvents::situation_at(Time now) const {
  return {.fleet = {.head = borrowed(&context_.journal.state().head), .clusters = {}, .operations = {}}, .now = now};
}

void ConditionEvents::tell(const state::Cluster& cluster, reports::Situation& situation) {
  const Declared* budget = cache_.budgets.find(Owner{options_, cache_.installation, cluster}.space(), cluster.name());
  if (budget == nullptr) return;
  auto& operations = situation.fleet.operations;
  operations.clear();
  const auto add = [&](const std::string& id) {
    if (const state::Operation* one = context_.journal.state().find_operation(id)) operations.push_back(borrowed(one));
  };
  add(cluster.active_operation());
  std::ranges::for_each(cluster.queued_operations(), add);
  std::ranges::for_each(cluster.side_operations(), add);
  std::ranges::sort(operations, {}, &state::Operation::id);
  reports::ConditionList list;
  reports::add_cluster_conditions(situation, cluster, list);
  std::erase_if(list, [](const reports::Condition& one) { return !one.needs_attention(); });
  std::ranges::sort(list, reports::is_worse);

  const Time now = situation.now;
  const std::map<std::string, Time> before = std::exchange(told_[cluster.name()], {});
  std::map<std::string, Time>& told = told_[cluster.name()];
  for (const reports::Condition& one : std::span(list).first(std::min(list.size(), kConditionsMax))) {
    const auto known = before.find(one.key());
    const bool is_due = known == before.end() || now >= known->second + kRemindedAfter;
    if (is_due) send(cluster, budget->meta, "Warning", reason_of(one), message_of(one), now);
    told.emplace(one.key(), is_due ? now : known->second);
  }
  if (told.empty() && !before.empty())
    send(cluster, budget->meta, "Normal", "Resolved", "No condition of the cluster needs attention any more.", now);
}

void ConditionEvents::send(const state::Cluster& cluster, const Meta& subject, const char* type,
                           const std::string& reason, const std::string& message, Time now) {
  const std::string at = to_rfc3339(std::chrono::floor<std::chrono::seconds>(now));
  json::object event =
      manifest_of({options_, cache_.installation, cluster}, Kind::kEvent,
                  model::label_with_digest(cluster.name(), at + reason + message), cluster.name() + ".");
  const KindNames& kind = names_of(Kind::kBudget);
  event["involvedObject"] = json::object{{"apiVersion", kind.api_version},
                                         {"kind", kind.kind},
                                         {"namespace", subject.space},
                                         {"name", subject.name},
                                         {"uid", subject.uid}};
  event.insert({{"type", type}, {"reason", reason}, {"message", message}, {"count", 1}});
  event.insert({{"firstTimestamp", at}, {"lastTimestamp", at}, {"source", json::object{{"component", "esaas"}}}});
  context_.journal.when_durable([this, call = Call{"POST", path_of(Kind::kEvent, subject.space), serialize(event)}] {
    if (context_.conditions.stopped_reason.empty()) link_.send(call, [](const Reply&, Time) {});
  });
}

}  // namespace esaas::kubernetes
