#pragma once
// The steps that take a cluster to a definition. Pure.

#include <string>
#include <vector>

#include "core/commands/decide.h"
#include "core/definition/definition.pb.h"

namespace esaas::definition {

struct Step {
  std::string what;  ///< for a person: "data: count from 2 to 3"
  command::DefineCluster::Step command;
  /// Where the request is in the definition's listed form: its member `member`, or else all of it, is at `path`.
  std::string path;
  std::string member = {};
  /// Of a request that has only some items of the list `member`: their indices in the definition, or -1.
  std::vector<int> origins = {};
};

/// `cluster` is as it is to be (outcome.h); null: it is created. A list or section that `wanted` lacks is removed. A
/// version or size that it lacks stays, since no cluster is without one. Refuses what no operation changes.
Result<std::vector<Step>> steps_to(const state::Cluster* cluster, const model::Definition& wanted,
                                   const model::CompanionCatalogue* companions);

/// Renames the field of a refusal of these steps to the one that it has in the definition's listed form.
void name_in_definition(Error& error, const std::vector<Step>& steps);

}  // namespace esaas::definition
