#include "tests/simulation/copies/promises.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/state/following.h"
#include "core/state/kept.h"
#include "reconcilers/engines/copy/index_names.h"
#include "reconcilers/plan/settings.h"

namespace esaas::simulation {
namespace {

/// When a source fell silent is known only as exactly as its last answer is recent.
constexpr Duration kSilenceIsNoticedWithin = std::chrono::seconds{35};

/// A record of a lost write has the document as a string.
std::int64_t serial_of(const StoredDocument& document) {
  const std::string lost = text_at(document.source, {"source"});
  return number_at(lost.empty() ? document.source : copy::parse_json(lost).value(), {kSerialField});
}

std::map<std::string, std::int64_t> serials_of(const StoredIndex* index) {
  std::map<std::string, std::int64_t> serials;
  if (index == nullptr) return serials;
  for (const StoredShard& shard : index->shards) {
    for (const auto& [id, document] : shard.documents) serials[id] = serial_of(document);
  }
  return serials;
}

bool can_be_read(const StoredIndex* index) {
  return index != nullptr && !index->is_closed && index->has_whole_source();
}

bool owes_nothing(const state::Cluster* cluster) {
  return cluster == nullptr || cluster->phase() == state::CLUSTER_PHASE_DELETING || state::is_released(*cluster);
}

std::string uuid_of(const StoredIndex& index) { return text_at(index.settings.at("uuid")); }

}  // namespace

void Promises::violate(const std::string& what, const Key& key, const Write& write) {
  journal_.violate(fmt::format("{}: {}/{}, write {} of {}", what, key.first, key.second, write.serial,
                               to_rfc3339(write.at).substr(11, 12)));
}

std::int64_t Promises::serial_in(const std::string& cluster, const Key& key) const {
  const StoredIndex* index = contents_.find(cluster, key.first);
  const StoredDocument* document = index == nullptr ? nullptr : index->find(key.second);
  return document == nullptr ? 0 : serial_of(*document);
}

void Promises::wrote(const std::string& cluster, const std::string& index, const std::string& id, std::int64_t serial) {
  const state::Cluster* taker = ledger_.state().find_cluster(cluster);
  if (owes_nothing(taker)) return;
  Debts& debts = debts_[cluster];
  debts.written_at = clock_.now();
  // A proxy that has not been told of the switch yet still leads to the former leader.
  if (taker->has_following()) journal_.note(fmt::format("follower {} takes write {}", cluster, serial));
  (taker->has_following() ? debts.stranded : debts.served)[{index, id}] = {serial, clock_.now()};
}

void Promises::deleted(const std::string& cluster, const std::string& index, const std::string& id,
                       std::int64_t serial) {
  if (serial != 0) {
    journal_.note(fmt::format("a client of {} deletes write {}", cluster, serial));
    debts_[cluster].deleted[{index, id}] = serial;
  }
  const auto is_gone = [&](const auto& entry) {
    return entry.first.first == index && (id.empty() || entry.first.second == id);
  };
  std::erase_if(debts_[cluster].served, is_gone);
  std::erase_if(debts_[cluster].stranded, is_gone);
}

void Promises::check_all() {
  for (const auto& [cluster, debts] : debts_) {
    if (owes_nothing(ledger_.state().find_cluster(cluster))) continue;
    for (const auto& [key, write] : debts.served) {
      if (serial_in(cluster, key) != write.serial) violate("cluster " + cluster + " has lost a document", key, write);
    }
    for (const auto& [key, write] : debts.stranded) {
      if (serial_in(cluster, key) != write.serial)
        violate("follower " + cluster + " has lost a document that only it had", key, write);
    }
  }
}

void Promises::check_drop(const std::string& cluster, const StoredIndex& index) {
  if (index.name == copy::kReceipts) return;
  ++counts_["index_dropped"];
  const Debts& debts = debts_[cluster];
  const std::string what = "index " + index.name + " of " + cluster + " is deleted";
  if (!debts.permitted.contains(uuid_of(index))) journal_.violate(what + " before its intent is durable");
  if (index.is_original && !debts.purged.contains(uuid_of(index)) && !serials_of(&index).empty())
    journal_.violate(what + ", and was never copied");
}

void Promises::check(const event::Event& event) {
  const state::Cluster* cluster = ledger_.state().find_cluster(event.cluster());
  if (cluster == nullptr) return;
  if (event.has_following_changed()) check_stage(*cluster, event);
  if (event.has_cluster_undeleted()) check_undelete(*cluster, event);
  if (event.has_index_drop_intended()) debts_[cluster->name()].permitted.insert(event.index_drop_intended().uuid());
  if (event.has_kept_ended()) end_keeping(*cluster, event.kept_ended().name());
  const model::Kept* kept = event.has_kept_purged() ? state::find_kept(*cluster, event.kept_purged().name()) : nullptr;
  if (kept == nullptr || kept->has_volume()) return;
  if (event.warrant().ground() != model::GROUND_REQUEST &&
      (!kept->has_volume() || event.time_at_us() < kept->until_at_us()))
    journal_.violate("kept index " + kept->name() + " of " + cluster->name() + " is purged before its time");
  Debts& debts = debts_[cluster->name()];
  debts.purged.insert(kept->index_uuid());
  std::erase_if(debts.stranded, [&](const auto& entry) { return entry.first.first == kept->name(); });
}

/// What a restore has brought to the source, or found there, is the source's from now on.
void Promises::end_keeping(const state::Cluster& cluster, const std::string& index) {
  if (!cluster.has_following()) return;
  std::erase_if(debts_[cluster.name()].stranded, [&](const auto& entry) {
    return entry.first.first == index && serial_in(cluster.following().source(), entry.first) != 0;
  });
}

const model::Request& Promises::request_of(const event::Event& event) const {
  const state::Operation* operation = ledger_.state().find_operation(event.operation_id());
  return operation == nullptr ? model::Request::default_instance() : operation->request();
}

void Promises::stand_alone(const state::Cluster& cluster) {
  Debts& debts = debts_[cluster.name()];
  debts.followed = cluster.following();
  debts.served.merge(debts.stranded);
  debts.stranded.clear();
}

void Promises::check_undelete(const state::Cluster& cluster, const event::Event& event) {
  const bool follows = state::following_to_resume(cluster) != nullptr && !request_of(event).undelete().detach();
  ++counts_[follows ? "undeleted_follows" : "undeleted_alone"];
  if (!follows) stand_alone(cluster);
}

void Promises::check_stage(const state::Cluster& cluster, const event::Event& event) {
  check_all();
  const model::Following& after = event.following_changed().after();
  // What only a deleted follower has is rescued after an undelete.
  // A failover, too, is an event of whatever operation is open on the standby.
  const state::Operation* operation = ledger_.state().find_operation(event.operation_id());
  const bool is_own = operation != nullptr && operation->cluster() == cluster.name();
  if (is_own && (request_of(event).has_delete_() || (request_of(event).has_undelete() && !cluster.has_following())))
    return;
  if (after.source().empty()) {
    stand_alone(cluster);
  } else if (after.stage() == model::COPY_STAGE_RESCUING) {
    check_switch(cluster.name(), event);
  } else if (cluster.following().stage() == model::COPY_STAGE_RESCUING && after.stage() == model::COPY_STAGE_COPYING) {
    check_rescue(cluster.name(), after);
  }
}

void Promises::check_switch(const std::string& former, const event::Event& event) {
  const model::Following& after = event.following_changed().after();
  Debts& old = debts_[former];
  Debts& leader = debts_[after.source()];
  for (const auto& [key, write] : std::exchange(old.served, {}))
    (serial_in(after.source(), key) == write.serial ? leader.served : old.stranded)[key] = write;
  if (event.warrant().ground() == model::GROUND_POLICY) {
    ++counts_["switch_by_failover"];
    return check_lag(former, leader.followed);
  }
  ++counts_[after.forced() ? "switch_forced" : "switch_planned"];
  if (after.forced()) return;
  const model::Request& request = request_of(event);
  check_planned(former, after.source(),
                request.copy().accept_differences() || request.switch_over().accept_differences());
}

/// What was blocked for the last pass is equal. Without accepted differences, nothing from before that pass is missing.
void Promises::check_planned(const std::string& former, const std::string& leader, bool accepts_differences) {
  if (accepts_differences) return;
  for (const auto& [name, index] : contents_.indices_of(former)) {
    if (index.blocks_writes() && serials_of(&index) != serials_of(contents_.find(leader, name)))
      journal_.violate(fmt::format("{} takes over from {} with other documents in {}", leader, former, name));
  }
  for (const auto& [key, write] : debts_[former].stranded) {
    if (write.at < from_us(debts_[leader].followed.since_at_us()))
      violate(leader + " takes over by plan without a document", key, write);
  }
}

void Promises::check_lag(const std::string& former, const model::Following& followed) {
  const Duration lag_max =
      followed.has_lag_max_s() ? std::chrono::seconds{followed.lag_max_s()} : reconcile::Settings().failover_lag_max;
  const Debts& debts = debts_[former];
  for (const auto& [key, write] : debts.stranded) {
    // A closed index that was copied before does not count as lag.
    const StoredIndex* index = contents_.find(former, key.first);
    if (index != nullptr && index->closed_at >= write.at) continue;
    if (debts.written_at - write.at <= lag_max + kSilenceIsNoticedWithin) continue;
    return violate(fmt::format("the standby of {} takes over {} behind, with a limit of {}", former,
                               to_text(debts.written_at - write.at), to_text(lag_max)),
                   key, write);
  }
}

void Promises::check_rescue(const std::string& former, const model::Following& after) {
  std::map<std::int64_t, std::string> records;  // ids, by the serial that each keeps
  for (const auto& [id, serial] : serials_of(contents_.find(after.source(), copy::kLostWrites))) records[serial] = id;
  std::uint64_t kept = 0;
  for (const auto& [key, write] : std::exchange(debts_[former].stranded, {})) {
    const auto record = records.find(write.serial);
    if (serial_in(after.source(), key) >= write.serial) {
      if (key.first == copy::kLostWrites) debts_[after.source()].served[key] = write;
      continue;
    }
    // The new source had this write or a later one, and a client deleted it there.
    if (record == records.end() && debts_[after.source()].deleted[key] >= write.serial) continue;
    if (record != records.end()) {
      // A record that the former source has too was counted for an earlier switch.
      if (serial_in(former, {copy::kLostWrites, record->second}) == 0) ++kept;
      debts_[after.source()].served[{copy::kLostWrites, record->second}] = {write.serial, clock_.now()};
    } else if (can_be_read(contents_.find(former, key.first))) {
      violate("the rescue from " + former + " has neither kept nor counted a document", key, write);
    } else {
      debts_[former].stranded[key] = write;
    }
  }
  counts_["lost_writes_kept"] += kept;
  if (after.lost_writes() < kept)
    journal_.violate(fmt::format("{} counts {} lost writes of {}", former, after.lost_writes(), kept));
}

void Promises::check_caught_up(const std::string& source, const std::string& follower) {
  ++counts_["follower_at_rest"];
  for (const auto& [name, index] : contents_.indices_of(source)) {
    const StoredIndex* copy = contents_.find(follower, name);
    if (copy::is_system_name(name) || !can_be_read(&index) || (copy != nullptr && copy->is_closed)) continue;
    if (serials_of(&index) != serials_of(copy))
      journal_.violate(
          fmt::format("follower {} is at rest, and its index {} is not that of {}", follower, name, source));
  }
}

}  // namespace esaas::simulation
