#include "reconcilers/runtime/ha/shared_copy.h"

#include <utility>

#include "reconcilers/runtime/ha/steady_time.h"
#include "reconcilers/runtime/ha/topic_copy.h"
#include "reconcilers/runtime/logging/log.h"
#include "store/layout.h"
#include "store/os/durable_file.h"

namespace esaas::ha {
namespace {

constexpr int kRestsPerWrite = 20;
constexpr Duration kAfterFailedWrite = std::chrono::seconds{10};

}  // namespace

Result<std::vector<std::string>> SharedCopy::load() {
  const std::filesystem::path file = store::kept_shared_file(data_dir_);
  const auto bytes = store::read_whole(file);
  if (!bytes || !TopicCopy::is_marked(config_, store::topic_position_file(data_dir_))) return {};
  store::topic::Kept kept;
  if (!kept.ParseFromString(*bytes)) log::warning("kept_secrets_damaged", {{"file", file.string()}});
  if (kept.topic() != config_.topic) return {};
  std::size_t closed = 0;
  for (const store::topic::Secret& secret : kept.secrets()) closed += secrets_.recall(secret) ? 0U : 1U;
  if (closed > 0 && secrets_.size() == 0) {
    return fail(ErrorCode::kPermissionDenied,
                "the secrets in " + file.string() + " were sealed with another key than the one in ha.key_file",
                "ha.key_file");
  }
  if (closed > 0) log::warning("kept_secrets_damaged", {{"file", file.string()}});
  filling_ = kept.filling();
  return std::vector<std::string>(kept.controllers().begin(), kept.controllers().end());
}

void SharedCopy::adopt(std::uint64_t filling) {
  if (filling_ == filling) return;
  if (filling_) secrets_.forget_missing();
  filling_ = filling;
  saved_changes_.reset();
}

void SharedCopy::tend(const std::vector<std::string>& controllers) {
  if (steady_now() >= due_) save(controllers);
}

void SharedCopy::save(const std::vector<std::string>& controllers) {
  const std::uint64_t changes = secrets_.changes();
  if (!filling_ || (saved_changes_ == changes && saved_controllers_ == controllers)) return;
  const Time began = steady_now();
  store::topic::Kept kept;
  kept.set_topic(config_.topic);
  kept.set_filling(*filling_);
  for (store::topic::Secret& secret : secrets_.sealed()) *kept.add_secrets() = std::move(secret);
  for (const std::string& name : controllers) kept.add_controllers(name);
  const auto written = store::write_durably(store::kept_shared_file(data_dir_), kept.SerializeAsString());
  const Time now = steady_now();
  due_ = now + (written ? kRestsPerWrite * (now - began) : kAfterFailedWrite);
  if (!written) return log::warning("secrets_not_kept", {{"why", written.error().detail}});
  saved_changes_ = changes;
  saved_controllers_ = controllers;
}

}  // namespace esaas::ha
