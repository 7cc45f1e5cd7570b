#pragma once
// What Marathon's API returns, as plain apps. Errors name fields and never their values, which may be secret. Pure.

#include <boost/json/value.hpp>

#include <map>
#include <string>
#include <vector>

#include "core/base/result.h"

namespace esaas::marathon {

using Texts = std::map<std::string, std::string>;

/// A local persistent volume.
struct Volume {
  double size_mib = 0;
  std::string type;  ///< its profile, "path" or "mount"; empty: the root disk
};

/// With Marathon's defaults.
struct App {
  std::string id;  ///< absolute
  double instances = 1;
  double cpus = 1;
  double mem_mib = 128;
  double disk_mib = 0;
  std::string command;  ///< `cmd`, or `args` quoted as for a shell
  std::string image;
  std::vector<std::string> files;  ///< of `uris` and `fetch`: names only, since a URL can hold credentials
  Texts env;                       ///< a reference to a secret is empty
  Texts labels;
  std::vector<std::vector<std::string>> constraints;
  std::vector<Volume> volumes;
  std::vector<std::string> other_fields;  ///< paths of all else that is set, apart from Marathon's status
};

struct Export {
  std::vector<App> apps;  ///< sorted by id
  std::vector<std::string> pods;
};

/// Takes the answers of /v2/groups, /v2/apps and /v2/apps/ID, one app, or an array of these.
Result<Export> read_export(const boost::json::value& value);

/// "/a/b/c" is "c" in "/a/b". The root is empty.
inline std::string parent_of(const std::string& id) { return id.substr(0, id.rfind('/')); }
inline std::string leaf_of(const std::string& id) { return id.substr(id.rfind('/') + 1); }

}  // namespace esaas::marathon
