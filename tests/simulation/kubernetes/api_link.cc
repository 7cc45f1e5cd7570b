#include "tests/simulation/kubernetes/api_link.h"

#include <algorithm>

#include "core/base/json_reading.h"

namespace esaas::simulation {

using kubernetes::Reply;
using std::chrono::milliseconds;
using std::chrono::seconds;

Duration ApiLink::delay() {
  const bool is_late = model_.is_rough && model_.prng.chance(1, 12);
  return model_.prng.between(milliseconds{1}, milliseconds{is_late ? 4000 : 20});
}

void ApiLink::send(kubernetes::Call call, Answer answer) {
  if (!host_.goes_out()) return;
  const bool is_eviction = call.target.ends_with("/eviction");
  const std::string path = is_eviction ? call.target.substr(0, call.target.rfind('/')) : call.target;
  const std::string task = text_at(model_.api.get(path), {"metadata", "annotations", kubernetes::kTaskAnnotation});
  if ((call.method == "DELETE" || is_eviction) && !task.empty()) model_.check_kill(task);
  if (is_eviction) ++model_.own_evictions;
  const auto take = scope_.bind(
      [this, answer = std::move(answer)](const Reply& reply) { host_.step([&] { answer(reply, clock_.now()); }); });
  clock_.after(delay(), [&clock = clock_, &model = model_, call = std::move(call), take, back = delay()] {
    const auto by_chance = [&] { return model.is_rough && model.prng.chance(1, 40); };
    Reply reply{.body = "connection refused"};
    if (model.is_api_up) reply = by_chance() ? Reply{.status = 429, .retry_after = seconds{1}} : model.api.serve(call);
    if (by_chance()) reply = by_chance() ? Reply{.status = 504} : Reply{.body = "connection reset"};
    clock.after(back, [take, reply] { take(reply); });
  });
}

void ApiLink::deliver(Stream& stream, std::function<void()> function) {
  stream.last_arrival = std::max(stream.last_arrival + Duration{1}, clock_.now() + delay());
  scope_.after(stream.last_arrival - clock_.now(), [this, function = std::move(function)] { host_.step(function); });
}

void ApiLink::pass_on(const std::shared_ptr<Stream>& stream, const std::string& piece) {
  deliver(*stream, [this, stream, piece] {
    if (stream->has_ended || stream->reader(piece, clock_.now())) return;
    stream->is_open = false;
    stream->has_ended = true;
    stream->ended({.status = 200}, clock_.now());
  });
}

void ApiLink::look_after(const std::shared_ptr<Stream>& stream) {
  if (!stream->is_open) return;
  const bool is_broken = stream->epoch != model_.epoch || !model_.is_api_up;
  if (!is_broken && clock_.now() < stream->ends_at) {
    scope_.after(seconds{5}, [this, stream] { look_after(stream); });
    return;
  }
  stream->is_open = false;
  deliver(*stream, [this, stream, is_broken] {
    if (!std::exchange(stream->has_ended, true))
      stream->ended(is_broken ? Reply{.body = "connection reset"} : Reply{.status = 200}, clock_.now());
  });
}

void ApiLink::watch(std::string target, Reader reader, Answer ended) {
  const auto stream =
      std::make_shared<Stream>(Stream{std::move(reader), std::move(ended), model_.epoch, clock_.now() + seconds{300}});
  if (model_.is_api_up) {
    pass_on(stream, "");
    model_.api.watch(target, [this, life = std::weak_ptr(life_), stream](const std::string& line) {
      if (life.expired() || !stream->is_open || stream->epoch != model_.epoch) return false;
      const std::size_t half = model_.prng.chance(1, 8) ? line.size() / 2 : 0;
      if (half != 0) pass_on(stream, line.substr(0, half));
      pass_on(stream, line.substr(half));
      return true;
    });
  }
  look_after(stream);
}

}  // namespace esaas::simulation
