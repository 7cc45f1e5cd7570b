#pragma once
// Disposal: destroys Kafka clients on threads of their own. One that cannot reach its brokers takes seconds to end, and
// a failover must not wait for that. One thread.

#include <chrono>
#include <future>
#include <memory>
#include <thread>
#include <utility>
#include <vector>

#include "store/os/worker.h"

namespace esaas::ha {

class Disposal {
 public:
  /// librdkafka 2.0.2 never ends a reader whose topic was deleted under it. Such a one is left behind.
  ~Disposal() {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds{5};
    for (const auto& one : ending_) one.wait_until(deadline);
  }

  void take(std::shared_ptr<void> object) {
    std::erase_if(ending_,
                  [](const auto& one) { return one.wait_for(std::chrono::seconds{0}) == std::future_status::ready; });
    std::packaged_task<void()> destroy([object = std::move(object)]() mutable { object.reset(); });
    ending_.push_back(destroy.get_future());
    store::start_thread("kafka-close", [destroy = std::move(destroy)](const std::stop_token&) mutable {
      destroy();
    }).detach();
  }

 private:
  std::vector<std::future<void>> ending_;
};

}  // namespace esaas::ha
