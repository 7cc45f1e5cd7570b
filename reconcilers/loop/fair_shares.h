#pragma once
// FairShares: divides something scarce among tenants and their tokens, without fixed quotas. A caller gets more only
// while what its tenant holds, with its own part counted once more, is less than twice what is free. So one token gets
// half of it at most, and one tenant two thirds; whoever holds little finds room, however many others there are. The
// last sixteenth is for privileged callers. Thread-safe.

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>

namespace esaas::loop {

struct ShareHolder {
  std::string tenant;  ///< empty for callers of all tenants, who count as one more
  std::string member;  ///< the token or person
  bool is_privileged = true;
};

class FairShares {
 public:
  /// What was taken goes back with the last copy. It may outlive the shares.
  using Lease = std::shared_ptr<const void>;

  explicit FairShares(std::size_t total) : book_(std::make_shared<Book>(total)) {}

  /// Null when it is refused.
  [[nodiscard]] Lease take(const ShareHolder& holder, std::size_t amount = 1);
  [[nodiscard]] std::size_t held() const;

 private:
  struct Book {
    explicit Book(std::size_t total_in) : total(total_in) {}

    const std::size_t total;
    std::mutex mutex;
    std::size_t held = 0;
    std::map<std::string, std::size_t, std::less<>> by_tenant;
    std::map<std::string, std::size_t, std::less<>> by_member;
  };
  struct Taken;

  std::shared_ptr<Book> book_;
};

}  // namespace esaas::loop
