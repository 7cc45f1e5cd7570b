#include "store/topic/shared_secrets.h"

#include <sodium.h>

#include <algorithm>
#include <limits>
#include <set>

namespace esaas::store::topic {
namespace {

Shared secret_message(const std::string& id, std::uint32_t version, std::uint64_t writer) {
  Shared message;
  message.mutable_secret()->set_id(id);
  message.mutable_secret()->set_version(version);
  message.mutable_secret()->set_writer(writer);
  return message;
}

}  // namespace

Result<void> SharedSecrets::take(const Secret& secret) {
  const bool is_erasure = secret.sealed().empty();
  if (!is_erasure && !unseal(key_, secret_record_key(secret.id(), secret.version()), secret.sealed())) {
    return fail(ErrorCode::kPermissionDenied, "the secrets in Kafka were sealed with another key");
  }
  const std::lock_guard lock(mutex_);
  const auto [found, is_first] = versions_.try_emplace({secret.id(), secret.version()});
  Version& version = found->second;
  if (is_first || is_erasure) version.sealed = secret.sealed();
  std::erase(version.writers, secret.writer());
  if (!is_erasure) version.writers.push_back(secret.writer());
  return {};
}

Shared SharedSecrets::message_of(const ListedSecret& secret) const {
  std::uint64_t writer = 0;
  randombytes_buf(&writer, sizeof writer);
  Shared message = secret_message(secret.id, secret.version, writer);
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
