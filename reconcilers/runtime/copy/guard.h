#pragma once
// Guard: keeps a former source blocked while clients use its nodes directly, since the copier cannot write past a block
// and no engine without security can tell it from them. Blocking and thread-compatible. A new Guard starts its watch
// anew.

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "reconcilers/plan/copying.h"
#include "reconcilers/runtime/copy/copier.h"

namespace esaas::copy {

/// As own_sockets_to, for the nodes of the former source.
using OwnSockets = std::function<std::set<std::uint64_t>()>;

/// Judges looks at the nodes, about a second apart. A client shows by a connection that is not the controller's, or
/// between two looks by a request to write. Where the engine counts no requests, a new connection stands for one.
class ClientWatch {
 public:
  /// Updates what is known of the clients. Returns whether there are none.
  Result<bool> look(const Side& side, const OwnSockets& own_sockets, const reconcile::GuardOrder& order, Time now);
  [[nodiscard]] const reconcile::DirectClients& clients() const { return clients_; }

 private:
  struct Look {
    Time at;
    std::int64_t opened = 0;
    std::int64_t writes = 0;
    std::set<std::uint64_t> sockets = {};
    std::int64_t own_uncounted = 0;  ///< connections of the controller that were too new for `opened`
  };
  std::optional<Look> last_;
  Time quiet_at_ = {};
  reconcile::DirectClients clients_;
};

class Guard {
 public:
  /// One look. It blocks the indices of `blocked` if it sees clients, and lifts their blocks once it sees none. Without
  /// `own_sockets` it cannot look, and lifts them at once.
  Result<reconcile::CopyResult> run(const Side& former, const std::vector<std::string>& blocked,
                                    const OwnSockets& own_sockets, const reconcile::GuardOrder& order, Time now);

 private:
  ClientWatch watch_;
};

/// Its indices that have no write block, sorted.
Result<std::vector<std::string>> writable_indices(const Side& side);

}  // namespace esaas::copy
