#include "api/routes/clusters/restore_outlook.h"

#include "api/routes/clusters/look.h"

namespace esaas::api {

boost::asio::awaitable<std::optional<reconcile::RestoreOutlook>> look_at_restore(const Call& call, std::string cluster,
                                                                                 const model::RestoreSnapshot& wanted) {
  reconcile::Questions questions;
  questions.snapshots.emplace_back(wanted.repository(), wanted.snapshot());
  const auto seen = co_await look_at(call, std::move(cluster), std::move(questions));
  if (!seen || seen->asked.snapshots.empty()) co_return std::nullopt;
  co_return reconcile::outlook_of(wanted, *seen);
}

}  // namespace esaas::api
