# The pure reconcilers: no Asio, no clock, no logging. Plans come out, nothing is done. The folders in the order of their
# dependencies: none includes one that stands below it (tests/tidy/rules.py).
esaas_library(esaas_reconcilers
  SOURCES
    offers/attribute_values.cc offers/disks.cc offers/judged_offers.cc offers/offer.cc offers/offer_rules.cc
    offers/offer_set.cc offers/refusal_tally.cc offers/revocable.cc
    plan/draft.cc plan/held.cc plan/ledger_line.cc plan/mesos_answer.cc plan/view.cc
    requests/index_replicas.cc requests/owners_settings.cc requests/policy_requests.cc requests/questions.cc
    requests/refused_settings.cc requests/repository_writers.cc requests/requests.cc requests/setting_defaults.cc
    requests/snapshots.cc
    facts/allocation_setting.cc facts/group_members.cc facts/growing.cc facts/health.cc facts/master_count.cc
    facts/returning.cc facts/shard_limits.cc facts/votes.cc
    rules/launch_rules.cc rules/operation_rules.cc rules/rollout_rules.cc rules/rule.cc rules/stop_rules.cc
    placement/constraint_rules.cc placement/group_constraints.cc placement/own_offers.cc placement/placement.cc
    placement/containerizer.cc placement/waiting.cc placement/zone_spread.cc
    proxies/companions.cc proxies/grants.cc proxies/servers.cc proxies/shielding.cc proxies/upstream.cc
    masters/minimum_master_nodes.cc masters/voting.cc
    rollout/allocation.cc rollout/full_restart.cc rollout/plugins.cc rollout/recovery_guard.cc rollout/rehearsal.cc
    rollout/rollout.cc rollout/setting_changes.cc rollout/take_back.cc rollout/upgrade.cc
    rollout/upgrade_obstacles.cc rollout/renewal.cc
    reservations/adoption.cc reservations/evacuation.cc reservations/ledger.cc reservations/maintenance.cc
    reservations/release.cc
    nodes/exclusions.cc nodes/growth.cc nodes/launching.cc nodes/leaving.cc nodes/node_set.cc nodes/phase.cc
    nodes/recovery.cc
    policies/policies.cc policies/policy_runs.cc policies/policy_shards.cc policies/policy_snapshots.cc
    operations/goal.cc operations/progress.cc operations/side_indices.cc operations/side_operation.cc
    operations/side_operations.cc operations/side_replicas.cc operations/side_settings.cc
    operations/side_snapshots.cc operations/side_users.cc
    following/following.cc following/released.cc following/stage_events.cc
    observe.cc reconcile.cc
    preview/consequences.cc preview/data_moved.cc preview/explain.cc preview/plan_since.cc preview/standing_plan.cc
    preview/what_if.cc preview/what_if_policies.cc preview/plan_watch.cc
  DEPS esaas_core esaas_companion_text esaas_elasticsearch_text esaas_haproxy_text esaas_kibana_text
  PRIVATE_DEPS fmt::fmt re2 Boost::json)
