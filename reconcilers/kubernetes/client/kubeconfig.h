#pragma once
// The API server and the credentials of one context of a kubeconfig file, or of the controller's own Pod. Reading
// blocks on the disk, and on an exec plugin. Thread-safe.

#include <optional>
#include <string>

#include "core/base/result.h"
#include "core/base/time.h"
#include "reconcilers/kubernetes/config.h"

namespace esaas::kubernetes {

struct Access {
  HostPort server;
  std::string path_prefix = {};  ///< of a server behind a gateway, without a slash at its end
  bool is_tls = true;
  bool verifies = true;
  std::string authorities = {};  ///< PEM; empty: the system's
  std::string certificate = {};  ///< PEM
  std::string key = {};
  std::string token = {};
  bool is_from_plugin = false;
  std::optional<Time> expires_at = {};  ///< by what the plugin has said
};

/// kInvalidArgument names the file and what is wrong in it, and never a secret. Without `runs_plugin` it only checks.
Result<Access> read_access(const AccessSource& source, bool runs_plugin = true);

}  // namespace esaas::kubernetes
