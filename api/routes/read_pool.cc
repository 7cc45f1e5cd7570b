#include "api/routes/read_pool.h"

#include <utility>

namespace esaas::api {

void ReadPool::Lane::post(const loop::ShareHolder& holder, std::function<void()> read) {
  if (holder.is_privileged) return threads.post(std::move(read));
  const std::lock_guard lock(mutex);
  auto& own = by_tenant[holder.tenant];
  own.push_back(std::move(read));
  if (own.size() == 1) post_next(holder.tenant);
}

/// Under the lock.
void ReadPool::Lane::post_next(const std::string& tenant) {
  threads.post([this, tenant, read = std::move(by_tenant[tenant].front())] {
    read();
    const std::lock_guard lock(mutex);
    auto& own = by_tenant[tenant];
    own.pop_front();
    if (!own.empty()) return post_next(tenant);
    by_tenant.erase(tenant);
  });
}

}  // namespace esaas::api
