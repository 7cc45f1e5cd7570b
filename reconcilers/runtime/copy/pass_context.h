#pragma once
// What a Copier remembers between passes, and what the parts of one pass share.

#include <algorithm>
#include <atomic>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "reconcilers/runtime/copy/definitions.h"
#include "reconcilers/runtime/copy/leftovers.h"
#include "reconcilers/runtime/copy/parity.h"
#include "reconcilers/runtime/copy/progress.h"
#include "reconcilers/runtime/copy/templates.h"

namespace esaas::copy {

struct Followed {
  Index source;  ///< the two definitions when they were last made equal
  Index target;
  std::int64_t target_operations = 0;  ///< those that the copier knows of; any more are a client's
  Progress progress;
  Notes notes;
  std::int64_t page_max = kPageMax;

  /// An answer that did not come may have been too large. Pages grow back slowly, in case it was.
  void shrink_pages(std::int64_t page) { page_max = std::max<std::int64_t>(1, page / 8); }
};

struct Knowledge {
  std::string versions;
  Inventory source;
  Inventory target;
  std::string defined_state;  ///< the source's cluster state whose templates and marker have been read
  CopiedTemplates templates;
  bool checks_templates = false;  ///< the next pass looks whether the target still has them
  std::set<std::string> blocked_for_switch;
  std::string receipts_uuid;
  std::string receipts_type;
  std::map<std::string, Followed> indices;  ///< by the source's name
  Pairs pairs;
  std::string paired_states;   ///< the two cluster states that `pairs` is of
  std::string released_state;  ///< the target's cluster state after release_templates
  Notes stream_notes;
  std::map<std::string, Time> copied_at;  ///< when the newest pass began that copied the index
  std::optional<Time> written_down;       ///< the newest Terms::began_at in the target
  std::optional<Time> users_checked;      ///< at that Terms::began_at
  Notes user_obstacles;
  Probed probed;
};

struct PassContext {
  const Side& from;
  const Side& to;
  const Terms& terms;
  std::atomic<bool>& unanswered;
  Knowledge& known;
  Pass& pass;
  Notes& notes;

  [[nodiscard]] Place receipts() const { return {to, kReceipts, known.receipts_type}; }
  [[nodiscard]] Definitions definitions(Notes& into) const {
    return {to, {from.version, to.version, into, terms.tiers}};
  }
  [[nodiscard]] Leftovers leftovers() const { return {from, receipts(), terms, pass, notes}; }

  /// The name of its copy. Empty for a backing index that has none yet.
  [[nodiscard]] std::string copy_name(const std::string& name, bool is_backing) const {
    const auto pair = known.pairs.find(name);
    return pair != known.pairs.end() ? pair->second : is_backing ? "" : name;
  }
};

}  // namespace esaas::copy
