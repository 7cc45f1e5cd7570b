#pragma once
// One app as a part of a proposal. Only for this folder. Pure.

#include "api/marathon/program.h"
#include "api/marathon/proposal.h"

namespace esaas::marathon {

struct Mapping {
  Program program;
  Proposal& proposal;

  void maps(const std::string& what, const std::string& to) const;
  void drops(const std::string& what, const std::string& why) const;

  /// Count, resources and constraints, under a name that is still free.
  [[nodiscard]] model::NodeGroup group(const std::string& name, std::uint32_t count_max) const;
  /// Takes the labels, and lists everything that was not taken.
  void finish() const;
};

/// `has_masters`: another app of the cluster is named as its masters.
void map_nodes(const Mapping& mapping, bool has_masters, const Choices& choices);
void map_companion(Mapping mapping);

/// "3 x (0.5 CPU, 2048 MiB, 1024 MiB disk)".
std::string size_text(const model::NodeGroup& group);
/// A refusal of validation without the field that it begins with.
std::string reason_of(const Error& error);

}  // namespace esaas::marathon
