#include "api/routes/clusters/look.h"

#include <functional>
#include <utility>

namespace esaas::api {

boost::asio::awaitable<Result<reconcile::Observation>> look_at(const Call& call, std::string cluster,
                                                               reconcile::Questions questions,
                                                               std::optional<std::chrono::milliseconds> timeout) {
  using Seen = Result<reconcile::Observation>;
  std::function<void(std::function<void(Seen)>)> start = [&front = call.foundation.front, &cluster,
                                                          &questions](std::function<void(Seen)> answer) {
    front.observe(std::move(cluster), std::move(questions), std::move(answer));
  };
  co_return co_await ask_in_share(call.exchange, call.foundation.shares->observations, std::move(start),
                                  "the request timed out", timeout.value_or(engine_timeout(call.exchange->limits)));
}

}  // namespace esaas::api
