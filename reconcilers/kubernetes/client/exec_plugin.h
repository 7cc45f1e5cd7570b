#pragma once
// A kubeconfig's exec plugin: a program that prints credentials, as those of the clouds do. Blocks for up to 30 s.

#include <string>
#include <vector>

#include "reconcilers/kubernetes/client/kubeconfig.h"

namespace esaas::kubernetes {

struct ExecPlugin {
  std::string api_version;
  std::vector<std::string> words = {};
  std::vector<std::string> environment = {};  ///< NAME=VALUE, besides the controller's
  std::string server = {};                    ///< empty: it is not told of the cluster
};

/// Puts its token or certificate into `access`. What it writes to stderr goes to the controller's.
Result<void> run_plugin(const ExecPlugin& plugin, Access& access);

}  // namespace esaas::kubernetes
