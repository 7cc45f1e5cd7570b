#pragma once
// The names of actions, as `esaas plan` shows them.

namespace esaas::action {

inline constexpr char kAddNodes[] = "add_nodes";
inline constexpr char kAddReplacement[] = "add_replacement";
inline constexpr char kAskElasticsearch[] = "ask_elasticsearch";
inline constexpr char kAssignAddress[] = "assign_address";
inline constexpr char kBeginDrain[] = "begin_drain";
inline constexpr char kBeginFullRestart[] = "begin_full_restart";
inline constexpr char kBeginPolicyRun[] = "begin_policy_run";
inline constexpr char kBeginRestart[] = "begin_restart";
inline constexpr char kCarryFiles[] = "carry_files";
inline constexpr char kChangeFollowing[] = "change_following";
inline constexpr char kChangeVersion[] = "change_version";
inline constexpr char kDeleteCluster[] = "delete_cluster";
inline constexpr char kEndFullRestart[] = "end_full_restart";
inline constexpr char kEndKeeping[] = "end_keeping";
inline constexpr char kEndRehearsal[] = "end_rehearsal";
inline constexpr char kEndRestart[] = "end_restart";
inline constexpr char kEndSecondChance[] = "end_second_chance";
inline constexpr char kFinishDrain[] = "finish_drain";
inline constexpr char kFinishOperation[] = "finish_operation";
inline constexpr char kFinishPolicyRun[] = "finish_policy_run";
inline constexpr char kFinishSideOperation[] = "finish_side_operation";
inline constexpr char kFlushAll[] = "flush_all";
inline constexpr char kFlushNode[] = "flush_node";
inline constexpr char kForgetNode[] = "forget_node";
inline constexpr char kGiveGrowthBack[] = "give_growth_back";
inline constexpr char kGiveUpLostPlace[] = "give_up_lost_place";
inline constexpr char kGrowPlace[] = "grow_place";
inline constexpr char kGrowVolume[] = "grow_volume";
inline constexpr char kHoldAllocation[] = "hold_allocation";
inline constexpr char kKeepIndex[] = "keep_index";
inline constexpr char kKeepNodes[] = "keep_nodes";
inline constexpr char kKeepVolume[] = "keep_volume";
inline constexpr char kLaunchNode[] = "launch_node";
inline constexpr char kLeaveKeptVolume[] = "leave_kept_volume";
inline constexpr char kMirrorSource[] = "mirror_source";
inline constexpr char kNoteAllStopped[] = "note_all_stopped";
inline constexpr char kNoteAllocation[] = "note_allocation";
inline constexpr char kNoteGrowth[] = "note_growth";
inline constexpr char kNoteLostTask[] = "note_lost_task";
inline constexpr char kNoteProgress[] = "note_progress";
inline constexpr char kNoteRestore[] = "note_restore";
inline constexpr char kNoteUser[] = "note_user";
inline constexpr char kPauseCompanion[] = "pause_companion";
inline constexpr char kPlaceNode[] = "place_node";
inline constexpr char kPrepareFullRestart[] = "prepare_full_restart";
inline constexpr char kPrepareRestart[] = "prepare_restart";
inline constexpr char kPurgeKept[] = "purge_kept";
inline constexpr char kRefuseGrowth[] = "refuse_growth";
inline constexpr char kReleasePlace[] = "release_place";
inline constexpr char kRemoveNodes[] = "remove_nodes";
inline constexpr char kRenewCertificates[] = "renew_certificates";
inline constexpr char kRenewExpiredCertificates[] = "renew_expired_certificates";
inline constexpr char kReplaceKeys[] = "replace_keys";
inline constexpr char kResizeNode[] = "resize_node";
inline constexpr char kRestartCompanion[] = "restart_companion";
inline constexpr char kRestartStranger[] = "restart_stranger";
inline constexpr char kSetExclusions[] = "set_exclusions";
inline constexpr char kSetMinimumMasterNodes[] = "set_minimum_master_nodes";
inline constexpr char kSetServers[] = "set_servers";
inline constexpr char kSetVotingExclusions[] = "set_voting_exclusions";
inline constexpr char kNoteOutsideNodes[] = "note_outside_nodes";
inline constexpr char kShieldNode[] = "shield_node";
inline constexpr char kSpareIndices[] = "spare_indices";
inline constexpr char kStopAllNodes[] = "stop_all_nodes";
inline constexpr char kStopCluster[] = "stop_cluster";
inline constexpr char kStopNode[] = "stop_node";
inline constexpr char kStopReleasedNode[] = "stop_released_node";
inline constexpr char kSuspendCluster[] = "suspend_cluster";
inline constexpr char kTakeBack[] = "take_back";
inline constexpr char kWithdrawPlace[] = "withdraw_place";
inline constexpr char kWithdrawRequest[] = "withdraw_request";

}  // namespace esaas::action
