// Logs of every format that was ever released fold, and to what they folded then. The folder of a format is never
// changed, only new ones are added (log_fixture.h).

#include <gtest/gtest.h>

#include <set>

#include "core/events/event.pb.h"
#include "core/events/event_kind.h"
#include "store/digests/log_verifier.h"
#include "store/log/record_codec.h"
#include "store/log/rocksdb_event_log.h"
#include "store/snapshots/recovery.h"
#include "store/snapshots/snapshot_codec.h"
#include "tests/store/log_fixture.h"
#include "tests/store/stored_logs.h"
#include "tests/store/temp_directory.h"

namespace esaas::store {
namespace {

namespace fs = std::filesystem;

using testing::stored_logs;

const fs::path kFolder = testing::stored_logs_folder();

class OldLog : public ::testing::TestWithParam<std::string> {
 protected:
  void SetUp() override {
    auto loaded = testing::load(kFolder / GetParam());
    ASSERT_TRUE(loaded) << loaded.error().detail;
    fixture_ = std::move(*loaded);
    ASSERT_FALSE(fixture_.records.empty());
  }

  /// Folds the records after `fleet`, and describes the states on the way.
  std::string fold(state::FleetState& fleet, std::optional<Hash> hash_before) {
    std::string states;
    const std::uint64_t last = fixture_.records.size();
    RecordReader reader(fleet.seq() + 1, hash_before);
    while (fleet.seq() < last) {
      const auto event = reader.read(fleet.seq() + 1, fixture_.records[fleet.seq()]);
      EXPECT_TRUE(event) << event.error().detail;
      if (!event) break;
      state::evolve(fleet, **event);
      if (fleet.seq() % testing::description_distance(last) == 0 || fleet.seq() == last)
        states += testing::describe(fleet);
    }
    return states;
  }

