#include "reconcilers/runtime/kafka/anchors.h"

#include "reconcilers/runtime/kafka/peek.h"
#include "reconcilers/runtime/kafka/topics.h"

namespace esaas::kafka {
namespace {

/// Also if Kafka does not tell: reading a compacted topic again after each cleaning would be worse.
bool may_be_compacted(const model::KafkaCluster& kafka, const std::string& topic, Deadline deadline) {
  const auto topics = Topics::open(kafka);
  auto shape = topics ? (*topics)->describe(topic, deadline).value_or(std::nullopt) : std::nullopt;
  return !shape || shape->settings["cleanup.policy"] != "delete";
}

}  // namespace

std::map<PartitionName, Likeness> compare_anchors(const model::KafkaCluster& kafka,
                                                  const std::map<PartitionName, Anchor>& anchors, Deadline deadline) {
  Peek wanted{.offsets = {}};
  for (const auto& [name, anchor] : anchors) wanted.offsets[name] = anchor.offset();
  std::map<PartitionName, Likeness> verdicts;
  const auto found = peek(kafka, wanted, deadline);
  if (!found) return verdicts;
  for (const auto& [name, records] : *found) {
    const Anchor& anchor = anchors.at(name);
    if (records.empty()) {
      verdicts[name] = Likeness::kOutOfRange;
      continue;
    }
    const bool is_same = records.front().offset == anchor.offset() ? digest_of(records.front()) == anchor.digest()
                                                                   : may_be_compacted(kafka, name.first, deadline);
    verdicts[name] = is_same ? Likeness::kSame : Likeness::kOther;
  }
  return verdicts;
}

}  // namespace esaas::kafka
