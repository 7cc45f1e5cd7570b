#include "reconcilers/runtime/ha/topic/shared_secrets.h"

#include <sodium.h>

#include <algorithm>
#include <limits>
#include <set>

namespace esaas::store::topic {
namespace {

std::uint64_t new_writer() {
  std::uint64_t writer = 0;
  randombytes_buf(&writer, sizeof writer);
  return writer;
}

Shared secret_message(const std::string& id, std::uint32_t version, std::uint64_t writer) {
  Shared message;
  message.mutable_secret()->set_id(id);
  message.mutable_secret()->set_version(version);
  message.mutable_secret()->set_writer(writer);
  return message;
}

}  // namespace

Result<void> SharedSecrets::check_key(const Secret& secret) const {
  if (secret.sealed().empty() || unseal(key_, secret_record_key(secret.id(), secret.version()), secret.sealed()))
    return {};
  return fail(ErrorCode::kPermissionDenied, "the secrets in Kafka were sealed with another key");
}

void SharedSecrets::set(Version& version, std::string sealed, bool is_in_topic) {
  if (!version.sealed.empty()) {
    --size_;
    if (!version.is_in_topic) --missing_;
  }
  if (!sealed.empty()) {
    ++size_;
    if (!is_in_topic) ++missing_;
  }
  if (sealed != version.sealed) ++changes_;
  version.sealed = std::move(sealed);
  version.is_in_topic = is_in_topic;
  version.rival.clear();
}

Result<void> SharedSecrets::take(const Secret& secret) {
  ESAAS_CHECK(check_key(secret));
  const bool is_erasure = secret.sealed().empty();
  const std::lock_guard lock(mutex_);
  Version& version = versions_[{secret.id(), secret.version()}];
  const bool is_first = !version.is_in_topic && version.rival.empty();
  if (is_erasure || secret.overrides() || (is_first && (version.sealed.empty() || version.sealed == secret.sealed()))) {
    set(version, secret.sealed(), true);
  } else if (is_first) {
    version.rival = secret.sealed();
  }
  std::erase(version.writers, secret.writer());
  if (!is_erasure) version.writers.push_back(secret.writer());
  return {};
}

Result<void> SharedSecrets::recall(const Secret& secret) {
  ESAAS_CHECK(check_key(secret));
  const std::lock_guard lock(mutex_);
  const auto [found, is_new] = versions_.try_emplace({secret.id(), secret.version()});
  if (is_new) set(found->second, secret.sealed(), false);
  return {};
}

void SharedSecrets::doubt() {
  const std::lock_guard lock(mutex_);
  for (auto& [name, version] : versions_) set(version, version.sealed, false);
}

std::size_t SharedSecrets::missing() const {
  const std::lock_guard lock(mutex_);
  return missing_;
}

std::string SharedSecrets::one_missing() const {
  const std::lock_guard lock(mutex_);
  for (const auto& [name, version] : versions_) {
    if (!version.is_in_topic && !version.sealed.empty()) return name.first;
  }
  return {};
}

std::vector<Shared> SharedSecrets::missing_values() const {
  const std::lock_guard lock(mutex_);
  std::vector<Shared> messages;
  for (const auto& [name, version] : versions_) {
    if (version.is_in_topic || version.sealed.empty() || !version.rival.empty()) continue;
    messages.emplace_back(secret_message(name.first, name.second, new_writer()))
        .mutable_secret()
        ->set_sealed(version.sealed);
  }
  return messages;
}

Result<void> SharedSecrets::refill() {
  const std::lock_guard writing(writing_);
  std::vector<Shared> messages;
  {
    const std::lock_guard lock(mutex_);
    for (const auto& [name, version] : versions_) {
      if (version.is_in_topic) continue;
      Secret& secret = *messages.emplace_back(secret_message(name.first, name.second, new_writer())).mutable_secret();
      secret.set_sealed(version.sealed);
      secret.set_overrides(true);
    }
  }
  return messages.empty() ? Result<void>() : publish_(messages);
}

void SharedSecrets::forget_missing() {
  const std::lock_guard lock(mutex_);
  for (auto& [name, version] : versions_) {
    if (!version.is_in_topic) set(version, version.rival, !version.rival.empty());
  }
  std::erase_if(versions_, [](const auto& entry) { return !entry.second.is_in_topic; });
}

std::vector<Secret> SharedSecrets::sealed() const {
  const std::lock_guard lock(mutex_);
  std::vector<Secret> all;
  all.reserve(versions_.size());
  for (const auto& [name, version] : versions_) {
    all.emplace_back(secret_message(name.first, name.second, 0).secret()).set_sealed(version.sealed);
  }
  return all;
}

std::uint64_t SharedSecrets::changes() const {
  const std::lock_guard lock(mutex_);
  return changes_;
}

std::size_t SharedSecrets::size() const {
  const std::lock_guard lock(mutex_);
  return size_;
}

bool SharedSecrets::knows(std::string_view id) const {
  const std::lock_guard lock(mutex_);
  const auto first = versions_.lower_bound({std::string(id), 0});
  return first != versions_.end() && first->first.first == id;
}

Shared SharedSecrets::message_of(const ListedSecret& secret) const {
  Shared message = secret_message(secret.id, secret.version, new_writer());
  if (secret.value) {
    message.mutable_secret()->set_sealed(seal(key_, secret_record_key(secret.id, secret.version), *secret.value));
  }
  return message;
}

Result<std::uint32_t> SharedSecrets::put(std::string_view id, std::string_view value) {
  const std::lock_guard writing(writing_);
  ListedSecret secret{.id = std::string(id), .version = 1, .value = std::string(value)};
  {
    const std::lock_guard lock(mutex_);
    auto newest = versions_.upper_bound({secret.id, std::numeric_limits<std::uint32_t>::max()});
    if (newest != versions_.begin() && (--newest)->first.first == id) secret.version = newest->first.second + 1;
  }
  const Shared message = message_of(secret);
  ESAAS_CHECK(publish_({&message, 1}));
  if (const auto counted = get(id, secret.version); counted && *counted == value) return secret.version;
  return fail(ErrorCode::kUnavailable, "another controller has stored secret " + secret.id + " meanwhile: try again");
}

Result<std::string> SharedSecrets::get(std::string_view id, std::uint32_t version) const {
  const std::lock_guard lock(mutex_);
  if (const auto found = versions_.find({std::string(id), version}); found != versions_.end()) {
    if (auto value = unseal(key_, secret_record_key(id, version), found->second.sealed)) return std::move(*value);
  }
  return fail(ErrorCode::kNotFound, "there is no secret " + std::string(id) + " of version " + std::to_string(version));
}

Result<std::size_t> SharedSecrets::erase_unless(const std::function<bool(std::string_view, std::uint32_t)>& is_needed) {
  const std::lock_guard writing(writing_);
  if (!holder_.expired()) return 0U;
  std::vector<Shared> erasures;
  std::size_t erased = 0;
  {
    const std::lock_guard lock(mutex_);
    for (const auto& [name, version] : versions_) {
      const bool is_live = !version.sealed.empty();
      if (is_live && is_needed(name.first, name.second)) continue;
      if (is_live) ++erased;
      for (const std::uint64_t writer : version.writers)
        erasures.push_back(secret_message(name.first, name.second, writer));
    }
  }
  if (!erasures.empty()) ESAAS_CHECK(publish_(erasures));
  return erased;
}

std::shared_ptr<void> SharedSecrets::hold_erasures() {
  const std::lock_guard writing(writing_);
  auto holder = holder_.lock();
  if (holder == nullptr) holder_ = holder = std::make_shared<char>();
  return holder;
}

Result<void> SharedSecrets::copy_to(const std::filesystem::path& directory) const {
  return write_secret_store(directory, list());
}

std::vector<ListedSecret> SharedSecrets::list() const {
  const std::lock_guard lock(mutex_);
  std::vector<ListedSecret> listed;
  for (const auto& [name, version] : versions_) {
    if (!listed.empty() && listed.back().id == name.first && !listed.back().value) listed.pop_back();
    listed.push_back(
        {name.first, name.second, unseal(key_, secret_record_key(name.first, name.second), version.sealed)});
  }
  return listed;
}

Result<void> SharedSecrets::replace_with(std::span<const ListedSecret> secrets) {
  std::set<std::pair<std::string, std::uint32_t>> wanted;
  std::vector<Shared> missing;
  {
    const std::lock_guard lock(mutex_);
    for (const ListedSecret& secret : secrets) {
      if (secret.value) wanted.emplace(secret.id, secret.version);
      if (!versions_.contains({secret.id, secret.version})) missing.push_back(message_of(secret));
    }
  }
  if (!missing.empty()) ESAAS_CHECK(publish_(missing));
  for (const ListedSecret& secret : secrets) {
    if (!secret.value) continue;
    if (const auto held = get(secret.id, secret.version); held && *held == *secret.value) continue;
    return fail(ErrorCode::kConflict, "Kafka has another value for secret " + secret.id + ": use a new topic");
  }
  ESAAS_CHECK(erase_unless(
      [&](std::string_view id, std::uint32_t version) { return wanted.contains({std::string(id), version}); }));
  return {};
}

}  // namespace esaas::store::topic
