#include "api/serve/task_user.h"

#include "core/events/event.pb.h"
#include "store/layout.h"
#include "store/log/record_codec.h"
#include "store/log/stored_records.h"

namespace esaas::api {
namespace {

/// The newest event with this payload; an empty one when there is none.
event::Event newest(const store::StoredRecords& records, event::Event::PayloadCase payload) {
  event::Event event;
  for (std::uint64_t seq = records.last_seq(); seq > 0; --seq) {
    const auto record = records.find(seq);
    if (!record || !*record || !store::decode_record(**record, seq, event)) break;
    if (event.payload_case() == payload) return event;
  }
  return {};
}

}  // namespace

Result<void> check_task_user(const config::Config& config, const state::Fleet& head) {
  const std::string& wanted = config.mesos.task_user;
  if (head.framework_id().empty() || !head.has_task_user() || head.task_user() == wanted) return {};
  return fail(ErrorCode::kInvalidArgument,
              "mesos.task_user is \"" + wanted + "\", but the tasks and volumes of the log in " +
                  config.data_dir.string() + " belong to user \"" + head.task_user() +
                  "\", which Mesos cannot change: restore the setting, or start over with another data_dir",
              "mesos.task_user");
}

Result<void> check_task_user(const config::Config& config) {
  const auto records = store::open_stored_records(store::log_directory(config.data_dir));
  if (!records) return {};
  const event::ControllerStarted started = newest(**records, event::Event::kControllerStarted).controller_started();
  if (!started.has_task_user() || started.task_user() == config.mesos.task_user) return {};
  state::Fleet head;
  head.set_task_user(started.task_user());
  head.set_framework_id(newest(**records, event::Event::kFrameworkRegistered).framework_registered().framework_id());
  return check_task_user(config, head);
}

}  // namespace esaas::api
