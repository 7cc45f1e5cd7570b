#include "reconcilers/mesos/protocol/live_framework.h"

#include <fmt/format.h>

namespace esaas::mesos {
namespace {

using Frameworks = wire::master::Response::GetFrameworks;

const wire::FrameworkInfo* find(const google::protobuf::RepeatedPtrField<Frameworks::Framework>& listed,
                                const std::string& id) {
  for (const auto& each : listed) {
    if (each.framework_info().id().value() == id) return &each.framework_info();
  }
  return nullptr;
}

/// "lists fw-1 and fw-2 of principal "q" under the name "esaas"".
std::string listed_under_our_name(const wire::FrameworkInfo& ours, const Frameworks& frameworks) {
  std::string ids;
  for (const auto& each : frameworks.frameworks()) {
    const wire::FrameworkInfo& info = each.framework_info();
    if (info.name() != ours.name()) continue;
    if (!ids.empty()) ids += " and ";
    ids += info.id().value();
    if (info.principal() != ours.principal()) ids += fmt::format(" of principal \"{}\"", info.principal());
  }
  return fmt::format("lists {} under the name \"{}\"", ids.empty() ? "none" : ids, ours.name());
}

}  // namespace

std::optional<std::string> live_framework_like(const wire::FrameworkInfo& ours, const Frameworks& frameworks) {
  for (const auto& each : frameworks.frameworks()) {
    const wire::FrameworkInfo& info = each.framework_info();
    if (info.name() != ours.name() || info.principal() != ours.principal()) continue;
    if (!each.allocated_resources().empty() || each.recovered()) return info.id().value();
  }
  return std::nullopt;
}

std::string why_not_beside(const std::string& framework_id, const wire::FrameworkInfo& ours) {
  return fmt::format(
      "framework {} of the same name \"{}\" and principal \"{}\" has live tasks, but this data directory has no "
      "framework, so nothing is started. Either take it over with framework_id = \"{}\" in [mesos] (reservations that "
      "are not in the log are then kept), or end it and its tasks with TEARDOWN on the master's operator API. This "
      "check is repeated",
      framework_id, ours.name(), ours.principal(), framework_id);
}

std::optional<std::string> why_not_taken_over(const wire::FrameworkInfo& ours, const Frameworks& frameworks) {
  const std::string& id = ours.id().value();
  std::string why;
  if (const wire::FrameworkInfo* info = find(frameworks.frameworks(), id)) {
    if (info->name() == ours.name() && info->principal() == ours.principal()) return std::nullopt;
    why = fmt::format("that framework has the name \"{}\" and principal \"{}\", and ours are \"{}\" and \"{}\"",
                      info->name(), info->principal(), ours.name(), ours.principal());
  } else if (find(frameworks.completed_frameworks(), id) != nullptr) {
    why = "that framework was torn down, or its failover timeout has expired";
  } else {
    why = "that framework is unknown to the master, or not visible to our principal";
  }
  return fmt::format(
      "framework_id = \"{}\" in [mesos] is not taken over: {}. The master {}. Nothing is written to the log: correct "
      "framework_id, or leave it out to register a new framework. This check is repeated",
      id, why, listed_under_our_name(ours, frameworks));
}

}  // namespace esaas::mesos
