#pragma once
// SharedSecrets: the secret store of controllers that share a log. Secrets stay out of the log's topic, which is never
// cleaned. They are sealed messages of the compacted topic, where a later message erases one (design law 12), and every
// controller holds them in memory. Thread-safe.
//
// Writes are not fenced: Kafka's cleaner removes the messages of aborted transactions, and a fence aborts. A deposed
// leader may therefore write the same version as its successor. The first in the topic counts, for every reader alike,
// and the other `put` fails.
//
// Kafka never drops a version: an erasure takes its place. One that this store has and the topic lacks was lost. It
// stays usable here, and `refill` writes it again.

#include <functional>
#include <map>
#include <mutex>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "reconcilers/runtime/ha/topic/topic.pb.h"
#include "store/secrets/sealing.h"
#include "store/secrets/secret_listing.h"
#include "store/secrets/secret_store.h"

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

  /// As `take`, for what `sealed` gave earlier: it is missing until the topic has shown it.
  Result<void> recall(const Secret& secret);
  /// The topic is read again from its beginning: all is missing until it has shown it.
  void doubt();
  /// How many values the topic has not shown, and the id of one.
  [[nodiscard]] std::size_t missing() const;
  [[nodiscard]] std::string one_missing() const;
  /// Messages that would give the topic the values that it lacks, and override nothing.
  [[nodiscard]] std::vector<Shared> missing_values() const;
  /// Writes every version that is missing.
  Result<void> refill();
  /// Takes the topic's word for all that is missing.
  void forget_missing();

  /// Every version, also the erased ones.
  [[nodiscard]] std::vector<Secret> sealed() const;
  /// Grows whenever `sealed` may have changed.
  [[nodiscard]] std::uint64_t changes() const;
  /// Versions that are not erased.
  [[nodiscard]] std::size_t size() const;
  /// Whether there is a version of this id, erased or not.
  [[nodiscard]] bool knows(std::string_view id) const;

 private:
  struct Version {
    std::string sealed;                  // empty: erased
    std::vector<std::uint64_t> writers;  // whose messages still hold a value
    bool is_in_topic = false;
    std::string rival;  // the value that the topic has instead
  };

  [[nodiscard]] Result<void> check_key(const Secret& secret) const;
  /// The only way to change a version's value or place: it keeps the counts.
  void set(Version& version, std::string sealed, bool is_in_topic);
  [[nodiscard]] Shared message_of(const ListedSecret& secret) const;

  const SealingKey key_;
  const Publish publish_;
  std::mutex writing_;          // held across a publish
  std::weak_ptr<void> holder_;  // under writing_
  mutable std::mutex mutex_;
  std::map<std::pair<std::string, std::uint32_t>, Version> versions_;
  std::size_t size_ = 0;
  std::size_t missing_ = 0;
  std::uint64_t changes_ = 0;
};

}  // namespace esaas::store::topic
