#pragma once
// A scene whose node is ready to be stopped for a restart.

#include "reconcilers/plan/facts/allocation_setting.h"
#include "tests/reconcilers/scene.h"

namespace esaas::test {

/// The restart began `ago`; allocation is held, and the node is flushed.
inline void prepare_restart(Scene& scene, std::string_view node, Duration ago = {}) {
  state::Restart& restart = *scene.node(node).mutable_restart();
  restart.set_seq(900);
  restart.set_since_at_us(to_us(scene.now - ago));
  restart.set_prepared(true);
  const std::string hold(reconcile::kPrimariesOnly);
  scene.cluster.set_allocation_intended(hold);
  scene.cluster.set_allocation_applied(hold);
  scene.observation.allocation_enable = hold;
}

}  // namespace esaas::test
