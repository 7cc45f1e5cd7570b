#pragma once
// The rules that holds name. The strings are released and never change. The comments are the text of
// api/manual/reference/rules.md, and their links are relative to api/manual.

namespace esaas::rule {

// ---- Resources and agents ----

/// No agent has capacity for the node. The hold counts the agents by [what they
/// lack](operate.md#why-an-agent-is-not-used). Add agents, free resources, purge [kept volumes](second-chance.md), or
/// make the node smaller. On Kubernetes it quotes the scheduler, the kubelet or the API server instead.
inline constexpr char kWaitsForOffer[] = "waits_for_offer";
/// The API server does not answer, or the platform is missing from the configuration. `esaas installation show
/// --platforms` says why.
inline constexpr char kWaitsForPlatform[] = "waits_for_platform";
/// A [take-over](take-over.md) waits for the owner to start an old node, or to say that it is disabled.
inline constexpr char kWaitsForOldNode[] = "waits_for_old_node";
/// An old node is safe to stop. Stop it, and disable its service.
inline constexpr char kOldNodeMayStop[] = "old_node_may_stop";
/// An old master answers again. Stop and disable it.
inline constexpr char kOldNodeHasReturned[] = "old_node_has_returned";
/// A node of an adopted cluster cannot be taken over. Change what the message names.
inline constexpr char kUnknownMember[] = "unknown_member";
/// A [move](move.md)'s first node runs and does not join. Connect the two networks, or cancel the move.
inline constexpr char kWaitsForOtherNetwork[] = "waits_for_other_network";
/// The node's volume is on an agent that has not offered it yet. This takes some seconds whenever a node leaves or
/// restarts. If it takes minutes, the machine is down: start it, or give it up. If it was drained in Mesos, reactivate
/// it.
inline constexpr char kWaitsForOwnAgent[] = "waits_for_own_agent";
/// The node is to start on a [kept volume](second-chance.md), and that agent has not offered it with enough CPU and
/// memory. Start the agent or free resources there. To do without the data: `esaas kept purge CLUSTER NAME --confirm
/// CLUSTER`.
inline constexpr char kWaitsForKeptVolume[] = "waits_for_kept_volume";
/// The node must leave its agent, and fits on no other. Add capacity, or run `esaas agent return HOST`.
inline constexpr char kWaitsForAnotherAgent[] = "waits_for_another_agent";
/// Mesos has lost contact with the agent. The node may still be running, so no second one is started on the same data.
/// Restore the connection, or give up the machine.
inline constexpr char kWaitsForUnreachableTask[] = "waits_for_unreachable_task";
/// Mesos has not confirmed an operation on the node's resources, or has refused it. The hold quotes Mesos's message; an
/// ACL is the usual cause.
inline constexpr char kWaitsForMesosAnswer[] = "waits_for_mesos_answer";
/// The master's list of reservations differs from the log. `esaas capacity --ledger --cluster NAME` shows both.
inline constexpr char kLedgerDiffers[] = "ledger_differs";
/// The agent reports a loopback address, which other machines cannot reach. Start the agent with `--ip`, or set
/// `mesos.address_attribute`.
inline constexpr char kAddressIsReachable[] = "address_is_reachable";
/// The node grows in place if its agent has capacity. After a minute it is replaced by a larger node instead. A node
/// that keeps crashing, or whose full volume makes the cluster red, cannot be drained: it waits for capacity on its own
/// agent, and restarts even if it has the last copy of a shard.
inline constexpr char kWaitsForRoomToGrow[] = "waits_for_room_to_grow";
/// The additional resources are reserved and not offered yet. They come with the agent's next offer.
inline constexpr char kGrowthIsNotOnOffer[] = "growth_is_not_on_offer";
/// A node is resized only while it is a member of the cluster.
inline constexpr char kGrowingNodeMustHaveJoined[] = "growing_node_must_have_joined";
/// Mesos refused to release resources. The release is retried, and the node keeps its old size meanwhile.
inline constexpr char kReleaseIsRefused[] = "release_is_refused";

// ---- Start of nodes ----

/// Can be overridden. The node failed several times, so the next attempt is delayed. `esaas cluster logs` shows the
/// cause. If that is a new configuration, it is rolled back automatically; you can also correct it.
inline constexpr char kWaitsAfterFailure[] = "waits_after_failure";
/// The configuration has no `[[elasticsearch]]` of this version. Add it and restart the service.
inline constexpr char kVersionInTheCatalogue[] = "version_in_the_catalogue";
/// This version cannot be started with the node's settings. The message says why.
inline constexpr char kVersionCanBeLaunched[] = "version_can_be_launched";
/// The configuration lacks a proxy, a Kibana, or the kind or Kafka of a [companion](companions.md).
inline constexpr char kCompanionCanBeLaunched[] = "companion_can_be_launched";
/// Can be overridden. Nodes that have data are placed before those that have none.
inline constexpr char kNodesThatKeepDataFirst[] = "nodes_that_keep_data_first";
/// The first start waits until every master-eligible node has an agent, because each needs all their addresses.
inline constexpr char kAllMastersPlacedFirst[] = "all_masters_placed_first";
/// New master-eligible nodes join one at a time, so that the quorum can be adjusted.
inline constexpr char kOneNewMasterAtATime[] = "one_new_master_at_a_time";
/// The quorum must be raised before another master-eligible node starts. When a cluster grows to two, the new one is
/// excluded from allocation instead.
inline constexpr char kMinimumMasterNodesFirst[] = "minimum_master_nodes_first";
/// The two versions cannot run together. All nodes stop before the first one starts.
inline constexpr char kAllNodesStopFirst[] = "all_nodes_stop_first";
/// All nodes were stopped and are starting again.
inline constexpr char kWaitsForAllNodes[] = "waits_for_all_nodes";
/// The node was restarted and has not joined yet. If it takes long, see `esaas cluster logs`.
inline constexpr char kWaitsForRestartedNode[] = "waits_for_restarted_node";
/// The node is running and cannot find the others, whose addresses have changed. It is restarted after 3 minutes,
/// provided that the cluster answers.
inline constexpr char kWaitsForJoin[] = "waits_for_join";
/// The node has been outside the cluster for its [start time](nodes.md). See its log: `esaas cluster logs CLUSTER
/// NODE`. If it hangs: `esaas cluster restart CLUSTER --node NODE`. If the hold is on the whole cluster, the masters
/// run and do not answer: one may hang, or a [cold start](engines.md#a-cold-start-on-elasticsearch-2) waits for a data
/// node. If masters were given up, the others may lack a majority of votes: restore a [kept volume](second-chance.md),
/// or restore a snapshot into a new cluster.
inline constexpr char kWaitsForMaster[] = "waits_for_master";

// ---- Certificates ----

/// A node's [certificate](cluster-security.md#certificates) has expired. All nodes restart at once with new ones. If
/// Mesos cannot reach a node, the restart waits until that node is back or given up.
inline constexpr char kCertificatesHaveExpired[] = "certificates_have_expired";
/// The secret store has lost the cluster's certificate authority, so no node is started. Restore a backup with secrets,
/// or make a new authority, which clients must then trust: `esaas cluster restart NAME --full --confirm NAME`.
inline constexpr char kKeysAreMissing[] = "keys_are_missing";

// ---- New configurations ----

/// Can be overridden. The rehearsal waits up to 5 s for an agent with capacity for a temporary node.
inline constexpr char kRehearsalWaitsForRoom[] = "rehearsal_waits_for_room";
/// Can be overridden. A temporary node tries the new configuration before a running node is stopped for it.
inline constexpr char kWaitsForRehearsal[] = "waits_for_rehearsal";
/// Can be overridden. A restarted node lacks a plugin, so no other node is restarted. Check the plugin's address and
/// version.
inline constexpr char kRestartedNodesHaveTheirPlugins[] = "restarted_nodes_have_their_plugins";
/// Elasticsearch rejects a setting that the operation needs. Remove the setting that its message names.
inline constexpr char kElasticsearchRefusesSetting[] = "elasticsearch_refuses_setting";

// ---- Restarts and upgrades ----

/// Can be overridden. Elasticsearch, or the named node, does not answer, so the state of its shards is unknown. Check
/// the nodes' logs; a [slow cluster](large-clusters.md) has a minute for each answer. A node that has left keeps its
/// volume until every node with a primary shard has answered.
inline constexpr char kHealthUnknown[] = "health_unknown";
/// Elasticsearch reports more repositories, settings or the like than the [limit](limits.md#answers-of-elasticsearch),
/// so it counts as not answering. Remove some through its own API.
inline constexpr char kAnswerIsTooLarge[] = "answer_is_too_large";
/// Can be overridden. A primary shard is missing. The message names the indices and settings that cause it.
/// Elasticsearch 2 needs a majority of a shard's copies if there are three or more: with too few nodes, lower the
/// replicas. It also abandons a new shard if its node stops, or its disk is full, at the shard's first start. The
/// controller allocates such a shard empty once all data nodes have joined and none has its files, unless the index is
/// a day old, two minutes older than the outage or blocked for writes, a volume was given up since, the cluster was
/// undeleted, or a data node has no volume. In those cases restore the volume or the index. If the shard never held a
/// document, start it empty: `GET /_shard_stores?status=red` lists it without `stores`, and `POST /_cluster/reroute`
/// takes `{"commands": [{"allocate": {"index": "INDEX", "shard": 0, "node": "data-0", "allow_primary": true}}]}`. Set
/// `index.blocks.write` before that, and clear it once `POST /INDEX/_flush/synced` succeeds: until then, a restart can
/// lose the shard's writes. The allocation erases any copy of the shard that comes back later, and a shard whose node
/// is only away has no `stores` either. So first check that every data node has joined with its disk mounted, and that
/// no [kept volume](second-chance.md) may hold the shard.
/// From 5 on, if every current copy was given up, the engine's `allocate_stale_primary` starts one that is left.
inline constexpr char kClusterIsNotRed[] = "cluster_is_not_red";
/// Can be overridden. The cluster has just become red, and the node that left may have the missing shard.
inline constexpr char kLeftNodeMayComeBack[] = "left_node_may_come_back";
/// Can be overridden. Another node is being stopped, restarted or resized.
inline constexpr char kOneNodeAtATime[] = "one_node_at_a_time";
/// Can be overridden. The node that was restarted before has not joined again, or not loaded its users.
inline constexpr char kRestartedNodesHaveJoined[] = "restarted_nodes_have_joined";
/// Can be overridden. Shard copies are still being started after the last restart. If an allocation filter or a full
/// disk prevents that, it is named.
inline constexpr char kShardsAreAssignedAgain[] = "shards_are_assigned_again";
/// Can be overridden. A starting primary shard may need this node. This also holds a suspend during a restore.
inline constexpr char kNoPrimaryIsStarting[] = "no_primary_is_starting";
/// Can be overridden. The node has the only started copy of a shard. Wait for its replica. A resize replaces such a
/// node. Without a spare agent, add a replica or override this: the node then grows in place. An index that is created
/// just as the node stops cannot be waited for, and may be red until the node is back.
inline constexpr char kKeepsLastStartedCopy[] = "keeps_last_started_copy";
/// Can be overridden. Another master-eligible node is away.
inline constexpr char kOneMasterAtATime[] = "one_master_at_a_time";
/// Can be overridden. Without the node too few masters would be left for an election. Start the missing ones.
inline constexpr char kKeepsQuorumOfMasters[] = "keeps_quorum_of_masters";
/// Can be overridden. Data nodes are upgraded first, because an old one cannot join a new master.
inline constexpr char kDataNodesBeforeMasters[] = "data_nodes_before_masters";
/// The two versions cannot run in one cluster. The upgrade needs a full restart.
inline constexpr char kVersionsWorkTogether[] = "versions_work_together";
/// The proxies send no more requests to the node. It has up to 30 s to finish those in flight.
inline constexpr char kRequestsEndFirst[] = "requests_end_first";
/// Can be overridden. A snapshot is being taken, which would lose this node's shards. To abort one that never ends, use
/// `esaas cluster snapshot delete`.
inline constexpr char kNoSnapshotInProgress[] = "no_snapshot_in_progress";
/// The upgrade begins after the snapshot that was requested with it.
inline constexpr char kWaitsForSnapshot[] = "waits_for_snapshot";
/// Elasticsearch has not reported which version created an index; the new version may be unable to read it.
inline constexpr char kIndexVersionsAreKnown[] = "index_versions_are_known";
/// Can be overridden. The [recovery guard](engines.md#the-recovery-guard-of-elasticsearch-2) or the hold on allocation
/// is being applied, or the guard is being removed. An override stops nodes without them. A full restart also waits for
/// a node that has dropped out since it began, and for its recoveries. If that node hangs, or a copy cannot be
/// assigned, only the override ends this.
inline constexpr char kWaitsForRecoveryGuard[] = "waits_for_recovery_guard";
/// Elasticsearch rejects the recovery guard. The hold quotes its message. A read-only index needs no guard. Lift the
/// block of the indices that `esaas why` lists until the hold ends: one that keeps its guard stays red after a full
/// restart.
inline constexpr char kRecoveryGuardIsRefused[] = "recovery_guard_is_refused";
/// A shard waits for the copy on a node that is away, which may have newer writes. Start that node, or give up its
/// writes with `esaas cluster node-lost`. Until then the shard stays red. New masters of a cluster that never answered
/// wait likewise for a first node that has run. A node that was stopped by a Mesos drain or a scale-in is also held
/// until the nodes that stopped after it are back: bring back their agents, or give those nodes up with `esaas cluster
/// node-lost`. After a drain it also waits for an answer, if the other masters should suffice for one. Restart a master
/// that hangs with `esaas cluster restart --node`. In a cold start, a new data node starts after the others have
/// joined.
inline constexpr char kWaitsForNewestCopy[] = "waits_for_newest_copy";
/// Can be overridden. Before a suspend, a deferred delete or a full restart, a cluster with replicas or an async
/// translog is made read-only, so that all copies have the last writes on disk. The same applies before a node with the
/// only copy of an async shard restarts, and before a kill is sent again. It lasts until a flush shows that no write is
/// running. If a crash has left the cluster without a master, a suspend or a full restart first starts that node again.
/// An override can lose acknowledged writes. If the stop is cancelled, the transient `cluster.blocks.read_only` is
/// reset to its persistent value, or to `false`. From 5.0 to 6.6 only async indices wait, and writes go on:
/// `index.translog.durability` is `reQuest` until the stop is over, and then `async` again.
inline constexpr char kWaitsForWritesToEnd[] = "waits_for_writes_to_end";
/// Elasticsearch refuses that block, setting or flush. It is retried. Cancel the operation, or stop the clients' writes
/// yourself and override `waits_for_writes_to_end`.
inline constexpr char kWriteStopIsRefused[] = "write_stop_is_refused";
/// All data nodes are back, and a shard has fewer copies than it should. No other can come, so after a minute the
/// newest becomes the primary.
inline constexpr char kNewestCopyIsMissing[] = "newest_copy_is_missing";
/// Elasticsearch 2 cannot open the newest copy of a shard, for example because its disk is full or its translog is
/// damaged. It retries, and the shard stays red. Remove the cause, or restore the index. To promote another copy, which
/// may lack acknowledged writes, set `index.recovery.initial_shards` to `1` through the engine's API, and to `quorum`
/// once the index is green.
inline constexpr char kNewestCopyFails[] = "newest_copy_fails";
/// A shard of Elasticsearch 2 that is started empty (`cluster_is_red`) may not open again until it has been flushed. So
/// its index refuses writes until all its primaries have started and a flush has succeeded: `index.blocks.write` is
/// `until_committed`. If the node stops before that flush, the shard is still empty, and its node logs "belongs to a
/// different translog". Delete the index, or start that shard empty again, with a `cancel` command before `allocate`.
/// That can collide with the engine's own retries: repeat it only if the shard still has not started after a minute.
/// Clients get 403 meanwhile, usually for a few seconds; it lasts longer if no node may take the shard. No shard is
/// started empty while its owner blocks writes to the index or the cluster.
inline constexpr char kWaitsForFirstCommit[] = "waits_for_first_commit";

// ---- Nodes that leave ----

/// Can be overridden. Shards are moving to other nodes; the hold counts those that remain. Overriding it stops the node
/// with its shards. The engine gives up on a failed allocation, so ESaaS requests a retry
/// (`_cluster/reroute?retry_failed`) when nothing has moved for a minute, and then at doubling intervals of up to an
/// hour. It does the same while an operation waits for unassigned shards. The master's log has the cause of a failure.
/// After a full disk, a shard of 2.x can appear started although it can be neither written nor copied ("translog is
/// already closed" in its node's log). `esaas cluster index close` and `open` repair it and keep its documents.
inline constexpr char kDrainWaitsForShards[] = "drain_waits_for_shards";
/// Can be overridden. The remaining nodes cannot hold all copies. Lower the replicas of the indices that are named, or
/// keep more nodes.
inline constexpr char kTooFewNodesForReplicas[] = "too_few_nodes_for_replicas";
/// Can be overridden. The data does not fit on the disks of the others, below the low watermark in force. Delete
/// indices, resize the group, or raise `cluster.routing.allocation.disk.watermark.low`.
inline constexpr char kTooLittleDiskForShards[] = "too_little_disk_for_shards";
/// Can be overridden. Before 7.2 Elasticsearch does not move closed indices. Open or delete them. After an override,
/// their shards are only on the [kept volume](second-chance.md), which stays while an index is closed or red.
inline constexpr char kClosedIndicesDoNotMove[] = "closed_indices_do_not_move";
/// The node is running but has not joined, so its shards cannot be moved. Check its log. If it hangs, `esaas cluster
/// restart NAME --node NODE` replaces the waiting operation, whose change still applies.
inline constexpr char kLeavingNodeMustJoinToBeDrained[] = "leaving_node_must_join_to_be_drained";
/// Can be overridden. Another master has to take over the node's vote. A new master that is starting gets three minutes
/// to join first.
inline constexpr char kVoteIsHandedOver[] = "vote_is_handed_over";
/// Can be overridden. A master that is starting may still need this node's vote.
inline constexpr char kMastersHaveJoinedFirst[] = "masters_have_joined_first";

// ---- Proxies and Kibana ----

/// Can be overridden. It is the only proxy that answers, so it is not stopped. The only proxy behind gateways waits at
/// most two minutes for its [stand-in](downtime.md#proxies).
inline constexpr char kAnotherProxyServes[] = "another_proxy_serves";
/// Can be overridden. The proxy [stays for its clients](downtime.md#proxies), until the deadline that is shown. Move
/// them to the cluster's address. To override it in an evacuation, run `esaas cluster proxy set` with the present
/// count, and override the rule for that operation.
inline constexpr char kClientsUseItsAddress[] = "clients_use_its_address";
/// Can be overridden. Another proxy or Kibana of the cluster is being restarted, or another instance of the companion
/// is unhealthy. In that case read its logs, then correct or cancel the change.
inline constexpr char kOneCompanionAtATime[] = "one_companion_at_a_time";
/// A [companion](companions.md) starts when a data node has joined and its user is created. An indexer also pauses
/// during a switch. If the hold persists, repair the cluster or cancel the switch.
inline constexpr char kCompanionWaitsForCluster[] = "companion_waits_for_cluster";
/// It is running and does not serve yet. If that persists it is restarted, unless it is a proxy, which may still serve
/// clients. After a loss of the secret store, restart the proxies yourself: `esaas cluster restart NAME --group proxy`.
inline constexpr char kCompanionDoesNotAnswer[] = "companion_does_not_answer";
/// A proxy does not route yet to a Kibana that answers, or to the new cluster after a switch. Before a switch, it still
/// has a bulk request under way.
inline constexpr char kWaitsForProxies[] = "waits_for_proxies";

// ---- Copies and standbys ----

/// A pass failed and is retried every 5 s, or one index [cannot be copied](copy.md#limits) while the others are.
inline constexpr char kCopyIsStalled[] = "copy_is_stalled";
/// Can be overridden. After a switch, clients are connected directly to the nodes of the former source. It keeps its
/// write block, and does not follow yet. Move those clients to the cluster's address.
inline constexpr char kDirectClientsAreSeen[] = "direct_clients_are_seen";
/// The copy of [a cluster outside ESaaS](copy.md#a-cluster-outside-esaas) waits until you block writes there.
inline constexpr char kWritersAreNotStopped[] = "writers_are_not_stopped";
/// A delete or release of a former source starts once its [lost writes](copy.md#lost-writes) are saved. It stops
/// waiting if the cluster is red or does not answer. To give up a stalled rescue, use `esaas cluster follower delete
/// --detach`.
inline constexpr char kWaitsForRescue[] = "waits_for_rescue";
/// No data node of the source serves. The standby takes over after 3 s, unless it is behind.
inline constexpr char kSourceIsDown[] = "source_is_down";
/// The standby lagged more than its [limit](copy.md#standby) when the source went down, or is not known to have been
/// complete. Bring the source back, or accept the loss: `esaas cluster follower switch STANDBY --force --confirm
/// STANDBY`.
inline constexpr char kStandbyIsBehind[] = "standby_is_behind";
/// On Elasticsearch 2, an index has so many replicas that a majority of its copies does not fit on the data nodes, and
/// every write times out. Add nodes, or lower its replicas.
inline constexpr char kWritesLackCopies[] = "writes_lack_copies";
/// A switch or a close left write blocks that the engine refuses to lift, as on a full disk. ESaaS retries every 30 s.
inline constexpr char kWritesAreBlocked[] = "writes_are_blocked";

// ---- Operations ----

/// The change is applied, and the operation ends when the cluster is healthy again. The message says what is missing.
inline constexpr char kWaitsForHealth[] = "waits_for_health";
/// A campaign or a renewal waits for the cluster's next [maintenance window](calendar.md).
inline constexpr char kWaitsForWindow[] = "waits_for_window";
/// The node's agent was [reported as safe to stop](downtime.md). If it is back: `esaas agent return AGENT`.
inline constexpr char kWaitsForDowntime[] = "waits_for_downtime";
/// Somebody paused the operation: `esaas operation continue OP`.
inline constexpr char kOperationPaused[] = "operation_paused";
/// Somebody paused the side operation: `esaas operation continue OP`.
inline constexpr char kSideOperationPaused[] = "side_operation_paused";
/// The cluster is suspended: `esaas cluster resume NAME`.
inline constexpr char kSideOperationWaitsForResume[] = "side_operation_waits_for_resume";
/// A restore begins when its cluster is created and its repository is registered.
inline constexpr char kSideOperationWaitsForAnother[] = "side_operation_waits_for_another";
/// A change of a user continues when security is on. It may have reached the engine already.
inline constexpr char kSideOperationWaitsForSecurity[] = "side_operation_waits_for_security";
/// The cluster does not answer.
inline constexpr char kSideOperationWaitsForHealth[] = "side_operation_waits_for_health";
/// Shards are being restored from a snapshot, or copied from another cluster. A restart of all masters or a failed
/// shard ends a restore and leaves its indices red. If they stay red with all nodes joined, cancel the operation,
/// delete them in Elasticsearch, and restore again.
inline constexpr char kSideOperationWaitsForShards[] = "side_operation_waits_for_shards";
/// Elasticsearch is taking a snapshot.
inline constexpr char kSideOperationWaitsForSnapshot[] = "side_operation_waits_for_snapshot";
/// Elasticsearch cannot read the repository. Register it again, which repairs it or says why not.
inline constexpr char kSideOperationWaitsForRepository[] = "side_operation_waits_for_repository";
/// Elasticsearch has not answered a request, or not confirmed a setting. It is [sent
/// again](large-clusters.md#timeouts).
inline constexpr char kElasticsearchDoesNotAnswer[] = "elasticsearch_does_not_answer";

// ---- Faults of the controller ----

/// Planning this cluster failed; the message has the cause. It is retried every 10 s.
inline constexpr char kPlanningFailed[] = "planning_failed";
/// The controller [hung](configure.md#a-stuck-controller) while it planned this cluster. The hold survives restarts and
/// failovers. When the cause is gone, a platform administrator runs `esaas cluster resume --planning NAME`. Deleting
/// the cluster ends it too.
inline constexpr char kPlanningHung[] = "planning_hung";

}  // namespace esaas::rule