  testing::LogFixture fixture_;
};

TEST_P(OldLog, FoldsToWhatItFoldedToThenAndItsChainHolds) {
  state::FleetState fleet;
  EXPECT_EQ(fold(fleet, Hash{}), fixture_.states);
}

TEST_P(OldLog, ItsSnapshotIsUsedOrRefusedAsOfAnotherVersion) {
  const auto snapshot = decode_snapshot(fixture_.snapshot);
  if (!snapshot) {
    EXPECT_EQ(snapshot.error().code, ErrorCode::kUnsupportedVersion) << snapshot.error().detail;
    return;
  }
  EXPECT_EQ(snapshot->hash, blake2b_256(fixture_.records.at(snapshot->seq - 1)));
  auto from_snapshot = state::decode_fleet(snapshot->fleet);
  ASSERT_TRUE(from_snapshot) << from_snapshot.error().detail;
  fold(*from_snapshot, snapshot->hash);
  state::FleetState whole;
  fold(whole, Hash{});
  EXPECT_EQ(state::encode(*from_snapshot), state::encode(whole));
}

TEST_P(OldLog, IsStoredAnewByteForByteAndItsDigestsFit) {
  const testing::TempDirectory directory;
  std::uint64_t digests = 0;
  {
    const auto log = open_rocksdb_log({.directory = directory.path()});
    ASSERT_TRUE(log) << log.error().detail;
    for (std::uint64_t seq = 1; seq <= fixture_.records.size(); ++seq) {
      event::Event event;
      ASSERT_TRUE(decode_record(fixture_.records[seq - 1], seq, event));
      ASSERT_TRUE((*log)->append({{event}, {}}));
      ASSERT_EQ(*(*log)->hash_of(seq), blake2b_256(fixture_.records[seq - 1])) << event.ShortDebugString();
      digests += event.has_digest_signed() ? 1 : 0;
    }
  }
  const auto verified = verify_log(directory.path(), {});
  ASSERT_TRUE(verified) << verified.error().detail;
  EXPECT_TRUE(verified->findings.empty()) << verified->findings.front().detail;
  EXPECT_EQ(verified->digests, digests);
}

INSTANTIATE_TEST_SUITE_P(Stored, OldLog, ::testing::ValuesIn(stored_logs()), [](const auto& log) {
  std::string name = log.param;
  std::ranges::replace_if(name, [](char c) { return std::isalnum(static_cast<unsigned char>(c)) == 0; }, '_');
  return name;
});

/// The kinds of payload of the stored logs below that folder.
std::set<std::string> kinds_below(std::string_view folder) {
  std::set<std::string> kinds;
  for (const std::string& name : stored_logs()) {
    if (!name.starts_with(folder)) continue;
    const auto fixture = testing::load(kFolder / name);
    EXPECT_TRUE(fixture) << fixture.error().detail;
    if (!fixture) continue;
    for (std::uint64_t seq = 1; seq <= fixture->records.size(); ++seq) {
      event::Event event;
      EXPECT_TRUE(decode_record(fixture->records[seq - 1], seq, event));
      kinds.emplace(event::kind_of(event));
    }
  }
  return kinds;
}

TEST(OldLogs, KeepEveryKindOfEventOfTheFirstFormat) {
  const std::set<std::string> kinds = kinds_below("format-1/");
  // No run that was kept had a Mesos that tears the framework down, or remains of what the log does not know.
  const auto* payload = event::Event::descriptor()->FindOneofByName("payload");
  std::set<std::string> missing;
  for (int i = 0; i < payload->field_count(); ++i) {
    if (!kinds.contains(payload->field(i)->name())) missing.insert(payload->field(i)->name());
  }
  // Quotas, moved, adopted and growing places and answered maintenance are younger than these logs; format-1-places/
  // has what a simulation had of them.
  EXPECT_EQ(missing, (std::set<std::string>{"address_assigned",
                                            "allocation_applied",
                                            "allocation_intended",
                                            "backup_failed",
                                            "backup_intended",
                                            "backup_taken",
                                            "billing_terms_set",
                                            "booking_made",
                                            "budget_alerted",
                                            "budget_set",
                                            "cluster_deletion_deferred",
                                            "cluster_keys_replaced",
                                            "cluster_platform_changed",
                                            "place_addressed",
                                            "place_scheduled",
                                            "volume_status_changed",
                                            "cluster_undeleted",
                                            "content_changed",
                                            "documents_read",
                                            "drill_changed",
                                            "keystore_changed",
                                            "transfers_measured",
                                            "timers_changed",
                                            "node_removal_cancelled",
                                            "indices_spared",
                                            "lifecycle_changed",
                                            "messages_lost",
                                            "orphan_released",
                                            "outside_node_changed",
                                            "outside_node_found",
                                            "index_drop_intended",
                                            "kept_began",
                                            "kept_ended",
                                            "kept_purged",
                                            "kept_volume_assigned",
                                            "node_resized",
                                            "protection_changed",
                                            "tenant_retention_set",
                                            "write_blocks_left",
                                            "cluster_version_changed",
                                            "companion_changed",
                                            "digest_signed",
                                            "elasticsearch_request_answered",
                                            "elasticsearch_request_intended",
                                            "evacuation_began",
                                            "evacuation_ended",
                                            "framework_stopped",
                                            "full_restart_began",
                                            "full_restart_ended",
                                            "full_restart_prepared",
                                            "full_restart_stopped",
                                            "installation_taken_over",
                                            "invoice_closed",
                                            "log_restored",
                                            "maintenance_answered",
                                            "node_declared_lost",
                                            "node_group_added",
                                            "node_group_configured",
                                            "node_restart_began",
                                            "node_restart_ended",
                                            "node_restart_prepared",
                                            "node_shielded",
                                            "node_unshielded",
                                            "orphan_release_intended",
                                            "place_adopted",
                                            "place_grown",
                                            "place_growth_failed",
                                            "place_growth_intended",
                                            "place_growth_release_intended",
                                            "place_growth_reserved",
                                            "place_moved",
                                            "plugins_changed",
                                            "policies_changed",
                                            "policy_run_began",
                                            "policy_run_finished",
                                            "price_list_published",
                                            "proxy_access_changed",
                                            "rehearsal_ended",
                                            "plan_differed",
                                            "rehearsal_intended",
                                            "repositories_found",
                                            "request_refused",
                                            "restart_requested",
                                            "rule_overridden",
                                            "seller_named",
                                            "account_removed",
                                            "account_set",
                                            "password_set",
                                            "signed_in",
                                            "signed_out",
                                            "security_changed",
                                            "cluster_user_changed",
                                            "following_changed",
                                            "follower_added",
                                            "alert_fired",
                                            "alert_resolved",
                                            "alert_silenced",
                                            "silence_ended",
                                            "autoscaling_set",
                                            "scaling_decided",
                                            "agent_ready",
                                            "agent_stage_changed",
                                            "campaign_continued",
                                            "campaign_finished",
                                            "campaign_overridden",
                                            "campaign_paused",
                                            "campaign_requested",
                                            "campaign_step_began",
                                            "campaign_step_changed",
                                            "campaign_targets_added",
                                            "campaign_wait_changed",
                                            "campaign_watch_began",
                                            "freeze_declared",
                                            "freeze_lifted",
                                            "windows_set",
                                            "servers_applied",
                                            "servers_intended",
                                            "signing_key_created",
                                            "sink_advanced",
                                            "sink_configured",
                                            "sink_event_set_aside",
                                            "sink_removed",
                                            "sink_stalled",
                                            "task_adopted",
                                            "task_failure_explained",
                                            "tenant_deleted",
                                            "tenant_policies_set",
                                            "tenant_quota_applied",
                                            "tenant_quota_found",
                                            "tenant_quota_intended",
                                            "tenant_quota_refused",
                                            "token_used",
                                            "unknown_task_kill_intended",
                                            "unknown_task_observed",
                                            "volume_growth_intended",
                                            "voting_exclusions_applied",
                                            "voting_exclusions_intended"}));
}

TEST(OldLogs, KeepTheEventsOfASecondChance) {
  const std::set<std::string> kinds = kinds_below("format-1-kept/");
  for (const char* kind : {"cluster_deletion_deferred", "cluster_undeleted", "kept_began", "kept_ended",
                           "protection_changed", "tenant_retention_set", "kept_purged", "kept_volume_assigned",
                           "index_drop_intended", "write_blocks_left", "node_resized", "cluster_keys_replaced"}) {
    EXPECT_TRUE(kinds.contains(kind)) << kind;
  }
}

TEST(OldLogs, KeepTheEventsOfTheLogPlatform) {
  const std::set<std::string> kinds = kinds_below("format-1-logs/");
  for (const char* kind : {"content_changed", "documents_read", "indices_spared", "lifecycle_changed",
                           "keystore_changed", "drill_changed", "messages_lost"})
    EXPECT_TRUE(kinds.contains(kind)) << kind;
}

TEST(OldLogs, KeepTheEventsOfLongWork) {
  const std::set<std::string> kinds = kinds_below("format-1-real-size/");
  for (const char* kind : {"transfers_measured", "node_removal_cancelled"}) EXPECT_TRUE(kinds.contains(kind)) << kind;
}

TEST(OldLogs, KeepReleasesOnKubernetes) { EXPECT_TRUE(kinds_below("format-1-drains/").contains("orphan_released")); }

TEST(OldLogs, KeepTakeOvers) {
  for (const char* kind : {"outside_node_changed", "outside_node_found"})
    EXPECT_TRUE(kinds_below("format-1-take-over/").contains(kind)) << kind;
}

TEST(OldLogs, KeepThePersistentExclusionOfOldNodes) {
  const auto fixture = testing::load(kFolder / "format-1-take-over/persistent-exclusion");
  std::uint64_t seq = 0;
  EXPECT_TRUE(std::ranges::any_of(fixture.value().records, [&](const std::string& record) {
    event::Event event;
    return decode_record(record, ++seq, event) && !event.exclusions_intended().outside_nodes().empty();
  }));
}

TEST(OldLogs, KeepRecoveredContainers) { EXPECT_TRUE(kinds_below("format-1-evictions/").contains("task_adopted")); }

TEST(OldLogs, KeepTheTimers) { EXPECT_TRUE(kinds_below("format-1-timers/").contains("timers_changed")); }

TEST(OldLogs, KeepAddresses) { EXPECT_TRUE(kinds_below("format-1-addresses/").contains("address_assigned")); }

/// Whether any cluster of the log has the property after any event.
bool is_ever_true(const std::string& log, bool (*property)(const state::Cluster&)) {
  const auto fixture = testing::load(kFolder / log);
  state::FleetState fleet;
  for (const std::string& record : fixture.value().records) {
    event::Event event;
    EXPECT_TRUE(decode_record(record, fleet.seq() + 1, event));
    state::evolve(fleet, event);
    for (const auto& [name, cluster] : fleet.clusters) {
      if (property(cluster)) return true;
    }
  }
  return false;
}

TEST(OldLogs, KeepRestartsByThePlatform) {
  EXPECT_TRUE(is_ever_true("format-1-evictions/seed-6", [](const state::Cluster& cluster) {
    return std::ranges::any_of(cluster.nodes(), [](const state::Node& node) { return node.task().restarts() > 0; });
  }));
}

TEST(OldLogs, KeepTheSiblingsOfWorkers) {
  EXPECT_TRUE(is_ever_true("format-1-logs/stream-job", [](const state::Cluster& cluster) {
    return std::ranges::any_of(
        cluster.nodes(), [](const state::Node& node) { return !node.task().inputs().upstream().siblings().empty(); });
  }));
}

TEST(OldLogs, KeepLostMetadataAndRefusedSettings) {
  EXPECT_TRUE(is_ever_true("format-1-timers/lost-master",
                           [](const state::Cluster& cluster) { return cluster.has_metadata_lost_seq(); }));
  EXPECT_TRUE(is_ever_true("format-1-timers/refused-setting", [](const state::Cluster& cluster) {
    return std::ranges::any_of(cluster.nodes(), [](const auto& one) { return one.failure().is_before_data(); });
  }));
}

TEST(OldLogs, KeepWhichNodesIgnoreSigterm) {
  EXPECT_TRUE(is_ever_true("format-1-timers/upgrade-to-5", [](const state::Cluster& cluster) {
    return std::ranges::any_of(cluster.nodes(), [](const auto& one) { return one.task().inputs().ignores_sigterm(); });
  }));
}

TEST(OldLogs, KeepChangedGroupsAndWatchedSteps) {
  const auto fixture = testing::load(kFolder / "format-1-groups/seed-2").value();
  std::string text;
  for (std::size_t at = 0; at < fixture.records.size(); ++at) {
    event::Event event;
    ASSERT_TRUE(decode_record(fixture.records[at], at + 1, event));
    text += event.ShortDebugString();
  }
  for (const char* field : {" add {", " removed: true", " outdated: ", " stays_watched: true", " via: ", " indices {"})
    EXPECT_TRUE(text.contains(field)) << field;
}

TEST(OldLogs, KeepTheEventsOfCampaigns) {
  const std::set<std::string> kinds = kinds_below("format-1-campaigns/");
  for (const char* kind :
       {"agent_ready", "agent_stage_changed", "campaign_finished", "campaign_requested", "campaign_step_began",
        "campaign_step_changed", "campaign_targets_added", "campaign_watch_began", "freeze_declared", "windows_set"})
    EXPECT_TRUE(kinds.contains(kind)) << kind;
}

/// Of a cluster that moved from a real Mesos to a real Kubernetes and back.
TEST(OldLogs, KeepEveryKindOfEventOfKubernetes) {
  const std::set<std::string> kinds = kinds_below("format-1-kubernetes/");
  for (const char* kind : {"cluster_platform_changed", "place_addressed", "place_scheduled", "volume_status_changed"})
    EXPECT_TRUE(kinds.contains(kind)) << kind;
}

/// A server's, and what was restored of it.
TEST(OldLogs, KeepEveryKindOfEventOfTheBooks) {
  const std::set<std::string> kinds = kinds_below("format-1-books/");
  for (const char* kind :
       {"backup_failed", "backup_intended", "backup_taken", "budget_alerted", "budget_set", "digest_signed",
        "invoice_closed", "log_restored", "price_list_published", "signing_key_created", "sink_advanced",
        "sink_configured", "sink_removed", "sink_stalled", "token_used"}) {
    EXPECT_TRUE(kinds.contains(kind)) << kind;
  }
}

}  // namespace
}  // namespace esaas::store
