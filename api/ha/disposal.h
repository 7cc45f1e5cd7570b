#pragma once
// Disposal: destroys Kafka clients on threads of their own. One that cannot reach its brokers takes seconds to end, and
// a failover must not wait for that. One thread; the destructor waits for all.

#include <chrono>
#include <future>
#include <memory>
#include <utility>
#include <vector>

namespace esaas::api::ha {

class Disposal {
 public:
  void take(std::shared_ptr<void> object) {
    std::erase_if(ending_,
                  [](const auto& one) { return one.wait_for(std::chrono::seconds{0}) == std::future_status::ready; });
    ending_.push_back(std::async(std::launch::async, [object = std::move(object)]() mutable { object.reset(); }));
  }

 private:
  std::vector<std::future<void>> ending_;
};

}  // namespace esaas::api::ha
