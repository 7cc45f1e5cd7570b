# On a real Mesos.
story(real_mesos e2e real_mesos)
foreach(name operators proxy placement machines fixed_volumes agents static_reservations disk_alone kept_volume red_scale_in
    rescue secrets lost_vote)
  story(real_mesos_${name} mesos real_mesos_${name})
endforeach()
set_tests_properties(real_mesos_agents_test PROPERTIES TIMEOUT 1500)
story(real_mesos_reboot mesos real_mesos_reboot ${clock})
set_tests_properties(real_mesos_reboot_test PROPERTIES TIMEOUT 1500)
foreach(version 2.3.3 7.17.28)
  story(take_over_lost_node_${version} mesos take_over_lost_node ${version})
  story(take_over_lost_node_back_${version} mesos take_over_lost_node ${version} back)
endforeach()
story(real_mesos_isolation mesos isolation real)
story(real_mesos_limits mesos real_mesos_limits)
story(real_mesos_docker_containerizer mesos containers docker)
story(real_mesos_own_containerizer mesos containers mesos)

set(large --cpus 4 --mem-mib 2048 --disk-mib 4096)
story_on_mesos(task_logs mesos task_logs LAB --agents 2 ${large} --first-agent-address 127.0.9.161)
story_on_mesos(versions_7.17.28 mesos versions WITH 7.17.28 LAB --agents 4 ${large} --first-agent-address 127.0.9.141)
story_on_mesos(flink_job mesos stream_jobs WITH flink
  LAB --agents 3 --cpus 4 --mem-mib 4096 --disk-mib 16384 --first-agent-address 127.0.147.1)
story_on_mesos(console console console WITH ${clock} node_logs en LAB --agents 1 ${large} --first-agent-address 127.0.78.21)

# Agents of a real Mesos lend nothing without an estimator: the node makes do with what is ordinary.
story_on_mesos(preemptible_node mesos preemptible_node
  LAB --agents 4 --cpus 2 --mem-mib 1024 --disk-mib 2048 --first-agent-address 127.0.9.121)

# How it finds its master, by a real ZooKeeper, and who it is on a master that asks.
story(master_detection mesos master_detection $<TARGET_FILE:master_in_zookeeper>)
story(master_credentials gate master_credentials)
set_tests_properties(master_credentials_test PROPERTIES RESOURCE_LOCK real_mesos)

# Guarantees and limits beside a neighbour that takes all it is offered.
story(quota stories quota)
story_on_mesos(quota gate quota LAB --agents 4 --first-agent-address 127.0.9.81)

# One tenant's role is allowed, another's is not.
story_on_mesos(refused_roles mesos refused_roles LAB --own --agents 2 --first-agent-address 127.0.9.221
  --master-flag [=[acls={"permissive": true, "register_frameworks": [{"principals": {"type": "ANY"},
  "roles": {"values": ["es-alpha"]}}, {"principals": {"type": "ANY"}, "roles": {"type": "NONE"}}]}]=])

# What a master's access lists hide and refuse.
story_on_mesos(access_lists mesos access_lists LAB --own --agents 2 --first-agent-address 127.0.9.231
  --master-flag [=[acls={"permissive": true,
  "view_roles": [{"principals": {"type": "NONE"}, "roles": {"values": ["es-hidden"]}}],
  "reserve_resources": [{"principals": {"type": "NONE"}, "roles": {"values": ["es-barred"]}}],
  "create_volumes": [{"principals": {"type": "NONE"}, "roles": {"values": ["es-diskless"]}}],
  "unreserve_resources": [{"principals": {"values": ["no-unreserve"]}, "reserver_principals": {"type": "NONE"}}],
  "destroy_volumes": [{"principals": {"values": ["no-destroy"]}, "creator_principals": {"type": "NONE"}}]}]=])

story_on_mesos(refused_reservation mesos refused_reservation LAB --own --agents 2 --first-agent-address 127.0.67.141
  --master-flag [=[acls={"permissive": true,
  "reserve_resources": [{"principals": {"type": "NONE"}, "roles": {"values": ["es-barred"]}}],
  "create_volumes": [{"principals": {"type": "NONE"}, "roles": {"values": ["es-diskless"]}}]}]=])

# Two controllers on one master, every kind of operation on both at once.
story(side_by_side faults side_by_side)
set_tests_properties(side_by_side_test PROPERTIES PROCESSORS 2 TIMEOUT 1500)
