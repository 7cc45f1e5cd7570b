// What to do about a rule that holds an operation, in English. The Chinese sentence of each rule includes its advice.
const READ_LOG = "If this takes long, read the node's log.";
const ADD_TO_CATALOGUE = "Add it to the server's configuration and restart the service.";
const CONTINUE = "Continue the operation when you are ready.";

const ADVICE: Record<string, string> = {
  waits_for_offer: "Make the node smaller, free resources, or add agents.",
  waits_for_own_agent: "If this takes minutes, the machine is down: start it, or declare it lost.",
  waits_for_another_agent: "Add room, or return the agent to service.",
  waits_for_unreachable_task: "Restore the connection to the agent, or declare it lost.",
  waits_for_mesos_answer: "If this takes long, check the access lists of Mesos.",
  ledger_differs: "Compare both under Admin, Reservations.",
  address_is_not_reachable: "Start the agent with --ip, or set mesos.address_attribute.",
  waits_after_failure: "Read the node's log, and correct the configuration if it is the cause.",
  version_is_not_in_the_catalogue: ADD_TO_CATALOGUE,
  companion_is_not_in_the_catalogue: ADD_TO_CATALOGUE,
  version_cannot_be_launched: "Correct the node settings.",
  waits_for_restarted_node: READ_LOG,
  restarted_node_has_not_joined: READ_LOG,
  leaving_node_has_not_joined: READ_LOG,
  waits_for_master: "Read the node's log.",
  health_unknown: "Read the nodes' logs.",
  restarted_node_lacks_a_plugin: "Check the plugin's address and version.",
  elasticsearch_refuses_setting: "Remove the setting that the message names.",
  cluster_is_red: "See under Shards what is missing, and restore it first.",
  shards_are_unassigned: "If this takes long, check allocation filters and disk space.",
  quorum_needs_this_master: "Start the missing masters.",
  waits_for_newest_copy: "Start the node that is away.",
  too_few_nodes_for_replicas: "Lower the number of replicas, or keep more nodes.",
  too_little_disk_for_shards: "Delete indices, or give the nodes larger disks.",
  closed_indices_do_not_move: "Open or delete the closed indices.",
  operation_paused: CONTINUE,
  side_operation_paused: CONTINUE,
  side_operation_waits_for_resume: "Open the cluster.",
  side_operation_waits_for_repository: "Register the repository again.",
  copy_is_stalled: "The copy is retried automatically. Check that both clusters are open and healthy.",
  source_is_down: "The standby takes over in a few seconds unless the source comes back.",
  policy_replicas_min: "Raise the number of replicas, or let the policy correct it.",
  policy_shards_per_node_max: "Let the policy correct it, add nodes, or delete indices.",
  policy_snapshots: "Check that the repository is registered and writable.",
  policy_repository_has_another_writer: "Register a location of this cluster's own.",
};

export const adviceFor = (rule: string): string | undefined => ADVICE[rule];
