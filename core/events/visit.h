#pragma once
// visit: calls a function object with the payload of an event. The only list of all payloads; what an event *means* is
// in overloads beside the aggregate that it changes.

#include <utility>

#include "core/events/event.pb.h"

namespace esaas::event {

/// Calls `visitor(payload)` with the payload's own type. Does nothing when no payload is set.
template <typename Visitor>
void visit(const Event& event, Visitor&& visitor) {
  switch (event.payload_case()) {
    case Event::kControllerStarted: return std::forward<Visitor>(visitor)(event.controller_started());
    case Event::kPlanDiffered: return std::forward<Visitor>(visitor)(event.plan_differed());
    case Event::kFrameworkRegistered: return std::forward<Visitor>(visitor)(event.framework_registered());
    case Event::kFrameworkStopped: return std::forward<Visitor>(visitor)(event.framework_stopped());
    case Event::kTenantCreated: return std::forward<Visitor>(visitor)(event.tenant_created());
    case Event::kTokenIssued: return std::forward<Visitor>(visitor)(event.token_issued());
    case Event::kTokenRevoked: return std::forward<Visitor>(visitor)(event.token_revoked());
    case Event::kTenantQuotaIntended: return std::forward<Visitor>(visitor)(event.tenant_quota_intended());
    case Event::kTenantQuotaApplied: return std::forward<Visitor>(visitor)(event.tenant_quota_applied());
    case Event::kTenantQuotaRefused: return std::forward<Visitor>(visitor)(event.tenant_quota_refused());
    case Event::kMaintenanceAnswered: return std::forward<Visitor>(visitor)(event.maintenance_answered());
    case Event::kOperationRequested: return std::forward<Visitor>(visitor)(event.operation_requested());
    case Event::kOperationStarted: return std::forward<Visitor>(visitor)(event.operation_started());
    case Event::kOperationStepChanged: return std::forward<Visitor>(visitor)(event.operation_step_changed());
    case Event::kOperationFinished: return std::forward<Visitor>(visitor)(event.operation_finished());
    case Event::kOperationPaused: return std::forward<Visitor>(visitor)(event.operation_paused());
    case Event::kOperationContinued: return std::forward<Visitor>(visitor)(event.operation_continued());
    case Event::kTenantQuotaFound: return std::forward<Visitor>(visitor)(event.tenant_quota_found());
    case Event::kRuleOverridden: return std::forward<Visitor>(visitor)(event.rule_overridden());
    case Event::kTenantPoliciesSet: return std::forward<Visitor>(visitor)(event.tenant_policies_set());
    case Event::kClusterCreated: return std::forward<Visitor>(visitor)(event.cluster_created());
    case Event::kNodeGroupScaled: return std::forward<Visitor>(visitor)(event.node_group_scaled());
    case Event::kNodeGroupResized: return std::forward<Visitor>(visitor)(event.node_group_resized());
    case Event::kClusterSuspended: return std::forward<Visitor>(visitor)(event.cluster_suspended());
    case Event::kClusterResumed: return std::forward<Visitor>(visitor)(event.cluster_resumed());
    case Event::kClusterDeletionBegan: return std::forward<Visitor>(visitor)(event.cluster_deletion_began());
    case Event::kClusterDeleted: return std::forward<Visitor>(visitor)(event.cluster_deleted());
    case Event::kClusterHealthChanged: return std::forward<Visitor>(visitor)(event.cluster_health_changed());
    case Event::kClusterBootstrapped: return std::forward<Visitor>(visitor)(event.cluster_bootstrapped());
    case Event::kNodeGroupConfigured: return std::forward<Visitor>(visitor)(event.node_group_configured());
    case Event::kNodeGroupAdded: return std::forward<Visitor>(visitor)(event.node_group_added());
    case Event::kCompanionChanged: return std::forward<Visitor>(visitor)(event.companion_changed());
    case Event::kRestartRequested: return std::forward<Visitor>(visitor)(event.restart_requested());
    case Event::kFullRestartBegan: return std::forward<Visitor>(visitor)(event.full_restart_began());
    case Event::kFullRestartPrepared: return std::forward<Visitor>(visitor)(event.full_restart_prepared());
    case Event::kFullRestartStopped: return std::forward<Visitor>(visitor)(event.full_restart_stopped());
    case Event::kFullRestartEnded: return std::forward<Visitor>(visitor)(event.full_restart_ended());
    case Event::kClusterVersionChanged: return std::forward<Visitor>(visitor)(event.cluster_version_changed());
    case Event::kPluginsChanged: return std::forward<Visitor>(visitor)(event.plugins_changed());
    case Event::kPoliciesChanged: return std::forward<Visitor>(visitor)(event.policies_changed());
    case Event::kNodeAdded: return std::forward<Visitor>(visitor)(event.node_added());
    case Event::kNodeRemovalBegan: return std::forward<Visitor>(visitor)(event.node_removal_began());
    case Event::kNodeRemovalCancelled: return std::forward<Visitor>(visitor)(event.node_removal_cancelled());
    case Event::kNodeRemoved: return std::forward<Visitor>(visitor)(event.node_removed());
    case Event::kPlaceIntended: return std::forward<Visitor>(visitor)(event.place_intended());
    case Event::kPlaceReserved: return std::forward<Visitor>(visitor)(event.place_reserved());
    case Event::kPlaceFailed: return std::forward<Visitor>(visitor)(event.place_failed());
    case Event::kPlaceReleaseIntended: return std::forward<Visitor>(visitor)(event.place_release_intended());
    case Event::kPlaceReleased: return std::forward<Visitor>(visitor)(event.place_released());
    case Event::kTaskLaunchIntended: return std::forward<Visitor>(visitor)(event.task_launch_intended());
    case Event::kTaskStatusChanged: return std::forward<Visitor>(visitor)(event.task_status_changed());
    case Event::kTaskKillIntended: return std::forward<Visitor>(visitor)(event.task_kill_intended());
    case Event::kNodeJoined: return std::forward<Visitor>(visitor)(event.node_joined());
    case Event::kNodeLeft: return std::forward<Visitor>(visitor)(event.node_left());
    case Event::kDrainBegan: return std::forward<Visitor>(visitor)(event.drain_began());
    case Event::kDrainFinished: return std::forward<Visitor>(visitor)(event.drain_finished());
    case Event::kMesosOperationChanged: return std::forward<Visitor>(visitor)(event.mesos_operation_changed());
    case Event::kOrphanReleaseIntended: return std::forward<Visitor>(visitor)(event.orphan_release_intended());
    case Event::kUnknownTaskObserved: return std::forward<Visitor>(visitor)(event.unknown_task_observed());
    case Event::kPlaceReleaseFailed: return std::forward<Visitor>(visitor)(event.place_release_failed());
    case Event::kPlaceMoved: return std::forward<Visitor>(visitor)(event.place_moved());
    case Event::kPlaceGrowthIntended: return std::forward<Visitor>(visitor)(event.place_growth_intended());
    case Event::kPlaceGrowthReserved: return std::forward<Visitor>(visitor)(event.place_growth_reserved());
    case Event::kVolumeGrowthIntended: return std::forward<Visitor>(visitor)(event.volume_growth_intended());
    case Event::kPlaceGrown: return std::forward<Visitor>(visitor)(event.place_grown());
    case Event::kPlaceGrowthFailed: return std::forward<Visitor>(visitor)(event.place_growth_failed());
    case Event::kPlaceGrowthReleaseIntended:
      return std::forward<Visitor>(visitor)(event.place_growth_release_intended());
    case Event::kPlaceAdopted: return std::forward<Visitor>(visitor)(event.place_adopted());
    case Event::kTaskAdopted: return std::forward<Visitor>(visitor)(event.task_adopted());
    case Event::kUnknownTaskKillIntended: return std::forward<Visitor>(visitor)(event.unknown_task_kill_intended());
    case Event::kTaskFailureExplained: return std::forward<Visitor>(visitor)(event.task_failure_explained());
    case Event::kExclusionsIntended: return std::forward<Visitor>(visitor)(event.exclusions_intended());
    case Event::kExclusionsApplied: return std::forward<Visitor>(visitor)(event.exclusions_applied());
    case Event::kMinimumMasterNodesIntended:
      return std::forward<Visitor>(visitor)(event.minimum_master_nodes_intended());
    case Event::kMinimumMasterNodesApplied: return std::forward<Visitor>(visitor)(event.minimum_master_nodes_applied());
    case Event::kHoldBegan: return std::forward<Visitor>(visitor)(event.hold_began());
    case Event::kHoldEnded: return std::forward<Visitor>(visitor)(event.hold_ended());
    case Event::kNodeRestartBegan: return std::forward<Visitor>(visitor)(event.node_restart_began());
    case Event::kNodeRestartPrepared: return std::forward<Visitor>(visitor)(event.node_restart_prepared());
    case Event::kNodeRestartEnded: return std::forward<Visitor>(visitor)(event.node_restart_ended());
    case Event::kNodeShielded: return std::forward<Visitor>(visitor)(event.node_shielded());
    case Event::kNodeUnshielded: return std::forward<Visitor>(visitor)(event.node_unshielded());
    case Event::kAllocationIntended: return std::forward<Visitor>(visitor)(event.allocation_intended());
    case Event::kAllocationApplied: return std::forward<Visitor>(visitor)(event.allocation_applied());
    case Event::kVotingExclusionsIntended: return std::forward<Visitor>(visitor)(event.voting_exclusions_intended());
    case Event::kVotingExclusionsApplied: return std::forward<Visitor>(visitor)(event.voting_exclusions_applied());
    case Event::kElasticsearchRequestIntended:
      return std::forward<Visitor>(visitor)(event.elasticsearch_request_intended());
    case Event::kElasticsearchRequestAnswered:
      return std::forward<Visitor>(visitor)(event.elasticsearch_request_answered());
    case Event::kProxyAccessChanged: return std::forward<Visitor>(visitor)(event.proxy_access_changed());
    case Event::kServersIntended: return std::forward<Visitor>(visitor)(event.servers_intended());
    case Event::kAddressAssigned: return std::forward<Visitor>(visitor)(event.address_assigned());
    case Event::kServersApplied: return std::forward<Visitor>(visitor)(event.servers_applied());
    case Event::kPolicyRunBegan: return std::forward<Visitor>(visitor)(event.policy_run_began());
    case Event::kPolicyRunFinished: return std::forward<Visitor>(visitor)(event.policy_run_finished());
    case Event::kRehearsalIntended: return std::forward<Visitor>(visitor)(event.rehearsal_intended());
    case Event::kRehearsalEnded: return std::forward<Visitor>(visitor)(event.rehearsal_ended());
    case Event::kRepositoriesFound: return std::forward<Visitor>(visitor)(event.repositories_found());
    case Event::kTokenUsed: return std::forward<Visitor>(visitor)(event.token_used());
    case Event::kDigestSigned: return std::forward<Visitor>(visitor)(event.digest_signed());
    case Event::kSigningKeyCreated: return std::forward<Visitor>(visitor)(event.signing_key_created());
    case Event::kLogRestored: return std::forward<Visitor>(visitor)(event.log_restored());
    case Event::kBackupIntended: return std::forward<Visitor>(visitor)(event.backup_intended());
    case Event::kBackupFailed: return std::forward<Visitor>(visitor)(event.backup_failed());
    case Event::kBackupTaken: return std::forward<Visitor>(visitor)(event.backup_taken());
    case Event::kSinkConfigured: return std::forward<Visitor>(visitor)(event.sink_configured());
    case Event::kSinkRemoved: return std::forward<Visitor>(visitor)(event.sink_removed());
    case Event::kSinkAdvanced: return std::forward<Visitor>(visitor)(event.sink_advanced());
    case Event::kSinkStalled: return std::forward<Visitor>(visitor)(event.sink_stalled());
    case Event::kPriceListPublished: return std::forward<Visitor>(visitor)(event.price_list_published());
    case Event::kInvoiceClosed: return std::forward<Visitor>(visitor)(event.invoice_closed());
    case Event::kBudgetSet: return std::forward<Visitor>(visitor)(event.budget_set());
    case Event::kBudgetAlerted: return std::forward<Visitor>(visitor)(event.budget_alerted());
    case Event::kInstallationTakenOver: return std::forward<Visitor>(visitor)(event.installation_taken_over());
    case Event::kTenantDeleted: return std::forward<Visitor>(visitor)(event.tenant_deleted());
    case Event::kEvacuationBegan: return std::forward<Visitor>(visitor)(event.evacuation_began());
    case Event::kEvacuationEnded: return std::forward<Visitor>(visitor)(event.evacuation_ended());
    case Event::kNodeDeclaredLost: return std::forward<Visitor>(visitor)(event.node_declared_lost());
    case Event::kRequestRefused: return std::forward<Visitor>(visitor)(event.request_refused());
    case Event::kBillingTermsSet: return std::forward<Visitor>(visitor)(event.billing_terms_set());
    case Event::kSellerNamed: return std::forward<Visitor>(visitor)(event.seller_named());
    case Event::kBookingMade: return std::forward<Visitor>(visitor)(event.booking_made());
    case Event::kSinkEventSetAside: return std::forward<Visitor>(visitor)(event.sink_event_set_aside());
    case Event::kAccountSet: return std::forward<Visitor>(visitor)(event.account_set());
    case Event::kAccountRemoved: return std::forward<Visitor>(visitor)(event.account_removed());
    case Event::kPasswordSet: return std::forward<Visitor>(visitor)(event.password_set());
    case Event::kSignedIn: return std::forward<Visitor>(visitor)(event.signed_in());
    case Event::kSignedOut: return std::forward<Visitor>(visitor)(event.signed_out());
    case Event::kSecurityChanged: return std::forward<Visitor>(visitor)(event.security_changed());
    case Event::kClusterUserChanged: return std::forward<Visitor>(visitor)(event.cluster_user_changed());
    case Event::kFollowingChanged: return std::forward<Visitor>(visitor)(event.following_changed());
    case Event::kFollowerAdded: return std::forward<Visitor>(visitor)(event.follower_added());
    case Event::kAlertFired: return std::forward<Visitor>(visitor)(event.alert_fired());
    case Event::kAlertResolved: return std::forward<Visitor>(visitor)(event.alert_resolved());
    case Event::kAlertSilenced: return std::forward<Visitor>(visitor)(event.alert_silenced());
    case Event::kSilenceEnded: return std::forward<Visitor>(visitor)(event.silence_ended());
    case Event::kAutoscalingSet: return std::forward<Visitor>(visitor)(event.autoscaling_set());
    case Event::kScalingDecided: return std::forward<Visitor>(visitor)(event.scaling_decided());
    case Event::kKeptBegan: return std::forward<Visitor>(visitor)(event.kept_began());
    case Event::kKeptVolumeAssigned: return std::forward<Visitor>(visitor)(event.kept_volume_assigned());
    case Event::kKeptPurged: return std::forward<Visitor>(visitor)(event.kept_purged());
    case Event::kKeptEnded: return std::forward<Visitor>(visitor)(event.kept_ended());
    case Event::kClusterDeletionDeferred: return std::forward<Visitor>(visitor)(event.cluster_deletion_deferred());
    case Event::kClusterUndeleted: return std::forward<Visitor>(visitor)(event.cluster_undeleted());
    case Event::kProtectionChanged: return std::forward<Visitor>(visitor)(event.protection_changed());
    case Event::kTenantRetentionSet: return std::forward<Visitor>(visitor)(event.tenant_retention_set());
    case Event::kIndexDropIntended: return std::forward<Visitor>(visitor)(event.index_drop_intended());
    case Event::kClusterKeysReplaced: return std::forward<Visitor>(visitor)(event.cluster_keys_replaced());
    case Event::kWriteBlocksLeft: return std::forward<Visitor>(visitor)(event.write_blocks_left());
    case Event::kNodeResized: return std::forward<Visitor>(visitor)(event.node_resized());
    case Event::kLifecycleChanged: return std::forward<Visitor>(visitor)(event.lifecycle_changed());
    case Event::kIndicesSpared: return std::forward<Visitor>(visitor)(event.indices_spared());
    case Event::kTimersChanged: return std::forward<Visitor>(visitor)(event.timers_changed());
    case Event::kTransfersMeasured: return std::forward<Visitor>(visitor)(event.transfers_measured());
    case Event::kContentChanged: return std::forward<Visitor>(visitor)(event.content_changed());
    case Event::kDocumentsRead: return std::forward<Visitor>(visitor)(event.documents_read());
    case Event::kKeystoreChanged: return std::forward<Visitor>(visitor)(event.keystore_changed());
    case Event::kOrphanReleased: return std::forward<Visitor>(visitor)(event.orphan_released());
    case Event::kMessagesLost: return std::forward<Visitor>(visitor)(event.messages_lost());
    case Event::kDrillChanged: return std::forward<Visitor>(visitor)(event.drill_changed());
    case Event::kWindowsSet: return std::forward<Visitor>(visitor)(event.windows_set());
    case Event::kFreezeDeclared: return std::forward<Visitor>(visitor)(event.freeze_declared());
    case Event::kFreezeLifted: return std::forward<Visitor>(visitor)(event.freeze_lifted());
    case Event::kCampaignRequested: return std::forward<Visitor>(visitor)(event.campaign_requested());
    case Event::kCampaignTargetsAdded: return std::forward<Visitor>(visitor)(event.campaign_targets_added());
    case Event::kCampaignStepBegan: return std::forward<Visitor>(visitor)(event.campaign_step_began());
    case Event::kCampaignStepChanged: return std::forward<Visitor>(visitor)(event.campaign_step_changed());
    case Event::kCampaignWatchBegan: return std::forward<Visitor>(visitor)(event.campaign_watch_began());
    case Event::kCampaignWaitChanged: return std::forward<Visitor>(visitor)(event.campaign_wait_changed());
    case Event::kCampaignPaused: return std::forward<Visitor>(visitor)(event.campaign_paused());
    case Event::kCampaignContinued: return std::forward<Visitor>(visitor)(event.campaign_continued());
    case Event::kCampaignOverridden: return std::forward<Visitor>(visitor)(event.campaign_overridden());
    case Event::kCampaignFinished: return std::forward<Visitor>(visitor)(event.campaign_finished());
    case Event::kAgentStageChanged: return std::forward<Visitor>(visitor)(event.agent_stage_changed());
    case Event::kAgentReady: return std::forward<Visitor>(visitor)(event.agent_ready());
    case Event::kClusterPlatformChanged: return std::forward<Visitor>(visitor)(event.cluster_platform_changed());
    case Event::kPlaceScheduled: return std::forward<Visitor>(visitor)(event.place_scheduled());
    case Event::kPlaceAddressed: return std::forward<Visitor>(visitor)(event.place_addressed());
    case Event::kOutsideNodeFound: return std::forward<Visitor>(visitor)(event.outside_node_found());
    case Event::kOutsideNodeChanged: return std::forward<Visitor>(visitor)(event.outside_node_changed());
    case Event::kVolumeStatusChanged: return std::forward<Visitor>(visitor)(event.volume_status_changed());
    case Event::PAYLOAD_NOT_SET: return;
  }
}

}  // namespace esaas::event
