#pragma once
// Settings that a later version of Elasticsearch does not know. It keeps one as `archived.NAME`, without effect, and
// from 6.x on refuses to change any other setting beside it. Tried on 5.6.16, 6.8.23 and 7.17.28:
//
//   a full restart, or that of a single node   archives settings of the cluster and of indices
//   a rolling upgrade                          archives settings of the cluster with the first change that a new master
//                                              makes; settings of indices stay as they are, and then neither they nor
//                                              any other setting of the index can be changed until it was closed
//
// So settings with a known end are removed while the version that knows them still runs, and whatever is archived all
// the same is removed as soon as it is seen. What had an effect under another name gets that name.

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// The controller's own request that removes archived settings of the cluster.
inline constexpr std::string_view kRemoveArchived = "policy_remove_archived_settings";

/// Before the version changes: true once no setting is left that the operation's version is known to lack, as far as
/// Elasticsearch lets them be removed.
bool remove_old_settings(const View& view, Draft& draft, const state::Operation& operation);

/// At any time.
void remove_archived_settings(const View& view, Draft& draft);

}  // namespace esaas::reconcile
