#pragma once
// What all our manifests share. Pure.

#include <boost/json/object.hpp>
#include <string>

#include "core/state/state.pb.h"
#include "reconcilers/kubernetes/config.h"
#include "reconcilers/kubernetes/objects/names.h"
#include "reconcilers/kubernetes/objects/objects.h"

namespace esaas::kubernetes {

/// Whose an object is. Borrowed.
struct Owner {
  const Options& options;
  const std::string& installation;
  const state::Cluster& cluster;

  [[nodiscard]] std::string space() const;
};

/// An object in the tenant's namespace, without a spec. `place` empty: it is the tenant's, and not the cluster's.
boost::json::object manifest_of(const Owner& owner, Kind kind, const std::string& name, const std::string& place = {});

/// It is deleted with that object.
void set_owner(boost::json::object& manifest, Kind kind, const Meta& owner);

boost::json::object& labels_in(boost::json::object& manifest);
boost::json::object& annotations_in(boost::json::object& manifest);

std::string cpu_text(std::uint64_t milli);
std::string mib_text(std::uint64_t mib);

}  // namespace esaas::kubernetes
