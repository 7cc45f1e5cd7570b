#pragma once
// SharedSecrets: the secret store of controllers that share a log. Secrets stay out of the log's topic, which is never
// cleaned. They are sealed messages of the compacted topic, where a later message erases one (design law 12), and every
// controller holds them in memory. Thread-safe.
//
// Writes are not fenced: Kafka's cleaner removes the messages of aborted transactions, and a fence aborts. A deposed
// leader may therefore write the same version as its successor. The first in the topic counts, for every reader alike,
// and the other `put` fails.

#include <functional>
#include <map>
#include <mutex>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "store/secrets/sealing.h"
#include "store/secrets/secret_listing.h"
#include "store/secrets/secret_store.h"
#include "store/topic/topic.pb.h"

namespace esaas::store::topic {

class SharedSecrets final : public SecretStore {
 public:
  /// Writes to the topic, and returns when `take` has been given the messages. It must refuse unless the lease holds at
  /// the call: what is erased was chosen before, so it cannot be a successor's.
  using Publish = std::function<Result<void>(std::span<const Shared>)>;

  SharedSecrets(const SealingKey& key, Publish publish) : key_(key), publish_(std::move(publish)) {}

  /// Each message of the topic, in order. kPermissionDenied: it was sealed with another key.
  Result<void> take(const Secret& secret);

  Result<std::uint32_t> put(std::string_view id, std::string_view value) override;
  [[nodiscard]] Result<std::string> get(std::string_view id, std::uint32_t version) const override;
  /// The topic's files keep an erased secret until Kafka compacts them.
  Result<std::size_t> erase_unless(const std::function<bool(std::string_view, std::uint32_t)>& is_needed) override;
  [[nodiscard]] std::shared_ptr<void> hold_erasures() override;
  [[nodiscard]] Result<void> copy_to(const std::filesystem::path& directory) const override;

  /// As list_secret_store.
  [[nodiscard]] std::vector<ListedSecret> list() const;
  /// Makes the topic hold exactly these values. kConflict: it has another value for one of them.
  Result<void> replace_with(std::span<const ListedSecret> secrets);

 private:
  struct Version {
    std::string sealed;                  // empty: erased
    std::vector<std::uint64_t> writers;  // whose messages still hold a value
  };

  [[nodiscard]] Shared message_of(const ListedSecret& secret) const;

  const SealingKey key_;
  const Publish publish_;
  std::mutex writing_;          // held across a publish
  std::weak_ptr<void> holder_;  // under writing_
  mutable std::mutex mutex_;
  std::map<std::pair<std::string, std::uint32_t>, Version> versions_;
};

}  // namespace esaas::store::topic
