#pragma once
// What the parts of `steps_to` share. Pure; lives within one call.

#include <string>
#include <utility>
#include <vector>

#include "core/definition/steps.h"

namespace esaas::definition {

struct Comparison {
  const state::Cluster& cluster;
  const model::Definition& now;
  const model::Definition& wanted;
  const model::CompanionCatalogue* companions;
  std::vector<Step> steps = {};

  /// The request of a new step, to be filled in.
  model::Request& add(std::string what, std::string path, std::string member = {}, std::vector<int> origins = {}) {
    steps.push_back(
        {std::move(what), command::SubmitOperation(), std::move(path), std::move(member), std::move(origins)});
    return std::get<command::SubmitOperation>(steps.back().command).request;
  }
};

/// "count from 2 to 3; preemptible from false to true". Empty: the two messages, of one type, are equal.
std::string differences(const google::protobuf::Message& now, const google::protobuf::Message& wanted);
std::string item_path(std::string_view list, int index);
std::unexpected<Error> unchangeable(std::string field, std::string what);

/// Version, platform, groups, plugins, policies and labels.
Result<void> compare_spec(Comparison& comparison);
/// Proxies, Kibana, content, lifecycle rules and companions.
Result<void> compare_sections(Comparison& comparison);
void compare_users(Comparison& comparison);
/// Autoscaling and windows, which no operation sets.
Result<void> compare_schedules(Comparison& comparison);

}  // namespace esaas::definition
