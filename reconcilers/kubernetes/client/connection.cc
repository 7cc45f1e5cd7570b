#include "reconcilers/kubernetes/client/connection.h"

#include <utility>

#include "core/base/text.h"
#include "reconcilers/kubernetes/platform/pod_platform.h"

namespace esaas::kubernetes {

loop::MakePlatform Connection::platform() {
  return [this](const loop::PlatformContext& context) {
    auto made = std::make_unique<PodPlatform>(context, options_, transport_);
    platform_ = made.get();
    return made;
  };
}

void Connection::read_log(const loop::TaskOnAgent& task, std::function<void(Result<loop::TaskLog>)> answer) {
  const Pod* pod = platform_->pod_of(task.task_id);
  if (pod == nullptr) return answer(fail(ErrorCode::kNotFound, "the Pod of that task is gone, and its log with it"));
  const std::string target =
      path_of(Kind::kPod, pod->meta.space, pod->meta.name) + "/log?container=main&tailLines=1000&limitBytes=4194304";
  Link::Answer take = [answer = std::move(answer)](const Reply& reply, Time) {
    // The server's words may name its address, which is not a tenant's business.
    if (!reply.is_ok()) return answer(fail(ErrorCode::kUnavailable, "Kubernetes did not give the Pod's log"));
    answer(loop::TaskLog{.out = to_valid_utf8(reply.body), .err = {}});
  };
  if (!pod->restarts_itself || !pod->has_ended()) return transport_.send({.target = target}, std::move(take));
  // The container that crashed is the previous one, unless the kubelet has not started the next yet.
  transport_.send({.target = target + "&previous=true"}, [this, target, take](const Reply& reply, Time now) {
    reply.is_ok() ? take(reply, now) : transport_.send({.target = target}, take);
  });
}

void Connection::refresh_survey(std::function<void()> done) { platform_->survey(std::move(done)); }

loop::PlatformState Connection::state() const {
  return {.name = options_.name,
          .connected = platform_->status().connected,
          .problem = platform_->problem(),
          .refusals = platform_->findings()};
}

}  // namespace esaas::kubernetes
