#include "reconcilers/nodes/placement/containerizer.h"

#include <tuple>

namespace esaas::reconcile {

bool lacked_containerizer(const state::Task& task) {
  if (task.inputs().containerizer() == model::CONTAINERIZER_UNSPECIFIED) return false;
  // Mesos 1.11 has no reason code for either case. The first: no enabled containerizer accepts the task's type. The
  // second: its own has no --image_providers=docker.
  return task.message().contains("Abnormal executor termination: unknown container") ||
         task.message().contains("Unsupported container image type");
}

model::Containerizer choose_containerizer(const state::Cluster& cluster, const state::Node& node,
                                          const model::Place& place, const state::Isolation& isolation) {
  if (isolation.firewall) return model::CONTAINERIZER_DOCKER;
  for (const model::Label& attribute : place.attributes()) {
    if (attribute.key() != kContainerizerAttribute) continue;
    if (attribute.value() == "docker") return model::CONTAINERIZER_DOCKER;
    if (attribute.value() == "mesos") return model::CONTAINERIZER_MESOS;
  }
  const auto weight = [&](const state::Task& task) {
    const bool is_answered = task.state() != model::TASK_STATE_INTENDED && task.state() != model::TASK_STATE_STAGING;
    return std::tuple(task.agent_id() == place.agent_id(), is_answered, task.launch_seq());
  };
  const state::Task* best = nullptr;
  const auto consider = [&](const state::Task& task) {
    if (task.inputs().containerizer() == model::CONTAINERIZER_UNSPECIFIED) return;
    if (best == nullptr || weight(task) > weight(*best)) best = &task;
  };
  consider(node.task());
  for (const state::Node& other : cluster.nodes()) consider(other.task());
  for (const state::Rehearsal& rehearsal : cluster.rehearsals()) consider(rehearsal.node().task());
  if (best == nullptr) return model::CONTAINERIZER_MESOS;
  const model::Containerizer tried = best->inputs().containerizer();
  if (!lacked_containerizer(*best)) return tried;
  return tried == model::CONTAINERIZER_MESOS ? model::CONTAINERIZER_DOCKER : model::CONTAINERIZER_MESOS;
}

}  // namespace esaas::reconcile
