#pragma once
// CopyWork: what one job of a follower does with the copier, by its stage. It blocks for as long as its sides and
// `permit` do, and has neither a thread nor a socket of its own, so the simulation runs it too. What it refers to
// outlives it.

#include <functional>
#include <vector>

#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/loop/ports.h"
#include "reconcilers/runtime/copy/copier.h"
#include "reconcilers/runtime/copy/guard.h"

namespace esaas::loop {

struct CopyWork {
  copy::Copier& copier;
  const CopyJob& job;
  copy::Side source;
  copy::Side follower;
  std::function<Result<gate::Permit>(const IndexDrop&)> permit;
  std::vector<es::SettingRequest> users = {};  ///< for the follower, before a pass
  std::size_t shards_at_once = 1;
  copy::OwnSockets own_sockets = {};  ///< to the follower

  [[nodiscard]] Result<reconcile::CopyResult> run() const;

 private:
  [[nodiscard]] Result<reconcile::CopyResult> pass() const;
  [[nodiscard]] Result<reconcile::CopyResult> prepare_switch() const;
  [[nodiscard]] Result<reconcile::CopyResult> last_pass_of_url() const;
  [[nodiscard]] Result<reconcile::CopyResult> compare(int rounds) const;
};

}  // namespace esaas::loop
